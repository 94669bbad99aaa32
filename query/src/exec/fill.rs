//! ORDER BY … WITH FILL: rows that are missing between those of a sorted input, with INTERPOLATE for their other columns.
//!
//! Invariant: rows are made as they are read, a batch at a time: a query may ask for more than any memory holds.

use super::QueryEnv;
use super::fill_row::{FillColumn, FillRow, Point};
use super::gather::Keys;
use super::guard::TARGET;
use super::node::only;
use super::rows::RowOperator;
use crate::expr::metered::value_at;
use crate::expr::{Expr, eval, meter, metered};
use crate::func::Column;
use crate::plan::udf::to_df;
use arrow::array::{Array, ArrayData, ArrayRef, RecordBatch, StructArray, make_array, new_null_array};
use arrow::datatypes::{DataType, FieldRef, SchemaRef};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::channel::mpsc;
use futures::{SinkExt, StreamExt};
use olly_types::batch::value_bytes;
use olly_types::value::array_of;
use olly_types::{Result, Type, Value};
use std::sync::Arc;

/// The operator. Columns that it names: those that are filled, those that rows of one prefix of ORDER BY have in common, those
/// by which prefixes are told apart, those that are interpolated, and those that the expressions for that read.
pub struct Fill {
    pub columns: Vec<FillColumn>,
    /// How many columns each of the other four are.
    pub parts: [usize; 4],
    /// For each interpolated column, over the columns that are read, in its type.
    pub interpolate: Vec<Expr>,
    /// Of all columns of the query; others are part of a prefix.
    pub types: Vec<Type>,
}

impl std::fmt::Debug for Fill {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Fill columns={} interpolated={}", self.columns.len(), self.interpolate.len())
    }
}

/// Places of columns.
#[derive(Clone)]
struct Places {
    filled: Vec<usize>,
    prefix: Vec<usize>,
    order: Vec<usize>,
    interpolated: Vec<usize>,
    read: Vec<usize>,
}

impl RowOperator for Fill {
    fn name(&self) -> &'static str {
        "FillExec"
    }
    fn makes_rows(&self) -> bool {
        true
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        keys: &[Vec<usize>],
        env: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let input = only(inputs, "WITH FILL")?;
        let schema = input.schema();
        let mut named = keys.iter().flatten().copied();
        let mut next = |n: usize| named.by_ref().take(n).collect::<Vec<_>>();
        let [prefix, order, interpolated, read] = self.parts;
        let places = Places {
            filled: next(self.columns.len()),
            prefix: next(prefix),
            order: next(order),
            interpolated: next(interpolated),
            read: next(read),
        };
        let (to, rows) = mpsc::channel(0);
        let (own, env) = (Arc::clone(&schema), Arc::clone(env));
        // The work is done while its rows are read, by who reads them.
        let work = futures::stream::once(async move { fill(&self, input, places, own, &env, to).await });
        let failed = work.filter_map(|done| std::future::ready(done.err().map(Err)));
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, futures::stream::select(rows, failed))))
    }
}

async fn fill(
    what: &Fill,
    mut input: SendableRecordBatchStream,
    places: Places,
    schema: SchemaRef,
    env: &QueryEnv,
    to: mpsc::Sender<DfResult<RecordBatch>>,
) -> DfResult<()> {
    let order = if places.order.is_empty() { None } else { Some(Keys::new(&schema, places.order.clone())?) };
    let stale = what.columns.iter().any(|c| c.staleness.is_some());
    let mut row = FillRow::new(&what.columns, &env.context);
    let mut out = Out::new(what, places, schema, env, to)?;
    let mut last: Option<Box<[u8]>> = None;
    while let Some(batch) = input.next().await {
        env.cancel.check().map_err(to_df)?;
        let batch = batch?;
        let prefixes = order.as_ref().map(|order| order.of(&batch)).transpose()?;
        out.batch = Some(batch.clone());
        for i in 0..batch.num_rows() {
            let values = out.points(&batch, i).map_err(to_df)?;
            let prefix = prefixes.as_ref().map_or(&[][..], |p| p.row(i).data());
            if last.as_deref() != Some(prefix) {
                if last.is_some() {
                    out.rest(&mut row, i.checked_sub(1)).await?;
                }
                last = Some(prefix.into());
                if row.enter(&values) {
                    out.make(&mut row, Some(i)).await?;
                }
                row.refresh(&values).map_err(to_df)?;
            }
            let behind = row.is_behind_next();
            row.next.clone_from(&values);
            if behind && row.is_before_next() && row.has_room() != Some(false) {
                out.make(&mut row, Some(i)).await?;
            }
            while row.go_on().map_err(to_df)? {
                out.make(&mut row, Some(i)).await?;
            }
            if stale {
                row.refresh(&values).map_err(to_df)?;
                while row.catch_up().map_err(to_df)? {
                    out.make(&mut row, Some(i)).await?;
                    while row.go_on().map_err(to_df)? {
                        out.make(&mut row, Some(i)).await?;
                    }
                }
            }
            row.settle();
            out.picks.push(Pick::Row(i));
            out.send_if_full().await?;
        }
        out.leave().await?;
    }
    if last.is_none() {
        row.start(0);
    }
    out.rest(&mut row, None).await?;
    out.send().await
}

