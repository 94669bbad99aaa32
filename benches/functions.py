"""The fifty functions and aggregates that telemetry tools ask for most, over a stored table, beside chDB in this process.

    scripts/bench.sh functions [--rows N] [--only PATTERN] [--profile N] [--keep FOLDER]

Each statement reads the same columns in both, which take turns. The figures are the least processor time of each, its ratio, which other
programs disturb little, and the ratio by the clock. The slowest come last; with --profile the N slowest by the clock are run
again under `perf` (Debian: linux-perf), and the server's hottest functions printed for each.
"""
import argparse
import contextlib
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT / "tests" / "clients"))
TARGET = pathlib.Path(os.environ.get("CARGO_TARGET_DIR", ROOT / "target")).resolve()
os.environ.setdefault("OLLY_BINARY", str(TARGET / "release" / "ollystack"))

from lib.peer import engine  # noqa: E402
from lib.server import QueryError, Server  # noqa: E402

TURNS = 5
COLUMNS = """number AS id, toDateTime('2026-03-01 00:00:00', 'UTC') + intDiv(number, 100) AS t,
    toDateTime64('2026-03-01 00:00:00', 9, 'UTC') + toIntervalMicrosecond(number * 10) AS t64, toUInt32(cityHash64(number) % 100000) AS u, toInt64(number) - 5000000 AS i,
    number / 7 AS f, concat('user-', toString(number % 100000), ' GET /api/v1/items/', toString(number % 1000), ' took ', toString(number % 977), ' ms') AS s,
    toLowCardinality(concat('service-', toString(number % 40))) AS k, [u % 7, u % 11, u % 13] AS a, map('host.name', concat('host_', toString(number % 300)), 'zone', 'eu-1') AS m,
    concat('{"status":', toString(200 + number % 300), ',"path":"/items/', toString(number % 1000), '"}') AS j"""
# By the counts of what tools send. What is no aggregate is computed for each row and thrown away.
SCALARS = """toDateTime(u); toDate(t); toUnixTimestamp(t); toStartOfInterval(t, INTERVAL 5 MINUTE); toStartOfMinute(t); toStartOfHour(t64); toUnixTimestamp64Milli(t64);
    dateDiff('second', t, toDateTime('2026-03-02 00:00:00', 'UTC')); formatDateTime(t, '%F %T'); lower(s); length(s); match(s, 'items/9[0-9]+ '); startsWith(s, 'user-9'); concat(s, k);
    empty(s); hasToken(s, 'GET'); toString(u); toString(f); substring(s, 6, 5); s LIKE '%items/77%'; s ILIKE '%ITEMS/77%'; extract(s, 'took ([0-9]+)'); position(s, 'took'); splitByChar(' ', s);
    replaceAll(s, 'GET', 'PUT'); replaceRegexpAll(s, '[0-9]+', 'N'); JSONExtractString(j, 'path'); JSONExtractInt(j, 'status'); mapKeys(m); m['host.name']; has(a, 3); arrayMap(x -> x + 1, a);
    arrayExists(x -> x > 5, a); arraySum(a); CAST(u, 'String'); toFloat64(i); toInt64OrZero(substring(s, 6, 2)); if(u > 500, i, 0); multiIf(u > 9000, 'a', u > 500, 'b', 'c'); round(f, 2);
    cityHash64(s); intDiv(i, 7)""".split(";")
AGGREGATES = """count(); sum(f); max(t64); avg(f); uniq(u); quantile(0.9)(f); uniqExact(u); argMax(f, t); countIf(u > 500); groupUniqArray(40)(k); topK(5)(k)""".split(";")


def statements(table):
    """(name, sql)"""
    for text in map(str.strip, SCALARS):
        yield text, f"SELECT {text} FROM {table} FORMAT Null"
    for text in map(str.strip, AGGREGATES):
        yield f"{text} by k", f"SELECT k, {text} FROM {table} GROUP BY k ORDER BY k"


def used(cpu, ask, *arguments):
    """(processor seconds, seconds by the clock)"""
    before, began = cpu(), time.perf_counter()
    ask(*arguments)
    ended = time.perf_counter()
    return cpu() - before, ended - began


