"""Functions that take structured text apart, beside chDB, row by row: on examples, on what small changes make of them, and on their pieces shuffled."""
import random
import re

import pytest

from lib.server import QueryError

ROWS = 3000
PIECE = re.compile(rb"[A-Za-z]+|\d+|.", re.S)


def calls(names, *arguments):
    return [f"{name}({given})" for name in names.split() for given in arguments or ["s"]]


URLS = ["https://www.example.com:8080/a/b.html?id=5&q=a%20b+c#top", "http://user:pw@shop.example.co.uk/#/page?id=5", "//cdn.io/x?q", "/api/v1/users?id=&q=1",
        "http://[2001:db8::1]:443/a", "10.0.0.1:9090/metrics", "mailto:a@b.org", "android-app://com.google.gm/", "localhost:3000", "/r?u=http://a.b/c"]
OF_URLS = calls("""protocol domain domainRFC domainWithoutWWW domainWithoutWWWRFC topLevelDomain topLevelDomainRFC port portRFC netloc path pathFull queryString
    fragment queryStringAndFragment cutQueryString cutFragment cutQueryStringAndFragment cutWWW decodeURLComponent decodeURLFormComponent encodeURLComponent
    encodeURLFormComponent extractURLParameters extractURLParameterNames URLHierarchy URLPathHierarchy URLHash firstSignificantSubdomain
    firstSignificantSubdomainRFC cutToFirstSignificantSubdomain cutToFirstSignificantSubdomainRFC cutToFirstSignificantSubdomainWithWWW
    cutToFirstSignificantSubdomainWithWWWRFC""") + calls("extractURLParameter cutURLParameter", "s, 'id'") + calls("URLHash", "s, 1")

VALUES = r'''1 -12 1.5 1e3 0.0001 100000.0 NaN -0 0.10 300 18446744073709551615 true false null "x" "12" "-1.5" "true" ""
    "a\n\u00e9\/" "\ud83d\ude00" [] [1,2.5,"3",null] {}
    {"b":1,"c":[{"b":"x"}]} "2024-03-05"'''.split()
DOCUMENTS = [form % value for value in VALUES for form in ('{"a":%s}', '{"b": 2, "a": %s, "a": 7}', "[%s]")] + VALUES
OF_DOCUMENTS = (calls("isValidJSON JSONLength JSONType JSONExtractKeys JSONExtractRaw JSONArrayLength JSONExtractKeysAndValuesRaw")
                + calls("""JSONHas JSONLength JSONType JSONExtractString JSONExtractInt JSONExtractUInt JSONExtractFloat JSONExtractBool JSONExtractRaw
                    JSONExtractArrayRaw""", "s, 'a'", "s, -1") + calls("JSONExtractKeysAndValues", "s, 'String'", "s, 'Int64'")
                + calls("""simpleJSONHas simpleJSONExtractString simpleJSONExtractInt simpleJSONExtractUInt simpleJSONExtractFloat simpleJSONExtractBool
                    simpleJSONExtractRaw""", "s, 'a'") + calls("JSON_VALUE JSON_EXISTS JSON_QUERY", "s, '$.a'", "s, '$.a[*]'", "s, '$[0]'")
                + [f"JSONExtract(s, 'a', '{to}')" for to in ("String", "Nullable(UInt8)", "Nullable(Float64)", "Bool", "Array(Int64)", "Map(String, String)")])

TIMES = ["2024-03-05", "2024-03-05 14:07:09", "2024-03-05T14:07:09.123456Z", "2024-03-05T14:07:09+02:00", "2024-03-05 14:07:09,123 -0700", "20240305140709",
         "05/Mar/2024:14:07:09 +0000", "Tue, 05 Mar 2024 14:07:09 GMT", "Tue Mar  5 14:07:09 UTC 2024", "03/05/2024 2:07 PM", "5.3.24", "1709647629",
         "1709647629.123", "1709647629123", "March 5th, 2024", "2024/3/5 4:07", "20240305", "2023-12-31 23:59:60", "20240305-140709",
         "2024-03-05 14:07:09 +0200 UTC", "Mar 5 14:07:09, 2024"]
