//! Reading less than all: the texts of a few rows of a granule, none where a search is in vain, a few pages of a large dictionary.

use super::column::{KIND_CODES, KIND_VALUES};
use super::format::ColumnMeta;
use super::reader::{Holds, PartReader, codes, values};
use super::source::Source;
use crate::encode::{self, Allowance, MAX_PAGE, strings};
use crate::error::{Error, Result, arrow};
use arrow::array::{Array, ArrayRef};
use arrow::compute::interleave;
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
        let (kind, get) = self.parts(page, &raw)?;
        if kind != KIND_VALUES {
            return Ok(None);
        }
        holds.count(page);
        if strings::is_verbatim(get.bytes) && needle.find(get.bytes).is_none() {
            return Ok(Some(Source::Missing(rows)));
        }
        Ok(Some(Source::Plain(self.at(page, values(&raw, get, &column.ty, rows))?)))
    }

    /// Values of a granule by the pages of a large dictionary that it needs; None where it needs most of them. They are held
    /// for the next granule, which mostly needs the same.
    pub(super) fn by_dict_pages(
        &self,
        column: &ColumnMeta,
        granule: usize,
        holds: &mut Holds,
    ) -> Result<Option<ArrayRef>> {
        let mut before = holds.dict_pages.remove(&column.id).unwrap_or_default();
        let Some(dict) = &column.dict else { return Ok(None) };
        let page = column.pages.get(granule)?;
        let raw = self.page(page, holds)?;
        let (kind, mut get) = self.parts(page, &raw)?;
        if kind != KIND_CODES || column.ty.is_nullable() {
            return Ok(None);
        }
        let codes = self.at(page, codes(&mut get, &column.ty, self.rows_of(granule)?))?;
        let each = dict.page_values.max(1);
        // Of each page of the dictionary its place among those that are needed.
        let (mut places, mut needed) = (vec![None; dict.pages.0.len()], Vec::new());
        let mut picks = Vec::with_capacity(codes.len());
        for code in codes {
            let number = (code / each) as usize;
            let Some(place) = places.get_mut(number).filter(|_| u64::from(code) < dict.values) else {
                return self.at(page, Err(Error::damaged("a code of the dictionary", code.to_string())));
            };
            let place = *place.get_or_insert_with(|| {
                needed.push(number);
                needed.len() - 1
            });
            picks.push((place, (code % each) as usize));
        }
        if needed.len() * 2 > places.len() {
            return Ok(None);
        }
        before.retain(|number, _| matches!(places.get(*number), Some(Some(_))));
        let decoded = |number: &usize| before.remove(number).map_or_else(|| self.dict_page(column, *number, holds), Ok);
        let pages = needed.iter().map(decoded).collect::<Result<Vec<ArrayRef>>>()?;
        let values = match pages.is_empty() {
            true => encode::empty(&column.ty),
            false => {
                interleave(&pages.iter().map(|page| &**page).collect::<Vec<&dyn Array>>(), &picks).map_err(arrow)?
            }
        };
        holds.dict_pages.insert(column.id, needed.into_iter().zip(pages).collect());
        Ok(Some(values))
    }
}
