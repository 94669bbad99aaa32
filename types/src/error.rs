//! Errors as a client sees them: a ClickHouse code, a message, and what the caller should do about it.
//!
//! Lower crates have enums of their own and convert at their border.

use std::collections::HashMap;
use std::fmt;
use std::sync::LazyLock;

/// What a caller does with an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Class {
    /// The same request may succeed later: back off and try again.
    Retry,
    /// The request is wrong or over a limit: change it.
    Reject,
    /// The store cannot go on: stop and recover.
    Fatal,
}

macro_rules! codes {
    ($($name:ident = $num:literal $upper:literal,)*) => {
        /// ClickHouse's error codes that OllyStack uses (source: ClickHouse `src/Common/ErrorCodes.cpp`).
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        #[repr(i32)]
        pub enum Code { $($name = $num,)* }

        impl Code {
            /// ClickHouse's name of the code, as in `(UNKNOWN_TABLE)`.
            pub fn name(self) -> &'static str {
                match self { $(Code::$name => $upper,)* }
            }
            /// The code of a number, if it is one of ours.
            pub fn from_number(n: i32) -> Option<Code> {
                match n { $($num => Some(Code::$name),)* _ => None }
            }
        }
    };
}

codes! {
    UnsupportedMethod = 1 "UNSUPPORTED_METHOD",
    CannotParseText = 6 "CANNOT_PARSE_TEXT",
    IncorrectNumberOfColumns = 7 "INCORRECT_NUMBER_OF_COLUMNS",
    ThereIsNoColumn = 8 "THERE_IS_NO_COLUMN",
    SizesOfColumnsDoNotMatch = 9 "SIZES_OF_COLUMNS_DOESNT_MATCH",
    NotFoundColumnInBlock = 10 "NOT_FOUND_COLUMN_IN_BLOCK",
    DuplicateColumn = 15 "DUPLICATE_COLUMN",
    NoSuchColumnInTable = 16 "NO_SUCH_COLUMN_IN_TABLE",
    SizeOfFixedStringDoesNotMatch = 19 "SIZE_OF_FIXED_STRING_DOESNT_MATCH",
    CannotParseInputAssertionFailed = 27 "CANNOT_PARSE_INPUT_ASSERTION_FAILED",
    CannotParseEscapeSequence = 25 "CANNOT_PARSE_ESCAPE_SEQUENCE",
    CannotPrintFloat = 28 "CANNOT_PRINT_FLOAT_OR_DOUBLE_NUMBER",
    CannotFormatDateTime = 490 "CANNOT_FORMAT_DATETIME",
    CannotParseQuotedString = 26 "CANNOT_PARSE_QUOTED_STRING",
    CannotSkipUnknownField = 626 "CANNOT_SKIP_UNKNOWN_FIELD",
    CannotNormalizeString = 621 "CANNOT_NORMALIZE_STRING",
    OpensslError = 454 "OPENSSL_ERROR",
    IncorrectElementOfSet = 124 "INCORRECT_ELEMENT_OF_SET",
    CannotReadArrayFromText = 130 "CANNOT_READ_ARRAY_FROM_TEXT",
    UnexpectedDataAfterParsedValue = 632 "UNEXPECTED_DATA_AFTER_PARSED_VALUE",
    CannotParseDate = 38 "CANNOT_PARSE_DATE",
    CannotParseDateTime = 41 "CANNOT_PARSE_DATETIME",
    AttemptToReadAfterEof = 32 "ATTEMPT_TO_READ_AFTER_EOF",
    CannotReadAllData = 33 "CANNOT_READ_ALL_DATA",
    TooManyArgumentsForFunction = 34 "TOO_MANY_ARGUMENTS_FOR_FUNCTION",
    TooFewArgumentsForFunction = 35 "TOO_FEW_ARGUMENTS_FOR_FUNCTION",
    BadArguments = 36 "BAD_ARGUMENTS",
    UnknownElementInAst = 37 "UNKNOWN_ELEMENT_IN_AST",
    SizesOfArraysDoNotMatch = 190 "SIZES_OF_ARRAYS_DONT_MATCH",
    NumberOfArgumentsDoesNotMatch = 42 "NUMBER_OF_ARGUMENTS_DOESNT_MATCH",
    IllegalTypeOfArgument = 43 "ILLEGAL_TYPE_OF_ARGUMENT",
    IllegalColumn = 44 "ILLEGAL_COLUMN",
    UnknownFunction = 46 "UNKNOWN_FUNCTION",
    UnknownIdentifier = 47 "UNKNOWN_IDENTIFIER",
    NotImplemented = 48 "NOT_IMPLEMENTED",
    LogicalError = 49 "LOGICAL_ERROR",
    UnknownType = 50 "UNKNOWN_TYPE",
    EmptyListOfColumnsQueried = 51 "EMPTY_LIST_OF_COLUMNS_QUERIED",
    TypeMismatch = 53 "TYPE_MISMATCH",
    UnknownStorage = 56 "UNKNOWN_STORAGE",
    TableAlreadyExists = 57 "TABLE_ALREADY_EXISTS",
    IllegalTypeOfColumnForFilter = 59 "ILLEGAL_TYPE_OF_COLUMN_FOR_FILTER",
    UnknownTable = 60 "UNKNOWN_TABLE",
    SyntaxError = 62 "SYNTAX_ERROR",
    UnknownAggregateFunction = 63 "UNKNOWN_AGGREGATE_FUNCTION",
    UnknownDatabase = 81 "UNKNOWN_DATABASE",
    DatabaseAlreadyExists = 82 "DATABASE_ALREADY_EXISTS",
    CannotGetSizeOfField = 68 "CANNOT_GET_SIZE_OF_FIELD",
    ArgumentOutOfBound = 69 "ARGUMENT_OUT_OF_BOUND",
    CannotConvertType = 70 "CANNOT_CONVERT_TYPE",
    CannotParseNumber = 72 "CANNOT_PARSE_NUMBER",
    UnknownFormat = 73 "UNKNOWN_FORMAT",
    InvalidTemplateFormat = 474 "INVALID_TEMPLATE_FORMAT",
    FormatIsNotSuitableForInput = 85 "FORMAT_IS_NOT_SUITABLE_FOR_INPUT",
    FormatIsNotSuitableForOutput = 399 "FORMAT_IS_NOT_SUITABLE_FOR_OUTPUT",
    EmptyQuery = 211 "EMPTY_QUERY",
    CannotParseUuid = 376 "CANNOT_PARSE_UUID",
    CannotParseIpv4 = 675 "CANNOT_PARSE_IPV4",
    CannotParseIpv6 = 676 "CANNOT_PARSE_IPV6",
    UnknownPacketFromClient = 99 "UNKNOWN_PACKET_FROM_CLIENT",
    UnexpectedPacketFromClient = 101 "UNEXPECTED_PACKET_FROM_CLIENT",
    UnknownSetting = 115 "UNKNOWN_SETTING",
    IncorrectData = 117 "INCORRECT_DATA",
    EngineRequired = 119 "ENGINE_REQUIRED",
    IncorrectQuery = 80 "INCORRECT_QUERY",
    IllegalDivision = 153 "ILLEGAL_DIVISION",
    ParameterOutOfBound = 12 "PARAMETER_OUT_OF_BOUND",
    TooLargeStringSize = 131 "TOO_LARGE_STRING_SIZE",
    TooLargeArraySize = 128 "TOO_LARGE_ARRAY_SIZE",
    PositionalArgumentOutOfRange = 353 "INDEX_OF_POSITIONAL_ARGUMENT_IS_OUT_OF_RANGE",
    AggregateFunctionDoesNotAllowParameters = 133 "AGGREGATE_FUNCTION_DOESNT_ALLOW_PARAMETERS",
    ParametersToAggregateFunctionsMustBeLiterals = 134 "PARAMETERS_TO_AGGREGATE_FUNCTIONS_MUST_BE_LITERALS",
    ZeroArrayOrTupleIndex = 135 "ZERO_ARRAY_OR_TUPLE_INDEX",
    UnknownElementOfEnum = 691 "UNKNOWN_ELEMENT_OF_ENUM",
    TooManyRows = 158 "TOO_MANY_ROWS",
    TimeoutExceeded = 159 "TIMEOUT_EXCEEDED",
    TooSlow = 160 "TOO_SLOW",
    Readonly = 164 "READONLY",
    TooManyColumns = 161 "TOO_MANY_COLUMNS",
    TooDeepSubqueries = 162 "TOO_DEEP_SUBQUERIES",
    TooDeepAst = 167 "TOO_DEEP_AST",
    TooBigAst = 168 "TOO_BIG_AST",
    BadTypeOfField = 169 "BAD_TYPE_OF_FIELD",
    BadGet = 170 "BAD_GET",
    CyclicAliases = 174 "CYCLIC_ALIASES",
    AliasRequired = 206 "ALIAS_REQUIRED",
    MultipleExpressionsForAlias = 179 "MULTIPLE_EXPRESSIONS_FOR_ALIAS",
    ThereIsNoProfile = 180 "THERE_IS_NO_PROFILE",
    IllegalAggregation = 184 "ILLEGAL_AGGREGATION",
    UnexpectedExpression = 183 "UNEXPECTED_EXPRESSION",
    MultipleAssignmentsToColumn = 419 "MULTIPLE_ASSIGNMENTS_TO_COLUMN",
    IllegalFinal = 181 "ILLEGAL_FINAL",
    CannotUpdateColumn = 420 "CANNOT_UPDATE_COLUMN",
    CannotAddDifferentStates = 421 "CANNOT_ADD_DIFFERENT_AGGREGATE_STATES",
    SupportIsDisabled = 344 "SUPPORT_IS_DISABLED",
    SetSizeLimitExceeded = 191 "SET_SIZE_LIMIT_EXCEEDED",
    UnknownUser = 192 "UNKNOWN_USER",
    WrongPassword = 193 "WRONG_PASSWORD",
    RequiredPassword = 194 "REQUIRED_PASSWORD",
    IpAddressNotAllowed = 195 "IP_ADDRESS_NOT_ALLOWED",
    DatabaseAccessDenied = 291 "DATABASE_ACCESS_DENIED",
    TooManySimultaneousQueries = 202 "TOO_MANY_SIMULTANEOUS_QUERIES",
    UnionAllResultStructuresMismatch = 258 "UNION_ALL_RESULT_STRUCTURES_MISMATCH",
    UnknownLoadBalancing = 212 "UNKNOWN_LOAD_BALANCING",
    UnknownMysqlDatatypesSupportLevel = 543 "UNKNOWN_MYSQL_DATATYPES_SUPPORT_LEVEL",
    UnknownTotalsMode = 213 "UNKNOWN_TOTALS_MODE",
    InvalidLimitExpression = 440 "INVALID_LIMIT_EXPRESSION",
    InvalidWithFillExpression = 475 "INVALID_WITH_FILL_EXPRESSION",
    WithTiesWithoutOrderBy = 476 "WITH_TIES_WITHOUT_ORDER_BY",
    IntersectOrExceptStructuresMismatch = 596 "INTERSECT_OR_EXCEPT_RESULT_STRUCTURES_MISMATCH",
    AmbiguousIdentifier = 207 "AMBIGUOUS_IDENTIFIER",
    EmptyNestedTable = 208 "EMPTY_NESTED_TABLE",
    SocketTimeout = 209 "SOCKET_TIMEOUT",
    NetworkError = 210 "NETWORK_ERROR",
    NotAnAggregate = 215 "NOT_AN_AGGREGATE",
    QueryWithSameIdIsAlreadyRunning = 216 "QUERY_WITH_SAME_ID_IS_ALREADY_RUNNING",
    MemoryLimitExceeded = 241 "MEMORY_LIMIT_EXCEEDED",
    TableIsReadOnly = 242 "TABLE_IS_READ_ONLY",
    NotEnoughSpace = 243 "NOT_ENOUGH_SPACE",
    UnexpectedZookeeperError = 244 "UNEXPECTED_ZOOKEEPER_ERROR",
    CorruptedData = 246 "CORRUPTED_DATA",
    TooManyParts = 252 "TOO_MANY_PARTS",
    InvalidPartitionValue = 248 "INVALID_PARTITION_VALUE",
    NoSuchReplica = 251 "NO_SUCH_REPLICA",
    CannotExtractTableStructure = 636 "CANNOT_EXTRACT_TABLE_STRUCTURE",
    NoCommonType = 386 "NO_COMMON_TYPE",
    DataTypeCannotBeUsedInTables = 370 "DATA_TYPE_CANNOT_BE_USED_IN_TABLES",
    NotSupportedInMaterializedView = 397 "QUERY_IS_NOT_SUPPORTED_IN_MATERIALIZED_VIEW",
    TopAndLimitTogether = 406 "TOP_AND_LIMIT_TOGETHER",
    LimitByWithTies = 498 "LIMIT_BY_WITH_TIES_IS_NOT_SUPPORTED",
    FetchWithoutOrderBy = 628 "OFFSET_FETCH_WITHOUT_ORDER_BY",
    DataTypeCannotBeUsedInKey = 549 "DATA_TYPE_CANNOT_BE_USED_IN_KEY",
    AioReadError = 274 "AIO_READ_ERROR",
    UnknownTypeOfQuery = 78 "UNKNOWN_TYPE_OF_QUERY",
    ThereIsNoDefaultValue = 116 "THERE_IS_NO_DEFAULT_VALUE",
    UnknownElementInConfig = 137 "UNKNOWN_ELEMENT_IN_CONFIG",
    UnknownDatabaseEngine = 336 "UNKNOWN_DATABASE_ENGINE",
    UnsupportedJoinKeys = 121 "UNSUPPORTED_JOIN_KEYS",
    IncompatibleColumns = 122 "INCOMPATIBLE_COLUMNS",
    InvalidJoinOnExpression = 403 "INVALID_JOIN_ON_EXPRESSION",
    FunctionThrowIfValueIsNonZero = 395 "FUNCTION_THROW_IF_VALUE_IS_NON_ZERO",
    QueryWasCancelled = 394 "QUERY_WAS_CANCELLED",
    DictionaryAlreadyExists = 387 "DICTIONARY_ALREADY_EXISTS",
    IncorrectDictionaryDefinition = 489 "INCORRECT_DICTIONARY_DEFINITION",
    HaveDependentObjects = 630 "HAVE_DEPENDENT_OBJECTS",
    InfiniteLoop = 269 "INFINITE_LOOP",
    CannotDetachDictionaryAsTable = 520 "CANNOT_DETACH_DICTIONARY_AS_TABLE",
    IncompatibleTypeOfJoin = 264 "INCOMPATIBLE_TYPE_OF_JOIN",
    SamplingNotSupported = 141 "SAMPLING_NOT_SUPPORTED",
    UnknownOverflowMode = 145 "UNKNOWN_OVERFLOW_MODE",
    ExpectedAllOrAny = 417 "EXPECTED_ALL_OR_ANY",
    ExpectedAllOrDistinct = 558 "EXPECTED_ALL_OR_DISTINCT",
    TooManyBytes = 307 "TOO_MANY_BYTES",
    TooManyRowsOrBytes = 396 "TOO_MANY_ROWS_OR_BYTES",
    SessionNotFound = 372 "SESSION_NOT_FOUND",
    UnknownRole = 511 "UNKNOWN_ROLE",
    SessionIsLocked = 373 "SESSION_IS_LOCKED",
    InvalidSessionTimeout = 374 "INVALID_SESSION_TIMEOUT",
    DecimalOverflow = 407 "DECIMAL_OVERFLOW",
    IllegalSyntaxForDataType = 377 "ILLEGAL_SYNTAX_FOR_DATA_TYPE",
    DataTypeCannotHaveArguments = 378 "DATA_TYPE_CANNOT_HAVE_ARGUMENTS",
    UnknownStatusOfInsert = 319 "UNKNOWN_STATUS_OF_INSERT",
    ValueIsOutOfRangeOfDataType = 321 "VALUE_IS_OUT_OF_RANGE_OF_DATA_TYPE",
    CannotInsertNullInOrdinaryColumn = 349 "CANNOT_INSERT_NULL_IN_ORDINARY_COLUMN",
    ScalarSubqueryTooManyRows = 125 "INCORRECT_RESULT_OF_SCALAR_SUBQUERY",
    TupleSizeMismatch = 20 "NUMBER_OF_COLUMNS_DOESNT_MATCH",
    SuspiciousTypeForLowCardinality = 455 "SUSPICIOUS_TYPE_FOR_LOW_CARDINALITY",
    TooDeepRecursion = 306 "TOO_DEEP_RECURSION",
    UnknownQueryParameter = 456 "UNKNOWN_QUERY_PARAMETER",
    BadQueryParameter = 457 "BAD_QUERY_PARAMETER",
    IllegalPrewhere = 182 "ILLEGAL_PREWHERE",
    AccessDenied = 497 "ACCESS_DENIED",
    LimitExceeded = 290 "LIMIT_EXCEEDED",
    AuthenticationFailed = 516 "AUTHENTICATION_FAILED",
    CannotParseBool = 467 "CANNOT_PARSE_BOOL",
    CannotParseRegexp = 427 "CANNOT_COMPILE_REGEXP",
    HttpLengthRequired = 381 "HTTP_LENGTH_REQUIRED",
    QueryIsTooLarge = 229 "QUERY_IS_TOO_LARGE",
    UnknownUnion = 557 "UNKNOWN_UNION",
    QueryIsProhibited = 392 "QUERY_IS_PROHIBITED",
    TableSizeExceedsMaxDropSizeLimit = 359 "TABLE_SIZE_EXCEEDS_MAX_DROP_SIZE_LIMIT",
    TooLargeSizeCompressed = 39 "TOO_LARGE_SIZE_COMPRESSED",
    ChecksumDoesNotMatch = 40 "CHECKSUM_DOESNT_MATCH",
    CannotDecompress = 271 "CANNOT_DECOMPRESS",
    Aborted = 236 "ABORTED",
    IllegalIndex = 127 "ILLEGAL_INDEX",
    NoSuchDataPart = 232 "NO_SUCH_DATA_PART",
    BadDataPartName = 233 "BAD_DATA_PART_NAME",
    FunctionAlreadyExists = 609 "FUNCTION_ALREADY_EXISTS",
    CannotDropFunction = 610 "CANNOT_DROP_FUNCTION",
    NoSuchProjectionInTable = 582 "NO_SUCH_PROJECTION_IN_TABLE",
    IllegalProjection = 583 "ILLEGAL_PROJECTION",
    UnknownDisk = 479 "UNKNOWN_DISK",
    NoElementsInConfig = 139 "NO_ELEMENTS_IN_CONFIG",
    DictionariesWereNotLoaded = 156 "DICTIONARIES_WAS_NOT_LOADED",
    FunctionNotAllowed = 446 "FUNCTION_NOT_ALLOWED",
    TldListNotFound = 562 "TLD_LIST_NOT_FOUND",
    TooManyPartitions = 565 "TOO_MANY_PARTITIONS",
    DeduplicationIsNotPossible = 764 "DEDUPLICATION_IS_NOT_POSSIBLE",
    CannotExecutePromqlQuery = 768 "CANNOT_EXECUTE_PROMQL_QUERY",
    FileDoesNotExist = 107 "FILE_DOESNT_EXIST",
    CannotOpenFile = 76 "CANNOT_OPEN_FILE",
    CannotStat = 400 "CANNOT_STAT",
    CannotAppendToFile = 641 "CANNOT_APPEND_TO_FILE",
    CannotDetectFormat = 715 "CANNOT_DETECT_FORMAT",
    ClusterDoesNotExist = 701 "CLUSTER_DOESNT_EXIST",
    InvalidUsageOfInput = 477 "INVALID_USAGE_OF_INPUT",
    UnknownPolicy = 478 "UNKNOWN_POLICY",
    UnknownVolume = 548 "UNKNOWN_VOLUME",
    IllegalStatistics = 708 "ILLEGAL_STATISTICS",
    ReplicaAlreadyExists = 253 "REPLICA_ALREADY_EXISTS",
    TooManyRetriesToFetchParts = 255 "TOO_MANY_RETRIES_TO_FETCH_PARTS",
    CannotAssignOptimize = 388 "CANNOT_ASSIGN_OPTIMIZE",
    MetadataMismatch = 342 "METADATA_MISMATCH",
    CannotGetCreateTableQuery = 390 "CANNOT_GET_CREATE_TABLE_QUERY",
    UnknownJoin = 418 "UNKNOWN_JOIN",
    IllegalSyntaxForCodecType = 431 "ILLEGAL_SYNTAX_FOR_CODEC_TYPE",
    UnknownCodec = 432 "UNKNOWN_CODEC",
    IndexNotUsed = 277 "INDEX_NOT_USED",
    ProjectionNotUsed = 584 "PROJECTION_NOT_USED",
    QueryCacheUsedWithNondeterministicFunctions = 704 "QUERY_CACHE_USED_WITH_NONDETERMINISTIC_FUNCTIONS",
    QueryCacheUsedWithSystemTable = 719 "QUERY_CACHE_USED_WITH_SYSTEM_TABLE",
    IllegalCodecParameter = 433 "ILLEGAL_CODEC_PARAMETER",
    BadDatabaseForTemporaryTable = 442 "BAD_DATABASE_FOR_TEMPORARY_TABLE",
    BadTtlExpression = 450 "BAD_TTL_EXPRESSION",
    ViolatedConstraint = 469 "VIOLATED_CONSTRAINT",
    InvalidSettingValue = 471 "INVALID_SETTING_VALUE",
    ReadonlySetting = 472 "READONLY_SETTING",
    AlterOfColumnIsForbidden = 524 "ALTER_OF_COLUMN_IS_FORBIDDEN",
    TableNotEmpty = 705 "TABLE_NOT_EMPTY",
    UnexpectedAstStructure = 223 "UNEXPECTED_AST_STRUCTURE",
    EmptyDataPassed = 92 "EMPTY_DATA_PASSED",
    FunctionCannotHaveParameters = 309 "FUNCTION_CANNOT_HAVE_PARAMETERS",
    EmptyListOfColumnsPassed = 90 "EMPTY_LIST_OF_COLUMNS_PASSED",
    UnsupportedCollationLocale = 186 "UNSUPPORTED_COLLATION_LOCALE",
    BadCollation = 262 "BAD_COLLATION",
    UnknownDistributedProductMode = 283 "UNKNOWN_DISTRIBUTED_PRODUCT_MODE",
    DeprecatedFunction = 721 "DEPRECATED_FUNCTION",
    CannotCreateCharsetConverter = 360 "CANNOT_CREATE_CHARSET_CONVERTER",
    UnknownException = 1002 "UNKNOWN_EXCEPTION",
}

