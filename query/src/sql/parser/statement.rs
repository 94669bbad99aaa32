//! Which statement it is, and the clauses any statement may end in.

use super::show::OBJECTS;
use super::*;

/// Statements recognised by their first words only, to be refused by name.
const UNSUPPORTED: &[&str] = &[
    "GRANT",
    "REVOKE",
    "SET DEFAULT ROLE",
    "SET ROLE",
    "BACKUP",
    "RESTORE",
    "EXECUTE AS",
    "MOVE",
    "WATCH",
    "COPY",
    "PREPARE",
    "EXECUTE",
    "DEALLOCATE",
];

/// The same of those that are too rare to be offered in a syntax error.
const RARE: &[&str] = &[
    "DROP ALL HYPOTHETICAL INDEXES",
    "DROP ALL HYPOTHETICAL PROJECTIONS",
    "DROP HYPOTHETICAL INDEX",
    "DROP HYPOTHETICAL PROJECTION",
    "CREATE HYPOTHETICAL PROJECTION",
    "EXPLAIN WHATIF",
    "CREATE HANDLER",
    "ALTER HANDLER",
    "DROP HANDLER",
    "CREATE TOKEN",
    "ALTER MASKING POLICY",
    "SHOW CREATE MASKING POLICY",
    "SET TRANSACTION SNAPSHOT",
    "SNAPSHOT ALL",
    "SNAPSHOT TABLE",
];

