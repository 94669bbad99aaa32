"""What TTL merges cost ingest: the same logs, in turns, to servers whose table has different TTLs.

    scripts/bench.sh ttl [--rows N] [--turns N]

Partitions rest for a second, not for hours, so that each new part is looked at and, where rows have expired, written anew.
The figures are medians of the server's processor time until its parts have settled, and of its share of the first server's in a turn.
"""
import argparse
import contextlib
import pathlib
import statistics
import tempfile
import time

from builds import SEED, microseconds_a_row
from run import QUICK, TARGET, Server, metric

TTLS = {
    "whole parts alone, the default": None,
    "by WHERE, nothing has expired": "toDateTime(Timestamp) + INTERVAL 2 DAY WHERE SeverityText = 'DEBUG'",
    "by WHERE, rows of DEBUG have expired": "toDateTime(Timestamp) WHERE SeverityText = 'DEBUG'",
}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rows", type=int, default=QUICK["logs"], help="of each turn")
    parser.add_argument("--turns", type=int, default=len(TTLS))
    options, end = parser.parse_args(), time.time_ns() // 10**9 * 10**9
    with tempfile.TemporaryDirectory(dir=TARGET) as folder, contextlib.ExitStack() as stack:
        servers = []
        for n, ttl in enumerate(TTLS.values()):
            servers.append(server := Server(pathlib.Path(folder) / str(n), "--memory", "1GiB").start())
            stack.callback(server.end)
            if ttl:
                server.query("ALTER TABLE otel_logs MODIFY SETTING ttl_only_drop_parts = 0, merge_with_ttl_timeout = 1")
                server.query(f"ALTER TABLE otel_logs MODIFY TTL {ttl}")
        times = [[] for _ in servers]
        for turn in range(options.turns):
            data = ["--set", "logs", "--rows", options.rows, "--seed", SEED + turn, "--end", end]
            for n in range(turn, turn + len(servers)):
                times[n % len(servers)].append(microseconds_a_row(servers[n % len(servers)], "logs", data, quiet=4))
        for name, server, own in zip(TTLS, servers, times):
            share = statistics.median(a / b for a, b in zip(own, times[0]))
            left, failed = int(server.query("SELECT count() FROM otel_logs")), metric(server, "merges_failed_total")
            print(f"{name:40} {statistics.median(own):6.2f} us a row   x {share:.2f}   {left:,} rows left, {failed:.0f} merges failed or gave way")


if __name__ == "__main__":
    main()
