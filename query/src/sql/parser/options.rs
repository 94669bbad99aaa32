//! What a text is parsed with, by where it comes from.

use std::collections::HashMap;

/// Limits and values a text is parsed with.
#[derive(Debug, Clone, Copy)]
pub struct ParseOptions<'a> {
    /// Bytes of SQL, without the data of an INSERT; 0: no limit. ClickHouse's max_query_size.
    pub max_query_size: usize,
    /// Nesting of constructs and depth of the tree. ClickHouse's max_parser_depth and max_ast_depth.
    pub max_depth: usize,
    /// Expressions in the text; 0: no limit. ClickHouse's max_ast_elements.
    pub max_elements: usize,
    /// Values of `{name:Identifier}`. `None`: such a parameter is an error.
    pub identifiers: Option<&'a HashMap<String, String>>,
    /// A text that is no statement is the rest of a SELECT: `1 + 2`. ClickHouse's implicit_select.
    pub implicit_select: bool,
    /// The text is one of the catalog's. Earlier builds have stored some clauses that are refused now: the parser lets them pass, and
    /// marks those that the binder would refuse ([`From::is_stored`](crate::sql::ast::From::is_stored), [`CallForm::Stored`](crate::sql::ast::CallForm::Stored)).
    pub stored: bool,
    /// An earlier build may have written it ([`Select::is_earlier`](crate::sql::ast::Select::is_earlier)).
    pub earlier: bool,
}

impl ParseOptions<'_> {
    /// For a text that the server has put together of the parts of a statement: what is refused there is refused here.
    pub fn restated() -> Self {
        ParseOptions { max_query_size: MAX_STORED_SIZE, ..ParseOptions::default() }
    }

    /// For a definition that the catalog has.
    pub fn stored() -> Self {
        ParseOptions { stored: true, earlier: true, ..ParseOptions::restated() }
    }

    /// For the query of a view.
    pub fn of_view(view: &olly_types::schema::ViewDef) -> Self {
        ParseOptions { earlier: view.edition.is_none(), ..ParseOptions::stored() }
    }
}

/// ClickHouse's default of max_query_size.
pub const DEFAULT_MAX_QUERY_SIZE: usize = 262_144;
/// Bytes of a text that the catalog keeps: it is printed with blanks, parentheses and databases that its statement had not.
pub const MAX_STORED_SIZE: usize = 4 * DEFAULT_MAX_QUERY_SIZE;
/// ClickHouse's default of max_parser_depth and of max_ast_depth.
pub const DEFAULT_MAX_DEPTH: usize = 1_000;

impl Default for ParseOptions<'_> {
    fn default() -> Self {
        ParseOptions {
            max_query_size: DEFAULT_MAX_QUERY_SIZE,
            max_depth: DEFAULT_MAX_DEPTH,
            max_elements: 0,
            identifiers: None,
            implicit_select: false,
            stored: false,
            earlier: false,
        }
    }
}