impl Parser<'_> {
    /// One statement, or several that are joined, without what separates it from the next.
    pub(super) fn statement(&mut self) -> Parsed<Statement> {
        let first = self.single_statement()?;
        if takes_data(&first) || !self.at_words(PARALLEL) {
            return Ok(first);
        }
        let start = first.span;
        let mut all = vec![first];
        while !all.last().is_some_and(takes_data) && self.kw(PARALLEL) {
            all.push(self.single_statement()?);
        }
        let (kind, span) = (StatementKind::Parallel(all), self.span_from(start));
        Ok(Statement { kind, outfile: None, format: None, settings: Vec::new(), span })
    }

    fn single_statement(&mut self) -> Parsed<Statement> {
        let start = self.span();
        let kind = self.statement_kind()?;
        let mut s = Statement { kind, outfile: None, format: None, settings: Vec::new(), span: start };
        // The inner statement of EXPLAIN has taken the clauses, which are meant for the answer unless that shows them.
        if let StatementKind::Explain(e) = &mut s.kind
            && e.kind != ExplainKind::Ast
        {
            s.outfile = e.statement.outfile.take();
            s.format = e.statement.format.take();
            s.settings = std::mem::take(&mut e.statement.settings);
        }
        // An INSERT has its own.
        let inner = matches!(&s.kind, StatementKind::Insert(i) if !matches!(i.source, InsertSource::Query(_)));
        if !inner {
            self.output_clauses(&mut s)?;
        }
        s.span = self.span_from(start);
        Ok(s)
    }

    fn output_clauses(&mut self, s: &mut Statement) -> Parsed<()> {
        loop {
            if s.outfile.is_none() && self.kw("INTO OUTFILE") {
                s.outfile = Some(self.outfile()?);
            } else if s.format.is_none() && self.kw("FORMAT") {
                s.format = Some(self.ident()?);
            } else if s.settings.is_empty() && self.kw("SETTINGS") {
                s.settings = self.settings_list()?;
            } else {
                return Ok(());
            }
        }
    }

    fn outfile(&mut self) -> Parsed<IntoOutfile> {
        let file = self.string()?;
        let append = self.kw("APPEND");
        let truncate = !append && self.kw("TRUNCATE");
        let and_stdout = self.kw("AND STDOUT");
        let compression = if self.kw("COMPRESSION") { Some(self.string()?) } else { None };
        let level = if self.kw("LEVEL") { Some(self.unsigned()?) } else { None };
        Ok(IntoOutfile { file, append, truncate, and_stdout, compression, level })
    }

    fn statement_kind(&mut self) -> Parsed<StatementKind> {
        let start = self.pos;
        let named = self.named_statement();
        if !self.options.implicit_select {
            return named;
        }
        match self.backtrack(start, named)? {
            Some(named) => Ok(named),
            None => Ok(StatementKind::Query(self.implicit_select()?)),
        }
    }

    fn named_statement(&mut self) -> Parsed<StatementKind> {
        let t = self.peek();
        if t.kind == TokenKind::LParen {
            return Ok(StatementKind::Query(self.query()?));
        }
        let word = std::string::String::from_utf8_lossy(self.text(t)).to_ascii_uppercase();
        let start = self.pos;
        if let Some(words) = RARE.iter().find(|words| self.at_words(words)) {
            return Ok(self.unsupported(start, words.to_string()));
        }
        match word.as_str() {
            _ if t.kind != TokenKind::BareWord => self.no_statement(),
            "SELECT" | "FROM" => Ok(StatementKind::Query(self.query()?)),
            "WITH" => self.with_statement(),
            "INSERT" => Ok(StatementKind::Insert(Box::new(self.insert()?))),
            "CREATE" | "ATTACH" | "REPLACE" => self.create(),
            "ALTER" => self.alter(),
            "DROP" | "DETACH" | "TRUNCATE" => self.drop_statement(),
            "UNDROP" => {
                self.expect_kw("UNDROP")?;
                self.expect_kw("TABLE")?;
                Ok(StatementKind::Undrop { name: self.table_name()?, on_cluster: self.on_cluster()? })
            }
            "RENAME" | "EXCHANGE" => self.rename(),
            "OPTIMIZE" => self.optimize(),
            "DELETE" => self.delete(),
            "UPDATE" => self.update(),
            "DESCRIBE" | "DESC" => Ok(StatementKind::Describe(Box::new(self.describe()?))),
            "SHOW" => Ok(StatementKind::Show(Box::new(self.show()?))),
            "EXISTS" => self.exists_statement(),
            "USE" => {
                self.advance();
                if self.at_words("DATABASE")
                    && matches!(self.peek_at(1).kind, TokenKind::BareWord | TokenKind::QuotedIdent)
                {
                    self.advance();
                }
                Ok(StatementKind::Use { database: self.ident()? })
            }
            "EXPLAIN" => Ok(StatementKind::Explain(Box::new(self.explain()?))),
            "KILL" => self.kill(),
            "SYSTEM" => self.system(),
            "CHECK" => {
                self.advance();
                if self.kw("GRANT") {
                    return self.check_grant();
                }
                if self.kw("DATABASE") {
                    return Ok(StatementKind::CheckDatabase { name: self.ident()? });
                }
                if self.kw("ALL TABLES") {
                    return Ok(StatementKind::Check { name: None, partition: None });
                }
                self.expect_kw("TABLE")?;
                let name = self.table_name()?;
                let partition =
                    if self.at_words("PARTITION") || self.at_words("PART") { Some(self.partition()?) } else { None };
                Ok(StatementKind::Check { name: Some(name), partition })
            }
            "BEGIN" => {
                self.advance();
                self.kw("TRANSACTION");
                Ok(StatementKind::Transaction { verb: "BEGIN" })
            }
            "START" if self.word_at(1, "TRANSACTION") => {
                self.pos += 2;
                Ok(StatementKind::Transaction { verb: "BEGIN" })
            }
            "COMMIT" => {
                self.advance();
                Ok(StatementKind::Transaction { verb: "COMMIT" })
            }
            "ROLLBACK" => {
                self.advance();
                Ok(StatementKind::Transaction { verb: "ROLLBACK" })
            }
            _ => {
                for words in UNSUPPORTED {
                    if self.kw(words) {
                        return Ok(self.unsupported(start, words.to_string()));
                    }
                }
                if word == "SET" {
                    self.advance();
                    self.kw("SESSION");
                    if self.at_words("TIME ZONE") {
                        return Ok(StatementKind::Set { changes: vec![self.time_zone()?] });
                    }
                    return Ok(StatementKind::Set { changes: self.settings_list()? });
                }
                self.no_statement()
            }
        }
    }

    /// After CHECK GRANT: `privilege [(columns)], … ON db.table, …`
    fn check_grant(&mut self) -> Parsed<StatementKind> {
        let (start, mut privileges) = (self.span(), Vec::new());
        loop {
            let mut name = self.ident()?.value;
            while self.at(TokenKind::BareWord) && !self.at_words("ON") {
                name = format!("{name} {}", self.ident()?.value);
            }
            privileges.push(name.to_ascii_uppercase());
            if self.at(TokenKind::LParen) {
                self.paren_list(|p| p.dotted_ident())?;
            }
            if self.eat(TokenKind::Comma) {
                continue;
            }
            self.expect_kw("ON")?;
            self.name_pattern()?;
            if self.eat(TokenKind::Dot) {
                self.name_pattern()?;
            }
            if !self.eat(TokenKind::Comma) {
                let text = std::string::String::from_utf8_lossy(self.span_from(start).text(self.sql)).into_owned();
                return Ok(StatementKind::CheckGrant { privileges, text });
            }
        }
    }

    /// `name`, `beginning*` or `*`
    fn name_pattern(&mut self) -> Parsed<()> {
        if !self.eat(TokenKind::Star) {
            self.ident()?;
            self.eat(TokenKind::Star);
        }
        Ok(())
    }

    fn no_statement<T>(&mut self) -> Parsed<T> {
        for what in [
            "Query",
            "EXPLAIN",
            "SELECT",
            "FROM",
            "WITH",
            "INSERT INTO",
            "SHOW",
            "DESCRIBE",
            "DESC",
            "EXISTS",
            "CREATE",
            "ATTACH",
            "REPLACE",
            "ALTER",
            "DROP",
            "DETACH",
            "TRUNCATE",
            "RENAME",
            "EXCHANGE",
            "OPTIMIZE",
            "DELETE",
            "UPDATE",
            "USE",
            "SET",
            "KILL",
            "SYSTEM",
            "CHECK",
        ] {
            self.note(what);
        }
        Err(None)
    }

    /// A statement that is only named; its text is kept.
    pub(super) fn unsupported(&mut self, start: usize, name: std::string::String) -> StatementKind {
        self.pos = start;
        StatementKind::Unsupported { name, text: self.rest_of_statement() }
    }

    /// The name of a clause that follows what has been read of a table, and is refused.
    pub(super) fn unsupported_clause(&mut self, t: &CreateTable) -> Option<&'static str> {
        let is_series = t.storage.engine.as_ref().is_some_and(|e| e.name == "TimeSeries");
        let inner = ["SAMPLES", "RECENT", "DATA", "TAGS", "METRIC", "METRICS"];
        match &t.source {
            _ if is_series && inner.iter().any(|word| self.at_words(word)) => Some("table engine TimeSeries"),
            _ if self.at_words("UNIQUE KEY") => Some("UNIQUE KEY"),
            // Its first word has been taken for a table's name.
            CreateSource::Table { name, .. } if t.attach => {
                let is_meant = name.name.value.eq_ignore_ascii_case("REPLICATED") || self.at_words("REPLICATED");
                is_meant.then_some("ATTACH TABLE … AS [NOT] REPLICATED")
            }
            _ => (t.attach && self.at_words("FROM")).then_some("ATTACH TABLE … FROM"),
        }
    }

    /// `WITH … SELECT`, or `WITH … INSERT INTO t SELECT …`, whose WITH goes to the SELECT.
    fn with_statement(&mut self) -> Parsed<StatementKind> {
        let save = self.pos;
        let q = self.query();
        match self.backtrack(save, q)? {
            Some(q) => Ok(StatementKind::Query(q)),
            None => {
                self.expect_kw("WITH")?;
                let recursive = self.kw("RECURSIVE");
                let with = self.comma_list(|p| p.with_item())?;
                let mut insert = self.insert()?;
                match &mut insert.source {
                    InsertSource::Query(q) => {
                        let select = first_select(q);
                        select.recursive |= recursive;
                        select.with.splice(0..0, with);
                    }
                    _ => return self.expected("SELECT"),
                }
                Ok(StatementKind::Insert(Box::new(insert)))
            }
        }
    }

    fn drop_statement(&mut self) -> Parsed<StatementKind> {
        let start = self.pos;
        let action = if self.kw("DROP") {
            DropAction::Drop
        } else if self.kw("DETACH") {
            DropAction::Detach
        } else {
            self.expect_kw("TRUNCATE")?;
            DropAction::Truncate
        };
        if action == DropAction::Drop {
            if self.at_words("INDEX") && self.peek_at(1).kind != TokenKind::Dot {
                self.advance();
                return self.drop_index();
            }
            for words in NO_SUCH_OBJECTS {
                if self.at_words(words) && self.peek_at(words.split(' ').count()).kind != TokenKind::Dot {
                    return Ok(self.unsupported(start, format!("DROP {words}")));
                }
            }
        }
        let function = self.at_words("FUNCTION") && self.peek_at(1).kind != TokenKind::Dot;
        let mut d = DropStatement {
            action,
            kind: ObjectKind::Table,
            temporary: self.kw("TEMPORARY"),
            if_exists: false,
            if_empty: false,
            names: Vec::new(),
            on_cluster: None,
            permanently: false,
            sync: false,
            all_tables: None,
        };
        if action == DropAction::Truncate && !d.temporary && (self.kw("ALL TABLES FROM") || self.kw("TABLES FROM")) {
            d.kind = ObjectKind::Database;
            d.if_exists = self.kw("IF EXISTS");
            d.names.push(TableName { database: None, name: self.ident()? });
            d.all_tables = Some(self.truncate_filter()?);
        } else if action == DropAction::Drop && function {
            self.advance();
            d.kind = ObjectKind::Function;
            d.if_exists = self.kw("IF EXISTS");
            d.names.push(TableName { database: None, name: self.ident()? });
        } else {
            let mut named = action == DropAction::Truncate;
            for (word, kind) in OBJECTS {
                if !(d.temporary && *kind == ObjectKind::Database) && self.kw(word) {
                    d.kind = *kind;
                    named = true;
                    break;
                }
            }
            if !named {
                return Err(None);
            }
            d.if_exists = self.kw("IF EXISTS");
            d.if_empty = self.kw("IF EMPTY");
            d.names = match d.kind {
                ObjectKind::Database => vec![self.object_name(d.kind)?],
                _ => self.comma_list(|p| p.table_name())?,
            };
        }
        d.on_cluster = self.on_cluster()?;
        d.permanently = action == DropAction::Detach && self.kw("PERMANENTLY");
        d.sync = self.kw("SYNC") || self.kw("NO DELAY");
        Ok(StatementKind::Drop(Box::new(d)))
    }

    fn rename(&mut self) -> Parsed<StatementKind> {
        let exchange = self.kw("EXCHANGE");
        if !exchange {
            self.expect_kw("RENAME")?;
        }
        let (table, dictionary) = if exchange { ("TABLES", "DICTIONARIES") } else { ("TABLE", "DICTIONARY") };
        let kind = if self.kw(table) {
            ObjectKind::Table
        } else if self.kw(dictionary) {
            ObjectKind::Dictionary
        } else if exchange {
            return Err(None);
        } else if self.kw("DATABASE") {
            ObjectKind::Database
        } else {
            // `RENAME a TO b`
            ObjectKind::Table
        };
        let (mut if_exists, mut pairs) = (Vec::new(), Vec::new());
        let between = if exchange { "AND" } else { "TO" };
        while pairs.is_empty() || kind != ObjectKind::Database && self.accept(TokenKind::Comma, "Comma") {
            if !exchange && self.kw("IF EXISTS") {
                if_exists.push(pairs.len());
            }
            let from = self.object_name(kind)?;
            self.expect_kw(between)?;
            pairs.push((from, self.object_name(kind)?));
        }
        let on_cluster = self.on_cluster()?;
        Ok(StatementKind::Rename(Box::new(RenameStatement { kind, exchange, if_exists, pairs, on_cluster })))
    }

    fn optimize(&mut self) -> Parsed<StatementKind> {
        let start = self.pos;
        self.expect_kw("OPTIMIZE")?;
        self.expect_kw("TABLE")?;
        let name = self.table_name()?;
        let on_cluster = self.on_cluster()?;
        let partition = if self.at_words("PARTITION") { Some(self.partition()?) } else { None };
        let dry_run = if self.kw("DRY RUN PARTS") { self.comma_list(|p| p.string())? } else { Vec::new() };
        let mut o = Optimize {
            name,
            on_cluster,
            partition,
            dry_run,
            is_final: self.kw("FINAL") || self.kw("FORCE"),
            deduplicate: self.kw("DEDUPLICATE"),
            deduplicate_by: Vec::new(),
            cleanup: false,
        };
        if o.deduplicate && self.kw("BY") {
            o.deduplicate_by = self.comma_list(|p| p.expr())?;
        }
        o.cleanup = self.kw("CLEANUP");
        if self.at_words("MANIFEST") {
            return Ok(self.unsupported(start, "OPTIMIZE … MANIFEST".into()));
        }
        Ok(StatementKind::Optimize(Box::new(o)))
    }

    fn delete(&mut self) -> Parsed<StatementKind> {
        self.expect_kw("DELETE FROM")?;
        let name = self.table_name()?;
        let on_cluster = self.on_cluster()?;
        let partition = self.in_partitions()?;
        self.expect_kw("WHERE")?;
        let filter = self.rows_to_change()?;
        Ok(StatementKind::Delete(Box::new(Delete { name, on_cluster, partition, filter })))
    }

    fn update(&mut self) -> Parsed<StatementKind> {
        self.expect_kw("UPDATE")?;
        let name = self.table_name()?;
        let on_cluster = self.on_cluster()?;
        self.expect_kw("SET")?;
        let assignments = self.comma_list(|p| p.assignment())?;
        let partition = self.in_partitions()?;
        self.expect_kw("WHERE")?;
        let filter = self.rows_to_change()?;
        Ok(StatementKind::Update(Box::new(Update { name, on_cluster, assignments, partition, filter })))
    }

    fn kill(&mut self) -> Parsed<StatementKind> {
        self.expect_kw("KILL")?;
        let kind = if self.kw("QUERY") {
            KillKind::Query
        } else if self.kw("MUTATION") {
            KillKind::Mutation
        } else if self.kw("PART_MOVE_TO_SHARD") {
            KillKind::PartMoveToShard
        } else {
            self.expect_kw("TRANSACTION")?;
            KillKind::Transaction
        };
        let on_cluster = self.on_cluster()?;
        self.expect_kw("WHERE")?;
        let filter = self.expr()?;
        let mut k = Kill { kind, on_cluster, filter, sync: false, test: false };
        loop {
            if self.kw("SYNC") {
                k.sync = true;
            } else if self.kw("TEST") {
                k.test = true;
            } else if !self.kw("ASYNC") {
                return Ok(StatementKind::Kill(Box::new(k)));
            }
        }
    }
}

/// The first SELECT of a query, which a WITH before the whole belongs to.
pub(super) fn first_select(q: &mut Query) -> &mut Select {
    match q {
        Query::Select(s) => s,
        Query::Set(c) => first_select(&mut c.first),
    }
}
