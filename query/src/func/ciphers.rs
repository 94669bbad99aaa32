//! AES on texts: `encrypt`, `decrypt`, `tryDecrypt`, and as MySQL does it `aes_encrypt_mysql`, `aes_decrypt_mysql`.
//!
//! Modes are named as in OpenSSL (`aes-256-gcm`). ECB and CBC fill up the last block (PKCS #7); GCM's tag of 16 bytes stands
//! behind the text, and its initialization vector may have any length.

use super::num::illegal;
use super::text::{Texts, build, want_string};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::metered::array_of;
use aes::cipher::consts::{U12, U16};
use aes::cipher::{
    Array, BlockCipherDecrypt, BlockCipherEncrypt, BlockModeDecrypt, BlockModeEncrypt, BlockSizeUser, InnerIvInit,
    KeyInit, StreamCipherCore,
};
use aes_gcm::{AeadInOut, AesGcm};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::Other, ..FUNCTION };
/// Bytes of a block, and of GCM's tag.
const BLOCK: usize = 16;

/// The first argument, where all are texts and that is a constant.
fn mode_of<'a>(args: &'a [Arg], name: &str) -> Result<&'a [u8]> {
    args.iter().try_for_each(|a| want_string(&a.ty, name))?;
    let mode = args[0].constant.as_ref().and_then(Value::as_bytes);
    mode.ok_or_else(|| Error::new(Code::IllegalColumn, format!("The mode of function {name} must be constant")))
}