OF_TIMES = (calls("toDateOrNull toDate32OrNull") + calls("toDateTimeOrNull parseDateTimeBestEffortOrNull parseDateTimeBestEffortUSOrNull", "s, 'UTC'")
            + calls("toDateTime64OrNull parseDateTime64BestEffortOrNull parseDateTime64BestEffortUSOrNull", "s, 3, 'UTC'")
            + calls("parseDateTimeOrNull", *(f"s, '{f}', 'UTC'" for f in ("%Y-%m-%d %H:%i:%s", "%F", "%d/%b/%Y:%T %z", "%m/%d/%Y %l:%i %p", "%Y%m%d")))
            + calls("parseDateTimeInJodaSyntaxOrNull", "s, 'yyyy-MM-dd HH:mm:ss', 'UTC'"))

NUMBERS = "0 -1 +7 255 65536 007 1.5 -.5 5. 1e3 1.25E-2 0x1F inf -Infinity nan 1,000 12ms 2147483648 9223372036854775807 18446744073709551616 0.000001".split()
OF_NUMBERS = (calls(" ".join(f"to{to}OrNull" for to in "UInt8 Int8 Int32 UInt32 Int64 UInt64 Int128 UInt256 Float32 Float64".split()))
              + calls("toDecimal32OrNull toDecimal64OrNull toDecimal128OrNull", "s, 0", "s, 3")
              + calls("accurateCastOrNull", "s, 'Int16'", "s, 'Bool'") + calls("parseReadableSizeOrNull", "concat(s, ' KiB')"))

ADDRESSES = "10.0.0.1 192.168.1.255 1.2.3.4:80 :: ::1 2001:db8::8a2e:370:7334 ::ffff:1.2.3.4 fe80::1%eth0 1:2:3:4:5:6:7:8 1:2:3:4:5:6:1.2.3.4 [::1]".split()
OF_ADDRESSES = calls("""isIPv4String isIPv6String toIPv4OrNull toIPv6OrNull toIPv4OrDefault toIPv6OrDefault IPv4StringToNumOrNull IPv6StringToNumOrNull""")

LINES = ['level=info msg="user logged in" id=5 took=1.5ms', "a:1,b:'x y';c:\"q\\\"r\"", '10.0.0.1 - - "GET /a?b=1 HTTP/1.1" 200 512',
         "dXNlcjpwdw==", "YWI_Pz4-",
         "  ERROR [main] a.b.C: timeout_error\n\tat x(Y.java:12) ", "SELECT a1, 'x' FROM t WHERE id IN (1, 2, -3) -- c", "/* c */ select `a b`, 1.5e3, $1;"]
OF_LINES = (calls("""extractKeyValuePairs extractKeyValuePairsWithEscaping tokens alphaTokens splitByWhitespace splitByNonAlpha trimBoth trimLeft trimRight
                tryBase64Decode tryBase64URLDecode tryBase58Decode normalizeQuery normalizeQueryKeepNames normalizedQueryHash initcap regexpQuoteMeta""")
            + calls("extractKeyValuePairs extractKeyValuePairsWithEscaping", "s, '=', ' ', '\"'") + calls("splitByChar splitByString", "' ', s", "'=', s, 2")
            + calls("splitByRegexp", r"'\\s+', s", "'[,;]*', s") + calls("hasToken hasTokenCaseInsensitive", "s, 'error'", "s, 'id'")
            + calls("like ilike", "s, '%error%'", "s, '%id=_ %'", r"s, '%\\_e%'") + calls("substringIndex", "s, ' ', 2", "s, '.', -1")
            + calls("match extract extractAll countMatches", *(f"s, '{p}'" for p in (r"id=(\\d+)", r"^\\s*(\\w+)", '"([^"]*)"', r"(?i)\\berror\\b.*")))
            + calls("replaceRegexpOne replaceRegexpAll", r"s, '\\d+', '<\\0>'", r"s, '^\\s+|\\s+$', ''", r"s, '(\\w+)=(\\S*)', '\\2'"))

WORDS = ["Größe İstanbul", "ПРИВЕТ, мир", "日本語 ログ", "a😀b", "e\u0301 ǅ ﬁ", "ΟΔΟΣ σς", "plain text"]
OF_WORDS = (calls("lengthUTF8 isValidUTF8 toValidUTF8 lowerUTF8 upperUTF8 initcapUTF8 tokens toJSONString") + calls("substringUTF8", "s, 2, 3", "s, -2")
            + calls("leftUTF8 rightUTF8 leftPadUTF8 rightPadUTF8 ngrams", "s, 3") + calls("positionUTF8 startsWithUTF8 endsWithUTF8", "s, 'р'")
            + calls("positionCaseInsensitiveUTF8 countSubstringsCaseInsensitiveUTF8", "toValidUTF8(s), 'р'"))

