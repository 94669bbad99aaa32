"""Which generated statements may differ from chDB's in the last digits of floats (docs/differences.md). All others must be equal to the letter."""
import re

# Computed by other steps than ClickHouse's. Aggregates may have suffixes.
FUNCTIONS = re.compile(r"""\b(a?tan | asin | acos | pow | power | erfc? | [tl]gamma | \w*Lp(Norm|Normalize|Distance)? | L2(Squared)?Norm(alize)? | normL2(Squared)? | normalizeL2 | cosineDistance | distanceCosine
    | color\w+ | h3\w*(Area|Edge(Angle|Length)|Boundary|ToGeo|PointDist)\w* | geoDistance | greatCircle\w+ | \w+Spherical | \w*perimeterCartesian
    | minSampleSize\w+ | financial\w+ | \w+[TUZ]Test\w* | (kolmogorovSmirnovTest | analysisOfVariance | anova | entropy | gini | skew)\w*
    | (contingency | cramersV | theilsU)\w* | timeSeries(Rate|Increase|Deriv|PredictLinear)ToGrid\w*)\(""", re.I | re.X)
# Over the seeded tables, whose parts and threads are others in each system.
SUMS = re.compile(r"\b(sum|avg|var|std|covar|corr|skew|kurt)\w*\(", re.I)


def are_open(sql, one_block=False):
    return bool(FUNCTIONS.search(sql) or not one_block and SUMS.search(sql))
