//! Key words are names too: what follows tells whether `from` begins a query or is a column, and whether `desc` is an alias.

use super::*;

impl Parser<'_> {
    /// Whether the token `ahead` places from here is one of these words.
    fn among(&mut self, ahead: usize, words: &[&str]) -> bool {
        words.iter().any(|word| self.word_at(ahead, word))
    }

    /// Whether no clause goes on at the token `ahead` places from here.
    pub(super) fn ends_at(&mut self, ahead: usize) -> bool {
        let kind = self.peek_at(ahead).kind;
        matches!(kind, TokenKind::End | TokenKind::RParen | TokenKind::Semicolon | TokenKind::PipeOperator)
    }

    /// Whether the token `ahead` places from here is of a kind that begins expressions.
    fn operand_at(&mut self, ahead: usize) -> bool {
        matches!(
            self.peek_at(ahead).kind,
            TokenKind::BareWord
                | TokenKind::QuotedIdent
                | TokenKind::Number
                | TokenKind::String
                | TokenKind::HexString
                | TokenKind::BinString
                | TokenKind::HereDoc
                | TokenKind::LParen
                | TokenKind::LBracket
                | TokenKind::LBrace
                | TokenKind::Star
                | TokenKind::Minus
                | TokenKind::Plus
                | TokenKind::DoubleAt
        )
    }

    /// Whether an operator that is a word, and its operand, stand `ahead` places from here.
    fn word_operator_at(&mut self, ahead: usize) -> bool {
        if self.among(ahead, &["NOT", "GLOBAL"]) {
            return self.among(ahead + 1, &["IN", "LIKE", "ILIKE", "BETWEEN", "NOT"]);
        }
        self.among(ahead, &["AND", "OR", "IN", "IS", "LIKE", "ILIKE", "REGEXP", "BETWEEN", "DIV", "MOD"])
            && self.operand_at(ahead + 1)
            && !self.among(ahead + 1, &["WHERE", "SELECT", "AS"])
    }

    /// An alias without AS, if one is next.
    pub(super) fn implicit_alias(&mut self) -> Parsed<Option<Ident>> {
        if self.at_alias() {
            return self.ident().map(Some);
        }
        if self.at(TokenKind::BareWord) {
            self.note_behind();
        }
        Ok(None)
    }

    /// Whether one is: any name but the key words that may follow.
    pub(super) fn at_alias(&mut self) -> bool {
        let t = self.peek();
        match t.kind {
            TokenKind::QuotedIdent => true,
            TokenKind::BareWord => {
                let text = self.text(t);
                // `CREATE VIEW v AS SELECT 1 FROM t COMMENT 'x'`
                let comment = text.eq_ignore_ascii_case(b"COMMENT") && self.peek_at(1).kind == TokenKind::String;
                let zone = text.eq_ignore_ascii_case(b"AT") && (self.word_at(1, "TIME") || self.word_at(1, "LOCAL"));
                let among = |words: &[&str]| words.iter().any(|w| text.eq_ignore_ascii_case(w.as_bytes()));
                !comment && !zone && (!among(NOT_ALIASES) || among(LAST_ALIASES) && self.at_last_word())
            }
            _ => false,
        }
    }

    /// Whether the word that is next is the last one of an item or of a clause.
    fn at_last_word(&mut self) -> bool {
        // Behind `FROM t SELECT` any word may begin the list.
        self.ends_at(1)
            || self.peek_at(1).kind == TokenKind::Comma
            || !self.at_words("SELECT") && self.among(1, NOT_ALIASES)
    }

    /// Whether a query begins at the token `ahead` places from here: SELECT or WITH, or FROM followed by a table.
    pub(super) fn at_subquery_at(&mut self, ahead: usize) -> bool {
        let mut i = ahead;
        while self.peek_at(i).kind == TokenKind::LParen {
            i += 1;
        }
        if !(self.word_at(i, "SELECT")
            || self.word_at(i, "WITH")
            || self.word_at(i, "FROM")
            || self.word_at(i, "EXPLAIN"))
        {
            return false;
        }
        // `select` may be a column's name: what follows must be able to begin an expression.
        if !self.operand_at(i + 1) || self.names_column(i) {
            return false;
        }
        // `((SELECT 1) + 1)`: from the inside, each parenthesis has to be followed by the end of the next or a set operator.
        let mut open = i;
        while open > ahead {
            open -= 1;
            let Some(close) = self.closing_of(self.pos + open) else { return true };
            let save = self.pos;
            self.pos = close + 1;
            let last = self.at(TokenKind::RParen);
            let goes_on = last || self.at(TokenKind::PipeOperator) || self.among(0, &["UNION", "EXCEPT", "INTERSECT"]);
            self.pos = save;
            if !goes_on {
                return false;
            }
            if !last {
                return true;
            }
        }
        true
    }

    /// Whether the parentheses that open here, behind this name, hold a query. That of `view` may begin with one of its own, as a UNION
    /// is printed.
    pub(super) fn at_query_behind(&mut self, name: &str) -> bool {
        self.at_subquery_at(1) && (self.peek_at(1).kind == TokenKind::BareWord || name.eq_ignore_ascii_case("view"))
    }

    /// Whether FROM, WITH or EXPLAIN, `ahead` places from here, begins an expression: `from + 1`, `with IN (1)`.
    fn names_column(&mut self, ahead: usize) -> bool {
        if self.word_at(ahead, "FROM") {
            return !self.table_at(ahead + 1);
        }
        if self.word_at(ahead, "SELECT") {
            return false;
        }
        let next = self.peek_at(ahead + 1).kind;
        let goes_on = matches!(next, TokenKind::Plus | TokenKind::Minus | TokenKind::Star | TokenKind::LBracket)
            || self.word_at(ahead + 1, "AS")
            || self.word_operator_at(ahead + 1);
        // `WITH -1 AS a SELECT a`
        goes_on && (self.word_at(ahead, "EXPLAIN") || !self.select_follows(ahead + 1))
    }

    /// Whether SELECT or FROM stands between the token `ahead` places from here and the parenthesis that closes around it.
    fn select_follows(&mut self, mut ahead: usize) -> bool {
        loop {
            let kind = self.peek_at(ahead).kind;
            if kind.is_error() || self.among(ahead, &["SELECT", "FROM"]) {
                return true;
            }
            if self.ends_at(ahead) {
                return false;
            }
            if kind == TokenKind::LParen {
                let Some(close) = self.closing_of(self.pos + ahead) else { return true };
                ahead = close - self.pos;
            }
            ahead += 1;
        }
    }

    /// Whether a table begins `ahead` places from here, behind FROM.
    fn table_at(&mut self, ahead: usize) -> bool {
        match self.peek_at(ahead).kind {
            TokenKind::BareWord => !self.word_operator_at(ahead),
            kind => matches!(kind, TokenKind::QuotedIdent | TokenKind::String | TokenKind::LParen | TokenKind::LBrace),
        }
    }

    /// FROM after a comma begins the clause, unless it is a column's name.
    pub(super) fn trailing_comma(&mut self) -> bool {
        self.at_words("FROM") && self.table_at(1) && !(self.among(1, &["AS", "FROM"]) && self.operand_at(2))
    }

    /// Whether AFTER or UNTIL is next, with a condition. Else such a word behind LIMIT is the name of a number.
    pub(super) fn at_range(&mut self) -> bool {
        self.among(0, &["AFTER", "UNTIL"]) && self.operand_at(1) && !self.among(1, BEHIND_COUNT)
    }
}

