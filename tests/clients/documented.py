"""The examples of ClickHouse's reference, which chDB carries in `system.documentation`, on OllyStack and on chDB.

Each page is a script on an empty server. A statement counts if chDB answers it, twice alike; from one on that changes something and
is refused here, the page's other statements are passed over. Of those that fail in chDB, mostly for want of their tables, it is asked
whether they are parsed. This is a report and no test: it prints what differs or is refused without naming what is missing, and counts.

    python tests/clients/documented.py                    all pages, some minutes
    python tests/clients/documented.py --refused 'JOIN$'  pages whose "type: name" matches, with what is refused by name
"""
import argparse
import collections
import json
import os
import re
import sys
import tempfile

from lib import statements
from lib.peer import Peer, PeerError
from lib.server import QueryError, Server

FORMAT = "TabSeparatedWithNamesAndTypes"
KINDS = ("Function", "Aggregate Function", "Aggregate Function Combinator", "Table Function", "Table Engine", "Data Type",
         "Dictionary Layout", "Setting", "MergeTree Setting", "Format", "Statement")
# What would reach beyond the process, or tells of the server rather than of data.
PASSED_OVER = re.compile(
    r"""://|\b(url|s3|gcs|hdfs|azure|iceberg|delta|hudi|paimon|mysql|postgres|mongo|redis|sqlite|[jo]dbc|remote|cluster|executable|kafka|rabbit|nats
    |bigquery|ytsaurus|arrowflight|file|sleep|ai[A-Z])\w*\s*\(|\b(OUT|IN)FILE\b|\b(system|information_schema)\.(?!one\b|numbers|zeros)
    |^(SYSTEM|KILL|EXPLAIN(?!\s+AST)|SHOW(?!\s+CREATE)|GRANT|REVOKE|BACKUP|RESTORE|WATCH|EXECUTE|USE)\b|\b(USER|ROLE|QUOTA|POLICY|PROFILE|COLLECTION|HANDLER|TOKEN)\b
    |ENGINE\s*=?\s*(Kafka|RabbitMQ|NATS|URL|S3|Azure|MySQL|Postgre|Mongo|Executable|FileLog|Redis|[JO]DBC|HDFS|Materialized)""", re.I | re.X)
# What is only to be answered: the time, chance, and who the server is.
CHANCE = re.compile(r"""\b(now\w*|\w*rand\w*|generate(UUID|ULID|Snow)\w*|UTC_?Timestamp|uptime|version|revision|serverUUID|tcpPort|tid
    |currentRequestURL)\(|\bGenerateRandom\b""", re.I | re.X)
TOKEN = re.compile(r"""'(?:[^'\\]|\\.|'')*'|"(?:[^"\\]|\\.)*"|`[^`]*`|--[^\n]*|/\*.*?\*/|;|[^'"`;/-]+|.""", re.S)


def examples(page):
    """The statements of a page's blocks of SQL, without comments."""
    for block in re.findall(r"```sql[^\n]*\n(.*?)```", page, re.S):
        block = re.sub(r"^[ \d.]*[┌│├└].*$", ";", block, flags=re.M)  # answers that stand among the statements
        text = "".join("\0" if token == ";" else token for token in TOKEN.findall(block) if not token.startswith(("--", "/*")))
        yield from (sql for sql in map(str.strip, text.split("\0")) if sql and not PASSED_OVER.search(sql))


def emptied(run):
    """Takes away what a page has made."""
    for name in run("SELECT name FROM system.databases WHERE lower(name) NOT IN ('system', 'information_schema', 'default')").split():
        run(f"DROP DATABASE `{name}` SETTINGS check_table_dependencies = 0")
    for name in run("SELECT name FROM system.functions WHERE origin = 'SQLUserDefined'").split():
        run(f"DROP FUNCTION `{name}`")
    run("CREATE DATABASE page ENGINE = Atomic")


