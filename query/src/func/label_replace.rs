//! The replacement of PromQL's `label_replace`, which reads `$1`, `${1}` and `$name` as Go's `Regexp.Expand` does.

use super::regexp::Groups;

/// Appends the replacement with the groups of `text` that it names. One that there is not is empty; a `$` that names none stands for itself.
pub(super) fn expand(found: &Groups, text: &[u8], replacement: &[u8], out: &mut Vec<u8>) {
    let mut rest = replacement;
    while let Some((first, after)) = rest.split_first() {
        rest = after;
        if *first != b'$' {
            out.push(*first);
        } else if let Some((name, after)) = reference(rest) {
            // With a zero before it a number is a name.
            let number = name.parse::<usize>().ok().filter(|_| name == "0" || !name.starts_with('0'));
            if let Some(group) = number.or_else(|| found.named(name)) {
                out.extend_from_slice(found.of(group, text));
            }
            rest = after;
        } else {
            out.push(b'$');
            rest = rest.strip_prefix(b"$").unwrap_or(rest);
        }
    }
}

/// The name behind a `$`, and what follows it.
fn reference(text: &[u8]) -> Option<(&str, &[u8])> {
    let braced = text.strip_prefix(b"{");
    let text = braced.unwrap_or(text);
    let (name, rest) = text.split_at(text.iter().take_while(|b| b.is_ascii_alphanumeric() || **b == b'_').count());
    let rest = if braced.is_some() { rest.strip_prefix(b"}")? } else { rest };
    std::str::from_utf8(name).ok().filter(|name| !name.is_empty()).map(|name| (name, rest))
}
