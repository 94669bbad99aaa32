//! A typed expression as one DataFusion function over the columns it reads.
//!
//! Invariant: the function is rebuilt from its value alone (the expression), in any process; the query's context is given
//! to it by whoever builds it.

use crate::expr::{Expr, ExprKind, eval};
use crate::func::{Column, EvalContext, meeting};
use arrow::datatypes::{DataType, Field, FieldRef};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::logical_expr::{
    ColumnarValue, Expr as DfExpr, ReturnFieldArgs, ScalarFunctionArgs, ScalarUDF, ScalarUDFImpl, Signature, Volatility,
};
use std::hash::{Hash, Hasher};
use std::sync::{Arc, OnceLock};

/// Our error inside of DataFusion's.
pub fn to_df(e: olly_types::Error) -> DataFusionError {
    DataFusionError::External(Box::new(e))
}

/// Our error out of DataFusion's.
pub fn from_df(e: DataFusionError) -> olly_types::Error {
    use olly_types::{Code, Error};
    let words = e.to_string();
    if words.contains(SPILL_LIMIT) {
        return exhausted(&words);
    }
    // Arrow's reader refuses a type that its writer took.
    if words.contains("Unable to get root as message: DepthLimitReached") {
        return Error::unsupported("spilling to disk of values that are nested more than some 60 deep");
    }
    let root = e.find_root();
    known(&e).or_else(|| known(root)).unwrap_or_else(|| Error::new(Code::LogicalError, root.to_string()))
}

/// The error that was the cause, where it is one of ours or a limit of memory or disk.
fn known(e: &(dyn std::error::Error + 'static)) -> Option<olly_types::Error> {
    use olly_types::{Code, Error};
    let mut source = Some(e);
    while let Some(s) = source {
        if let Some(ours) = s.downcast_ref::<Error>() {
            return Some(ours.clone());
        }
        if let Some(DataFusionError::ResourcesExhausted(text)) = s.downcast_ref::<DataFusionError>() {
            return Some(exhausted(text));
        }
        if let Some(io) = s.downcast_ref::<std::io::Error>()
            && matches!(io.kind(), std::io::ErrorKind::StorageFull | std::io::ErrorKind::QuotaExceeded)
        {
            return Some(Error::new(Code::NotEnoughSpace, format!("Cannot spill, the disk is full: {io}")));
        }
        // ENFILE, EMFILE.
        if let Some(io) = s.downcast_ref::<std::io::Error>()
            && matches!(io.raw_os_error(), Some(23 | 24))
        {
            let text = format!("Cannot spill, no file descriptor is left: {io}. Raise the server's `ulimit -n`");
            return Some(Error::retry(Code::CannotOpenFile, text));
        }
        // Queries touch no other files through DataFusion.
        if let Some(io) = s.downcast_ref::<std::io::Error>().filter(|io| io.raw_os_error().is_some()) {
            return Some(Error::new(Code::CannotOpenFile, format!("Cannot spill to tmp/ of the data folder: {io}")));
        }
        // What was wrapped whole may be one of DataFusion's own, whose cause is below its root.
        if let Some(inner) = s.downcast_ref::<DataFusionError>() {
            let root = inner.find_root();
            if !std::ptr::eq(root, inner)
                && let Some(found) = known(root)
            {
                return Some(found);
            }
        }
        source = s.source();
    }
    None
}

/// Words by which the limit of spilled bytes is known, however DataFusion has wrapped its error.
pub(crate) const SPILL_LIMIT: &str = "used disk space during the spilling";

/// Memory, or the disk for what was spilled, is used up.
fn exhausted(text: &str) -> olly_types::Error {
    use olly_types::{Code, Error};
    if let Some((_, rest)) = text.split_once(SPILL_LIMIT) {
        let text = format!("Limit for temporary files size exceeded: the {SPILL_LIMIT}{rest}");
        return Error::new(Code::TooManyRowsOrBytes, text);
    }
    // DataFusion's errors are texts: what others hold of the process' memory will be free again.
    if text.contains(&format!("({})", olly_types::budget::PROCESS)) {
        return Error::retry(Code::MemoryLimitExceeded, text);
    }
    Error::new(Code::MemoryLimitExceeded, text)
}

/// The function.
pub struct ExprUdf {
    /// Column(i) is argument i.
    pub expr: Expr,
    /// Answers Boolean: true where the value is not zero and not NULL.
    pub predicate: bool,
    /// Of predicates: which come first (see [`crate::exec::conditions`]).
    pub place: u32,
    /// What is evaluated in the place of `expr`, if anything. Planning looks at that alone, and does not wait for this.
    faster: OnceLock<Option<Expr>>,
    /// Only rules and EXPLAIN ask for it.
    key: OnceLock<String>,
    signature: Signature,
    context: Arc<EvalContext>,
}

impl std::fmt::Debug for ExprUdf {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.key())
    }
}
impl PartialEq for ExprUdf {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key() && self.predicate == other.predicate && self.place == other.place
    }
}
impl Eq for ExprUdf {}
impl Hash for ExprUdf {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.key().hash(state);
        self.predicate.hash(state);
        self.place.hash(state);
    }
}

impl ExprUdf {
    pub fn new(expr: Expr, arguments: usize, predicate: bool, context: Arc<EvalContext>) -> ExprUdf {
        let volatility = if expr.deterministic() { Volatility::Immutable } else { Volatility::Volatile };
        let signature =
            if arguments == 0 { Signature::nullary(volatility) } else { Signature::user_defined(volatility) };
        ExprUdf { expr, predicate, place: 0, faster: OnceLock::new(), key: OnceLock::new(), signature, context }
    }

