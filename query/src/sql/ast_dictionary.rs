//! CREATE DICTIONARY.

use super::ast::{Expr, Ident, SettingChange, TableName, TypeName};

/// `CREATE DICTIONARY name (…) PRIMARY KEY … SOURCE(…) LIFETIME(…) LAYOUT(…) RANGE(…)`
#[derive(Debug, Clone, PartialEq)]
pub struct CreateDictionary {
    pub or_replace: bool,
    /// `REPLACE DICTIONARY` (it has to exist)
    pub replace: bool,
    pub if_not_exists: bool,
    pub name: TableName,
    pub uuid: Option<Vec<u8>>,
    pub on_cluster: Option<Ident>,
    pub attributes: Vec<DictionaryAttribute>,
    pub primary_key: Vec<Ident>,
    pub source: Option<DictionaryPart>,
    /// Seconds, at least and at most.
    pub lifetime: Option<(u64, u64)>,
    pub layout: Option<DictionaryPart>,
    /// The columns with a range's ends.
    pub range: Option<(Ident, Ident)>,
    pub settings: Vec<SettingChange>,
    pub comment: Option<Vec<u8>>,
}

/// `name Type [DEFAULT value] [EXPRESSION expr] [HIERARCHICAL] …`
#[derive(Debug, Clone, PartialEq)]
pub struct DictionaryAttribute {
    pub name: Ident,
    pub data_type: TypeName,
    pub default: Option<Expr>,
    pub expression: Option<Expr>,
    /// `HIERARCHICAL` and others, as words.
    pub flags: Vec<&'static str>,
}

/// `NAME(KEY value KEY value …)`
#[derive(Debug, Clone, PartialEq)]
pub struct DictionaryPart {
    /// In upper case.
    pub name: String,
    pub args: Vec<(String, Expr)>,
    /// Whether parentheses follow the name.
    pub is_called: bool,
}
