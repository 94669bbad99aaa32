//! ALTER TABLE.

use super::*;

impl Parser<'_> {
    /// At ALTER.
    pub(super) fn alter(&mut self) -> Parsed<StatementKind> {
        let start = self.pos;
        self.expect_kw("ALTER")?;
        if self.at_words("DATABASE") {
            let (save, commented) = (self.pos, self.comment_database());
            if let Some(statement) = self.backtrack(save, commented)? {
                return Ok(statement);
            }
        }
        for words in NO_SUCH_OBJECTS.iter().chain(&["DATABASE", "LIVE VIEW", "DICTIONARY"]) {
            if self.kw(words) {
                return Ok(self.unsupported(start, format!("ALTER {words}")));
            }
        }
        let temporary = self.kw("TEMPORARY");
        self.expect_kw("TABLE")?;
        let name = self.table_name()?;
        let on_cluster = self.on_cluster()?;
        if let Some(words) = ["EXECUTE", "UNLOCK SNAPSHOT"].into_iter().find(|words| self.at_words(words)) {
            return Ok(self.unsupported(start, format!("ALTER TABLE … {words}")));
        }
        if self.at_words("MOVE PART") && self.word_at(4, "SHARD") {
            return Ok(self.unsupported(start, "ALTER TABLE … MOVE PART TO SHARD".into()));
        }
        let commands = self.comma_list(|p| {
            // Each command may stand in parentheses.
            let parens = p.eat(TokenKind::LParen);
            p.in_alter_command = true;
            let c = p.alter_command();
            p.in_alter_command = false;
            let c = c?;
            if parens {
                p.expect(TokenKind::RParen, "ClosingRoundBracket")?;
            }
            Ok(c)
        })?;
        Ok(StatementKind::Alter(Box::new(AlterTable { of_index: false, temporary, name, on_cluster, commands })))
    }

    /// At DATABASE: `db [ON CLUSTER c] MODIFY COMMENT '…'`
    fn comment_database(&mut self) -> Parsed<StatementKind> {
        self.advance();
        let (name, on_cluster) = (self.ident()?, self.on_cluster()?);
        let parens = self.eat(TokenKind::LParen);
        self.expect_kw("MODIFY COMMENT")?;
        let comment = self.string()?;
        if parens {
            self.expect(TokenKind::RParen, "ClosingRoundBracket")?;
        }
        Ok(StatementKind::CommentDatabase { name, on_cluster, comment })
    }

    /// After PROJECTION: `name (SELECT …)` or `name INDEX keys TYPE kind`, and `[WITH SETTINGS (…)]`
    pub(super) fn projection_def(&mut self) -> Parsed<ProjectionDef> {
        let start = self.span();
        let name = self.ident()?;
        let body = if self.kw("INDEX") {
            let keys = self.comma_list(|p| p.bare_expr())?;
            self.expect_kw("TYPE")?;
            ProjectionBody::Index { keys, kind: self.ident()? }
        } else {
            self.expect(TokenKind::LParen, "OpeningRoundBracket")?;
            // Earlier builds took all clauses of a SELECT.
            let q = if self.options.stored { self.query()? } else { self.nested(|p| p.projection_query())? };
            self.expect(TokenKind::RParen, "ClosingRoundBracket")?;
            let Query::Select(query) = q else { return self.expected("SELECT") };
            ProjectionBody::Query(query)
        };
        let mut settings = Vec::new();
        if self.kw("WITH SETTINGS") {
            self.expect(TokenKind::LParen, "OpeningRoundBracket")?;
            settings = self.settings_list()?;
            self.expect(TokenKind::RParen, "ClosingRoundBracket")?;
        }
        Ok(ProjectionDef { name, body, settings, span: self.span_from(start) })
    }

    /// After FOREIGN KEY: `(a) REFERENCES t (b) [ON DELETE …]`, which is read and forgotten, as in ClickHouse.
    pub(super) fn foreign_key(&mut self) -> Parsed<()> {
        self.bare_expr()?;
        self.expect_kw("REFERENCES")?;
        self.table_name()?;
        self.bare_expr()?;
        while self.kw("ON DELETE") || self.kw("ON UPDATE") {
            let known = ["RESTRICT", "CASCADE", "SET NULL", "NO ACTION", "SET DEFAULT"].into_iter().any(|w| self.kw(w));
            if !known {
                return self.expected("RESTRICT, CASCADE, SET NULL, NO ACTION, SET DEFAULT");
            }
        }
        Ok(())
    }

    /// After CREATE INDEX: `[IF NOT EXISTS] name ON t (expr) [TYPE …] [GRANULARITY n]`, which is an ALTER.
    pub(super) fn create_index(&mut self) -> Parsed<StatementKind> {
        let if_not_exists = self.kw("IF NOT EXISTS");
        let (start, index) = (self.span(), self.ident()?);
        self.expect_kw("ON")?;
        let (name, on_cluster) = (self.table_name()?, self.on_cluster()?);
        let mut index = self.index_rest(index, start, false)?;
        index.expr.parenthesized = false;
        let commands = vec![AlterCommand::AddIndex { if_not_exists, index, position: None }];
        Ok(StatementKind::Alter(Box::new(AlterTable { of_index: true, temporary: false, name, on_cluster, commands })))
    }

    /// After DROP INDEX: `[IF EXISTS] name ON t`
    pub(super) fn drop_index(&mut self) -> Parsed<StatementKind> {
        let if_exists = self.kw("IF EXISTS");
        let index = self.ident()?;
        self.expect_kw("ON")?;
        let (name, on_cluster) = (self.table_name()?, self.on_cluster()?);
        let commands = vec![AlterCommand::DropIndex { if_exists, name: index }];
        Ok(StatementKind::Alter(Box::new(AlterTable { of_index: true, temporary: false, name, on_cluster, commands })))
    }

    /// Whether a command begins `ahead` places from here: its verb and a word that may follow that, since a verb alone may be a
    /// column's name (`GROUP BY a, comment HAVING …`).
    pub(super) fn alter_command_at(&mut self, ahead: usize) -> bool {
        // Verbs, and the words behind them.
        const COMMANDS: &[(&str, &str)] = &[
            ("ADD DROP CLEAR MATERIALIZE MODIFY ALTER", "COLUMN INDEX PROJECTION CONSTRAINT STATISTICS TTL"),
            ("MODIFY ALTER", "ORDER SAMPLE SETTING SETTINGS QUERY COMMENT REFRESH SQL DEFINER"),
            ("DROP DETACH ATTACH FORGET REPLACE MOVE FETCH FREEZE UNFREEZE", "PARTITION PART DETACHED"),
            ("FREEZE UNFREEZE", "WITH"),
            ("RENAME COMMENT", "COLUMN"),
            ("RESET REMOVE", "SETTING TTL SAMPLE"),
            ("DELETE", "WHERE IN"),
            ("APPLY REWRITE", "DELETED PATCHES PARTS"),
        ];
        if self.word_at(ahead, "UPDATE") {
            return matches!(self.peek_at(ahead + 1).kind, TokenKind::BareWord | TokenKind::QuotedIdent)
                && matches!(self.peek_at(ahead + 2).kind, TokenKind::Eq | TokenKind::Dot);
        }
        let mut is = |place: usize, words: &str| words.split(' ').any(|w| self.word_at(place, w));
        COMMANDS.iter().any(|&(verbs, words)| is(ahead, verbs) && is(ahead + 1, words))
    }

    fn alter_command(&mut self) -> Parsed<AlterCommand> {
        use AlterCommand::*;
        if self.kw("ADD") {
            return self.alter_add();
        }
        if self.kw("DROP") {
            return self.alter_drop();
        }
        if self.kw("CLEAR") {
            return self.alter_clear();
        }
        if self.kw("MATERIALIZE") {
            return self.alter_materialize();
        }
        if self.kw("MODIFY") {
            return self.alter_modify(false);
        }
        if self.kw("ALTER") {
            return self.alter_modify(true);
        }
        if self.kw("RENAME COLUMN") {
            let if_exists = self.kw("IF EXISTS");
            let from = self.dotted_ident()?;
            self.expect_kw("TO")?;
            return Ok(RenameColumn { if_exists, from, to: self.dotted_ident()? });
        }
        if self.kw("COMMENT COLUMN") {
            let if_exists = self.kw("IF EXISTS");
            return Ok(CommentColumn { if_exists, column: self.dotted_ident()?, comment: self.string()? });
        }
        if self.kw("RESET SETTING") {
            return Ok(ResetSetting { names: self.comma_list(|p| p.ident())? });
        }
        if self.kw("REMOVE TTL") {
            return Ok(RemoveTtl);
        }
        if self.kw("REMOVE SAMPLE BY") {
            return Ok(RemoveSampleBy);
        }
        if self.kw("DELETE") {
            let partition = self.in_partitions()?;
            self.expect_kw("WHERE")?;
            return Ok(Delete { partition, filter: self.rows_to_change()? });
        }
        if self.kw("UPDATE") {
            let assignments = self.comma_list(|p| p.assignment())?;
            let partition = self.in_partitions()?;
            self.expect_kw("WHERE")?;
            return Ok(Update { assignments, partition, filter: self.rows_to_change()? });
        }
        self.alter_partition()
    }

    /// The condition of a mutation.
    pub(super) fn rows_to_change(&mut self) -> Parsed<Expr> {
        let filter = self.expr()?;
        if filter.alias.is_some() {
            return Err(self.message("The condition of DELETE or UPDATE cannot have an alias"));
        }
        Ok(filter)
    }

    fn alter_add(&mut self) -> Parsed<AlterCommand> {
        use AlterCommand::*;
        if self.kw("COLUMN") {
            let if_not_exists = self.kw("IF NOT EXISTS");
            let column = self.typed_column()?;
            return Ok(AddColumn { if_not_exists, column, position: self.position_clause()? });
        }
        if self.kw("INDEX") {
            let if_not_exists = self.kw("IF NOT EXISTS");
            let index = self.index_def()?;
            return Ok(AddIndex { if_not_exists, index, position: self.position_clause()? });
        }
        if self.kw("PROJECTION") {
            let if_not_exists = self.kw("IF NOT EXISTS");
            let projection = self.projection_def()?;
            return Ok(AddProjection { if_not_exists, projection, position: self.position_clause()? });
        }
        if self.kw("CONSTRAINT") {
            let if_not_exists = self.kw("IF NOT EXISTS");
            return Ok(AddConstraint { if_not_exists, constraint: self.constraint_def()? });
        }
        self.statistics("ADD")
    }

    fn statistics(&mut self, verb: &'static str) -> Parsed<AlterCommand> {
        self.expect_kw("STATISTICS")?;
        let of_parts = matches!(verb, "CLEAR" | "MATERIALIZE");
        let mut s =
            AlterStatistics { verb, conditional: false, columns: Vec::new(), kinds: Vec::new(), partition: None };
        if of_parts && self.kw("ALL") {
            return Ok(AlterCommand::Statistics(s));
        }
        s.conditional = self.kw(if verb == "ADD" { "IF NOT EXISTS" } else { "IF EXISTS" });
        s.columns = self.greedy_list(|p| p.dotted_ident())?;
        if of_parts {
            s.partition = self.in_partition()?;
        } else if verb != "DROP" {
            self.expect_kw("TYPE")?;
            s.kinds = self.greedy_list(|p| p.ident())?;
        }
        Ok(AlterCommand::Statistics(s))
    }

    /// A list that takes each comma, as ClickHouse's does: no other command can follow it without parentheses.
    fn greedy_list<T>(&mut self, item: impl FnMut(&mut Self) -> Parsed<T>) -> Parsed<Vec<T>> {
        let outer = std::mem::replace(&mut self.in_alter_command, false);
        let list = self.comma_list(item);
        self.in_alter_command = outer;
        list
    }

    pub(super) fn at_sql_security(&mut self) -> bool {
        self.at_words("DEFINER") || self.at_words("SQL SECURITY")
    }

    /// `DEFINER [=] user` and `SQL SECURITY kind` of a view, in any order, if one of them is next.
    pub(super) fn sql_security(&mut self) -> Parsed<Option<SqlSecurity>> {
        if !self.at_sql_security() {
            return Ok(None);
        }
        let (mut definer, mut kind) = (None, None);
        loop {
            if definer.is_none() && self.kw("DEFINER") {
                self.eat(TokenKind::Eq);
                let name = if self.kw("CURRENT_USER") { "CURRENT_USER".to_string() } else { self.name_or_string()? };
                if name.is_empty() {
                    return self.expected("not empty identifier");
                }
                definer = Some(Ident::new(name));
            } else if kind.is_none() && self.kw("SQL SECURITY") {
                kind = ["DEFINER", "INVOKER", "NONE"].into_iter().find(|w| self.kw(w));
                if kind.is_none() {
                    return Err(None);
                }
            } else {
                break;
            }
        }
        let kind = kind.unwrap_or("DEFINER");
        let definer = definer.or_else(|| (kind == "DEFINER").then(|| Ident::new("CURRENT_USER")));
        Ok(Some(SqlSecurity { definer, kind }))
    }

    fn position_clause(&mut self) -> Parsed<Option<ColumnPosition>> {
        if self.kw("FIRST") {
            return Ok(Some(ColumnPosition::First));
        }
        if self.kw("AFTER") {
            return Ok(Some(ColumnPosition::After(self.dotted_ident()?)));
        }
        Ok(None)
    }

    fn alter_drop(&mut self) -> Parsed<AlterCommand> {
        use AlterCommand::*;
        if self.kw("COLUMN") {
            return Ok(DropColumn { if_exists: self.kw("IF EXISTS"), column: self.dotted_ident()? });
        }
        if self.kw("INDEX") {
            return Ok(DropIndex { if_exists: self.kw("IF EXISTS"), name: self.dotted_ident()? });
        }
        if self.kw("PROJECTION") {
            return Ok(DropProjection { if_exists: self.kw("IF EXISTS"), name: self.ident()? });
        }
        if self.kw("CONSTRAINT") {
            return Ok(DropConstraint { if_exists: self.kw("IF EXISTS"), name: self.ident()? });
        }
        if self.kw("DETACHED") {
            return Ok(DropPartition { detached: true, partition: self.partition()? });
        }
        if self.at_words("PARTITION") || self.at_words("PART") {
            return Ok(DropPartition { detached: false, partition: self.partition()? });
        }
        self.statistics("DROP")
    }

    fn alter_clear(&mut self) -> Parsed<AlterCommand> {
        use AlterCommand::*;
        if self.kw("COLUMN") {
            let if_exists = self.kw("IF EXISTS");
            let column = self.dotted_ident()?;
            return Ok(ClearColumn { if_exists, column, partition: self.in_partition()? });
        }
        if self.kw("INDEX") {
            let if_exists = self.kw("IF EXISTS");
            let name = self.ident()?;
            return Ok(ClearIndex { if_exists, name, partition: self.in_partition()? });
        }
        if self.kw("PROJECTION") {
            let if_exists = self.kw("IF EXISTS");
            let name = self.ident()?;
            return Ok(ClearProjection { if_exists, name, partition: self.in_partition()? });
        }
        self.statistics("CLEAR")
    }

    fn alter_materialize(&mut self) -> Parsed<AlterCommand> {
        use AlterCommand::*;
        if self.kw("COLUMN") {
            let column = self.dotted_ident()?;
            return Ok(MaterializeColumn { column, partition: self.in_partition()? });
        }
        if self.kw("INDEX") {
            let if_exists = self.kw("IF EXISTS");
            let name = self.ident()?;
            return Ok(MaterializeIndex { if_exists, name, partition: self.in_partition()? });
        }
        if self.kw("PROJECTION") {
            let if_exists = self.kw("IF EXISTS");
            let name = self.ident()?;
            return Ok(MaterializeProjection { if_exists, name, partition: self.in_partition()? });
        }
        if self.kw("TTL") {
            return Ok(MaterializeTtl { partition: self.in_partition()? });
        }
        self.statistics("MATERIALIZE")
    }

    /// After MODIFY, or after ALTER as `standard` SQL has it.
    fn alter_modify(&mut self, standard: bool) -> Parsed<AlterCommand> {
        use AlterCommand::*;
        if self.kw("COLUMN") {
            let if_exists = self.kw("IF EXISTS");
            let start = self.span();
            let column = self.dotted_ident()?;
            if self.kw("REMOVE") {
                let known = ["DEFAULT", "MATERIALIZED", "ALIAS", "COMMENT", "CODEC", "TTL", "SETTINGS"];
                let Some(property) = known.into_iter().find(|w| self.kw(w)) else {
                    return self.expected("DEFAULT, MATERIALIZED, ALIAS, COMMENT, CODEC, TTL, SETTINGS");
                };
                return Ok(ModifyColumnRemove { if_exists, column, property: property.to_string() });
            }
            if self.kw("ADD ENUM VALUES") {
                return Ok(AddEnumValues { if_exists, column, members: self.arguments()? });
            }
            if self.kw("MODIFY SETTING") {
                return Ok(ModifyColumnSetting { if_exists, column, settings: self.settings_list()? });
            }
            if self.kw("RESET SETTING") {
                return Ok(ModifyColumnResetSetting { if_exists, column, names: self.comma_list(|p| p.ident())? });
            }
            // A type needs the word TYPE there: the SET of `ALTER COLUMN c SET DEFAULT 1` is also a name of UInt64.
            if standard && !self.at_column_property() {
                self.expect_kw("TYPE")?;
            }
            // ClickHouse takes the name alone before SETTINGS, and that command is written in parentheses.
            if (self.ends_at(0) || self.at(TokenKind::Comma)) && !self.at(TokenKind::RParen) {
                return self.expected("data type, or a property of the column");
            }
            let column = self.column_rest(column, start)?;
            if column.nullable.is_some() && column.data_type.is_none() {
                return self.expected("data type before NULL or NOT NULL");
            }
            return Ok(ModifyColumn { if_exists, column, position: self.position_clause()? });
        }
        if self.kw("ORDER BY") {
            let expr = self.bare_expr()?;
            self.without_alias(&expr)?;
            return Ok(ModifyOrderBy { expr });
        }
        if self.kw("SAMPLE BY") {
            return Ok(ModifySampleBy { expr: self.expr()? });
        }
        if self.kw("TTL") {
            return Ok(ModifyTtl { ttl: self.ttl_list()? });
        }
        if self.kw("SETTING") || self.kw("SETTINGS") {
            return Ok(ModifySetting { settings: self.settings_list()? });
        }
        if self.kw("QUERY") {
            return Ok(ModifyQuery { query: self.query()? });
        }
        if self.kw("COMMENT") {
            return Ok(ModifyComment { comment: self.string()? });
        }
        if self.kw("CONSTRAINT") {
            return Ok(ModifyConstraint { if_exists: self.kw("IF EXISTS"), constraint: self.constraint_def()? });
        }
        if self.kw("PROJECTION") {
            return Ok(ModifyProjection { if_exists: self.kw("IF EXISTS"), projection: self.projection_def()? });
        }
        if self.kw("REFRESH") {
            return Ok(ModifyRefresh { text: self.rest_of_statement() });
        }
        if let Some(security) = self.sql_security()? {
            return Ok(ModifySqlSecurity(security));
        }
        self.statistics("MODIFY")
    }

    fn alter_partition(&mut self) -> Parsed<AlterCommand> {
        use AlterCommand::*;
        if self.kw("DETACH") {
            return Ok(DetachPartition { partition: self.partition()? });
        }
        if self.kw("FORGET") {
            return Ok(ForgetPartition { partition: self.partition()? });
        }
        if self.kw("ATTACH") {
            let partition = self.partition()?;
            let from = if self.kw("FROM") { Some(self.table_name()?) } else { None };
            return Ok(AttachPartition { partition, from });
        }
        if self.kw("REPLACE") {
            let partition = self.partition()?;
            self.expect_kw("FROM")?;
            return Ok(ReplacePartition { partition, from: self.table_name()? });
        }
        if self.kw("MOVE") {
            let partition = self.partition()?;
            self.expect_kw("TO")?;
            if self.kw("TABLE") {
                return Ok(MovePartitionToTable { partition, to: self.table_name()? });
            }
            let volume = self.kw("VOLUME");
            if !volume {
                self.expect_kw("DISK")?;
            }
            return Ok(MovePartitionToPlace { partition, volume, to: self.string()? });
        }
        if self.kw("FETCH") {
            let partition = self.partition()?;
            self.expect_kw("FROM")?;
            return Ok(FetchPartition { partition, from: self.string()? });
        }
        if self.kw("FREEZE") {
            let partition = if self.at_words("PARTITION") { Some(self.partition()?) } else { None };
            let name = if self.kw("WITH NAME") { Some(self.string()?) } else { None };
            return Ok(Freeze { partition, name });
        }
        if self.kw("UNFREEZE") {
            let partition = if self.at_words("PARTITION") { Some(self.partition()?) } else { None };
            self.expect_kw("WITH NAME")?;
            return Ok(Unfreeze { partition, name: self.string()? });
        }
        if self.kw("REWRITE PARTS") {
            return Ok(RewriteParts { partition: self.in_partition()? });
        }
        if self.kw("APPLY DELETED MASK") {
            return Ok(ApplyDeletedMask { partition: self.in_partition()? });
        }
        self.expect_kw("APPLY PATCHES")?;
        Ok(ApplyPatches { partition: self.in_partition()? })
    }

    /// `[IN PARTITION p]`
    pub(super) fn in_partition(&mut self) -> Parsed<Option<Partition>> {
        if !self.at_words("IN PARTITION") {
            return Ok(None);
        }
        self.advance();
        Ok(Some(self.partition()?))
    }

    /// `[IN PARTITION p, …]` before WHERE.
    pub(super) fn in_partitions(&mut self) -> Parsed<Option<Partition>> {
        let Some(first) = self.in_partition()? else { return Ok(None) };
        if !self.at(TokenKind::Comma) {
            return Ok(Some(first));
        }
        let mut all = vec![first];
        while self.eat(TokenKind::Comma) {
            all.push(self.partition_value()?);
        }
        Ok(Some(Partition::Several(all)))
    }

    /// `PARTITION expr`, `PARTITION ID '…'`, `PARTITION ALL`, `PART '…'`
    pub(super) fn partition(&mut self) -> Parsed<Partition> {
        if self.kw("PART") {
            return Ok(Partition::Part(self.string_or_parameter()?));
        }
        self.expect_kw("PARTITION")?;
        self.partition_value()
    }

    fn partition_value(&mut self) -> Parsed<Partition> {
        if self.at_words("ID") && matches!(self.peek_at(1).kind, TokenKind::String | TokenKind::LBrace) {
            self.advance();
            return Ok(Partition::Id(self.string_or_parameter()?));
        }
        if self.kw("ALL") {
            return Ok(Partition::All);
        }
        let e = self.bare_expr()?;
        if !self.options.stored && !names_partition(&e) {
            return self.expected("literal, tuple(…), or CAST of one");
        }
        Ok(Partition::Expr(e))
    }
}

/// Whether ClickHouse takes an expression behind PARTITION: anything else must stand in a tuple.
fn names_partition(e: &Expr) -> bool {
    let is_plain = |e: &Expr| match &e.kind {
        ExprKind::Function(f) => f.name == "tuple",
        kind => matches!(kind, ExprKind::Literal(_)),
    };
    match &e.kind {
        ExprKind::Parameter(_) => !e.parenthesized,
        ExprKind::Function(f) if f.name == "CAST" || f.name == "_CAST" => {
            matches!(f.args.as_slice(), [value, _] if is_plain(value))
        }
        _ => is_plain(e),
    }
}
