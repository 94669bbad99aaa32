//! The columns of table functions as they were declared: with defaults, comments and codecs, and those that `*` does not show.

use crate::bind::Binder;
use crate::sql::ast::{self, ExprKind, Literal};
use olly_types::Result;
use olly_types::schema::{ColumnDef, DefaultKind};
use std::sync::Arc;

impl Binder<'_> {
    /// `given`: the columns of `*`, which are all that is known of most functions. Of several tables the first that has a column
    /// describes it, but for a default that they do not agree on.
    pub(crate) fn declared_columns(&self, f: &ast::FunctionCall, given: &[ColumnDef]) -> Result<Vec<ColumnDef>> {
        let mut all: Vec<ColumnDef> = Vec::new();
        for c in self.declarations(f)?.into_iter().filter(|c| !c.hidden) {
            let Some(at) = all.iter().position(|own| own.name == c.name) else {
                let ColumnDef { name, ty, default_kind, default, codec, comment, ttl, .. } = c;
                let plain = ColumnDef::plain(all.len() as u32 + 1, &name, ty);
                all.push(ColumnDef { default_kind, default, codec, comment, ttl, ..plain });
                continue;
            };
            let Some(first) = all.get_mut(at) else { continue };
            if let Some(common) = given.iter().find(|own| own.name == c.name && first.ty != c.ty) {
                first.ty = common.ty.clone();
            }
            if first.default_kind != c.default_kind || first.default != c.default {
                (first.default_kind, first.default) = (DefaultKind::None, None);
            }
        }
        Ok(if all.is_empty() { given.to_vec() } else { all })
    }

    /// The columns of all tables behind a function, or of its structure; none where it has neither.
    fn declarations(&self, f: &ast::FunctionCall) -> Result<Vec<ColumnDef>> {
        let tables: Vec<Arc<_>> = match (f.name.as_str(), f.args.as_slice()) {
            ("merge", _) => self.merged_tables(f)?,
            ("remote" | "cluster" | "clusterAllReplicas", _) => {
                let Some((first, rest)) = self.behind_address(f)?.1.split_first() else { return Ok(Vec::new()) };
                if let Some(inner) = self.function_in(f, first) {
                    return self.declarations(inner);
                }
                let name = self.name_of(f, first, rest)?;
                let catalog = &self.env.shared.catalog;
                name.database.as_ref().and_then(|d| catalog.table(&d.value, &name.name.value)).into_iter().collect()
            }
            (name, [ast::Expr { kind: ExprKind::Literal(Literal::String(text)), .. }, _, ..])
                if name.eq_ignore_ascii_case("values") =>
            {
                // A text that is no structure is the first row.
                let columns = crate::ddl::create::columns_of(self.env, &String::from_utf8_lossy(text));
                return Ok(columns.unwrap_or_default());
            }
            _ => Vec::new(),
        };
        Ok(tables.iter().flat_map(|t| t.columns.iter().cloned()).collect())
    }
}
