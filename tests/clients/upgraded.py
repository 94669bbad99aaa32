"""What an earlier build has stored, as this one reads it. That build runs each script of `ddl/` in a folder of its own, makes a view of
each query that it answers, and is killed; then this build starts there, and every table, view and dictionary is read again.

This is a report and no test: a mend changes answers too. What it prints belongs in docs/operate/upgrade.md, or is a defect.

    python tests/clients/upgraded.py EARLIER_BINARY            all scripts
    python tests/clients/upgraded.py EARLIER_BINARY '^9\\d\\d_'  those whose names match
"""
import argparse
import collections
import re
import tempfile

from lib import statements
from lib.fresh import DATABASE, FORMAT, START
from lib.server import QueryError, Server

# What tells of the time, of parts or of the server is another after any start.
PASSING = re.compile(r"\b(now\w*|today|yesterday|uptime|hostName|queryID|tcpPort)\(|\b_(part|block_\w+|part_offset)\b|\b(system|information_schema)\.(?!one\b|numbers|zeros)", re.I)
MOST_ROWS = 100_000
STORED = f"SELECT name FROM system.tables WHERE database = '{DATABASE}' AND name NOT LIKE '.%' FORMAT TSVRaw"


def answer(client, sql, **settings):
    """The lines of an answer in an order of their own, and None; or None and the error."""
    try:
        return sorted(client.query(sql, fmt=FORMAT, wait_end_of_query=1, max_execution_time=20, **settings).splitlines()), None
    except QueryError as error:
        return None, error.body.strip()


def reading(name):
    quoted = name.replace("\\", "\\\\").replace("`", "\\`")
    return f"SELECT * FROM `{quoted}` LIMIT {MOST_ROWS}"


def written(server, run):
    """Runs a script. By their names, what it leaves that is read whole, and twice alike: where it comes from, and its rows."""
    server.query(START[0])
    client, sources = server.client(database=DATABASE), {}
    while run and run[-1].sql.startswith("DROP"):
        run.pop()
    for i, statement in enumerate(run):
        _, error = answer(client, statement.sql, session_id="script")
        if not error and re.match(r"SELECT|WITH", statement.sql) and not PASSING.search(statement.sql):
            answer(client, f"CREATE VIEW of_statement_{i} AS {statement.sql}")
            sources[f"of_statement_{i}"] = f"{statement.place}: {statement.sql}"
    answer(client, "SYSTEM RELOAD DICTIONARIES")
    read = {name: answer(client, reading(name))[0] for name in server.query(STORED).splitlines()}
    whole = {name: rows for name, rows in read.items() if rows and len(rows) < MOST_ROWS}
    return {name: (sources.get(name, name), rows) for name, rows in whole.items() if rows == answer(client, reading(name))[0]}


def check(path, earlier, counts):
    with tempfile.TemporaryDirectory() as folder:
        before, after = Server(f"{folder}/data", program=earlier), Server(f"{folder}/data")
        try:
            stored = written(before.start(), list(statements.parse(path)))
            before.kill()
            client = after.start().client(database=DATABASE)
            for name, (source, wanted) in stored.items():
                rows, error = answer(client, reading(name))
                outcome = "refused" if error else "equal" if rows == wanted else "changed"
                counts[outcome] += 1
                if outcome != "equal":
                    print(f"{outcome} in {path.stem}, {source}\n  before {str(wanted)[:300]}\n  now    {str(error or rows)[:300]}", flush=True)
        finally:
            before.end()
            after.end()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("earlier", help="the program of the earlier build")
    parser.add_argument("scripts", nargs="?", default="", help="a regular expression for the names of scripts")
    arguments, counts = parser.parse_args(), collections.Counter()
    for path in statements.FILES:
        if path.parent.name == "ddl" and re.search(arguments.scripts, path.stem):
            check(path, arguments.earlier, counts)
    print(", ".join(f"{counts[outcome]} {outcome}" for outcome in ("equal", "changed", "refused")))


if __name__ == "__main__":
    main()