def load(server, client, peer, rows):
    """The table in both, in parts that nothing merges any more: merges would count as the time of statements."""
    peer.query("CREATE DATABASE d ENGINE = Atomic")
    for ask, table in ((client.raw, "f"), (peer.query, "d.f")):
        ask(f"CREATE TABLE {table} ENGINE = MergeTree ORDER BY id AS SELECT {COLUMNS} FROM numbers({rows})")
    # A mutation begins with a flush.
    client.raw("DELETE FROM f WHERE 0")
    peer.query("OPTIMIZE TABLE d.f FINAL")
    # Merges of a partition that is quiet begin after 20 s.
    busy, cpu = time.monotonic(), server.cpu_seconds()
    while time.monotonic() - busy < 25:
        time.sleep(1)
        before, cpu = cpu, server.cpu_seconds()
        if cpu - before > 0.1:
            busy = time.monotonic()
    # The server has closed its idle connection.
    client.close()


def profile(server, ask, folder):
    """The hottest functions of the server while it is asked, a line each."""
    data = pathlib.Path(folder) / "perf.data"
    with subprocess.Popen(["perf", "record", "--quiet", "--freq", "4000", "--pid", str(server.pid), "--output", data]) as perf:
        end = time.monotonic() + 2
        while time.monotonic() < end:
            ask()
        perf.send_signal(signal.SIGINT)
    report = subprocess.run(["perf", "report", "--stdio", "--quiet", "--sort", "symbol", "--input", data], capture_output=True, text=True, check=True)
    return [" ".join(line.split()[:1] + line.split()[2:])[:150].removesuffix(" - -") for line in report.stdout.splitlines() if line.strip()][:8]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rows", type=int, default=10_000_000)
    parser.add_argument("--only", default="", help="statements whose name has a match of this pattern")
    parser.add_argument("--profile", type=int, default=0, metavar="N", help="profile the N slowest")
    parser.add_argument("--keep", metavar="FOLDER", help="where both keep their tables for the next run")
    options = parser.parse_args()
    with contextlib.nullcontext(options.keep) if options.keep else tempfile.TemporaryDirectory(dir=TARGET) as folder:
        server = Server(pathlib.Path(folder) / "olly").start()
        peer = engine(pathlib.Path(folder) / "chdb")
        client = server.client(database="default", timeout=1200)
        try:
            if client.one("EXISTS TABLE f") == 0:
                load(server, client, peer, options.rows)
            found = []
            for (name, ours), (_, theirs) in zip(statements("f"), statements("d.f"), strict=True):
                if not re.search(options.only, name):
                    continue
                try:
                    mine, peers = zip(*((used(server.cpu_seconds, client.raw, ours), used(time.process_time, peer.query, theirs)) for _ in range(TURNS)))
                except QueryError as error:
                    raise SystemExit(f"{name}: {error}") from None
                (a, clock), (b, peers_clock) = (map(min, zip(*times)) for times in (mine, peers))
                found.append((a / b, clock / peers_clock, name, a, b, ours))
                print(f"{len(found)}: {name}, clock x {clock / peers_clock:.2f}", file=sys.stderr, flush=True)
            for ratio, clock, name, a, b, _ in sorted(found):
                print(f"{name:52} {1e3 * a:9.1f} ms   chDB {1e3 * b:9.1f} ms   x {ratio:.2f}   clock x {clock:.2f}")
            print(f"{sum(r <= 2 for r, *_ in found)} of {len(found)} take at most twice chDB's processor time, {sum(c <= 2 for _, c, *_ in found)} twice its time by the clock"
                  f" ({options.rows:,} rows, {os.cpu_count()} cores)")
            for _, clock, name, _, _, sql in sorted(found, key=lambda f: -f[1])[:options.profile]:
                print(f"\n{name}, clock x {clock:.2f}", *profile(server, lambda: client.raw(sql), folder), sep="\n    ")
        finally:
            client.close()
            server.stop()


if __name__ == "__main__":
    main()