    fn key(&self) -> &str {
        self.key.get_or_init(|| self.expr.key())
    }

    /// The function and its arguments, where an expression is a call of ours.
    pub fn of(e: &DfExpr) -> Option<(&ExprUdf, &[DfExpr])> {
        let DfExpr::ScalarFunction(call) = e else { return None };
        Some((call.func.inner().downcast_ref::<ExprUdf>()?, &call.args))
    }

    /// Its result as a column.
    pub fn field(&self, name: &str) -> olly_types::Result<FieldRef> {
        // Asked of every expression while a query is planned: a long list is planned no longer than the query may take.
        self.context.check()?;
        let nullable = !self.predicate && self.expr.ty.is_nullable();
        let ty = if self.predicate { DataType::Boolean } else { self.expr.ty.carrier() };
        Ok(Arc::new(Field::new(name, ty, nullable)))
    }
}

impl ScalarUDFImpl for ExprUdf {
    fn name(&self) -> &str {
        "expr"
    }
    fn schema_name(&self, args: &[DfExpr]) -> DfResult<String> {
        let names: Vec<String> = args.iter().map(|a| a.schema_name().to_string()).collect();
        Ok(format!("{}{}[{}]", if self.predicate { "?" } else { "" }, self.key(), names.join(",")))
    }
    fn signature(&self) -> &Signature {
        &self.signature
    }
    fn coerce_types(&self, types: &[DataType]) -> DfResult<Vec<DataType>> {
        Ok(types.to_vec())
    }
    fn return_type(&self, _: &[DataType]) -> DfResult<DataType> {
        Ok(if self.predicate { DataType::Boolean } else { self.expr.ty.carrier() })
    }
    fn return_field_from_args(&self, _: ReturnFieldArgs) -> DfResult<FieldRef> {
        self.field("expr").map_err(to_df)
    }
    fn invoke_with_args(&self, args: ScalarFunctionArgs) -> DfResult<ColumnarValue> {
        let rows = args.number_rows;
        let _metered = crate::expr::meter::enter(&self.context);
        let mut columns = Vec::with_capacity(args.args.len());
        for a in args.args {
            columns.push(match a {
                ColumnarValue::Array(a) => Column::Array(a),
                ColumnarValue::Scalar(s) => Column::Const(s.to_array()?),
            });
        }
        let expr = self.faster.get_or_init(|| super::searches::joined(&self.expr)).as_ref().unwrap_or(&self.expr);
        let array = eval(expr, &columns, rows, &self.context).map_err(to_df)?.into_array(rows).map_err(to_df)?;
        if self.predicate {
            return Ok(ColumnarValue::Array(Arc::new(meeting(&array).map_err(to_df)?)));
        }
        Ok(ColumnarValue::Array(array))
    }
}

/// The DataFusion expression of ours; columns by their names in the plan.
pub fn df_expr(expr: &Expr, context: &Arc<EvalContext>) -> DfExpr {
    if let ExprKind::Column(id) = expr.kind {
        return df_column(&super::column_name(id));
    }
    as_call(expr, None, context)
}

/// The condition as a Boolean; `place` among those of the query.
pub fn df_predicate(expr: &Expr, place: u32, context: &Arc<EvalContext>) -> DfExpr {
    as_call(expr, Some(place), context)
}

/// The same value without the way there and back, where a key of groups is read out of the bytes that it was just written as.
pub fn without_row_bytes(e: &DfExpr) -> Option<DfExpr> {
    fn argument<'e>(e: &'e Expr, of: &str) -> Option<&'e Expr> {
        match &e.kind {
            ExprKind::Call { function, args } if function.name == of => args.first(),
            _ => None,
        }
    }
    let (back, [bytes]) = ExprUdf::of(e)? else { return None };
    let (there, args) = ExprUdf::of(bytes)?;
    let key = argument(&there.expr, "__row")?;
    argument(argument(&back.expr, "__fromEntries").unwrap_or(&back.expr), "__fromRow")?;
    let value = back.expr.rewrite(&mut |part| argument(part, "__fromRow").map(|_| key.clone()));
    let udf = ExprUdf::new(value, args.len(), false, Arc::clone(&back.context));
    Some(Arc::new(ScalarUDF::new_from_impl(udf)).call(args.to_vec()))
}

pub fn df_column(name: &str) -> DfExpr {
    DfExpr::Column(datafusion::common::Column::new_unqualified(name))
}

/// The expression over the columns that it reads: Column(i) is the i-th of them.
pub(super) fn local(expr: &Expr) -> (Expr, Vec<super::ColId>) {
    let columns = expr.columns();
    let local = expr.rewrite(&mut |e| match e.kind {
        ExprKind::Column(id) => {
            let at = columns.iter().position(|c| *c == id).unwrap_or_default();
            Some(Expr::column(at, e.ty.clone()))
        }
        _ => None,
    });
    (local, columns)
}

fn as_call(expr: &Expr, place: Option<u32>, context: &Arc<EvalContext>) -> DfExpr {
    let (local, columns) = local(expr);
    let mut udf = ExprUdf::new(local, columns.len(), place.is_some(), Arc::clone(context));
    udf.place = place.unwrap_or(0);
    let args = columns.iter().map(|id| df_column(&super::column_name(*id))).collect();
    Arc::new(ScalarUDF::new_from_impl(udf)).call(args)
}
