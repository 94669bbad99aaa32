//! SELECT and its clauses, and set operators.

use super::*;
use olly_types::Code;

impl Parser<'_> {
    /// A query: SELECTs with set operators between them, and pipe operators behind all.
    pub(super) fn query(&mut self) -> Parsed<Query> {
        self.nested(|p| {
            let (start, copied) = (p.span(), p.copied);
            let (query, depth) = p.measured(|p| p.union_chain())?;
            if p.at(TokenKind::PipeOperator) { p.pipes(query, depth, start, copied) } else { Ok(query) }
        })
    }

    /// UNION and EXCEPT, left to right.
    fn union_chain(&mut self) -> Parsed<Query> {
        let start = self.span();
        let first = self.intersect_chain()?;
        let mut rest = Vec::new();
        while let Some(op) = self.set_operator(false) {
            rest.push((op, self.intersect_chain()?));
        }
        Ok(self.chain(first, rest, start))
    }

    /// INTERSECT binds tighter.
    fn intersect_chain(&mut self) -> Parsed<Query> {
        let start = self.span();
        let first = self.query_operand()?;
        let mut rest = Vec::new();
        while let Some(op) = self.set_operator(true) {
            rest.push((op, self.query_operand()?));
        }
        Ok(self.chain(first, rest, start))
    }

    pub(super) fn chain(&mut self, first: Query, rest: Vec<(SetOperator, Query)>, start: Span) -> Query {
        if rest.is_empty() {
            return first;
        }
        let span = self.span_from(start);
        Query::Set(Box::new(SetChain { first, rest, span }))
    }

    pub(super) fn set_operator(&mut self, intersect: bool) -> Option<SetOperator> {
        use SetOperator::*;
        let (plain, all, distinct) = if intersect {
            if !self.kw("INTERSECT") {
                return None;
            }
            (Intersect, IntersectAll, IntersectDistinct)
        } else if self.kw("UNION") {
            (Union, UnionAll, UnionDistinct)
        } else if self.kw("EXCEPT") {
            (Except, ExceptAll, ExceptDistinct)
        } else {
            return None;
        };
        Some(if self.kw("ALL") {
            all
        } else if self.kw("DISTINCT") {
            distinct
        } else {
            plain
        })
    }

    pub(super) fn query_operand(&mut self) -> Parsed<Query> {
        if self.at_rows() {
            return self.rows_query();
        }
        if self.at(TokenKind::LParen) {
            self.advance();
            let q = self.query()?;
            self.expect(TokenKind::RParen, "ClosingRoundBracket")?;
            return Ok(q);
        }
        if self.at_words("EXPLAIN") {
            return self.explained();
        }
        let mut select = Box::new(Select::default());
        self.select(&mut select)?;
        Ok(Query::Select(select))
    }

    /// `(EXPLAIN …)`: a query of its lines.
    fn explained(&mut self) -> Parsed<Query> {
        let start = self.span();
        let (explain, below) = self.measured(|p| p.nested(|p| p.explain()))?;
        let span = self.span_from(start);
        let StatementKind::Query(query) = explain.statement.kind else {
            let text = "EXPLAIN inside subquery supports only SELECT queries";
            return self.fail(SyntaxErrorKind::Clauses(Code::BadArguments), text);
        };
        let settings = crate::sql::display::format_settings(&explain.settings);
        let args = vec![
            self.literal(Literal::String(explain.kind.words().as_bytes().to_vec()), span)?,
            self.literal(Literal::String(settings.into_bytes()), span)?,
            self.node(ExprKind::Subquery(Box::new(query)), span, below)?,
        ];
        let call = FunctionCall::new("viewExplain", args);
        let from = From::only(TableExpr::bare(TableExprKind::Function(call), span));
        Ok(Query::Select(Select::all_of(from, span)))
    }

    fn select(&mut self, s: &mut Select) -> Parsed<()> {
        let start = self.span();
        s.is_earlier = self.options.earlier;
        if self.kw("WITH") {
            s.recursive = self.kw("RECURSIVE");
            s.with = vec![self.with_item()?];
            // A comma may stand behind the last one.
            while self.accept(TokenKind::Comma, "Comma") && (!self.at_words("SELECT") || self.word_at(1, "AS")) {
                s.with.push(self.with_item()?);
            }
        }
        if self.kw("FROM") {
            s.from = Some(self.tables_clause()?);
            if self.kw("SELECT") {
                self.select_list(s)?;
            } else {
                // `FROM t` is all of it.
                s.projection.push(Expr::asterisk(start));
            }
        } else {
            self.expect_kw("SELECT")?;
            self.select_list(s)?;
            if self.kw("FROM") {
                s.from = Some(self.tables_clause()?);
            }
        }
        self.filters(s)?;
        self.order_and_limits(s)?;
        s.span = self.span_from(start);
        Ok(())
    }

    /// What stands behind a SELECT that was left out.
    pub(super) fn implicit_select(&mut self) -> Parsed<Query> {
        let start = self.span();
        let mut s = Box::new(Select::default());
        self.nested(|p| {
            p.select_list(&mut s)?;
            if p.kw("FROM") {
                s.from = Some(p.tables_clause()?);
            }
            p.filters(&mut s)?;
            p.order_and_limits(&mut s)
        })?;
        s.span = self.span_from(start);
        Ok(Query::Select(s))
    }

    /// `[WITH …] SELECT … [WHERE …] [GROUP BY keys] [ORDER BY keys]`: the keys of a projection have no directions.
    pub(super) fn projection_query(&mut self) -> Parsed<Query> {
        let start = self.span();
        let mut s = Box::new(Select::default());
        if self.kw("WITH") {
            s.with = self.comma_list(|p| p.expr().map(WithItem::Expr))?;
        }
        self.expect_kw("SELECT")?;
        s.projection = self.columns_of_result()?;
        if self.kw("WHERE") {
            s.filter = Some(self.expr()?);
        }
        if self.kw("GROUP BY") {
            let kind = GroupByKind::Keys(self.comma_list(|p| p.expr())?);
            s.group_by = Some(GroupBy { kind, with_totals: false });
        }
        if self.kw("ORDER BY") {
            let key =
                |expr| OrderItem { expr, descending: false, nulls: None, collate: None, fill: None, is_stored: false };
            let items = self.comma_list(|p| p.expr())?.into_iter().map(key).collect();
            s.order_by = Some(OrderBy::Items { items, interpolate: None });
        }
        s.span = self.span_from(start);
        Ok(Query::Select(s))
    }

    pub(super) fn with_item(&mut self) -> Parsed<WithItem> {
        let start = self.span();
        let save = self.pos;
        // `name [(columns)] AS [MATERIALIZED] (query)`
        let r = self.cte_head();
        if let Some((name, columns, materialized)) = self.backtrack(save, r)? {
            let (query, _) = self.measured(|p| p.query_operand())?;
            return Ok(WithItem::Cte { name, columns, query, materialized, span: self.span_from(start) });
        }
        Ok(WithItem::Expr(self.expr()?))
    }

    /// Up to the parenthesis of a common table expression.
    fn cte_head(&mut self) -> Parsed<(Ident, Vec<Ident>, bool)> {
        let name = self.ident()?;
        let columns = if self.at(TokenKind::LParen) { self.paren_list(|p| p.ident())? } else { Vec::new() };
        self.expect_kw("AS")?;
        let materialized = self.kw("MATERIALIZED");
        let is_query = self.at_rows() || self.at(TokenKind::LParen) && self.at_subquery_at(1);
        if is_query { Ok((name, columns, materialized)) } else { Err(None) }
    }

    fn select_list(&mut self, s: &mut Select) -> Parsed<()> {
        if self.at_words("DISTINCT") && self.peek_at(1).kind != TokenKind::Comma {
            self.advance();
            if self.kw("ON") {
                let span = self.span();
                let by = Some(self.paren_list(|p| p.expr())?);
                let limit = self.literal(Literal::UInt(1), span)?;
                s.limit_by = Some(LimitBy { limit, offset: None, by });
            } else {
                s.distinct = true;
            }
        } else if self.at_words("ALL") && self.starts_item(1) {
            self.advance();
        }
        let top = self.at_words("TOP") && matches!(self.peek_at(1).kind, TokenKind::Number | TokenKind::LParen);
        if top && self.attempt(|p| p.top(s))?.is_none() {
            s.limit = None;
            s.with_ties = false;
        }
        s.projection = self.columns_of_result()?;
        Ok(())
    }

    /// The expressions of a SELECT's list, with a comma behind the last one perhaps.
    pub(super) fn columns_of_result(&mut self) -> Parsed<Vec<Expr>> {
        let mut list = vec![self.column_of_result()?];
        while self.accept(TokenKind::Comma, "Comma") && !self.ends_at(0) && !self.trailing_comma() {
            list.push(self.column_of_result()?);
        }
        Ok(list)
    }

    /// One of them. Of a comma too many, and of an alias behind `*`, ClickHouse tells the place that follows.
    fn column_of_result(&mut self) -> Parsed<Expr> {
        if self.eat(TokenKind::Comma) {
            if self.at_words("FROM") {
                self.advance();
            }
            return self.expected("expression before the last comma");
        }
        let e = self.expr_with_alias()?;
        if !super::expr::takes_alias(&e) {
            let end = self.pos;
            let alias = if self.kw("AS") { self.ident().ok() } else { self.implicit_alias().ok().flatten() };
            if alias.is_some() {
                self.note("FROM instead of an alias of several columns");
            }
            self.pos = end;
        }
        Ok(e)
    }

    fn starts_item(&mut self, ahead: usize) -> bool {
        !matches!(self.peek_at(ahead).kind, TokenKind::Comma | TokenKind::End | TokenKind::RParen | TokenKind::Dot)
            && !self.word_at(ahead, "FROM")
            && !self.word_at(ahead, "AS")
    }

    fn top(&mut self, s: &mut Select) -> Parsed<()> {
        self.advance();
        let span = self.span();
        if self.eat(TokenKind::LParen) {
            s.limit = Some(self.expr()?);
            self.expect(TokenKind::RParen, "ClosingRoundBracket")?;
        } else {
            let n = self.number()?;
            s.limit = Some(self.literal(n, span)?);
        }
        s.with_ties = self.kw("WITH TIES");
        // `TOP - 1`: a column called top.
        let t = self.peek();
        if matches!(t.kind, TokenKind::Comma | TokenKind::End) || self.at_words("FROM") { Err(None) } else { Ok(()) }
    }

    fn filters(&mut self, s: &mut Select) -> Parsed<()> {
        if self.kw("PREWHERE") {
            s.prewhere = Some(self.expr()?);
        }
        if self.kw("WHERE") {
            s.filter = Some(self.expr()?);
        }
        if s.prewhere.is_none() && self.kw("PREWHERE") {
            s.prewhere = Some(self.expr()?);
        }
        if self.kw("GROUP BY") {
            let kind = self.group_by()?;
            s.group_by = Some(GroupBy { kind, with_totals: false });
        }
        while self.at_words("WITH TOTALS") || self.at_words("WITH ROLLUP") || self.at_words("WITH CUBE") {
            self.group_modifier(s)?;
        }
        if self.kw("HAVING") {
            s.having = Some(self.expr()?);
        }
        if self.kw("WINDOW") {
            s.windows = self.comma_list(|p| {
                let name = p.ident()?;
                p.expect_kw("AS")?;
                Ok((name, p.window_spec()?))
            })?;
        }
        if self.kw("QUALIFY") {
            s.qualify = Some(self.expr()?);
        }
        Ok(())
    }

    fn group_by(&mut self) -> Parsed<GroupByKind> {
        if self.at_words("ALL") && !matches!(self.peek_at(1).kind, TokenKind::Dot | TokenKind::LParen) {
            self.advance();
            return Ok(GroupByKind::All);
        }
        if self.at_words("GROUPING SETS") {
            self.pos += 2;
            let sets = self.paren_list(|p| {
                if !p.at(TokenKind::LParen) {
                    return Ok(vec![p.expr()?]);
                }
                if p.peek_at(1).kind == TokenKind::RParen {
                    p.pos += 2;
                    return Ok(Vec::new());
                }
                p.paren_list(|p| p.expr())
            })?;
            return Ok(GroupByKind::GroupingSets(sets));
        }
        for (word, cube) in [("ROLLUP", false), ("CUBE", true)] {
            if self.at_words(word) && self.peek_at(1).kind == TokenKind::LParen {
                self.advance();
                let keys = self.paren_list(|p| p.expr())?;
                return Ok(if cube { GroupByKind::Cube(keys) } else { GroupByKind::Rollup(keys) });
            }
        }
        Ok(GroupByKind::Keys(self.comma_list(|p| p.expr())?))
    }

    fn group_modifier(&mut self, s: &mut Select) -> Parsed<()> {
        self.advance();
        let cube = self.at_words("CUBE");
        let keyless = s.group_by.as_ref().is_none_or(|g| matches!(&g.kind, GroupByKind::Keys(k) if k.is_empty()));
        if keyless && (self.kw("ROLLUP") || self.kw("CUBE")) {
            s.keyless_cube = Some(cube);
            return Ok(());
        }
        let group = s.group_by.get_or_insert(GroupBy { kind: GroupByKind::Keys(Vec::new()), with_totals: false });
        if self.kw("TOTALS") {
            group.with_totals = true;
            return Ok(());
        }
        group.kind = match std::mem::replace(&mut group.kind, GroupByKind::All) {
            GroupByKind::Keys(k) if cube => GroupByKind::Cube(k),
            GroupByKind::Keys(k) => GroupByKind::Rollup(k),
            GroupByKind::All if cube => GroupByKind::Cube(Vec::new()),
            GroupByKind::All => GroupByKind::Rollup(Vec::new()),
            GroupByKind::Cube(_) if cube => return self.expected("WITH TOTALS"),
            GroupByKind::Rollup(_) if !cube => return self.expected("WITH TOTALS"),
            _ => {
                let text = "ROLLUP, CUBE and GROUPING SETS are not supported together";
                return self.fail(SyntaxErrorKind::Clauses(Code::NotImplemented), text);
            }
        };
        self.advance();
        Ok(())
    }

    fn order_and_limits(&mut self, s: &mut Select) -> Parsed<()> {
        if self.kw("ORDER BY") {
            s.order_by = Some(self.order_by()?);
        }
        let has_top = s.limit.is_some();
        while s.range.is_none() && self.kw("LIMIT") {
            self.limit(s, has_top)?;
        }
        if s.offset.is_none() && s.range.is_none() && self.at_words("OFFSET") {
            self.advance();
            s.offset = Some(self.expr()?);
            if !self.kw("ROWS") {
                self.kw("ROW");
            }
        }
        if s.limit.is_none() && (self.kw("FETCH FIRST") || self.kw("FETCH NEXT")) {
            s.limit = Some(self.expr()?);
            if !self.kw("ROWS") {
                self.expect_kw("ROW")?;
            }
            if self.kw("WITH TIES") {
                s.with_ties = true;
            } else {
                self.expect_kw("ONLY")?;
            }
            if s.order_by.is_none() {
                return self
                    .fail(SyntaxErrorKind::Clauses(Code::FetchWithoutOrderBy), "Can not use FETCH without ORDER BY");
            }
        }
        if self.kw("SETTINGS") {
            s.settings = self.settings_list()?;
        }
        Ok(())
    }

    /// What follows LIMIT: `n`, `m, n`, `n OFFSET m`, `ALL`, `… WITH TIES`, `… BY exprs`, `[n] AFTER … UNTIL …`.
    fn limit(&mut self, s: &mut Select, has_top: bool) -> Parsed<()> {
        let limited = s.limit.is_some();
        if !limited && s.offset.is_none() && self.at_range() {
            return self.range(s);
        }
        if !limited && self.at_words("ALL") && !matches!(self.peek_at(1).kind, TokenKind::Dot | TokenKind::Comma) {
            self.advance();
            if self.kw("OFFSET") {
                s.offset = Some(self.expr()?);
            }
            return Ok(());
        }
        let mut limit = self.expr()?;
        let mut offset = None;
        if self.accept(TokenKind::Comma, "Comma") {
            offset = Some(std::mem::replace(&mut limit, self.expr()?));
        } else if self.kw("OFFSET") {
            offset = Some(self.expr()?);
        }
        if !limited && self.kw("WITH TIES") {
            if s.limit_by.is_none() && self.at_words("BY") {
                let text = "Can not use WITH TIES alongside LIMIT BY";
                return self.fail(SyntaxErrorKind::Clauses(Code::LimitByWithTies), text);
            }
            s.with_ties = true;
        } else if self.at_words("BY") {
            if s.limit_by.is_some() {
                return Err(self.message("DISTINCT ON and LIMIT BY, or two LIMIT BY, cannot be used together"));
            }
            self.advance();
            let all = self.at_words("ALL") && !matches!(self.peek_at(1).kind, TokenKind::Dot | TokenKind::LParen);
            let by = if all {
                self.advance();
                None
            } else {
                Some(self.comma_list(|p| p.expr())?)
            };
            s.limit_by = Some(LimitBy { limit, offset, by });
            return Ok(());
        }
        if has_top {
            return self
                .fail(SyntaxErrorKind::Clauses(Code::TopAndLimitTogether), "Can not use TOP and LIMIT together");
        }
        if limited {
            return self.expected("BY");
        }
        s.limit = Some(limit);
        if offset.is_some() {
            s.offset = offset;
        }
        self.range(s)
    }

    /// `[AFTER condition [ALL]] [UNTIL condition]`
    fn range(&mut self, s: &mut Select) -> Parsed<()> {
        let after = if self.kw("AFTER") { Some(self.expr()?) } else { None };
        let all = after.is_some() && self.kw("ALL");
        let until = if self.kw("UNTIL") { Some(self.expr()?) } else { None };
        if after.is_some() || until.is_some() {
            s.range = Some(Box::new(LimitRange { after, all, until }));
        }
        Ok(())
    }

    pub(super) fn order_by(&mut self) -> Parsed<OrderBy> {
        if self.at_words("ALL") && !matches!(self.peek_at(1).kind, TokenKind::Dot | TokenKind::LParen) {
            let start = self.pos;
            self.advance();
            let descending = self.direction();
            let nulls = self.nulls_order()?;
            if !self.at(TokenKind::Comma) {
                return Ok(OrderBy::All { descending, nulls });
            }
            // Beside other keys it is a column's name.
            self.pos = start;
        }
        let items = self.comma_list(|p| p.order_item())?;
        let mut interpolate = None;
        let may_interpolate = self.options.stored || items.iter().any(|item| item.fill.is_some());
        if may_interpolate && self.kw("INTERPOLATE") {
            let mut list = Vec::new();
            if self.eat(TokenKind::LParen) {
                while !self.eat(TokenKind::RParen) {
                    if !list.is_empty() {
                        self.expect(TokenKind::Comma, "Comma")?;
                    }
                    let column = self.dotted_ident()?;
                    let expr = if self.kw("AS") { Some(self.bare_expr()?) } else { None };
                    list.push(Interpolate { column, expr });
                }
            }
            interpolate = Some(list);
        }
        Ok(OrderBy::Items { items, interpolate })
    }

    /// ASC or DESC; whether descending.
    fn direction(&mut self) -> bool {
        if self.kw("DESC") || self.kw("DESCENDING") {
            return true;
        }
        if !self.kw("ASC") {
            self.kw("ASCENDING");
        }
        false
    }

    fn nulls_order(&mut self) -> Parsed<Option<NullsOrder>> {
        if !self.kw("NULLS") {
            return Ok(None);
        }
        if self.kw("FIRST") {
            return Ok(Some(NullsOrder::First));
        }
        self.expect_kw("LAST")?;
        Ok(Some(NullsOrder::Last))
    }

    pub(super) fn order_item(&mut self) -> Parsed<OrderItem> {
        let expr = self.expr()?;
        let descending = self.direction();
        let nulls = self.nulls_order()?;
        let collate = if self.kw("COLLATE") { Some(self.string()?) } else { None };
        let mut fill = None;
        if self.kw("WITH FILL") {
            let mut f = Fill::default();
            if self.kw("FROM") {
                f.from = Some(self.expr()?);
            }
            if self.kw("TO") {
                f.to = Some(self.expr()?);
            }
            if self.kw("STEP") {
                f.step = Some(self.expr()?);
            }
            if self.kw("STALENESS") {
                f.staleness = Some(self.expr()?);
            }
            fill = Some(f);
        }
        Ok(OrderItem { expr, descending, nulls, collate, fill, is_stored: self.options.stored })
    }
}