/// A row that goes out.
#[derive(Clone, Copy)]
enum Pick {
    /// Of the batch.
    Row(usize),
    /// Made, with the prefix of a row of the batch, or of the last row of the one before.
    Made(Option<usize>),
}

/// Rows on their way out.
struct Out<'a> {
    what: &'a Fill,
    places: Places,
    schema: SchemaRef,
    env: &'a QueryEnv,
    to: mpsc::Sender<DfResult<RecordBatch>>,
    full: usize,
    /// What each made row takes by its types alone.
    padded: u64,
    /// Columns of the prefix whose values may be large, and are copied into each made row.
    copied: Vec<usize>,
    /// Of the made rows that wait, about.
    bytes: u64,
    batch: Option<RecordBatch>,
    /// The last row of the batch before.
    saved: Option<RecordBatch>,
    picks: Vec<Pick>,
    /// Values of made rows, by column.
    filled: Vec<Vec<Value>>,
    interpolated: Vec<Vec<Value>>,
    /// What interpolation reads of the last row, where that was made or is gone.
    read: Vec<Value>,
}

impl<'a> Out<'a> {
    fn new(
        what: &'a Fill,
        places: Places,
        schema: SchemaRef,
        env: &'a QueryEnv,
        to: mpsc::Sender<DfResult<RecordBatch>>,
    ) -> DfResult<Out<'a>> {
        let read = places.read.iter().map(|p| zero(what.types.get(*p)?, false).ok()).collect::<Option<Vec<_>>>();
        let read =
            read.ok_or_else(|| DataFusionError::Internal("WITH FILL reads a column that is not there".into()))?;
        let is_wide = |ty: &DataType| matches!(ty, DataType::FixedSizeBinary(n) if *n as usize > Type::WIDEST_NUMBER);
        let is_large = |place: &usize| {
            schema.fields().get(*place).is_some_and(|f| f.data_type().is_nested() || is_wide(f.data_type()))
        };
        let copied = places.prefix.iter().chain(&places.order).copied().filter(is_large).collect();
        Ok(Out {
            padded: schema.fields().iter().map(|field| least_bytes(field.data_type())).sum(),
            copied,
            bytes: 0,
            filled: vec![Vec::new(); places.filled.len()],
            interpolated: vec![Vec::new(); places.interpolated.len()],
            full: env.settings.batch_rows(),
            batch: None,
            saved: None,
            picks: Vec::new(),
            what,
            places,
            schema,
            env,
            to,
            read,
        })
    }

    /// Values of the filled columns.
    fn points(&self, batch: &RecordBatch, row: usize) -> Result<Vec<Option<Point>>> {
        let point = |(place, column): (&usize, &FillColumn)| {
            Point::of_type(&value_at(batch.column(*place), row, &column.ty)?, &column.ty)
        };
        self.places.filled.iter().zip(&self.what.columns).map(point).collect()
    }

    /// Makes the row that filling has come to. `prefix`: the row that says its prefix.
    async fn make(&mut self, row: &mut FillRow<'_>, prefix: Option<usize>) -> DfResult<()> {
        self.add(row, prefix).map_err(to_df)?;
        row.went_out();
        self.send_if_full().await
    }

    fn add(&mut self, row: &FillRow<'_>, prefix: Option<usize>) -> Result<()> {
        let values = row.values()?;
        let interpolated = self.interpolate()?;
        if !self.read.is_empty() {
            let mut read = Vec::with_capacity(self.read.len());
            for place in &self.places.read {
                let at = |places: &[usize]| places.iter().position(|p| p == place);
                let ty = self.what.types.get(*place).unwrap_or(&Type::Nothing);
                read.push(match (at(&self.places.filled), at(&self.places.interpolated), at(&self.places.prefix)) {
                    (Some(i), ..) => values[i].clone(),
                    (_, Some(i), _) => interpolated[i].clone(),
                    (.., Some(_)) => self.of_prefix(*place, prefix, ty)?,
                    _ => zero(ty, false)?,
                });
            }
            self.read = read;
        }
        self.bytes += self.padded;
        if let Some(batch) = if prefix.is_some() { &self.batch } else { &self.saved } {
            let of_row = |place: &usize| value_bytes(&batch.column(*place).slice(prefix.unwrap_or(0), 1));
            self.bytes += self.copied.iter().map(of_row).sum::<u64>();
        }
        self.filled.iter_mut().zip(values).for_each(|(column, value)| column.push(value));
        self.interpolated.iter_mut().zip(interpolated).for_each(|(column, value)| column.push(value));
        self.picks.push(Pick::Made(prefix));
        Ok(())
    }

    fn of_prefix(&self, place: usize, row: Option<usize>, ty: &Type) -> Result<Value> {
        let _metered = meter::enter(&self.env.context);
        match (row, &self.batch, &self.saved) {
            (Some(row), Some(batch), _) => value_at(batch.column(place), row, ty),
            (None, _, Some(saved)) => value_at(saved.column(place), 0, ty),
            _ => zero(ty, false),
        }
    }

    /// Values of the interpolated columns, from those of the row before.
    fn interpolate(&mut self) -> Result<Vec<Value>> {
        if self.what.interpolate.is_empty() {
            return Ok(Vec::new());
        }
        // A row of thousands of such columns takes milliseconds.
        self.env.cancel.check()?;
        let _metered = meter::enter(&self.env.context);
        self.look_back()?;
        let types = self.places.read.iter().filter_map(|p| self.what.types.get(*p));
        let inputs = self.read.iter().zip(types);
        let inputs = inputs.map(|(v, t)| Ok(Column::Array(array_of(std::slice::from_ref(v), t)?)));
        let inputs = inputs.collect::<Result<Vec<_>>>()?;
        let mut out = Vec::with_capacity(self.what.interpolate.len());
        for e in &self.what.interpolate {
            let array = eval(e, &inputs, 1, &self.env.context)?.into_array(1)?;
            let value = value_at(&array, 0, &e.ty)?;
            self.bytes += metered::bytes_of(std::slice::from_ref(&value), &e.ty)? as u64;
            out.push(value);
        }
        Ok(out)
    }

    /// Takes what interpolation reads from the last row, if that is one of the batch.
    fn look_back(&mut self) -> Result<()> {
        if let (Some(Pick::Row(row)), Some(batch)) = (self.picks.last(), &self.batch) {
            let _metered = meter::enter(&self.env.context);
            for (value, place) in self.read.iter_mut().zip(&self.places.read) {
                let ty = self.what.types.get(*place).unwrap_or(&Type::Nothing);
                *value = value_at(batch.column(*place), *row, ty)?;
            }
        }
        Ok(())
    }

    /// The rows that are missing behind the last of a prefix. `last`: that row, if it is one of the batch.
    async fn rest(&mut self, row: &mut FillRow<'_>, last: Option<usize>) -> DfResult<()> {
        let first = row.is_behind_next() && !row.made || row.is_first();
        row.next.fill(None);
        if row.has_room() != Some(true) {
            return Ok(());
        }
        if first {
            self.make(row, last).await?;
        }
        let mut any = false;
        while row.go_on().map_err(to_df)? {
            self.make(row, last).await?;
            any = true;
        }
        row.made &= !any;
        Ok(())
    }

    async fn send_if_full(&mut self) -> DfResult<()> {
        if self.picks.len() < self.full && self.bytes < TARGET {
            return Ok(());
        }
        self.send().await
    }

    async fn send(&mut self) -> DfResult<()> {
        self.env.cancel.check().map_err(to_df)?;
        self.look_back().map_err(to_df)?;
        if self.picks.is_empty() {
            return Ok(());
        }
        let batch = self.built()?;
        self.picks.clear();
        self.bytes = 0;
        self.filled.iter_mut().chain(&mut self.interpolated).for_each(Vec::clear);
        // Nobody reads any more: whoever did drops this work too.
        let _ = self.to.send(Ok(batch)).await;
        Ok(())
    }

    /// The batch has gone by.
    async fn leave(&mut self) -> DfResult<()> {
        self.send().await?;
        let last = self.batch.as_ref().and_then(|b| Some((b, b.num_rows().checked_sub(1)?)));
        if let Some((batch, last)) = last {
            self.saved = Some(super::held::compacted(&batch.slice(last, 1))?);
        }
        Ok(())
    }

    /// The rows as a batch.
    fn built(&self) -> DfResult<RecordBatch> {
        let mut columns: Vec<ArrayRef> = Vec::with_capacity(self.schema.fields().len());
        for (place, field) in self.schema.fields().iter().enumerate() {
            let at = |places: &[usize]| places.iter().position(|p| *p == place);
            let made =
                |values: Option<&Vec<Value>>, ty: &Type| array_of(values.map_or(&[], Vec::as_slice), ty).map_err(to_df);
            let ty = self.what.types.get(place);
            let prefix = at(&self.places.prefix).is_some() || at(&self.places.order).is_some();
            let (others, single) = match (at(&self.places.filled), at(&self.places.interpolated), ty) {
                (Some(i), _, Some(ty)) => (made(self.filled.get(i), ty)?, false),
                (_, Some(i), Some(ty)) => (made(self.interpolated.get(i), ty)?, false),
                (_, _, Some(ty)) if !prefix => {
                    let made = self.picks.iter().any(|p| matches!(p, Pick::Made(_)));
                    (zero(ty, made).and_then(|v| array_of(&[v], ty)).map_err(to_df)?, true)
                }
                _ => match (&self.saved, ty) {
                    (Some(saved), _) => (Arc::clone(saved.column(place)), true),
                    (None, Some(ty)) => (zero(ty, false).and_then(|v| array_of(&[v], ty)).map_err(to_df)?, true),
                    (None, None) => (blank(field.data_type())?, true),
                },
            };
            let own = self.batch.as_ref().map(|b| Arc::clone(b.column(place)));
            let own = own.unwrap_or_else(|| arrow::array::new_empty_array(field.data_type()));
            let mut n = 0;
            let picks: Vec<(usize, usize)> = self
                .picks
                .iter()
                .map(|pick| match pick {
                    Pick::Row(row) => (0, *row),
                    Pick::Made(Some(row)) if prefix => (0, *row),
                    Pick::Made(_) if single => (1, 0),
                    Pick::Made(_) => {
                        n += 1;
                        (1, n - 1)
                    }
                })
                .collect();
            let both: [&dyn Array; 2] = [own.as_ref(), others.as_ref()];
            columns.push(metered::interleave(&both, &picks)?);
        }
        Ok(RecordBatch::try_new(Arc::clone(&self.schema), columns)?)
    }
}

