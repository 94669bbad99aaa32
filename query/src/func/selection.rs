//! Selection by R. W. Floyd and R. L. Rivest ("The Algorithm SELECT", 1975). ClickHouse's partial sorts begin with it, so it decides
//! which of equal elements they take, and where they leave the others.

/// Elements from which on a sample narrows the search.
const SAMPLED: usize = 600;

/// Places the element that belongs at `k`, which is below the length, and those before it to its left.
pub(crate) fn select<T: Copy>(order: &mut [T], k: usize, less: &impl Fn(T, T) -> bool) {
    let (mut left, mut right) = (0, order.len() - 1);
    while right > left {
        if right - left > SAMPLED {
            let (n, i) = ((right - left + 1) as f64, (k - left + 1) as f64);
            let z = n.ln();
            let s = 0.5 * (2.0 * z / 3.0).exp();
            let sd = 0.5 * (z * s * (n - s) / n).sqrt() * if i < n / 2.0 { -1.0 } else { 1.0 };
            let low = left.max((k as f64 - i * s / n + sd).max(0.0) as usize).min(k);
            let high = right.min((k as f64 + (n - i) * s / n + sd).max(0.0) as usize).max(k);
            select(&mut order[low..=high], k - low, less);
        }
        order.swap(left, k);
        let turned = less(order[left], order[right]);
        if turned {
            order.swap(left, right);
        }
        // The pivot stands at one end, and stays there while the others move past each other.
        let pivot = if turned { order[right] } else { order[left] };
        let (mut i, mut j) = (left, right);
        while i < j {
            order.swap(i, j);
            i += 1;
            j -= 1;
            while less(order[i], pivot) {
                i += 1;
            }
            while less(pivot, order[j]) {
                j -= 1;
            }
        }
        if turned {
            order.swap(left, j);
        } else {
            j += 1;
            order.swap(right, j);
        }
        if j <= k {
            left = j + 1;
        }
        if k <= j {
            right = j.saturating_sub(1);
        }
    }
}
