"""The scripts of `ddl/` with a few changes each, beside chDB: another type, engine, value or name, statements left out, repeated or
added. Behind the last one all tables are read. A script is followed until the two first disagree, for their tables differ from then on.

This is a report and no test: many changes ask for what is known to differ, or is left open. What it prints becomes a script with the
fix, or belongs in docs/known-problems.md.

    python tests/clients/mutated.py 1 --scripts 500     those of the seeds 1 to 500
    python tests/clients/mutated.py 37 --show           the script of one seed
"""
import argparse
import collections
import dataclasses
import random
import re
import subprocess
import tempfile

from lib import statements
from lib.fresh import DATABASE, FORMAT, START, of_chdb
from lib.server import QueryError, Server
from lib.variants import TOKEN

# Each stands for another of its list.
ALIKE = [
    "UInt8|Int8|UInt16|UInt32|Int32|UInt64|Int64|Int128|Float32|Float64|Bool|Decimal(9, 2)|Nullable(Int32)|LowCardinality(Nullable(UInt8))|String",
    "String|LowCardinality(String)|Nullable(String)|FixedString(3)|LowCardinality(Nullable(String))|Enum8('a' = 1, 'b' = 2, '' = 0)",
    "Date|Date32|DateTime|DateTime('Asia/Tokyo')|DateTime64(3)|DateTime64(9, 'UTC')|Nullable(DateTime)",
    "MergeTree|ReplacingMergeTree|SummingMergeTree|CoalescingMergeTree|AggregatingMergeTree",
    "Memory|Log|Null|MergeTree ORDER BY ()",
    "DEFAULT|MATERIALIZED|ALIAS|EPHEMERAL",
    "DROP|DETACH|CLEAR|MATERIALIZE",
    "ATTACH|REPLACE",
    "ADD|MODIFY",
]
NUMBERS = ["0", "1", "2", "-1", "255", "256", "1.5", "4294967296", "NULL", "'1'", "true"]
TEXTS = ["''", "'a'", "'1'", "'2020-01-01'", "'1970-01-01 00:00:00'", "NULL", "0"]
ADDED = ["OPTIMIZE TABLE {0} FINAL", "OPTIMIZE TABLE {0} FINAL DEDUPLICATE", "DETACH TABLE {0};ATTACH TABLE {0}", "INSERT INTO {0} SELECT * FROM {1}", "TRUNCATE TABLE {0}",
         "CREATE OR REPLACE TABLE {0} CLONE AS {1}", "CREATE OR REPLACE TABLE {0} AS {1}", "ALTER TABLE {0} ATTACH PARTITION ALL FROM {1}",
         "ALTER TABLE {0} DETACH PARTITION ALL;ALTER TABLE {0} ATTACH PARTITION ALL", "DELETE FROM {0} WHERE {2} = {3}", "ALTER TABLE {0} UPDATE {2} = {3} WHERE 1",
         "ALTER TABLE {0} RENAME COLUMN {2} TO renamed", "ALTER TABLE {0} CLEAR COLUMN {2}", "ALTER TABLE {0} DROP COLUMN {2}", "ALTER TABLE {0} MODIFY COLUMN {2} DEFAULT {3}",
         "ALTER TABLE {0} MODIFY COLUMN {2} String", "ALTER TABLE {0} ADD COLUMN added DEFAULT {2}", "ALTER TABLE {0} MATERIALIZE COLUMN {2}"]
# What the clock, chance or the order of parts decides.
OPEN = re.compile(r"\b(now\w*|today|yesterday|rand\w*|generate\w+|sleep\w*|file|remote|any|anyLast|groupArray)\(|\b_(part|block)\w*|\bsystem\.(?!one|numbers)|EXPLAIN|File\(|STOP TTL|max_threads", re.I)
TABLE = re.compile(r"^CREATE TABLE (\w+) \((.*)", re.S)
SETTLED = statements.Statement("", "SET mutations_sync = 2, alter_sync = 2")


def originals():
    scripts = [list(statements.parse(path)) for path in statements.FILES if path.parent.name == "ddl"]
    scripts = [[s for s in run if not (s.ours or s.code or s.sql.startswith("SELECT") and OPEN.search(s.sql))] for run in scripts]
    return [run for run in scripts if any(TABLE.match(s.sql) for s in run) and not any(OPEN.search(s.sql) for s in run)]


