//! Numbers in as many bytes as they need (LEB128), as our formats, ClickHouse's, Protocol Buffers, Avro and Thrift have them.

/// Appends seven bits a byte, the lowest first; all bytes but the last have their top bit set.
#[inline]
pub fn put_varint(mut n: u64, out: &mut Vec<u8>) {
    while n >= 0x80 {
        out.push(n as u8 | 0x80);
        n >>= 7;
    }
    out.push(n as u8);
}

/// The number in the next bytes; None where ten do not end it. Bits beyond the 64th are dropped.
///
/// # Errors
/// Those of `byte`.
#[inline]
pub fn take_varint<E>(mut byte: impl FnMut() -> Result<u8, E>) -> Result<Option<u64>, E> {
    let mut n = 0;
    for shift in (0..u64::BITS).step_by(7) {
        let next = byte()?;
        n |= u64::from(next & 0x7f) << shift;
        if next < 0x80 {
            return Ok(Some(n));
        }
    }
    Ok(None)
}

/// A signed number as an unsigned one that is small where it is: 0, -1, 1, -2 are 0, 1, 2, 3.
#[inline]
pub fn zigzag(n: i64) -> u64 {
    ((n << 1) ^ (n >> 63)) as u64
}

/// Inverse of [`zigzag`].
#[inline]
pub fn unzigzag(n: u64) -> i64 {
    (n >> 1) as i64 ^ -((n & 1) as i64)
}
