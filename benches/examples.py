"""Every scalar function on the arguments of its own example, as columns, beside chDB in this process.

    scripts/bench.sh examples [--rows N] [--only PATTERN] [--profile N]

This finds what is slow for each row whatever the value; all rows are equal, so it tells nothing of branches and caches. All arguments are
columns where both take that, else the first one. The figures are the least processor time of each and its ratio, the slowest last.
"""
import argparse
import pathlib
import re
import statistics
import tempfile
import time

from functions import TARGET, QueryError, Server, engine, profile, used
from lib.signatures import calls

TURNS = 2
# They wait, end the query, or make much of little.
PASSED_OVER = re.compile(r"sleep|throwIf|^arrayJoin$|^materialize$")


def statements(name, example, rows):
    """The call with all its arguments as columns, and with the first. Lambdas stay."""
    arguments = next((arguments for called, _, arguments in calls(example) if called == name), [])
    values = [i for i, text in enumerate(arguments) if not re.match(r"\s*(\w+|\([\w, ]*\))\s*->", text)]
    for columns in dict.fromkeys((tuple(values), tuple(values[:1])) if values else ()):
        given = (f"materialize({text})" if i in columns else text for i, text in enumerate(arguments))
        yield f"SELECT {name}({', '.join(given)}) FROM numbers({rows}) SETTINGS max_threads = 1 FORMAT Null"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--rows", type=int, default=200_000)
    parser.add_argument("--only", default="", help="functions whose name has a match of this pattern")
    parser.add_argument("--profile", type=int, default=0, metavar="N", help="profile the N slowest")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(dir=TARGET) as folder:
        server, peer = Server(pathlib.Path(folder) / "olly").start(), engine(pathlib.Path(folder) / "chdb")
        client, found = server.client(database="default"), []
        try:
            for name, examples in client.rows("SELECT name, examples FROM system.functions WHERE NOT is_aggregate AND alias_to = '' ORDER BY name"):
                if not re.search(options.only, name) or PASSED_OVER.search(name):
                    continue
                for sql in statements(name, examples.split("\n")[0], options.rows):
                    try:
                        turns = [(used(server.cpu_seconds, client.raw, sql)[0], used(time.process_time, peer.query, sql)[0]) for _ in range(TURNS)]
                    except (QueryError, RuntimeError):
                        continue
                    a, b = map(min, zip(*turns))
                    found.append((a / b, name, a, b, sql))
                    break
            found.sort()
            for ratio, name, a, b, _ in found:
                print(f"{name:44} {1e3 * a:9.1f} ms   chDB {1e3 * b:9.1f} ms   x {ratio:.2f}")
            ratios = [ratio for ratio, *_ in found]
            print(f"{len(found)} functions, in the median {statistics.median(ratios):.2f} of chDB's processor time:"
                  f" {sum(r > 2 for r in ratios)} more than twice, {sum(r > 3 for r in ratios)} more than three times ({options.rows:,} rows)")
            for ratio, _, _, _, sql in found[::-1][:options.profile]:
                print(f"\n{sql}, x {ratio:.2f}", *profile(server, lambda: client.raw(sql), folder), sep="\n    ")
        finally:
            client.close()
            server.stop()


if __name__ == "__main__":
    main()
