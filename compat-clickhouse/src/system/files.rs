//! Rows of files: taking compressions off, and encoding.

use crate::format::{self, Summary};
use crate::http::{Encoder, Encoding, unpacked};
use olly_query::engine::{Block, FileFormat, RowsEncoder, SystemContext};
use olly_types::Result;
use olly_types::budget::Reservation;

pub fn unpack(compression: &str, data: &[u8], memory: &mut Reservation) -> Result<Vec<u8>> {
    match Encoding::of(compression)? {
        Some(encoding) => unpacked(encoding, data, memory),
        None => Ok(data.to_vec()),
    }
}

/// Level of the compressions that have some, as ClickHouse's `output_format_compression_level`.
const LEVEL: u32 = 3;

struct Rows {
    writer: Box<dyn format::Writer>,
    encoder: Encoder,
    /// What stands before the rows is to come.
    first: bool,
}

impl RowsEncoder for Rows {
    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let mut data = Vec::new();
        if std::mem::take(&mut self.first) {
            self.writer.begin(&mut data)?;
        }
        self.writer.block(block, &mut data)?;
        out.extend(self.encoder.push(&data)?);
        Ok(())
    }
    fn end(&mut self, out: &mut Vec<u8>) -> Result<()> {
        let mut data = Vec::new();
        if std::mem::take(&mut self.first) {
            self.writer.begin(&mut data)?;
        }
        self.writer.end(&Summary::default(), &mut data)?;
        out.extend(self.encoder.push(&data)?);
        out.extend(std::mem::replace(&mut self.encoder, Encoder::new(false, None, LEVEL)?).finish()?);
        Ok(())
    }
}

pub fn encoder(wanted: &FileFormat<'_>, cx: &SystemContext<'_>) -> Result<Box<dyn RowsEncoder>> {
    let options = super::format_options(cx)?;
    let writer = format::writer(wanted.format, wanted.header, &options)?;
    let encoding = wanted.compression.map_or(Ok(None), Encoding::of)?;
    Ok(Box::new(Rows { writer, encoder: Encoder::new(false, encoding, LEVEL)?, first: !wanted.behind_others }))
}
