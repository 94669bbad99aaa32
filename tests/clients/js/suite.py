#!/usr/bin/env python3
"""`@clickhouse/client` against a server of ours: `make clients`, or `suite.py [node --test's arguments]`. The package has no tests of its own, so
these make every call that it has. Node 26 or newer is needed; npm installs the client into the target folder."""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parent)]
from lib.peer import engine  # noqa: E402
from lib.server import TARGET, Server  # noqa: E402

WORK = TARGET.resolve() / "clients" / "js"
# Asked in every format that the client has; chDB says what must come back.
QUESTION = """SELECT number AS id, if(number = 1, NULL, concat('it''s "', toString(number), '"\\t')) AS text, [number, number * 2] AS list, map('k', number) AS map,
    (number, 'a')::Tuple(n UInt64, s String) AS pair, toDateTime64('2026-01-02 03:04:05.678', 3, 'UTC') + number AS at, toDecimal64(number, 2) AS d, number / 4 AS f
FROM numbers(3) ORDER BY id"""
FORMATS = ("JSON JSONStrings JSONCompact JSONCompactStrings JSONColumnsWithMetadata JSONObjectEachRow JSONEachRow JSONStringsEachRow JSONCompactEachRow "
           "JSONCompactStringsEachRow JSONCompactEachRowWithNames JSONCompactEachRowWithNamesAndTypes JSONCompactStringsEachRowWithNames "
           "JSONCompactStringsEachRowWithNamesAndTypes CSV CSVWithNames CSVWithNamesAndTypes TabSeparated TabSeparatedRaw TabSeparatedWithNames "
           "TabSeparatedWithNamesAndTypes CustomSeparated CustomSeparatedWithNames CustomSeparatedWithNamesAndTypes").split()


def installed():
    """A folder with the tests and the client that they are for."""
    WORK.mkdir(parents=True, exist_ok=True)
    before = (WORK / "package.json").read_text() if (WORK / "package.json").exists() else ""
    for path in [*HERE.glob("*.js"), HERE / "package.json"]:
        shutil.copy(path, WORK)
    if before != (WORK / "package.json").read_text() or not (WORK / "node_modules").exists():
        subprocess.run(["npm", "install", "--no-audit", "--no-fund", "--no-package-lock"], cwd=WORK, check=True)
    return WORK


def main():
    if not shutil.which("npm"):
        sys.exit("js: Node 26 or newer with npm is missing")
    folder = installed()
    with tempfile.TemporaryDirectory(prefix="olly-js-") as data:
        chdb = engine(f"{data}/chdb")
        answers = {f: chdb.query(QUESTION, f).bytes().decode() for f in FORMATS}
        given = pathlib.Path(data) / "answers.json"
        given.write_text(json.dumps({"question": QUESTION, "answers": answers}))
        server = Server(f"{data}/server").start()
        try:
            env = {**os.environ, "OLLY_URL": f"http://{server.address['clickhouse-http']}", "OLLY_ANSWERS": str(given)}
            tests = sorted(p.name for p in folder.glob("*.test.js"))
            run = subprocess.run(["node", "--test", "--test-reporter=spec", *sys.argv[1:], *tests], cwd=folder, env=env)
        finally:
            server.end()
    sys.exit(run.returncode)


if __name__ == "__main__":
    main()