def theirs(peer, script):
    answers = []
    peer.run("USE default")
    emptied(peer.run)
    for sql in ("USE page", "SET implicit_select = 0, max_threads = 1, max_execution_time = 5, max_memory_usage = 2e9"):
        peer.run(sql)
    for sql in script:
        try:
            answers.append(peer.run(sql, FORMAT))
        except PeerError:
            answers.append(None)
    for name in {name for sql in script if sql.upper().startswith("SET") for name in re.findall(r"(\w+)\s*=", sql)}:
        try:
            peer.run(f"SET {name} = DEFAULT")
        except PeerError:
            pass  # it was no setting
    for name in peer.run("SELECT name FROM system.tables WHERE is_temporary").split():
        peer.run(f"DROP TEMPORARY TABLE `{name}`")
    return answers


def compared(sql, *answers):
    rows = str.splitlines if re.search(r"\bORDER\s+BY\b", sql, re.I) else lambda text: sorted(text.splitlines())
    rounded = lambda text: rows(re.sub(r"\d+\.\d{3,}", lambda number: f"{float(number[0]):.5g}", text))
    for verdict, form in (("equal", rows), ("equal in five digits", rounded)):
        if form(answers[0]) == form(answers[1]):
            return verdict
    return "different"


def verdicts(server, title, script, first, second):
    """(verdict, statement, what to show) of each statement that counts."""
    emptied(server.query)
    client = server.client(database="page")
    for sql, wanted, again in zip(script, first, second):
        if wanted is None or wanted != again:
            continue
        try:
            answer = client.query(sql, fmt=FORMAT, session_id=title, wait_end_of_query=1, max_execution_time=20)
        except QueryError as error:
            named = "is not supported" in error.body or statements.code_of(error.body) == 48
            yield "refused by name" if named else "refused otherwise", sql, error.body[:200].strip()
            if not re.match(r"\(*\s*(SELECT|WITH|FROM|DESC|SHOW|EXPLAIN|EXISTS)\b", sql, re.I):
                break
            continue
        reads_table = re.search(r"\bFROM\s+[\w.]+\b(?!\()", sql, re.I)
        if any(map(CHANCE.search, script if reads_table else [sql])):
            yield "answered", sql, ""
            continue
        yield compared(sql, answer, wanted), sql, f"ours   {answer[:400]!r}\n  theirs {wanted[:400]!r}"
    client.close()


def unread(peer, server, script):
    """The statements that ClickHouse's parser takes and this one does not, whatever tables they need."""
    for sql in script:
        asked = f"SELECT formatQuerySingleLine(unhex('{sql.encode().hex()}'))"
        try:
            peer.run(asked)
            server.query(asked)
        except PeerError:
            pass
        except QueryError as error:
            if statements.code_of(error.body) == 62:
                yield "not parsed", sql, error.body[:200].strip()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("pages", nargs="?", default="", help='a pattern for "type: name"')
    parser.add_argument("--refused", action="store_true", help="print what is refused by name, too")
    args = parser.parse_args()
    counts = collections.Counter()
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        peer, server = Peer(f"{folder}/chdb"), Server(f"{folder}/olly").start()
        try:
            listed = peer.run(f"SELECT concat(type, ': ', name), description FROM system.documentation WHERE type IN {KINDS} ORDER BY 1", "JSONCompactEachRow")
            for title, page in map(json.loads, listed.rstrip("\n").split("\n")):
                script = list(examples(page)) if re.search(args.pages, title) else []
                if not script:
                    continue
                first, second = theirs(peer, script), theirs(peer, script)
                failed = [sql for sql, answer in zip(script, first) if answer is None]
                for verdict, sql, shown in [*verdicts(server, title, script, first, second), *unread(peer, server, failed)]:
                    counts[verdict] += 1
                    if verdict not in ("equal", "equal in five digits", "answered") and (args.refused or verdict != "refused by name"):
                        print(f"{verdict} | {title} | {' '.join(sql.split())[:500]}\n  {shown}", flush=True)
        finally:
            server.process.kill()
    print(", ".join(f"{n} {verdict}" for verdict, n in counts.most_common()))


if __name__ == "__main__":
    sys.stdout.reconfigure(errors="backslashreplace")
    main()
