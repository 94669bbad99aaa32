//! Base64 (RFC 4648) in its two alphabets. Which padding and white space a text may have is for its reader to say.

const STANDARD: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
const URL: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Appends bytes in the standard alphabet, with padding (§4).
pub fn write_base64(bytes: &[u8], out: &mut Vec<u8>) {
    write(bytes, STANDARD, true, out);
}

/// Appends bytes in the alphabet for URLs, without padding (§5).
pub fn write_base64_url(bytes: &[u8], out: &mut Vec<u8>) {
    write(bytes, URL, false, out);
}

fn write(s: &[u8], alphabet: &[u8; 64], padded: bool, out: &mut Vec<u8>) {
    for part in s.chunks(3) {
        let n = part.iter().fold(0u32, |n, b| n << 8 | u32::from(*b)) << (8 * (3 - part.len()));
        for i in 0..4 {
            if i <= part.len() {
                out.push(alphabet[(n >> (18 - 6 * i)) as usize & 63]);
            } else if padded {
                out.push(b'=');
            }
        }
    }
}

/// The place of each byte in either alphabet, 255 where it has none.
const fn places(one: &[u8; 64], other: &[u8; 64]) -> [u8; 256] {
    let (mut places, mut i) = ([u8::MAX; 256], 0);
    while i < 64 {
        places[one[i] as usize] = i as u8;
        places[other[i] as usize] = i as u8;
        i += 1;
    }
    places
}

/// Appends the bytes of letters without their padding: of the standard alphabet, or of `either`. A last letter that stands alone gives
/// no byte. None: something is no letter.
pub fn read_base64(letters: &[u8], either: bool, out: &mut Vec<u8>) -> Option<()> {
    static COMMON: [u8; 256] = places(STANDARD, STANDARD);
    static EITHER: [u8; 256] = places(STANDARD, URL);
    let known = if either { &EITHER } else { &COMMON };
    for part in letters.chunks(4) {
        let mut n = 0u32;
        for b in part {
            let place = known[usize::from(*b)];
            if place > 63 {
                return None;
            }
            n = n << 6 | u32::from(place);
        }
        n <<= 6 * (4 - part.len());
        out.extend_from_slice(n.to_be_bytes().get(1..part.len())?);
    }
    Some(())
}