/// Words that may follow the number of LIMIT.
pub(crate) const BEHIND_COUNT: &[&str] = &[
    "AFTER",
    "AS",
    "BY",
    "ELSE",
    "EXCEPT",
    "FETCH",
    "FORMAT",
    "INTERSECT",
    "INTO",
    "OFFSET",
    "SETTINGS",
    "UNION",
    "UNTIL",
    "WITH",
];

/// Of these words those that are aliases where nothing or another clause follows them: `SELECT 1 desc FROM t`.
const LAST_ALIASES: &[&str] = &[
    "AND",
    "APPLY",
    "ASC",
    "ASCENDING",
    "BY",
    "COLLATE",
    "DATE",
    "DESC",
    "DESCENDING",
    "DISTINCT",
    "DIV",
    "END",
    "ESCAPE",
    "FETCH",
    "IN",
    "INTERPOLATE",
    "IS",
    "MOD",
    "NULLS",
    "OR",
    "REGEXP",
    "SELECT",
    "STALENESS",
    "THEN",
    "WHEN",
];

/// Words that may follow an expression or a table, so that they are no aliases without AS.
const NOT_ALIASES: &[&str] = &[
    "ALL",
    "AND",
    "ANTI",
    "ANY",
    "APPLY",
    "ARRAY",
    "AS",
    "ASC",
    "ASCENDING",
    "ASOF",
    "BETWEEN",
    "BY",
    "COLLATE",
    "CROSS",
    "DATE",
    "DESC",
    "DESCENDING",
    "DISTINCT",
    "DIV",
    "ESCAPE",
    "EXCEPT",
    "FETCH",
    "FINAL",
    "FORMAT",
    "FROM",
    "FULL",
    "GLOBAL",
    "GROUP",
    "HAVING",
    "ILIKE",
    "IN",
    "INNER",
    "INTERPOLATE",
    "INTERSECT",
    "INTO",
    "IS",
    "JOIN",
    "LEFT",
    "LIKE",
    "LIMIT",
    "MOD",
    "NATURAL",
    "NOT",
    "NULLS",
    "OFFSET",
    "ON",
    "ONLY",
    "OR",
    "ORDER",
    "PARALLEL",
    "PASTE",
    "PREWHERE",
    "QUALIFY",
    "REGEXP",
    "RIGHT",
    "SAMPLE",
    "SELECT",
    "SEMI",
    "SETTINGS",
    "STALENESS",
    "THEN",
    "UNION",
    "USING",
    "WHEN",
    "WHERE",
    "WINDOW",
    "WITH",
    "ELSE",
    "END",
];
