//! Places whose expressions are of single rows.

/// Such a place; it prints as errors name it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Clause {
    Prewhere,
    Where,
    GroupBy,
    JoinOn,
    ArrayJoin,
    Sample,
    Mutation,
    /// A default, a key, an index.
    TableExpression,
    TableFilter,
    ResultFilter,
}

impl std::fmt::Display for Clause {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Clause::Prewhere => "PREWHERE",
            Clause::Where => "WHERE",
            Clause::GroupBy => "GROUP BY",
            Clause::JoinOn => "JOIN ON",
            Clause::ArrayJoin => "ARRAY JOIN",
            Clause::Sample => "SAMPLE",
            Clause::Mutation => "a mutation",
            Clause::TableExpression => "a table's expression",
            Clause::TableFilter => "additional_table_filters",
            Clause::ResultFilter => "additional_result_filter",
        })
    }
}