/// What a value takes however short it is.
fn least_bytes(ty: &DataType) -> u64 {
    match ty {
        DataType::Struct(fields) => fields.iter().map(|field| least_bytes(field.data_type())).sum(),
        DataType::FixedSizeBinary(n) => *n as u64,
        DataType::Dictionary(_, values) => least_bytes(values),
        // A text has a view.
        other => other.primitive_width().unwrap_or(size_of::<u128>()) as u64,
    }
}

/// One value of a column that orders prefixes; it goes nowhere.
fn blank(ty: &DataType) -> DfResult<ArrayRef> {
    if let DataType::Struct(fields) = ty {
        let of =
            |f: &FieldRef| if f.is_nullable() { Ok(new_null_array(f.data_type(), 1)) } else { blank(f.data_type()) };
        let columns = fields.iter().map(of).collect::<DfResult<Vec<_>>>()?;
        return Ok(Arc::new(StructArray::try_new_with_length(fields.clone(), columns, None, 1)?));
    }
    Ok(make_array(ArrayData::new_null(ty, 1).into_builder().nulls(None).build()?))
}

/// What rows that are `made` have in a column of which nothing is said: 0, which of an Enum may be another value than its default.
fn zero(ty: &Type, made: bool) -> Result<Value> {
    Value::zero_of(ty).or_else(|none| if made { Err(none) } else { Ok(Value::default_of(ty)) })
}