macro_rules! cipher {
    ($name:literal, $what:literal, $doc:literal, $example:literal, $mysql:literal, $ty:expr, $run:expr) => {
        Function {
            name: $name,
            arity: (3, if $mysql { 4 } else { 5 }),
            syntax: concat!($name, "(mode, ", $what, ", key[, iv])"),
            description: $doc,
            examples: &[$example],
            infer: |a| Settings::of(mode_of(a, $name)?, $mysql, a.len()).map(|_| $ty),
            infer_uncomputed: Some(|a| mode_of(a, $name).map(|_| $ty)),
            eval: $run,
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    cipher!(
        "encrypt",
        "text",
        "The text encrypted by AES: modes ecb, cbc, ctr, ofb and gcm with keys of 128, 192 and 256 bits; gcm may have additional data behind the iv.",
        "SELECT hex(encrypt('aes-256-ctr', 'Secret', '12345678910121314151617181920212', 'iviviviviviviviv'))",
        false,
        Type::String,
        |c| encrypted(c, false)
    ),
    cipher!(
        "decrypt",
        "text",
        "The text that encrypt encrypted.",
        "SELECT decrypt('aes-128-ecb', unhex('2E678DC8CDD4AC592BD4094C3499B4D7'), '1234567890123456')",
        false,
        Type::String,
        |c| decrypted(c, false)
    ),
    cipher!(
        "tryDecrypt",
        "text",
        "The text that encrypt encrypted, NULL where the key or the text is another.",
        "SELECT tryDecrypt('aes-128-ecb', 'x', '1234567890123456')",
        false,
        Type::nullable(Type::String),
        |c| {
            let (texts, cipher) = (Texts::of(c, 1)?, Rows::of(c, false)?);
            let values = (0..c.rows).map(|r| match cipher.open(r, texts.get(r)) {
                Ok(text) => Ok(Value::bytes(text)),
                Err(e) if e.code == Code::OpensslError => Ok(Value::Null),
                Err(e) => Err(e),
            });
            // The type of the result is seen without NULL where an argument is Nullable.
            array_of(&values.collect::<Result<Vec<Value>>>()?, &Type::nullable(Type::String))
        }
    ),
    cipher!(
        "aes_encrypt_mysql",
        "text",
        "The text encrypted as MySQL's AES_ENCRYPT does it: longer keys are folded; modes ecb, cbc and ofb.",
        "SELECT hex(aes_encrypt_mysql('aes-256-ofb', 'Secret', '123456789101213141516171819202122', 'iviviviviviviviv123'))",
        true,
        Type::String,
        |c| encrypted(c, true)
    ),
    cipher!(
        "aes_decrypt_mysql",
        "text",
        "The text that MySQL's AES_ENCRYPT encrypted.",
        "SELECT aes_decrypt_mysql('aes-128-ecb', unhex('6CE93C30E6FD50FA047BFB337C5FE325'), '123456789101213141516171819202122')",
        true,
        Type::String,
        |c| decrypted(c, true)
    ),
];

#[derive(Clone, Copy, PartialEq)]
enum Mode {
    Ecb,
    Cbc,
    Ctr,
    Ofb,
    /// With so many bits a step.
    Cfb(usize),
    Gcm,
}

#[derive(Clone, Copy)]
struct Settings {
    mode: Mode,
    /// Bytes of the key.
    key: usize,
    mysql: bool,
}

fn bad(text: String) -> Error {
    Error::new(Code::BadArguments, text)
}

impl Settings {
    /// What a mode's name says, for a call with so many arguments.
    fn of(name: &[u8], mysql: bool, arguments: usize) -> Result<Settings> {
        let text = String::from_utf8_lossy(name).into_owned();
        let invalid = || bad(format!("Invalid mode: {text}"));
        let (bits, mode) = text.strip_prefix("aes-").and_then(|rest| rest.split_once('-')).ok_or_else(invalid)?;
        let key = match bits {
            "128" => 16,
            "192" => 24,
            "256" => 32,
            _ => return Err(invalid()),
        };
        let mode = match mode.to_ascii_lowercase().as_str() {
            "ecb" => Mode::Ecb,
            "cbc" => Mode::Cbc,
            "ctr" => Mode::Ctr,
            "ofb" => Mode::Ofb,
            "gcm" => Mode::Gcm,
            "cfb" => Mode::Cfb(128),
            "cfb1" => Mode::Cfb(1),
            "cfb8" => Mode::Cfb(8),
            _ => return Err(invalid()),
        };
        if mysql && matches!(mode, Mode::Ctr | Mode::Gcm) {
            return Err(bad(format!("Unsupported cipher mode {text}")));
        }
        if mode == Mode::Ecb && arguments > 3 && !mysql {
            return Err(bad(format!("{text} does not support IV")));
        }
        if mode != Mode::Gcm && arguments > 4 {
            return Err(bad("AAD can be only set for GCM-mode".to_owned()));
        }
        Ok(Settings { mode, key, mysql })
    }

    /// The key in the length of the mode. MySQL lays what is longer over it.
    fn fit_key(self, key: &[u8]) -> Result<Vec<u8>> {
        if key.len() < self.key || key.len() > self.key && !self.mysql {
            return Err(bad(format!("Invalid key size: {} expected {}", key.len(), self.key)));
        }
        let mut folded = vec![0; self.key];
        for part in key.chunks(self.key) {
            folded.iter_mut().zip(part).for_each(|(a, b)| *a ^= b);
        }
        Ok(folded)
    }

    fn fit_iv(self, iv: &[u8]) -> Result<Vec<u8>> {
        match self.mode {
            Mode::Gcm if iv.is_empty() => Err(bad("Invalid IV size 0 != expected size 12".to_owned())),
            Mode::Gcm => Ok(iv.to_vec()),
            Mode::Ecb => Ok(vec![0; BLOCK]),
            _ if iv.is_empty() => Ok(vec![0; BLOCK]),
            _ if iv.len() == BLOCK || iv.len() > BLOCK && self.mysql => Ok(iv.iter().copied().take(BLOCK).collect()),
            _ => Err(bad(format!("Invalid IV size: {} expected {BLOCK}", iv.len()))),
        }
    }
}

/// Key, initialization vector and additional data of each row.
struct Rows {
    settings: Settings,
    keys: Texts,
    ivs: Option<Texts>,
    data: Option<Texts>,
}

impl Rows {
    fn of(call: &Call<'_>, mysql: bool) -> Result<Rows> {
        let mode = call.constant(0)?;
        let mode = mode.as_ref().and_then(Value::as_bytes).ok_or_else(|| illegal(&call.types[0], "encrypt"))?;
        let settings = Settings::of(mode, mysql, call.args.len())?;
        let given = |i| if i < call.args.len() { Texts::of(call, i).map(Some) } else { Ok(None) };
        Ok(Rows { settings, keys: Texts::of(call, 2)?, ivs: given(3)?, data: given(4)? })
    }

    fn run(&self, row: usize, text: &[u8], sealing: bool) -> Result<Vec<u8>> {
        crate::expr::meter::tick()?;
        let s = self.settings;
        let key = s.fit_key(self.keys.get(row))?;
        let iv = s.fit_iv(self.ivs.as_ref().map_or(b"", |t| t.get(row)))?;
        let data = self.data.as_ref().map_or(&b""[..], |t| t.get(row));
        match s.key {
            16 => turn::<aes::Aes128>(s.mode, &key, &iv, data, text, sealing),
            24 => turn::<aes::Aes192>(s.mode, &key, &iv, data, text, sealing),
            _ => turn::<aes::Aes256>(s.mode, &key, &iv, data, text, sealing),
        }
    }
    fn open(&self, row: usize, text: &[u8]) -> Result<Vec<u8>> {
        self.run(row, text, false)
    }
}

fn encrypted(call: &Call<'_>, mysql: bool) -> Result<ArrayRef> {
    let (texts, cipher) = (Texts::of(call, 1)?, Rows::of(call, mysql)?);
    build(call.rows, |r, out| {
        out.extend(cipher.run(r, texts.get(r), true)?);
        Ok(())
    })
}

fn decrypted(call: &Call<'_>, mysql: bool) -> Result<ArrayRef> {
    let (texts, cipher) = (Texts::of(call, 1)?, Rows::of(call, mysql)?);
    build(call.rows, |r, out| {
        out.extend(cipher.open(r, texts.get(r))?);
        Ok(())
    })
}

trait Aes: BlockCipherEncrypt + BlockCipherDecrypt + BlockSizeUser<BlockSize = U16> + KeyInit + Clone {}
impl<C: BlockCipherEncrypt + BlockCipherDecrypt + BlockSizeUser<BlockSize = U16> + KeyInit + Clone> Aes for C {}

type Block = Array<u8, U16>;

fn failed(why: &str) -> Error {
    Error::new(Code::OpensslError, format!("Cannot decrypt: {why}"))
}

/// Encrypts or decrypts.
fn turn<C: Aes>(mode: Mode, key: &[u8], iv: &[u8], data: &[u8], text: &[u8], sealing: bool) -> Result<Vec<u8>> {
    let cipher = C::new_from_slice(key).map_err(|e| bad(e.to_string()))?;
    if text.len() > super::text::LONG {
        crate::expr::meter::more(3 * text.len())?;
    }
    let mut out = text.to_vec();
    if !sealing && text.is_empty() {
        return Ok(out);
    }
    if mode == Mode::Gcm {
        return gcm(&cipher, iv, data, out, sealing);
    }
    let iv = Block::try_from(iv).map_err(|e| bad(e.to_string()))?;
    match mode {
        Mode::Ctr => {
            ctr::CtrCore::<&C, ctr::flavors::Ctr128BE>::inner_iv_init(&cipher, &iv)
                .apply_keystream_partial(out.as_mut_slice().into());
        }
        Mode::Ofb => {
            ofb::OfbCore::<&C>::inner_iv_init(&cipher, &iv).apply_keystream_partial(out.as_mut_slice().into());
        }
        Mode::Cfb(bits) => cfb(&cipher, iv, bits, &mut out, sealing)?,
        _ if sealing => {
            let fill = BLOCK - text.len() % BLOCK;
            out.resize(text.len() + fill, fill as u8);
            let mut chain = cbc::Encryptor::<&C>::inner_iv_init(&cipher, &iv);
            for block in blocks(&mut out) {
                if mode == Mode::Ecb { cipher.encrypt_block(block) } else { chain.encrypt_block(block) }
            }
        }
        _ => {
            if !text.len().is_multiple_of(BLOCK) {
                return Err(failed(&format!(
                    "data size {} is not a multiple of the cipher block size {BLOCK}",
                    text.len()
                )));
            }
            let mut chain = cbc::Decryptor::<&C>::inner_iv_init(&cipher, &iv);
            for block in blocks(&mut out) {
                if mode == Mode::Ecb { cipher.decrypt_block(block) } else { chain.decrypt_block(block) }
            }
            let fill = out.last().copied().unwrap_or(0);
            let plain = out.len().saturating_sub(usize::from(fill));
            let filled = out.get(plain..).is_some_and(|tail| tail.iter().all(|b| *b == fill));
            if !(1..=BLOCK).contains(&usize::from(fill)) || !filled {
                return Err(failed("the end of the text is no padding"));
            }
            out.truncate(plain);
        }
    }
    Ok(out)
}

/// CFB (NIST SP 800-38A): the last 128 bits of the encrypted text, encrypted once more, are laid over the next `bits`.
fn cfb<C: Aes>(cipher: &C, iv: Block, bits: usize, text: &mut [u8], sealing: bool) -> Result<()> {
    let stream = |last: u128| {
        let mut block = Block::from(last.to_be_bytes());
        cipher.encrypt_block(&mut block);
        u128::from_be_bytes(block.0)
    };
    let (mut last, mut key) = (u128::from_be_bytes(iv.0), 0u128);
    // Bits of a byte that are turned at once.
    let step = bits.min(8);
    let mask = u8::MAX >> (8 - step);
    for (at, byte) in text.iter_mut().enumerate() {
        if at.is_multiple_of(4096) {
            crate::expr::meter::tick()?;
        }
        for shift in (0..8usize).step_by(step).rev() {
            key = if bits <= 8 || at.is_multiple_of(BLOCK) { stream(last) } else { key << 8 };
            let (given, over) = ((*byte >> shift) & mask, (key >> (128 - step)) as u8);
            *byte ^= over << shift;
            last = (last << step) | u128::from(if sealing { given ^ over } else { given });
        }
    }
    Ok(())
}

fn blocks(text: &mut [u8]) -> impl Iterator<Item = &mut Block> {
    text.as_chunks_mut::<BLOCK>().0.iter_mut().map(<&mut Block>::from)
}

/// GCM (NIST SP 800-38D) with an initialization vector of any length, which the library has for lengths known when it is
/// compiled only: its counter and its tag are made of the library's hash.
fn gcm<C: Aes>(cipher: &C, iv: &[u8], data: &[u8], mut text: Vec<u8>, sealing: bool) -> Result<Vec<u8>> {
    let start = match <[u8; 12]>::try_from(iv) {
        Ok(iv) => iv.iter().fold(0, |n, b| n << 8 | u128::from(*b)) << 32 | 1,
        Err(_) => ghash(cipher, b"", iv)?,
    };
    let mask = block_of(cipher, start);
    if sealing {
        counted(cipher, start, &mut text);
        let tag = ghash(cipher, data, &text)? ^ mask;
        text.extend(tag.to_be_bytes());
        return Ok(text);
    }
    let Some(tag) = text.len().checked_sub(BLOCK).map(|at| text.split_off(at)) else {
        let why = "Encrypted data is smaller than the size of additional data for AEAD mode, cannot decrypt";
        return Err(bad(why.to_owned()));
    };
    if (ghash(cipher, data, &text)? ^ mask).to_be_bytes()[..] != tag[..] {
        return Err(failed("the tag is another"));
    }
    counted(cipher, start, &mut text);
    Ok(text)
}

/// The encrypted block of a number.
fn block_of<C: Aes>(cipher: &C, n: u128) -> u128 {
    let mut block = Block::from(n.to_be_bytes());
    cipher.encrypt_block(&mut block);
    block.iter().fold(0, |n, b| n << 8 | u128::from(*b))
}

/// Encrypts by the blocks of the numbers behind `start`, of which the low 32 bits count.
fn counted<C: Aes>(cipher: &C, start: u128, text: &mut [u8]) {
    let next = start & !0xffff_ffff | u128::from((start as u32).wrapping_add(1));
    ctr::CtrCore::<&C, ctr::flavors::Ctr32BE>::inner_iv_init(cipher, &Block::from(next.to_be_bytes()))
        .apply_keystream_partial(text.into());
}

/// GHASH of additional data and an encrypted text: the library's tag of a text that it encrypts to this one with a vector of
/// zeroes, without the block that hides it.
fn ghash<C: Aes>(cipher: &C, data: &[u8], encrypted: &[u8]) -> Result<u128> {
    let mut text = encrypted.to_vec();
    counted(cipher, 1, &mut text);
    let library: AesGcm<C, U12> = cipher.clone().into();
    let tag = library.encrypt_inout_detached(&Array::default(), data, text.as_mut_slice().into());
    let tag = tag.map_err(|e| bad(e.to_string()))?;
    Ok(tag.iter().fold(0, |n, b| n << 8 | u128::from(*b)) ^ block_of(cipher, 1))
}
