"""Queries whose plan decides what they cost, beside chDB in this process: joins, conditions that must reach the scans, lambdas over long arrays.

    scripts/bench.sh shapes [--rows N] [--only PATTERN]

The table is that of functions.py. The figures are the least time by the clock of each, in turns, and their ratio; answers are compared, but
for those of FORMAT Null.
"""
import argparse
import pathlib
import re
import tempfile
import time

from functions import TARGET, TURNS, Server, engine, load, used

BRANCHES = ", ".join(f"e = '{i}', {i}" for i in range(30))
# `{f}` is the table.
HISTOGRAMS = "(SELECT range(u, u + 41) AS counts, range(id % 2, 40 + id % 2) AS bounds FROM {f} WHERE id < 100000)"
SPANS = "(SELECT id, intHash64(id) AS r, toLowCardinality(concat('operation ', toString(u % 3000))) AS op, m FROM {f})"
# Attributes as the OpenTelemetry exporter's tables have them.
POINTS = "(SELECT id, t, f, CAST(m, 'Map(LowCardinality(String), String)') AS attributes FROM {f})"
EVENTS = "(SELECT CAST(arrayMap(x -> toString(x), a), 'Array(LowCardinality(String))') AS names FROM {f})"
BOUNDS = "(SELECT CAST(a, 'Array(Float64)') AS bounds FROM {f})"
WORDS = " OR ".join(f"s LIKE '%items/{i}7 %'" for i in range(10))
NUMBERS = " OR ".join(f"u = {77 * i}" for i in range(40))
TEAMS = """CREATE DICTIONARY {f}_teams (name String, team String) PRIMARY KEY name LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0)
    SOURCE(CLICKHOUSE(QUERY 'SELECT concat(''service-'', toString(number)) AS name, toString(number % 7) AS team FROM numbers(30)'))"""
LATEST = "CREATE TABLE {f}_latest ENGINE = ReplacingMergeTree(id) ORDER BY (k, t64) AS SELECT * FROM {f}"
TWICE = ("CREATE TABLE {f}_twice ENGINE = ReplacingMergeTree ORDER BY (k, id) SETTINGS max_bytes_to_merge_at_max_space_in_pool = 1 AS SELECT id, k, s FROM {f} WHERE id % 2 = 0",
         "INSERT INTO {f}_twice SELECT id, k, lower(s) FROM {f} WHERE id % 2 = 0")
