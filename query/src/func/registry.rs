//! All scalar functions by name.

use super::Function;
use hashbrown::HashMap;
use std::sync::OnceLock;

/// The families' tables; each file of `func/` adds its own here.
fn families() -> Vec<&'static [Function]> {
    vec![
        super::aggregation::FUNCTIONS,
        super::arithmetic::FUNCTIONS,
        super::array::FUNCTIONS,
        super::array_change::FUNCTIONS,
        super::array_distance::FUNCTIONS,
        super::array_fold::FUNCTIONS,
        super::array_lambda::FUNCTIONS,
        super::array_make::FUNCTIONS,
        super::array_ranked::FUNCTIONS,
        super::array_scores::FUNCTIONS,
        super::array_search::FUNCTIONS,
        super::array_sets::FUNCTIONS,
        super::array_shuffle::FUNCTIONS,
        super::array_split::FUNCTIONS,
        super::array_union::FUNCTIONS,
        super::averages::FUNCTIONS,
        super::base_encode::BASE32,
        super::base_encode::BASE58,
        super::bitmaps::FUNCTIONS,
        super::bits::FUNCTIONS,
        super::calendar::FUNCTIONS,
        super::calendar_numbers::FUNCTIONS,
        super::charsets::FUNCTIONS,
        super::chosen::FUNCTIONS,
        super::ciphers::FUNCTIONS,
        super::collation::FUNCTIONS,
        super::colors::FUNCTIONS,
        super::column_kind::FUNCTIONS,
        super::column_layout::FUNCTIONS,
        super::column_shape::FUNCTIONS,
        super::comparison::FUNCTIONS,
        super::composed::FUNCTIONS,
        super::conditional::FUNCTIONS,
        super::consistent_hash::FUNCTIONS,
        super::conversion::FUNCTIONS,
        super::conversion::NUMBERS,
        super::conversion_cast::FUNCTIONS,
        super::conversion_default::FUNCTIONS,
        super::conversion_time::FUNCTIONS,
        super::curves::FUNCTIONS,
        super::date_change::FUNCTIONS,
        super::date_part::FUNCTIONS,
        super::date_shift::FUNCTIONS,
        super::date_start::FUNCTIONS,
        super::datetime::FUNCTIONS,
        super::day_time::FUNCTIONS,
        super::decimal_products::FUNCTIONS,
        super::decompose::FUNCTIONS,
        super::digits::FUNCTIONS,
        super::encode::FUNCTIONS,
        super::experiments::FUNCTIONS,
        super::finance::FUNCTIONS,
        super::format_row::FUNCTIONS,
        super::fuzzy_patterns::FUNCTIONS,
        super::geo_distance::FUNCTIONS,
        super::geo_shapes::FUNCTIONS,
        super::geo_text::FUNCTIONS,
        super::geohash::FUNCTIONS,
        super::h3::FUNCTIONS,
        super::hash::FUNCTIONS,
        super::hash_keyed::FUNCTIONS,
        super::hex::FUNCTIONS,
        super::iceberg::FUNCTIONS,
        super::ids::FUNCTIONS,
        super::internal::FUNCTIONS,
        super::ip::FUNCTIONS,
        super::joda::FUNCTIONS,
        super::json::FUNCTIONS,
        super::json_documents::FUNCTIONS,
        super::json_simple::FUNCTIONS,
        super::key_values::FUNCTIONS,
        super::logical::FUNCTIONS,
        super::map::FUNCTIONS,
        super::map_change::FUNCTIONS,
        super::map_order::FUNCTIONS,
        super::markup::FUNCTIONS,
        super::math::FUNCTIONS,
        super::misc::FUNCTIONS,
        super::needles::FUNCTIONS.as_flattened(),
        super::ngram_distance::FUNCTIONS,
        super::normalize::FUNCTIONS,
        super::norms::L1,
        super::norms::L2,
        super::norms::SQUARED,
        super::norms::LINF,
        super::norms::LP,
        super::norms::FUNCTIONS,
        super::occurrences::FUNCTIONS,
        super::numeric_vectors::FUNCTIONS,
        super::other::FUNCTIONS,
        super::parse_time::FUNCTIONS,
        super::parse_us::FUNCTIONS,
        super::phrases::FUNCTIONS,
        super::planner::FUNCTIONS,
        super::planner::MEMBERSHIPS,
        super::printf::FUNCTIONS,
        super::polygons::FUNCTIONS,
        super::prometheus::FUNCTIONS,
        super::query_tokens::FUNCTIONS,
        super::random::FUNCTIONS,
        super::patterns::FUNCTIONS,
        super::random_counts::FUNCTIONS,
        super::readable::FUNCTIONS,
        super::reinterpret::FUNCTIONS,
        super::remainders::FUNCTIONS,
        super::running::FUNCTIONS,
        super::search::FUNCTIONS,
        super::shingles::FUNCTIONS.as_flattened(),
        super::session::FUNCTIONS,
        super::similarity::FUNCTIONS,
        super::sizes::FUNCTIONS,
        super::sparse_grams::FUNCTIONS.as_flattened(),
        super::special::FUNCTIONS,
        super::sqids::FUNCTIONS,
        super::string::FUNCTIONS,
        super::string_join::FUNCTIONS,
        super::string_slice::FUNCTIONS,
        super::surroundings::FUNCTIONS,
        super::text_keys::FUNCTIONS,
        super::text_parts::FUNCTIONS,
        super::text_shape::FUNCTIONS,
        super::text_splits::FUNCTIONS,
        super::time_series::FUNCTIONS,
        super::time_series_tags::FUNCTIONS,
        super::time_windows::FUNCTIONS,
        super::timestamp::FUNCTIONS,
        super::token_lists::FUNCTIONS,
        super::tokenizer::FUNCTIONS,
        super::transform::FUNCTIONS,
        super::tuple_arithmetic::FUNCTIONS,
        super::tuple_names::FUNCTIONS,
        super::unicode_forms::FUNCTIONS,
        super::url::FUNCTIONS,
        super::url_hosts::FUNCTIONS,
        super::url_suffixes::FUNCTIONS,
    ]
}

