//! Base64 (RFC 4648) in its two alphabets, appended to a buffer.
//!
//! Invariant: a text that is refused leaves the buffer as it was. The bits of the last letter that make no byte may be any.

use base64::engine::general_purpose::{GeneralPurpose, NO_PAD_INDIFFERENT, PAD};
use base64::{Engine, alphabet};

static STANDARD: GeneralPurpose = GeneralPurpose::new(&alphabet::STANDARD, PAD.with_decode_allow_trailing_bits(true));
static URL: GeneralPurpose =
    GeneralPurpose::new(&alphabet::URL_SAFE, NO_PAD_INDIFFERENT.with_decode_allow_trailing_bits(true));

/// Appends bytes in the standard alphabet, with padding (§4).
pub fn write_base64(bytes: &[u8], out: &mut Vec<u8>) {
    write(&STANDARD, bytes, out);
}

/// Appends bytes in the alphabet for URLs, without padding (§5).
pub fn write_base64_url(bytes: &[u8], out: &mut Vec<u8>) {
    write(&URL, bytes, out);
}

fn write(engine: &GeneralPurpose, bytes: &[u8], out: &mut Vec<u8>) {
    let start = out.len();
    out.resize(start + bytes.len().div_ceil(3) * 4, 0);
    // It fails only for lack of room.
    let written = engine.encode_slice(bytes, out.get_mut(start..).unwrap_or_default()).unwrap_or(0);
    out.truncate(start + written);
}

/// Appends the bytes of a text of the standard alphabet, with its padding. None: it is no such text.
pub fn read_base64(text: &[u8], out: &mut Vec<u8>) -> Option<()> {
    read(&STANDARD, text, out)
}

/// Appends the bytes of a text with letters of either alphabet, with or without padding. None: it is no such text.
pub fn read_any_base64(text: &[u8], out: &mut Vec<u8>) -> Option<()> {
    let for_urls = |letter: &u8| match letter {
        b'+' => b'-',
        b'/' => b'_',
        other => *other,
    };
    read(&URL, text, out).or_else(|| read(&URL, &text.iter().map(for_urls).collect::<Vec<u8>>(), out))
}

fn read(engine: &GeneralPurpose, text: &[u8], out: &mut Vec<u8>) -> Option<()> {
    let start = out.len();
    engine.decode_vec(text, out).inspect_err(|_| out.truncate(start)).ok()
}