def with_another_word(sql, columns, rng):
    tokens = TOKEN.findall(sql)
    others = {}
    for at, word in enumerate(token.strip() for token in tokens):
        kin = [kin for kin in (kin.split("|") for kin in ALIKE) if word in kin]
        if found := kin[-1] if kin else NUMBERS if word.isdigit() else TEXTS if word.startswith("'") else columns if word in columns else None:
            others[at] = found
    if others:
        at = rng.choice(list(others))
        tokens[at] = " " + rng.choice(others[at])
    return "".join(tokens).strip()


def mutated(scripts, seed):
    rng = random.Random(seed)
    run = list(rng.choice(scripts))
    run = run[:rng.randint(min(len(run), 8), min(len(run), 40))]
    tables = {found[1]: re.findall(r"(?:^|, )(\w+) [A-Z]", found[2]) for s in run if (found := TABLE.match(s.sql))}
    columns, whole = sorted({name for names in tables.values() for name in names}), " ".join(s.sql for s in run)
    for _ in range(rng.randint(2, 5)):
        at, kind = rng.randrange(len(run)), rng.choice(["word"] * 5 + ["added"] * 3 + ["left out", "repeated"])
        if kind == "word":
            at = rng.choice([i for i, s in enumerate(run) if not s.sql.startswith("SELECT")] or [at])
            run[at] = dataclasses.replace(run[at], sql=with_another_word(run[at].sql, columns, rng))
        elif kind == "added" and tables:
            table, other = rng.choices(list(tables), k=2)
            # ClickHouse's Memory tables are empty once they are detached.
            text = rng.choice([text for text in ADDED if not (text.startswith("DETACH") and "Memory" in whole)])
            text = text.format(table, other, *rng.choices(tables[table] or ["x"], k=2))
            run[at + 1:at + 1] = [statements.Statement("", sql) for sql in text.split(";")]
        elif kind == "repeated":
            run.insert(rng.randint(at, len(run)), run[at])
        elif len(run) > 1:
            del run[at]
    # States have a layout of their own here.
    shown = "count()" if re.search(r"\bAggregateFunction|State\(", whole) else "*"
    read = [statements.Statement("", f"SELECT {shown} FROM {name} SETTINGS final = 1, asterisk_include_materialized_columns = 1") for name in tables]
    return [dataclasses.replace(s, unordered=True) for s in [SETTLED, *run, *read]]


def first_disagreement(server, run, theirs):
    """Its kind and a text, or None."""
    server.query(START[0])
    client = server.client(database=DATABASE)
    for statement, wanted in zip(run, theirs, strict=True):
        try:
            mine = client.query(statement.sql, fmt=FORMAT, session_id="script", wait_end_of_query=1), None
        except QueryError as error:
            mine = None, error.body
        difference = statements.difference(statement, mine, wanted)
        told = f"{statement.sql}\n{difference}"
        if statements.code_of(mine[1] or "") == 49:
            return "internal error", told
        # A mutation that has failed stays half done in ClickHouse, and so does an INSERT whose view has.
        if statements.code_of(wanted[1] or "") == 341 or "while pushing to view" in (wanted[1] or ""):
            return None
        if bool(mine[1]) != bool(wanted[1]):
            return "refused here alone" if mine[1] else "answered here alone", told
        if difference and not mine[1]:
            return "different", told
    return None


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("seed", type=int, help="of the first script; it means another one once ddl/ has changed")
    parser.add_argument("--scripts", type=int, default=1)
    parser.add_argument("--show", action="store_true", help="prints the scripts and runs none")
    given, scripts, counts = parser.parse_args(), originals(), collections.Counter()
    for seed in range(given.seed, given.seed + given.scripts):
        run = mutated(scripts, seed)
        if given.show:
            print(*(f"{s.sql};" for s in run), sep="\n")
            continue
        with tempfile.TemporaryDirectory() as folder:
            try:
                theirs = of_chdb(f"{folder}/chdb", [s.sql for s in run], timeout=30)
            except subprocess.SubprocessError:
                counts["without an answer of chDB"] += 1
                continue
            server = Server(f"{folder}/data").start()
            try:
                kind, told = first_disagreement(server, run, theirs) or ("equal", None)
            finally:
                server.end()
        counts[kind] += 1
        if told:
            print(f"== {seed}: {kind}\n{told}", flush=True)
    if counts:
        print(", ".join(f"{count} {kind}" for kind, count in counts.most_common()))


if __name__ == "__main__":
    main()