# Of each family: examples, more pieces, the calls, and the texts that are left out (docs/differences.md, docs/known-problems.md).
FAMILIES = {
    "urls": (URLS, ["://", "www.", "%", "%2", "..", ";", " ", "é"], OF_URLS, None),
    "documents": (DOCUMENTS, [" ", "\n", '"a":', "\\u0000", "+", "E"], OF_DOCUMENTS, None),
    "times": (TIMES, ["00", "13", "30", "1970", "AM", "MSK", "Feb"], OF_TIMES, rb"\.\d{15}|(?<!\d)0000"),
    "numbers": (NUMBERS, [" ", "e", "_", "38", "999999999"], OF_NUMBERS, rb"\d{10}.*[eE]-"),
    "addresses": (ADDRESSES, [" ", "256", "FFFF", "/24"], OF_ADDRESSES, rb"(?<!\d)0\d+\.|\.0\d"),
    "lines": (LINES, ["\\", "\\n", "\\x41", "é", "\r", "error"], OF_LINES, rb"\b[bBxX]'"),
    "words": (WORDS, ["é", "Р", "ß", "\u200b"], OF_WORDS, "ς|ǅ|ϰ|ϐ|ϑ|ϕ|ϖ|ϱ|ϵ|µ|μ|ι|".encode() + rb"\xf0[\xa0-\xb3]"),
}


def texts(examples, more, seed):
    rng = random.Random(seed)
    examples = [PIECE.findall(example.encode()) for example in examples]
    pieces = sorted({piece for example in examples for piece in example} | {piece.encode() for piece in more})
    made = {b"", *map(b"".join, examples)}
    while len(made) < ROWS:
        text = list(rng.choice(examples)) if rng.random() < 0.85 else rng.choices(pieces, k=rng.randint(1, 5))
        for _ in range(rng.choice((1, 1, 2, 3))):
            at, piece = rng.randint(0, len(text)), [rng.choice(pieces)]
            before, behind = text[:at], text[at:]
            text = rng.choice((before + piece + behind, before + piece + behind[1:], before + behind[1:], before, behind, before + behind[:1] + behind))
        made.add(b"".join(text))
    return sorted(made, key=lambda text: (len(text), text))


def differences(db, peer, call, rows):
    """The rows of which a call makes something else here, with both answers."""
    asked = f"SELECT hex(toString(tuple({call}))) FROM {{}} ORDER BY id"
    theirs = peer.run(asked.replace("{}", "shaped.t"), "TSV").split()
    try:
        mine = db.query(asked.replace("{}", "t"), fmt="TSV").split()
    except QueryError as error:
        return [(b"", str(error)[:200], "an answer")]
    return [(row, bytes.fromhex(a), bytes.fromhex(b)) for row, a, b in zip(rows, mine, theirs, strict=True) if a != b]


@pytest.mark.parametrize("family", FAMILIES)
def test_shaped_texts_are_read_as_in_clickhouse(db, peer, family):
    examples, more, asked, other = FAMILIES[family]
    rows = [text for text in texts(examples, more, family) if not (other and re.search(other, text))]
    values = ", ".join("({}, '{}')".format(at, "".join(f"\\x{byte:02x}" for byte in row)) for at, row in enumerate(rows))
    peer.run("CREATE DATABASE shaped")
    try:
        for run, table in ((db.query, "t"), (peer.run, "shaped.t")):
            run(f"CREATE TABLE {table} (id UInt32, s String) ENGINE = Memory")
            run(f"INSERT INTO {table} VALUES {values}")
        found = {call: differences(db, peer, call, rows) for call in asked}
    finally:
        peer.run("DROP DATABASE shaped")
    told = [f"{call}: {len(wrong)} of {len(rows)}" + "".join(f"\n    {row!r}: ours {a!r}, theirs {b!r}" for row, a, b in wrong[:5])
            for call, wrong in found.items() if wrong]
    if told:
        pytest.fail("\n".join(told), pytrace=False)