impl Code {
    /// The number on the wire.
    pub fn number(self) -> i32 {
        self as i32
    }

    /// ClickHouse's name of a number (26.9), also of those that are not ours.
    pub fn name_of(number: i32) -> Option<&'static str> {
        static NAMES: LazyLock<HashMap<i32, &'static str>> = LazyLock::new(|| {
            let lines = include_str!("error_names.tsv").lines().filter_map(|line| line.split_once('\t'));
            lines.filter_map(|(code, name)| Some((code.parse().ok()?, name))).collect()
        });
        NAMES.get(&number).copied()
    }
}

/// An error with a ClickHouse code; what every listener shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    pub code: Code,
    pub message: String,
    pub class: Class,
}

/// Result with [`Error`].
pub type Result<T, E = Error> = std::result::Result<T, E>;

impl Error {
    /// A rejected request.
    pub fn new(code: Code, message: impl Into<String>) -> Self {
        Error { code, message: message.into(), class: Class::Reject }
    }
    /// A passing condition: the same request may be sent again.
    pub fn retry(code: Code, message: impl Into<String>) -> Self {
        Error { code, message: message.into(), class: Class::Retry }
    }
    /// The store cannot go on.
    pub fn fatal(code: Code, message: impl Into<String>) -> Self {
        Error { code, message: message.into(), class: Class::Fatal }
    }
    /// A feature that does not exist here, by name.
    pub fn unsupported(what: impl fmt::Display) -> Self {
        Error::new(Code::NotImplemented, format!("{what} is not supported"))
    }
    /// A table that a statement has found is no more; its name may be another's by now. `table`: its name, or its id.
    pub fn table_gone(table: impl fmt::Display) -> Self {
        let text =
            format!("Table {table} does not exist any more: it was dropped, detached or replaced while this ran");
        Error::new(Code::UnknownTable, text)
    }
    /// The same error of a statement that has changed something all the same: that is told first.
    #[must_use]
    pub fn after(self, done: &str) -> Self {
        Error { message: format!("{done}. {}", self.message), ..self }
    }
    /// Whether it tells of limits, the query's end or the disk, and nothing of what a name means or a value is.
    pub fn is_cut_short(&self) -> bool {
        self.class != Class::Reject
            || matches!(
                self.code,
                Code::MemoryLimitExceeded
                    | Code::TimeoutExceeded
                    | Code::TooSlow
                    | Code::QueryWasCancelled
                    | Code::TooManyRows
                    | Code::TooManyBytes
                    | Code::TooManyRowsOrBytes
                    | Code::SetSizeLimitExceeded
                    | Code::NotEnoughSpace
                    | Code::CannotOpenFile
                    | Code::CorruptedData
            )
    }
}

/// `ok()` for who goes on in another way where the first one fails: the answer must not depend on circumstances.
///
/// # Errors
/// Those of [`Error::is_cut_short`].
pub fn tried<T>(outcome: Result<T>) -> Result<Option<T>> {
    match outcome {
        Err(e) if e.is_cut_short() => Err(e),
        other => Ok(other.ok()),
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "Code: {}. DB::Exception: {}. ({})",
            self.code.number(),
            self.message.trim_end_matches('.'),
            self.code.name()
        )
    }
}

impl std::error::Error for Error {}

#[cfg(test)]
mod tests {
    use super::Code;

    #[test]
    fn errors_have_the_numbers_that_clickhouse_gives_their_names() {
        for code in (0..2000).filter_map(Code::from_number) {
            assert_eq!(Code::name_of(code.number()), Some(code.name()));
        }
    }
}
