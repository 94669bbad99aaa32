//! ClickHouse's SQL dialect as text: lexer, parser, syntax tree, formatter. Pure code: no catalog, no types, no I/O.
//! Invariant: any input ends in a tree or a [`SyntaxError`](error::SyntaxError), in bounded time, memory and stack.

pub mod ast;
mod ast_ddl;
mod ast_dictionary;
mod ast_query;
mod ast_statement;

pub mod display;
mod effect;
pub mod error;
mod fuzz;
pub mod insert_values;
mod insert_values_row;
pub mod lexer;
pub mod name;
mod parser;
pub mod rewrite;
mod secrets;
mod split;
pub mod walk;

pub use effect::{Effect, is_ping};
pub use fuzz::fuzz;
pub use name::{Namer, column_name, column_name_with, is_several, literal_name, means_rows};
pub(crate) use parser::unit_of;
pub use parser::{
    DEFAULT_MAX_DEPTH, DEFAULT_MAX_QUERY_SIZE, MAX_STORED_SIZE, ParseOptions, expression_of, parameters_in,
    parse_expression, parse_expression_prefix, parse_next, parse_statement,
};
pub(crate) use secrets::shown_arguments;
pub use secrets::{error_without_secrets, without_secrets};
pub use split::{split_statements, wants_rows};

#[cfg(test)]
mod tests;