SHAPES = {
    "join by alternatives": "SELECT count() FROM {f} a JOIN {f} b ON a.id = b.id * 2 OR a.id * 3 = b.id",
    "comma join": "SELECT sum(b.u) FROM {f} a, {f} b WHERE a.id = b.id",
    "cross join with a few groups": "SELECT sum(a.u * b.n) FROM {f} a CROSS JOIN (SELECT id % 3 AS g, count() AS n FROM {f} GROUP BY g) b",
    "cross join with three numbers": "SELECT sum(a.id * b.number), max(a.s) FROM {f} a CROSS JOIN numbers(3) b",
    "ANTI JOIN, keys repeated": "SELECT count() FROM {f} a ANTI LEFT JOIN {f} b ON a.u % 100 = b.u % 99",
    "ANTI JOIN, keys distinct": "SELECT count() FROM numbers(20000) a ANTI LEFT JOIN {f} b ON a.number * 7 = b.id",
    "LEFT JOIN that WHERE makes inner": "SELECT count() FROM {f} a LEFT JOIN {f} b ON a.k = b.k WHERE b.id = 5",
    "WHERE on a join's key": "SELECT sum(b.u) FROM {f} a ANY LEFT JOIN {f} b ON a.id = b.id WHERE a.id < 1000",
    "join by a range": "SELECT count() FROM {f} a JOIN numbers(1000) b ON a.id >= b.number * 10 AND a.id < b.number * 10 + 10 WHERE a.id < 20000",
    "first rows of a join": "SELECT a.id, a.s FROM {f} a LEFT JOIN numbers(9) b ON a.u = b.number ORDER BY a.id DESC LIMIT 5",
    "OR of keys": "SELECT sum(length(s)) FROM {f} WHERE id = 5 OR id BETWEEN 900000 AND 900010",
    "a function of a time": "SELECT sum(cityHash64(s)) FROM {f} WHERE toStartOfInterval(t, INTERVAL 1 MINUTE) = '2026-03-01 00:05:00'",
    "extremes of the key": "SELECT min(id), max(id) FROM {f}",
    "the last attributes of each service": "SELECT count(), min(length(last)) FROM (SELECT anyLast(m) AS last FROM {f} GROUP BY k)",
    "the greatest attributes": "SELECT max(m) FROM {f}",
    "the text of the slowest row": "SELECT k, argMax(s, f) FROM {f} GROUP BY k ORDER BY k",
    "distinct texts, estimated": "SELECT uniq(s) > 0 FROM {f}",
    "distinct attributes, estimated": "SELECT uniq(m) FROM {f}",
    "timings": "SELECT quantileTiming(0.2)(u) FROM {f}",
    "a lambda that indexes its array": "SELECT arraySum(i -> xs[i] - xs[i - 1], arrayEnumerate(xs)) FROM (SELECT groupArray(id) AS xs FROM (SELECT id FROM {f} ORDER BY id LIMIT 100000))",
    "an array behind its ARRAY JOIN": "SELECT sum(xs[n]) FROM (SELECT groupArray(id) AS xs FROM {f} WHERE id < 10000) ARRAY JOIN arrayEnumerate(xs) AS n",
    "buckets by their numbers": f"SELECT if(n > length(bounds), inf, bounds[n]) AS le, sum(counts[n]) FROM {HISTOGRAMS} ARRAY JOIN arrayEnumerate(counts) AS n GROUP BY le ORDER BY le",
    "the bucket of a quantile": f"SELECT sum(arrayFirstIndex(x -> x >= arraySum(counts) * 0.9, arrayCumSum(counts))) FROM {HISTOGRAMS}",
    "attributes changed and sorted": "SELECT sum(cityHash64(mapSort(mapUpdate(m, map('env', toString(k)))))) FROM {f}",
    "the last row of each service": "SELECT sum(cityHash64(*)) FROM (SELECT k, m FROM {f} ORDER BY k, id DESC LIMIT 1 BY k)",
    "a window over each series": "SELECT sum(d) FROM (SELECT id - lagInFrame(id) OVER (PARTITION BY m ORDER BY id) AS d FROM {f})",
    "groups by attributes": "SELECT sum(cityHash64(*)) FROM (SELECT m, count() FROM {f} GROUP BY m)",
    "series": f"SELECT sum(cityHash64(*)) FROM (SELECT attributes, toStartOfMinute(t), max(f) FROM {POINTS} GROUP BY 1, 2)",
    "the points of each series as a list": "SELECT sum(cityHash64(points)) FROM (SELECT arraySort(groupArray((id, t, f))) AS points FROM {f} GROUP BY u % 1000)",
    "lists of maps": "SELECT sum(length(maps[1])) FROM (SELECT groupArray(m) AS maps FROM {f} GROUP BY intDiv(id, 20))",
    "series with a label": "SELECT sum(cityHash64(*)) FROM (SELECT m, count() FROM {f} GROUP BY m) WHERE m['host.name'] = 'host_7'",
    "distinct points of series": f"SELECT sum(cityHash64(*)) FROM (SELECT DISTINCT * FROM {POINTS})",
    "the last point of each series": f"SELECT sum(cityHash64(*)) FROM (SELECT * FROM {POINTS} ORDER BY id DESC LIMIT 1 BY attributes)",
    "the last three rows of each user": "SELECT sum(cityHash64(*)) FROM (SELECT u % 1000 AS user, s FROM {f} ORDER BY t64 DESC LIMIT 3 BY user)",
    "the slowest thousand rows": "SELECT sum(cityHash64(*)) FROM (SELECT * FROM {f} ORDER BY u DESC, id LIMIT 1000)",
    "numbers sorted": "SELECT intHash64(id) AS r FROM {f} ORDER BY r FORMAT Null",
    "whole rows sorted": "SELECT * FROM {f} ORDER BY u FORMAT Null",
    "texts sorted": "SELECT id, s FROM {f} ORDER BY s FORMAT Null",
    "sorted by service and time": "SELECT k, t64, s FROM {f} ORDER BY k, t64 DESC FORMAT Null",
    "sorted on disk": "SELECT id, s, j FROM {f} ORDER BY u, id SETTINGS max_bytes_before_external_sort = 60000000, max_bytes_ratio_before_external_sort = 0 FORMAT Null",
    "operations sorted": f"SELECT sum(cityHash64(*)) FROM (SELECT * FROM {SPANS} ORDER BY r LIMIT 1 BY id % 1000)",
    "the first 5,000 operations": f"SELECT sum(cityHash64(*)) FROM (SELECT * FROM {SPANS} ORDER BY r LIMIT 5000)",
    "calls between operations": f"SELECT a.op, b.op, count() AS n FROM {SPANS} a JOIN {SPANS} b ON a.id = intDiv(b.id, 2) GROUP BY ALL ORDER BY n DESC, 1, 2 LIMIT 5",
    "arrays sorted and distinct": f"SELECT sum(cityHash64(arraySort(x -> intHash64(x), counts), arrayDistinct(counts))) FROM {HISTOGRAMS}",
    "an alias thirty times": f"WITH extract(s, 'took ([0-9]+)') AS e SELECT sum(multiIf({BRANCHES}, 0)) FROM {{f}}",
    "spans with an event": f"SELECT countIf(has(names, '3')), countIf(hasAny(names, ['4', '12'])), countIf(names = ['1', '1', '1']) FROM {EVENTS}",
    "the bucket of a bound": f"SELECT sum(indexOf(bounds, 5)), countIf(hasAny(bounds, [2.5, 12.])), countIf(bounds = [1, 1, 1]) FROM {BOUNDS}",
    "one series by all its attributes": "SELECT count() FROM {f} WHERE m = map('host.name', 'host_7', 'zone', 'eu-1')",
    "any attribute with a value": "SELECT count() FROM {f} WHERE mapContainsValue(m, 'host_7')",
    "attributes by a pattern": f"SELECT countIf(mapContainsKeyLike(attributes, 'z%')), sum(length(mapExtractKeyLike(attributes, 'host.%'))) FROM {POINTS}",
    "the keys of attributes, gathered": f"SELECT arraySort(groupUniqArrayArray(1000)(mapKeys(attributes))) FROM {POINTS}",
    "the keys of attributes, distinct": f"SELECT DISTINCT arrayJoin(attributes.keys) AS k FROM {POINTS} ORDER BY k LIMIT 1000",
    "texts that are no numbers": "SELECT count(toUInt64OrNull(s)), sum(toFloat64OrZero(s)), count(toDecimal64OrNull(s, 2)), count(toDateTimeOrNull(s)) FROM {f}",
    "the most frequent of many texts": "SELECT topK(1)(if(id % 2, s, 'ok')) FROM {f}",
    "sums of distinct values": "SELECT k, sumDistinct(u) FROM {f} GROUP BY k ORDER BY k",
    "elements numbered and shared": f"SELECT sum(cityHash64(arrayEnumerateUniq(counts), arrayEnumerateDense(bounds))), sum(length(arrayIntersect(counts, bounds))) FROM {HISTOGRAMS}",
    "the rows behind a cursor": "SELECT count() FROM {f} WHERE (u, s) > (500, 'user-5')",
    "services of a list": "SELECT countIf(k IN ('service-1', 'service-2')), countIf(u IN (13, 17)) FROM {f}",
    "spans without a parent": "SELECT count() FROM {f} WHERE (k, id + 40) NOT IN (SELECT k, id FROM {f})",
    "words that a lambda makes": "SELECT countIf(multiSearchAny(s, arrayMap(x -> concat('items/', toString(x * 7), ' '), range(100)))) FROM {f}",
    "any of several patterns": "SELECT countIf(multiMatchAny(s, ['(?i)error.*[a-z]+', 'items/7+ ', 'took [0-9]{{2}} '])), sum(countMatches(s, '[a-z]+-[0-9]+')) FROM {f}",
    "the team of each service": "SELECT dictGet('{f}_teams', 'team', k) AS team, count() FROM {f} GROUP BY team ORDER BY team",
    "bodies from base64": "SELECT sum(cityHash64(base64Decode(base64Encode(s)))) FROM {f}",
    "ids in hexadecimal": "SELECT sum(cityHash64(unhex(hex(sipHash128(id))))) FROM {f}",
    "UUIDs from texts": "WITH UUIDNumToString(sipHash128(id)) AS text SELECT max(toUUID(text)), sum(cityHash64(UUIDStringToNum(text))) FROM {f}",
    "elements chosen": "SELECT sum(cityHash64(arrayFilter(x -> x > 3, a), arraySlice(a, 2), arrayCompact(a), arrayPopFront(a))) FROM {f}",
    "texts made valid": "SELECT sum(cityHash64(toValidUTF8(s))) FROM {f}",
    "characters replaced": "SELECT sum(cityHash64(translate(s, '/-', '__'))) FROM {f}",
    "the first words": "SELECT sum(cityHash64(substringIndex(s, ' ', 2))) FROM {f}",
    "attributes out of JSON": "SELECT sum(cityHash64(JSONExtract(j, 'Map(String, String)'))), sum(length(JSONExtractKeysAndValues(j, 'String'))) FROM {f}",
    "the keys of JSON": "SELECT sum(cityHash64(JSONExtractKeys(j))), sum(JSONLength(j)) FROM {f}",
    "quantiles in no order": "SELECT quantiles(0.5, 0.99)(intHash32(id)) FROM {f} GROUP BY id % 4 FORMAT Null",
    "quantiles with weights": "SELECT quantilesExactWeighted(0.5, 0.99)(u % 500, id % 7) FROM {f}",
    "groups on disk": "SELECT s, sum(u) FROM {f} GROUP BY s SETTINGS max_bytes_before_external_group_by = 20000000 FORMAT Null",
    "words and phrases": "SELECT countIf(hasAllTokens(s, '77 took')), countIf(hasAnyTokens(s, ['PUT', '77'])), countIf(hasPhrase(s, 'user 12345')) FROM {f}",
    "OR of words": f"SELECT count() FROM {{f}} WHERE {WORDS}",
    "OR of words in any case": f"SELECT count() FROM {{f}} WHERE {WORDS.replace('LIKE', 'ILIKE')}",
    "a word in any case": "SELECT countIf(hasTokenCaseInsensitive(s, 'get')), sum(positionCaseInsensitive(s, 'TOOK')) FROM {f}",
    "values at a path": "SELECT sum(cityHash64(JSON_VALUE(j, '$.path'), JSON_QUERY(j, '$.status'))) FROM {f}",
    "distinct elements counted": "SELECT sum(arrayUniq(a)), sum(arrayUniq(splitByChar(' ', s))) FROM {f}",
    "elements but some": f"SELECT sum(length(arrayExcept(counts, arrayMap(x -> x * 2, counts)))) FROM {HISTOGRAMS}",
    "durations in words": "SELECT sum(cityHash64(formatReadableTimeDelta(u))) FROM {f}",
    "the last text of each user": "SELECT sum(cityHash64(last)) FROM (SELECT argMax(s, t64) AS last FROM {f} GROUP BY u)",
    "the spans of traces": "SELECT sum(cityHash64(*)) FROM (SELECT hex(sipHash128(u)) AS trace, argMin(k, t64), min(t64), count() FROM {f} GROUP BY trace)",
    "arrays gathered": "SELECT sum(arraySum(all)) FROM (SELECT groupArrayArray(a) AS all FROM {f} GROUP BY k)",
    "differences of buckets": f"SELECT sum(arraySum(arrayDifference(counts))) FROM {HISTOGRAMS}",
    "random rows": "SELECT sum(cityHash64(*)) FROM (SELECT * FROM generateRandom('t DateTime, s String, a Array(UInt32)', 1) LIMIT 1000000) SETTINGS max_threads = 1",
    "a moving average": "SELECT round(sum(mean)) FROM (SELECT avg(f) OVER (PARTITION BY k ORDER BY id ROWS 10 PRECEDING) AS mean FROM {f})",
    "the row before, by ASOF": "SELECT sum(b.id) FROM {f} a ASOF JOIN {f} b ON a.k = b.k AND a.t64 > b.t64",
    "numbers that two queries have": "SELECT count() FROM (SELECT u FROM {f} INTERSECT SELECT toUInt32(id) FROM {f})",
    "texts but those of another query": "SELECT count() FROM (SELECT s FROM {f} EXCEPT SELECT s FROM {f} WHERE u < 50000)",
    "the first row of each text": "SELECT count() FROM (SELECT s FROM {f} LIMIT 1 BY s)",
    "the most frequent of many numbers": "SELECT topK(10)(u) FROM {f} FORMAT Null",
    "the services of each user": "SELECT sum(length(all)) FROM (SELECT groupUniqArray(k) AS all FROM {f} GROUP BY u)",
    "timings of each user": "SELECT sum(q) FROM (SELECT quantileTiming(0.9)(id % 5000) AS q FROM {f} GROUP BY u)",
    "the ten least": "SELECT k, groupArraySorted(10)(u) FROM {f} GROUP BY k ORDER BY k",
    "quantiles by bins": "SELECT k, quantileBFloat16(0.9)(u), round(quantileDD(0.01, 0.9)(u)) FROM {f} GROUP BY k ORDER BY k",
    "FINAL where no key is twice": "SELECT k, max(s) FROM {f}_latest FINAL GROUP BY k ORDER BY k",
    "a page of FINAL": "SELECT id, k, s FROM {f}_latest FINAL ORDER BY u DESC, id LIMIT 50 OFFSET 100",
    "FINAL where each key is twice": "SELECT k, max(s) FROM {f}_twice FINAL GROUP BY k ORDER BY k",
    "addresses from texts": "WITH IPv4NumToString(intHash32(id) % 4000000000) AS ip SELECT sum(IPv4StringToNum(ip)), max(hex(IPv6StringToNum(ip))) FROM {f}",
    "OR of numbers": f"SELECT count() FROM {{f}} WHERE {NUMBERS}",
}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rows", type=int, default=1_000_000)
    parser.add_argument("--only", default="", help="shapes whose name has a match of this pattern")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(dir=TARGET) as folder:
        server, peer = Server(pathlib.Path(folder) / "olly").start(), engine(pathlib.Path(folder) / "chdb")
        client = server.client(database="default")
        try:
            load(server, client, peer, options.rows)
            for made in (TEAMS, LATEST, *TWICE):
                client.raw(made.format(f="f"))
                peer.query(made.format(f="d.f"))
            peer.query("OPTIMIZE TABLE d.f_latest FINAL")
            client.raw("OPTIMIZE TABLE f_latest FINAL")
            for name, sql in SHAPES.items():
                if not re.search(options.only, name):
                    continue
                ours, theirs = sql.format(f="f"), sql.format(f="d.f")
                if client.raw(ours) != peer.query(theirs, "TSV").bytes():
                    raise SystemExit(f"{name}: the answers differ")
                turns = [(used(server.cpu_seconds, client.raw, ours)[1], used(time.process_time, peer.query, theirs)[1]) for _ in range(TURNS)]
                a, b = map(min, zip(*turns))
                print(f"{name:36} {1e3 * a:9.1f} ms   chDB {1e3 * b:9.1f} ms   x {a / b:.2f}", flush=True)
        finally:
            client.close()
            server.stop()


if __name__ == "__main__":
    main()