/// Every function, by family and name, those of the planner included.
pub fn all() -> &'static [&'static Function] {
    static ALL: OnceLock<Vec<&'static Function>> = OnceLock::new();
    ALL.get_or_init(|| {
        let mut all: Vec<&'static Function> = families().into_iter().flatten().collect();
        all.sort_by_key(|f| (f.family, f.name));
        all
    })
}

/// Every function that queries may name, by family and name.
pub fn public() -> impl Iterator<Item = &'static Function> {
    all().iter().copied().filter(|f| f.family != super::Family::Internal)
}

/// Functions of ClickHouse that are refused, and why (code 48).
pub const REFUSED: &[(&str, &str)] = &[("blockNumber", "rows of a result come in no fixed blocks here")];

/// Why a function is refused by name.
pub fn refusal(name: &str) -> Option<&'static str> {
    REFUSED.iter().find(|(n, _)| *n == name).map(|(_, why)| *why)
}

/// Whether a name matches in any case: as in ClickHouse where it has the name, else as declared.
pub fn any_case(name: &str, declared: bool) -> bool {
    super::case_rules::any_case(name).unwrap_or(declared)
}

struct Names {
    exact: HashMap<&'static str, &'static Function>,
    any_case: HashMap<String, &'static Function>,
}

fn names() -> &'static Names {
    static NAMES: OnceLock<Names> = OnceLock::new();
    NAMES.get_or_init(|| {
        let mut names = Names { exact: HashMap::new(), any_case: HashMap::new() };
        for function in all() {
            for name in std::iter::once(&function.name).chain(function.aliases) {
                names.exact.insert(name, function);
                if any_case(name, function.case_insensitive) {
                    names.any_case.insert(name.to_ascii_lowercase(), function);
                }
            }
        }
        names
    })
}

/// The function of a name as written in a query.
pub fn find(name: &str) -> Option<&'static Function> {
    let names = names();
    names.exact.get(name).or_else(|| names.any_case.get(&name.to_ascii_lowercase())).copied()
}
