//! Texts of a few rows of a granule, without those of the others; and none where a search is in vain.

use super::column::KIND_VALUES;
use super::format::ColumnMeta;
use super::reader::{Holds, PartReader};
use super::source::Source;
use crate::encode::{self, Allowance, MAX_PAGE, strings};
use crate::error::Result;
use memchr::memmem::Finder;
use olly_types::Type;
use std::sync::Arc;

/// One in so many rows are few.
const FEW: usize = 4;

impl PartReader {
    /// The texts of some rows, which are numbers in the granule in order; None where it is no less work to read all.
    pub fn few_texts(
        &self,
        column: &ColumnMeta,
        granule: usize,
        rows: &[u32],
        holds: &mut Holds,
    ) -> Result<Option<Source>> {
        let all = self.rows_of(granule)?;
        if column.ty != Type::String || rows.len() * FEW > all {
            return Ok(None);
        }
        let page = column.pages.get(granule)?;
        let raw = self.page(page, holds)?;
        let (kind, mut get) = self.parts(page, &raw)?;
        if kind != KIND_VALUES {
            return Ok(None);
        }
        let texts = self.at(page, strings::decode_few(&mut get, all, rows, &mut Allowance::new(MAX_PAGE)))?;
        Ok(texts.map(|texts| Source::Plain(Arc::new(texts.array()))))
    }

    /// The texts of a granule; empty ones in their place where its page shows that none contains the needle. None where the granule
    /// is not kept as texts.
    pub fn texts_with(
        &self,
        column: &ColumnMeta,
        granule: usize,
        needle: &Finder<'_>,
        holds: &mut Holds,
    ) -> Result<Option<Source>> {
        if column.ty != Type::String {
            return Ok(None);
        }
        let (rows, page) = (self.rows_of(granule)?, column.pages.get(granule)?);
        // Who reads it otherwise counts it.
        let raw = self.page(page, &mut Holds::default())?;
        let (kind, mut get) = self.parts(page, &raw)?;
        if kind != KIND_VALUES {
            return Ok(None);
        }
        holds.count(page);
        if strings::is_verbatim(get.bytes) && needle.find(get.bytes).is_none() {
            return Ok(Some(Source::Missing(rows)));
        }
        let texts = encode::decode_array(&mut get, &column.ty, rows, &mut Allowance::new(MAX_PAGE));
        Ok(Some(Source::Plain(self.at(page, texts)?)))
    }
}
