"""This build beside another one: whether a change has made ingest or the questions of `make bench` slower.

    scripts/bench.sh builds OTHER_BINARY [--sets logs,spans,tsbs,mix] [--rows N] [--turns N]

Runs of `make bench` on different days say little about that: the machine's speed varies by more than most changes do. Here both
servers get the same rows in turns, and then the same questions in turns, over the files that the other one has
made (which parts there are depends on when merges came). The figures are the least of each, and this build's over the other's.
"""
import argparse
import contextlib
import pathlib
import shutil
import tempfile
import time

from run import QUICK, TABLES, TARGET, Server, lookups, questions, send, settle

SEED = 20260301


def tell(kind, what, pairs):
    this, other = map(min, zip(*pairs))
    print(f"{kind:6} {what:52} {this:9.2f}   other {other:9.2f}   x {this / other:.2f}", flush=True)


def microseconds_a_row(server, kind, data, quiet=1):
    """Processor time of the server for the set, with the flushes and merges that it brings until `quiet` seconds pass without one."""
    before = server.cpu_seconds()
    done, _ = send(server, data, 3600)
    settle(server, TABLES[kind], 30, quiet)
    return 1e6 * (server.cpu_seconds() - before) / done["all_rows"]


def milliseconds(client, sql):
    began = time.monotonic()
    client.raw(sql, fmt="Native")
    return 1e3 * (time.monotonic() - began)


def one_set(kind, options, folder):
    rows, end = options.rows or QUICK[kind], time.time_ns() // 10**9 * 10**9
    with contextlib.ExitStack() as stack:
        # So little data would stay in the memtables of the default budget.
        servers = [Server(folder / name, "--memory", "1GiB", program=program).start() for name, program in (("this", None), ("other", options.other))]
        for server in servers:
            stack.callback(server.end)
        pairs = []
        for turn in range(options.turns):
            data = ["--set", kind, "--rows", rows, "--seed", SEED + turn, "--end", end]
            # Who comes first mostly takes more, so each does every other time.
            step = -1 if turn % 2 else 1
            pairs.append([microseconds_a_row(server, kind, data) for server in servers[::step]][::step])
        tell(kind, "ingest, server CPU a row, us", pairs)
        this, other = servers
        this.end()
        # Merges of a partition that is quiet begin after 20 s.
        settle(other, TABLES[kind], 120, 25)
        other.stop()
        shutil.rmtree(this.data)
        shutil.copytree(other.data, this.data)
        clients = [server.start().client(database="default") for server in servers]
        for name, sql in questions(kind, end, rows, lookups(clients[0], kind)):
            tell(kind, f"{name}, ms", [[milliseconds(client, sql) for client in clients] for _ in range(2 * options.turns)])


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("other", type=pathlib.Path, help="a release build of an earlier commit")
    parser.add_argument("--sets", default=",".join(QUICK))
    parser.add_argument("--rows", type=int, help="of each turn; as many as `make bench ARGS=--quick` sends")
    parser.add_argument("--turns", type=int, default=4)
    options = parser.parse_args()
    for kind in options.sets.split(","):
        with tempfile.TemporaryDirectory(dir=TARGET) as folder:
            one_set(kind, options, pathlib.Path(folder))


if __name__ == "__main__":
    main()
