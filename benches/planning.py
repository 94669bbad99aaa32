"""What is spent on a dashboard's query before its first row is read: the queries of Grafana's plugin and of HyperDX, over their tables.

    scripts/bench.sh planning [--turns N] [--each]

The times are the server's own, by the clock, from the ProfileEvents of system.query_log; chDB's are its own of the same names.
Each query counts with the median of its turns.
"""
import argparse
import json
import os
import pathlib
import statistics
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT / "tests" / "clients"))
TARGET = pathlib.Path(os.environ.get("CARGO_TARGET_DIR", ROOT / "target")).resolve()
os.environ.setdefault("OLLY_BINARY", str(TARGET / "release" / "ollystack"))

from lib import grafana, hyperdx  # noqa: E402
from lib.peer import Peer  # noqa: E402
from lib.server import Server  # noqa: E402

PHASES = {"parse": "QueryParseMicroseconds", "bind": "QueryAnalysisMicroseconds", "logical plan": "QueryPlanBuildMicroseconds",
          "physical plan": "QueryPipelineBuildMicroseconds"}
PARAMETERS = {name: str(value) for name, value in hyperdx.PARAMETERS.items()}


def questions():
    """Those that read rows of telemetry."""
    asked = grafana.statements("questions.sql") + hyperdx.statements("questions.sql")
    return [sql for sql in asked if sql.startswith(("SELECT", "WITH")) and "system." not in sql]


def ours(client, sql, turns):
    """Microseconds of each phase, for each turn."""
    mark = f"planning-{abs(hash(sql))}"
    for turn in range(turns):
        client.raw(sql, params=PARAMETERS, query_id=f"{mark}-{turn}")
    events = ", ".join(f"ProfileEvents['{event}']" for event in PHASES.values())
    return client.rows(f"SELECT {events} FROM system.query_log WHERE type = 'QueryFinish' AND startsWith(query_id, '{mark}-')")


def theirs(peer, sql, turns):
    """Microseconds of all phases, the mean of the turns: chDB has no query log, only sums over all queries."""
    events = ", ".join(f"'{event}'" for event in (*PHASES.values(), "QueryPlanOptimizeMicroseconds"))

    def spent():
        return json.loads(peer.run(f"SELECT sum(value) FROM system.events WHERE event IN ({events})"))

    before, again = spent(), spent()
    for _ in range(turns):
        peer.run(sql, params=PARAMETERS)
    # Asking takes some, too.
    return (spent() - again - (again - before)) / turns


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--turns", type=int, default=21)
    parser.add_argument("--each", action="store_true", help="a line for each query")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        server = Server(pathlib.Path(folder) / "olly").start()
        peer, client = Peer(pathlib.Path(folder) / "chdb"), server.client()
        try:
            for sql in grafana.statements("tables.sql") + hyperdx.statements("tables.sql"):
                client.raw(sql)
                peer.run(sql)
            found = []
            for sql in questions():
                turns = ours(client, sql, options.turns)
                phases = [statistics.median(phase) for phase in zip(*turns)]
                found.append((statistics.median(map(sum, turns)), phases, theirs(peer, sql, options.turns), " ".join(sql.split())))
        finally:
            client.close()
            server.stop()
    found.sort()
    for whole, phases, peers, sql in found if options.each else ():
        print(f"{whole:6.0f} us ({' '.join(f'{n:4.0f}' for n in phases)})  chDB {peers:6.0f} us  {sql[:110]}")
    each = ", ".join(f"{name} {statistics.median(f[1][i] for f in found) / 1e3:.2f}" for i, name in enumerate(PHASES))
    print(f"{len(found)} queries, p50 {statistics.median(f[0] for f in found) / 1e3:.2f} ms ({each}), the slowest {found[-1][0] / 1e3:.2f} ms; "
          f"chDB p50 {statistics.median(f[2] for f in found) / 1e3:.2f} ms")


if __name__ == "__main__":
    main()
