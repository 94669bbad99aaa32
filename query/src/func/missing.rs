//! Names of ClickHouse's functions and aggregates (26.9, `system.functions`) that are not here, so that a query that uses one
//! is told that it is not supported, and not that it has mistyped. Sorted; a name leaves the list when its function comes.

use olly_types::{Code, Error};

/// Whether ClickHouse has a function or an aggregate of this name, which OllyStack lacks.
pub fn is_missing(name: &str) -> bool {
    let known = |n: &str| NAMES.binary_search(&n).is_ok() || NAMES.iter().any(|k| k.eq_ignore_ascii_case(n));
    if INTERNAL.contains(&name) {
        return true;
    }
    let mut rest = name;
    loop {
        if known(rest) {
            return true;
        }
        let combinators = crate::agg::combinator::all().iter();
        match combinators.map(|c| c.name).find_map(|c| rest.strip_suffix(c).filter(|r| !r.is_empty())) {
            Some(shorter) => rest = shorter,
            None => return false,
        }
    }
}

/// What a call of such a function is answered with. Where ClickHouse's functions need files or other servers that its configuration
/// names, it is the error that they have without.
pub fn error(name: &str) -> Error {
    let (code, text) = match name {
        _ if name.starts_with("region") => (
            Code::DictionariesWereNotLoaded,
            "Embedded dictionaries were not loaded. You need to check configuration file.",
        ),
        _ if name.contains("SignificantSubdomainCustom") => (Code::TldListNotFound, "TLD list does not exist"),
        "getMacro" => (Code::NoElementsInConfig, "No macro in config"),
        "generateSerialID" => (Code::NoElementsInConfig, "There is no Zookeeper configuration in server config"),
        _ => return Error::unsupported(format!("function {name}")),
    };
    Error::new(code, format!("{text} (function {name})"))
}

/// What ClickHouse's planner calls, and lists among its functions.
#[rustfmt::skip]
const INTERNAL: &[&str] = &[
    "__actionName", "__applyFilter", "__bitBoolMaskAnd", "__bitBoolMaskOr", "__bitSwapLastTwo", "__bitWrapperFunc",
    "__groupingForCube", "__groupingForGroupingSets", "__groupingForRollup", "__groupingOrdinary", "__patchPartitionID",
    "__scalarSubqueryResult",
];

#[rustfmt::skip]
pub(super) const NAMES: &[&str] = &[
    "AIClassify", "AIEmbed", "AIExtract", "AIFilter", "AIGenerate", "AIRedact", "AISimilarity", "AITranslate",
    "JSONAllPaths", "JSONAllPathsWithTypes", "JSONAllValues", "JSONDynamicPaths", "JSONDynamicPathsWithTypes",
    "JSONSharedDataPaths", "JSONSharedDataPathsWithTypes", "L2DistanceTransposed", "L2DistanceTransposedQuantized",
    "MGRSToGeo", "MVTBoundingBox", "MVTBoundingBoxMercator", "MVTEncode", "MVTEncodeGeom", "ST_AsMVT", "ST_AsMVTGeom",
    "UTMToGeo", "addressToLine", "addressToLineWithInlines", "addressToSymbol", "aggThrow",
    "aiClassify", "aiEmbed", "aiExtract", "aiFilter", "aiGenerate", "aiRedact", "aiSimilarity", "aiTranslate",
    "assignCentroid", "blockNumber", "buildId", "chdb", "cosineDistanceTransposed",
    "cosineDistanceTransposedQuantized", "cutToFirstSignificantSubdomainCustom",
    "cutToFirstSignificantSubdomainCustomRFC", "cutToFirstSignificantSubdomainCustomWithWWW",
    "cutToFirstSignificantSubdomainCustomWithWWWRFC", "demangle", "dequantizeInt8ToBFloat16", "dictGetAll",
    "dictGetKeys", "distanceCosineTransposed", "distanceL2Transposed", "distinctDynamicTypes", "distinctJSONPaths",
    "distinctJSONPathsAndTypes", "dotProductTransposed", "dotProductTransposedQuantized", "dynamicElement",
    "dynamicType", "estimateCompressionRatio", "firstSignificantSubdomainCustom",
    "firstSignificantSubdomainCustomRFC", "formatQueryFromJSON", "fuzzQuery", "generateRandomStructure",
    "generateSerialID", "geoToMGRS", "geoToUTM", "geometryIntersectCartesian", "geometryIntersectSpherical", "getMacro",
    "getServerSetting", "getTypeSerializationStreams", "h3PolygonToCells", "h3PolygonToCellsWithContainment",
    "hierarchicalKMeans", "highlightQuery", "isDynamicElementInSharedData", "kqlBin", "kqlBinAt", "kqlDateTimeBinAt",
    "kqlDivide", "kqlMultiply", "kqlParameterCast", "kqlRangeCount", "kqlToTimespan", "mergedJSONPatch",
    "naiveBayesClassifier", "naiveBayesClassifierWithAllProbs", "naiveBayesClassifierWithProb", "naiveBayesNgrams",
    "numericIndexedVectorShortDebugString", "obfuscateQuery", "obfuscateQueryWithSeed", "parseQueryToJSON",
    "polygonsDistanceCartesian", "polygonsDistanceSpherical", "polygonsEqualsCartesian", "polygonsIntersectCartesian",
    "polygonsIntersectSpherical", "polygonsIntersectionCartesian", "polygonsIntersectionSpherical",
    "polygonsSymDifferenceCartesian", "polygonsSymDifferenceSpherical", "polygonsUnionCartesian",
    "polygonsUnionSpherical", "polygonsWithinCartesian", "polygonsWithinSpherical", "quantizeBFloat16ToInt8",
    "randomHadamardTransform", "readWKB", "readWKT", "readWkb", "readWkt",
    "regionHierarchy", "regionIn", "regionToArea", "regionToCity", "regionToContinent", "regionToCountry",
    "regionToDistrict", "regionToName", "regionToPopulation", "regionToTopContinent", "scalarProductTransposed",
    "showCertificate", "structureToCapnProtoSchema", "structureToProtobufSchema", "timeSeriesBottomKMasks",
    "timeSeriesGroupToSamplingKey", "timeSeriesLimitKMasks", "timeSeriesTopKMasks", "toBFloat16", "toBFloat16OrNull",
    "toBFloat16OrZero", "transactionLatestSnapshot", "transactionOldestSnapshot", "variantElement", "variantType",
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sorted_and_without_what_is_here() {
        assert!(NAMES.is_sorted());
        for name in NAMES {
            assert!(crate::func::registry::find(name).is_none(), "{name} is here");
            assert!(crate::agg::registry::find(name).is_none(), "{name} is here");
        }
        assert!(is_missing("regionToName") && is_missing("REGIONTONAME") && is_missing("estimateCompressionRatioIf"));
        assert!(!is_missing("nosuch") && !is_missing("If"));
    }
}
