//! Arguments that ClickHouse's functions do not take although those here could: FixedString where they want String, and values that
//! may change from row to row where they want one. A statement that fails there must not have an answer here.

use super::{Arg, Function};
use olly_types::{Code, Error, Result, Type};

/// Functions and their arguments (from 0 on) that may be no FixedString, with the code of the error. Sorted.
#[rustfmt::skip]
const NO_FIXED_STRING: &[(&str, &[usize], Code)] = &[
    ("IPv4StringToNum", &[0], Code::IllegalTypeOfArgument),
    ("IPv4StringToNumOrDefault", &[0], Code::IllegalTypeOfArgument),
    ("IPv4StringToNumOrNull", &[0], Code::IllegalTypeOfArgument),
    ("URLHierarchy", &[0], Code::IllegalTypeOfArgument),
    ("URLPathHierarchy", &[0], Code::IllegalTypeOfArgument),
    ("alphaTokens", &[0], Code::IllegalTypeOfArgument),
    ("appendTrailingCharIfAbsent", &[0, 1], Code::IllegalTypeOfArgument),
    ("arrayStringConcat", &[1], Code::IllegalTypeOfArgument),
    ("basename", &[0], Code::IllegalColumn),
    ("byteHammingDistance", &[0, 1], Code::IllegalTypeOfArgument),
    ("caseFoldUTF8", &[0], Code::IllegalColumn),
    ("countMatches", &[1], Code::IllegalTypeOfArgument),
    ("countMatchesCaseInsensitive", &[1], Code::IllegalTypeOfArgument),
    ("countSubstrings", &[1], Code::IllegalTypeOfArgument),
    ("countSubstrings", &[0], Code::IllegalColumn),
    ("countSubstringsCaseInsensitive", &[1], Code::IllegalTypeOfArgument),
    ("countSubstringsCaseInsensitive", &[0], Code::IllegalColumn),
    ("countSubstringsCaseInsensitiveUTF8", &[1], Code::IllegalTypeOfArgument),
    ("countSubstringsCaseInsensitiveUTF8", &[0], Code::IllegalColumn),
    ("cutFragment", &[0], Code::IllegalColumn),
    ("cutQueryString", &[0], Code::IllegalColumn),
    ("cutQueryStringAndFragment", &[0], Code::IllegalColumn),
    ("cutToFirstSignificantSubdomain", &[0], Code::IllegalColumn),
    ("cutToFirstSignificantSubdomainRFC", &[0], Code::IllegalColumn),
    ("cutToFirstSignificantSubdomainWithWWW", &[0], Code::IllegalColumn),
    ("cutToFirstSignificantSubdomainWithWWWRFC", &[0], Code::IllegalColumn),
    ("cutURLParameter", &[0], Code::IllegalTypeOfArgument),
    ("cutWWW", &[0], Code::IllegalColumn),
    ("damerauLevenshteinDistance", &[0, 1], Code::IllegalTypeOfArgument),
    ("decodeURLComponent", &[0], Code::IllegalColumn),
    ("decodeURLFormComponent", &[0], Code::IllegalColumn),
    ("domain", &[0], Code::IllegalColumn),
    ("domainRFC", &[0], Code::IllegalColumn),
    ("domainWithoutWWW", &[0], Code::IllegalColumn),
    ("domainWithoutWWWRFC", &[0], Code::IllegalColumn),
    ("editDistance", &[0, 1], Code::IllegalTypeOfArgument),
    ("editDistanceUTF8", &[0, 1], Code::IllegalTypeOfArgument),
    ("encodeURLComponent", &[0], Code::IllegalColumn),
    ("encodeURLFormComponent", &[0], Code::IllegalColumn),
    ("encodeXMLComponent", &[0], Code::IllegalTypeOfArgument),
    ("endsWithCaseInsensitiveUTF8", &[0, 1], Code::IllegalTypeOfArgument),
    ("extract", &[0, 1], Code::IllegalTypeOfArgument),
    ("extractAll", &[0, 1], Code::IllegalTypeOfArgument),
    ("extractURLParameter", &[0, 1], Code::IllegalTypeOfArgument),
    ("extractURLParameterNames", &[0], Code::IllegalTypeOfArgument),
    ("extractURLParameters", &[0], Code::IllegalTypeOfArgument),
    ("firstLine", &[0], Code::IllegalColumn),
    ("firstSignificantSubdomain", &[0], Code::IllegalColumn),
    ("firstSignificantSubdomainRFC", &[0], Code::IllegalColumn),
    ("fragment", &[0], Code::IllegalColumn),
    ("hasAllTokens", &[1], Code::IllegalTypeOfArgument),
    ("hasAnyTokens", &[1], Code::IllegalTypeOfArgument),
    ("hasSubsequence", &[0, 1], Code::IllegalTypeOfArgument),
    ("hasSubsequenceCaseInsensitive", &[0, 1], Code::IllegalTypeOfArgument),
    ("hasSubsequenceCaseInsensitiveUTF8", &[0, 1], Code::IllegalTypeOfArgument),
    ("hasSubsequenceUTF8", &[0, 1], Code::IllegalTypeOfArgument),
    ("hasToken", &[1], Code::IllegalTypeOfArgument),
    ("hasToken", &[0], Code::IllegalColumn),
    ("hasTokenCaseInsensitive", &[1], Code::IllegalTypeOfArgument),
    ("hasTokenCaseInsensitive", &[0], Code::IllegalColumn),
    ("hasTokenCaseInsensitiveOrNull", &[1], Code::IllegalTypeOfArgument),
    ("hasTokenCaseInsensitiveOrNull", &[0], Code::IllegalColumn),
    ("hasTokenOrNull", &[1], Code::IllegalTypeOfArgument),
    ("hasTokenOrNull", &[0], Code::IllegalColumn),
    ("ilike", &[1], Code::IllegalTypeOfArgument),
    ("initcapUTF8", &[0], Code::BadArguments),
    ("isIPAddressInRange", &[0, 1], Code::IllegalTypeOfArgument),
    ("isIPv4String", &[0], Code::IllegalTypeOfArgument),
    ("isIPv6String", &[0], Code::IllegalTypeOfArgument),
    ("jaroSimilarity", &[0, 1], Code::IllegalTypeOfArgument),
    ("jaroWinklerSimilarity", &[0, 1], Code::IllegalTypeOfArgument),
    ("leftPad", &[2], Code::IllegalTypeOfArgument),
    ("leftPadUTF8", &[2], Code::IllegalTypeOfArgument),
    ("leftUTF8", &[0], Code::IllegalTypeOfArgument),
    ("like", &[1], Code::IllegalTypeOfArgument),
    ("locate", &[0], Code::IllegalTypeOfArgument),
    ("lowerUTF8", &[0], Code::BadArguments),
    ("match", &[1], Code::IllegalTypeOfArgument),
    ("matchCaseInsensitive", &[1], Code::IllegalTypeOfArgument),
    ("multiMatchAllIndices", &[0], Code::IllegalTypeOfArgument),
    ("multiMatchAny", &[0], Code::IllegalTypeOfArgument),
    ("multiMatchAnyIndex", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchAllPositions", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchAllPositionsCaseInsensitive", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchAllPositionsCaseInsensitiveUTF8", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchAllPositionsUTF8", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchAny", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchAnyCaseInsensitive", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchAnyCaseInsensitiveUTF8", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchAnyUTF8", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchFirstIndex", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchFirstIndexCaseInsensitive", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchFirstIndexCaseInsensitiveUTF8", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchFirstIndexUTF8", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchFirstPosition", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchFirstPositionCaseInsensitive", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchFirstPositionCaseInsensitiveUTF8", &[0], Code::IllegalTypeOfArgument),
    ("multiSearchFirstPositionUTF8", &[0], Code::IllegalTypeOfArgument),
    ("netloc", &[0], Code::IllegalColumn),
    ("normalizeQuery", &[0], Code::IllegalColumn),
    ("normalizeQueryKeepNames", &[0], Code::IllegalColumn),
    ("normalizeUTF8NFC", &[0], Code::IllegalColumn),
    ("normalizeUTF8NFD", &[0], Code::IllegalColumn),
    ("normalizeUTF8NFKC", &[0], Code::IllegalColumn),
    ("normalizeUTF8NFKCCasefold", &[0], Code::IllegalColumn),
    ("normalizeUTF8NFKD", &[0], Code::IllegalColumn),
    ("notILike", &[1], Code::IllegalTypeOfArgument),
    ("notLike", &[1], Code::IllegalTypeOfArgument),
    ("notMatch", &[1], Code::IllegalTypeOfArgument),
    ("notMatchCaseInsensitive", &[1], Code::IllegalTypeOfArgument),
    ("overlay", &[0, 1], Code::IllegalTypeOfArgument),
    ("overlayUTF8", &[0, 1], Code::IllegalTypeOfArgument),
    ("parseDateTime", &[1], Code::IllegalTypeOfArgument),
    ("parseDateTime64", &[1], Code::IllegalTypeOfArgument),
    ("path", &[0], Code::IllegalColumn),
    ("pathFull", &[0], Code::IllegalColumn),
    ("port", &[0], Code::IllegalTypeOfArgument),
    ("portRFC", &[0], Code::IllegalTypeOfArgument),
    ("position", &[1], Code::IllegalTypeOfArgument),
    ("positionCaseInsensitive", &[1], Code::IllegalTypeOfArgument),
    ("positionCaseInsensitiveUTF8", &[1], Code::IllegalTypeOfArgument),
    ("positionUTF8", &[1], Code::IllegalTypeOfArgument),
    ("protocol", &[0], Code::IllegalColumn),
    ("queryString", &[0], Code::IllegalColumn),
    ("queryStringAndFragment", &[0], Code::IllegalColumn),
    ("regexpExtract", &[0, 1], Code::IllegalTypeOfArgument),
    ("regexpQuoteMeta", &[0], Code::IllegalTypeOfArgument),
    ("removeDiacriticsUTF8", &[0], Code::IllegalColumn),
    ("repeat", &[0], Code::IllegalTypeOfArgument),
    ("replaceAll", &[1, 2], Code::IllegalTypeOfArgument),
    ("replaceOne", &[1, 2], Code::IllegalTypeOfArgument),
    ("replaceRegexpAll", &[1, 2], Code::IllegalTypeOfArgument),
    ("replaceRegexpOne", &[1, 2], Code::IllegalTypeOfArgument),
    ("reverseBySeparator", &[0], Code::IllegalTypeOfArgument),
    ("reverseUTF8", &[0], Code::IllegalColumn),
    ("rightPad", &[2], Code::IllegalTypeOfArgument),
    ("rightUTF8", &[0], Code::IllegalTypeOfArgument),
    ("simpleJSONExtractBool", &[1], Code::IllegalTypeOfArgument),
    ("simpleJSONExtractBool", &[0], Code::IllegalColumn),
    ("simpleJSONExtractFloat", &[1], Code::IllegalTypeOfArgument),
    ("simpleJSONExtractFloat", &[0], Code::IllegalColumn),
    ("simpleJSONExtractInt", &[1], Code::IllegalTypeOfArgument),
    ("simpleJSONExtractInt", &[0], Code::IllegalColumn),
    ("simpleJSONExtractRaw", &[0, 1], Code::IllegalTypeOfArgument),
    ("simpleJSONExtractString", &[0, 1], Code::IllegalTypeOfArgument),
    ("simpleJSONExtractUInt", &[1], Code::IllegalTypeOfArgument),
    ("simpleJSONExtractUInt", &[0], Code::IllegalColumn),
    ("simpleJSONHas", &[1], Code::IllegalTypeOfArgument),
    ("simpleJSONHas", &[0], Code::IllegalColumn),
    ("snowflakeIDToDateTime", &[2], Code::IllegalTypeOfArgument),
    ("snowflakeIDToDateTime64", &[2], Code::IllegalTypeOfArgument),
    ("soundex", &[0], Code::IllegalColumn),
    ("splitByChar", &[0, 1], Code::IllegalTypeOfArgument),
    ("splitByNonAlpha", &[0], Code::IllegalTypeOfArgument),
    ("splitByRegexp", &[0, 1], Code::IllegalTypeOfArgument),
    ("splitByString", &[0, 1], Code::IllegalTypeOfArgument),
    ("splitByWhitespace", &[0], Code::IllegalTypeOfArgument),
    ("startsWithCaseInsensitiveUTF8", &[0, 1], Code::IllegalTypeOfArgument),
    ("substringIndex", &[0, 1], Code::IllegalTypeOfArgument),
    ("substringIndexUTF8", &[0, 1], Code::IllegalTypeOfArgument),
    ("substringUTF8", &[0], Code::IllegalTypeOfArgument),
    ("topLevelDomain", &[0], Code::IllegalColumn),
    ("topLevelDomainRFC", &[0], Code::IllegalColumn),
    ("translateUTF8", &[0], Code::BadArguments),
    ("upperUTF8", &[0], Code::BadArguments),
];

/// Functions and their arguments that must be constant (code 44). Sorted.
#[rustfmt::skip]
const CONSTANT: &[(&str, &[usize])] = &[
    ("JSON_EXISTS", &[1]),
    ("JSON_QUERY", &[1]),
    ("JSON_VALUE", &[1]),
    ("appendTrailingCharIfAbsent", &[1]),
    ("arrayStringConcat", &[1]),
    ("countMatches", &[1]),
    ("countMatchesCaseInsensitive", &[1]),
    ("cutIPv6", &[1, 2]),
    ("cutURLParameter", &[1]),
    ("extract", &[1]),
    ("extractAll", &[1]),
    ("extractURLParameter", &[1]),
    ("leftPad", &[2]),
    ("leftPadUTF8", &[2]),
    ("ngrams", &[1]),
    ("port", &[1]),
    ("regexpExtract", &[1]),
    ("rightPad", &[2]),
    ("snowflakeIDToDateTime", &[1]),
    ("snowflakeIDToDateTime64", &[1]),
    ("splitByRegexp", &[0]),
    ("substringIndex", &[1]),
    ("substringIndexUTF8", &[1]),
    ("translate", &[1, 2]),
    ("translateUTF8", &[1, 2]),
];

/// Refuses what ClickHouse's function of the name does not take; types are those that `infer` sees.
pub fn check(function: &Function, args: &[Arg]) -> Result<()> {
    let name = function.name;
    let first = NO_FIXED_STRING.partition_point(|(n, ..)| *n < name);
    for (_, places, code) in NO_FIXED_STRING.iter().skip(first).take_while(|(n, ..)| *n == name) {
        for place in *places {
            if let Some(ty @ Type::FixedString(_)) = args.get(*place).map(|a| &a.ty) {
                let text = format!(
                    "A value of illegal type was provided as argument {} to function '{name}'. Expected: String, got: {ty}",
                    place + 1
                );
                return Err(Error::new(*code, text));
            }
        }
    }
    let Ok(at) = CONSTANT.binary_search_by_key(&name, |(n, _)| n) else { return Ok(()) };
    match CONSTANT[at].1.iter().find(|place| args.get(**place).is_some_and(|a| a.constant.is_none())) {
        Some(place) => {
            let text = format!("Argument at index {place} for function {name} must be constant");
            Err(Error::new(Code::IllegalColumn, text))
        }
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sorted_names_of_functions() {
        assert!(NO_FIXED_STRING.is_sorted_by_key(|(n, ..)| *n) && CONSTANT.is_sorted_by_key(|(n, _)| *n));
        let names = NO_FIXED_STRING.iter().map(|(n, ..)| *n).chain(CONSTANT.iter().map(|(n, _)| *n));
        for name in names {
            assert!(crate::func::registry::find(name).is_some_and(|f| f.name == name), "{name}");
        }
    }
}
