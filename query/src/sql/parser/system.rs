//! SYSTEM commands.

use super::*;

impl Parser<'_> {
    /// At SYSTEM.
    pub(super) fn system(&mut self) -> Parsed<StatementKind> {
        self.expect_kw("SYSTEM")?;
        let known = SYSTEM_COMMANDS.iter().find(|c| self.at_words(c));
        let mut command = std::string::String::new();
        match known {
            Some(c) => {
                self.pos += c.split(' ').count();
                command.push_str(c);
            }
            None if !SYSTEM_VERBS.iter().any(|verb| self.at_words(verb)) => return self.expected("SYSTEM command"),
            None => {
                while self.at(TokenKind::BareWord) && !AFTER_COMMAND.iter().any(|words| self.at_words(words)) {
                    if !command.is_empty() {
                        command.push(' ');
                    }
                    let t = self.peek();
                    command.push_str(&std::string::String::from_utf8_lossy(self.text(t)).to_ascii_uppercase());
                    self.advance();
                }
            }
        }
        if command.is_empty() {
            return self.expected("SYSTEM command");
        }
        let save = self.pos;
        self.on_cluster()?;
        let no_table = self.at_words(PARALLEL) || self.at_words("ON VOLUME");
        let r = if no_table {
            Err(None)
        } else if command.ends_with(" DICTIONARY") && self.at(TokenKind::String) {
            self.utf8_string().map(|name| match name.split_once('.') {
                Some((database, own)) => TableName { database: Some(Ident::new(database)), name: Ident::new(own) },
                None => TableName { database: None, name: Ident::new(name.as_str()) },
            })
        } else {
            self.table_name()
        };
        let target = self
            .backtrack(save, r)?
            .filter(|_| matches!(self.peek().kind, TokenKind::End | TokenKind::Semicolon | TokenKind::BareWord));
        let if_exists = self.at_words("IF EXISTS");
        self.pos = save;
        Ok(StatementKind::System(System { command, rest: self.rest_of_statement(), target, if_exists }))
    }
}

/// What ends the words of a command.
const AFTER_COMMAND: &[&str] = &["FORMAT", "ON CLUSTER", "FOR", "TAG", PARALLEL];

/// With these begin the commands that ClickHouse has.
const SYSTEM_VERBS: &[&str] = &[
    "ALLOCATE",
    "CANCEL",
    "CLEAR",
    "DISABLE",
    "DROP",
    "ENABLE",
    "FLUSH",
    "FREE",
    "INSTRUMENT",
    "JEMALLOC",
    "KILL",
    "LOAD",
    "NOTIFY",
    "PAUSE",
    "PREWARM",
    "REFRESH",
    "RELOAD",
    "REPLICA",
    "RESET",
    "RESTART",
    "RESTORE",
    "RESUME",
    "SCHEDULE",
    "SET",
    "SHUTDOWN",
    "START",
    "STOP",
    "SUSPEND",
    "SYNC",
    "TEST",
    "UNFREEZE",
    "UNLOAD",
    "UNLOCK",
    "WAIT",
];

/// Commands whose words are followed by a name, longest first.
const SYSTEM_COMMANDS: &[&str] = &[
    "START REPLICATED SENDS",
    "STOP REPLICATED SENDS",
    "START REPLICATION QUEUES",
    "STOP REPLICATION QUEUES",
    "START DISTRIBUTED SENDS",
    "STOP DISTRIBUTED SENDS",
    "FLUSH DISTRIBUTED",
    "FLUSH ASYNC INSERT QUEUE",
    "FLUSH LOGS",
    "START TTL MERGES",
    "STOP TTL MERGES",
    "START PULLING REPLICATION LOG",
    "STOP PULLING REPLICATION LOG",
    "START CLEANUP",
    "STOP CLEANUP",
    "WAIT LOADING PARTS",
    "UNLOAD PRIMARY KEY",
    "LOAD PRIMARY KEY",
    "START MERGES",
    "STOP MERGES",
    "START MOVES",
    "STOP MOVES",
    "START FETCHES",
    "STOP FETCHES",
    "START VIEWS",
    "STOP VIEWS",
    "START VIEW",
    "STOP VIEW",
    "REFRESH VIEW",
    "WAIT VIEW",
    "CANCEL VIEW",
    "START LISTEN",
    "STOP LISTEN",
    "SYNC REPLICA",
    "SYNC DATABASE REPLICA",
    "RESTART REPLICAS",
    "RESTART REPLICA",
    "RESTORE REPLICA",
    "DROP REPLICA",
    "DROP MARK CACHE",
    "DROP UNCOMPRESSED CACHE",
    "DROP COMPILED EXPRESSION CACHE",
    "DROP QUERY CACHE",
    "DROP DNS CACHE",
    "DROP FILESYSTEM CACHE",
    "DROP SCHEMA FORMAT CACHE",
    "DROP FORMAT SCHEMA CACHE",
    "CLEAR FORMAT SCHEMA CACHE",
    "DROP INDEX MARK CACHE",
    "DROP INDEX UNCOMPRESSED CACHE",
    "DROP PRIMARY INDEX CACHE",
    "RELOAD CONFIG",
    "RELOAD DICTIONARIES",
    "RELOAD DICTIONARY",
    "UNLOAD DICTIONARY",
    "RELOAD FUNCTIONS",
    "RELOAD FUNCTION",
    "RELOAD USERS",
    "RELOAD SYMBOLS",
    "RELOAD ASYNCHRONOUS METRICS",
    "ENABLE FAILPOINT",
    "DISABLE FAILPOINT",
    "WAIT FAILPOINT",
    "UNFREEZE",
    "SHUTDOWN",
    "KILL",
    "SUSPEND",
    "PREWARM MARK CACHE",
    "PREWARM PRIMARY INDEX CACHE",
];
