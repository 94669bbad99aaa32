//! Rows of files: decoding and encoding, with their compressions.

use super::hadoop_snappy;
use crate::format::{self, BlockReader, Kind, ParquetFile, Summary, WrittenSize};
use crate::http::{Encoder, Encoding, unpacking};
use crate::input::{Held, Pieces};
use olly_query::engine::files::{MoreBytes, PackedFile};
use olly_query::engine::{Block, FileFormat, NextBlock, RowsEncoder, SystemContext};
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result};

/// A file's bytes without their compression, until the query must end. What unpacks them is held of the same budget as `memory`.
fn unpacked(file: &PackedFile, cx: &SystemContext<'_>, memory: &Reservation) -> Result<MoreBytes> {
    let until_end = |mut more: MoreBytes| -> MoreBytes {
        let cancel = cx.cancel.clone();
        Box::new(move |out| cancel.check().and_then(|()| more(out)))
    };
    let bytes = until_end(file.files.open(&file.name)?);
    let Some(encoding) = file.compression.as_deref().map_or(Ok(None), Encoding::of)? else { return Ok(bytes) };
    let mut packed = Pieces::new(bytes);
    Ok(until_end(match encoding {
        Encoding::Snappy if !hadoop_snappy::is_framed(packed.ahead(hadoop_snappy::MARK.len())?) => {
            hadoop_snappy::unpacking(packed, memory.sibling())
        }
        _ => unpacking(encoding, packed, memory.sibling())?,
    }))
}

fn by_places(file: &PackedFile, cx: &SystemContext<'_>, memory: &Reservation) -> Result<ParquetFile> {
    Ok(ParquetFile::on_disk(file.files.ranges(&file.name)?, memory.sibling(), cx.cancel.clone()))
}

/// As [`olly_query::engine::SystemTables::head`].
pub fn head(file: PackedFile, name: Option<&str>, cx: &SystemContext<'_>, memory: &mut Reservation) -> Result<Vec<u8>> {
    if file.compression.is_none()
        && name.map(format::input).transpose()?.is_none_or(|format| format.kind == Kind::Parquet)
        && let Some(ends) = format::ends_of_parquet(&by_places(&file, cx, memory)?)?
        && (name.is_some() || ends.ends_with(b"PAR1"))
    {
        memory.resize(ends.len() as u64)?;
        return Ok(ends);
    }
    let (mut more, mut head) = (unpacked(&file, cx, memory)?, Vec::new());
    let mut options = super::format_options(cx)?;
    options.infer.cancel = cx.cancel.clone();
    let mut wanted = options.infer.most_bytes();
    while more(&mut head)? {
        memory.resize(head.len() as u64)?;
        if head.len() >= wanted {
            if !format::needs_more(name, &head, &options, &mut memory.sibling())? {
                break;
            }
            wanted = wanted.saturating_mul(2);
        }
    }
    Ok(head)
}

/// Refuses a file without bytes in a format that has some even without rows: its writer has failed.
pub fn check_not_empty(file: &PackedFile, name: &str) -> Result<()> {
    let code = match format::input(name)?.kind {
        Kind::Parquet | Kind::ArrowStream | Kind::Avro => Code::IncorrectData,
        Kind::Arrow => Code::CannotReadAllData,
        _ => return Ok(()),
    };
    if file.size == 0 {
        let path = file.files.path(&file.name);
        let text =
            format!("{name} file too short: {path} has 0 bytes. engine_file_skip_empty_files = 1 passes over it");
        return Err(Error::new(code, text));
    }
    Ok(())
}

/// The blocks that a reader makes of a file.
pub fn decoder(
    mut reader: BlockReader,
    file: PackedFile,
    cx: &SystemContext<'_>,
    mut memory: Reservation,
) -> Result<NextBlock> {
    let bytes: MoreBytes = match reader.place_of_file().filter(|_| file.compression.is_none()) {
        Some(place) => {
            *place = Some(by_places(&file, cx, &memory)?);
            Box::new(|_| Ok(false))
        }
        None => unpacked(&file, cx, &memory)?,
    };
    let (mut bytes, cancel) = (Pieces::new(bytes), cx.cancel.clone());
    Ok(Box::new(move || {
        // What the reader has asked for stays held: it may keep all of the file while nobody takes its blocks.
        let mut source = Held::again(&mut bytes, &mut memory).until(&cancel);
        // Nothing is waited for: the disk is read by this thread.
        let given = futures::executor::block_on(reader.next_to_the_end(&mut source))?;
        Ok(given.map(|given| reader.in_order(given)))
    }))
}

/// Level of the compressions that have some, as ClickHouse's `output_format_compression_level`.
const LEVEL: u32 = 3;

struct Rows {
    writer: Box<dyn format::Writer>,
    size: WrittenSize,
    /// None: Snappy in Hadoop's blocks, which is no content encoding.
    encoder: Option<Encoder>,
    /// What stands before the rows is to come.
    first: bool,
}

impl Rows {
    fn pack(&mut self, data: &[u8], out: &mut Vec<u8>) -> Result<()> {
        match &mut self.encoder {
            Some(encoder) => out.extend(encoder.push(data)?),
            None => hadoop_snappy::pack(data, out)?,
        }
        Ok(())
    }
}

impl RowsEncoder for Rows {
    fn piece(&mut self, block: Block, out: &mut Vec<u8>) -> Result<Option<Block>> {
        let mut data = Vec::new();
        if std::mem::take(&mut self.first) {
            self.writer.begin(&mut data)?;
        }
        let (piece, rest) = self.size.parted(block)?;
        self.writer.block(&piece, &mut data)?;
        self.pack(&data, out).map(|()| rest)
    }
    fn end(&mut self, out: &mut Vec<u8>) -> Result<()> {
        let mut data = Vec::new();
        if std::mem::take(&mut self.first) {
            self.writer.begin(&mut data)?;
        }
        self.writer.end(&Summary::default(), &mut data)?;
        self.pack(&data, out)?;
        if let Some(encoder) = &mut self.encoder {
            out.extend(encoder.finish()?);
        }
        Ok(())
    }
}

pub fn encoder(wanted: &FileFormat<'_>, cx: &SystemContext<'_>) -> Result<Box<dyn RowsEncoder>> {
    let options = super::format_options(cx)?;
    let writer = format::writer(wanted.format, wanted.header, &options)?;
    let encoder = match wanted.compression.map_or(Ok(None), Encoding::of)? {
        Some(Encoding::Snappy) if !hadoop_snappy::is_framed(wanted.head) => None,
        encoding => Some(Encoder::new(false, encoding, LEVEL, &cx.engine.budget)?),
    };
    let size = WrittenSize::new(format::output(wanted.format)?.kind, wanted.header, &options);
    Ok(Box::new(Rows { writer, size, encoder, first: !wanted.behind_others }))
}
