"""Generated statements: an answer equals chDB's, or is an error.

The seed and the numbers are fixed here; `make conformance` looks further, and `OLLY_SEED=7 tests/run.sh generated -s` elsewhere.
chDB's answers to them are kept under the target folder, and what it refuses is asked of it alone; `make conformance` asks both for all.
"""
import os

import pytest

from lib import conform, signatures, written
from lib.generate import Statement
from lib.pair import AS_LARGE, Pair, kept_answers
from lib.server import TARGET

SEED = int(os.environ.get("OLLY_SEED", "1"))
CASES = 10  # calls of each function
QUERIES = 5000
AS_OF_LARGE = 1500  # of these, again by the plans of large tables
LOGIC = 300
VARIANTS = 3000
# The calls of a seed follow from the columns that there are; `make conformance` has these too.
WIDE = ("u128", "i256")


def suite_of(corpus_client, peer, settings=None):
    """Of the functions in the file of signatures, so that a new function leaves the statements of a seed as they are."""
    kept = signatures.kept()
    names = [line.split("\t") for line in corpus_client.query("SELECT name, is_aggregate FROM system.functions", fmt="TSV").splitlines()]
    answers = kept_answers(TARGET / "tools", peer)
    return conform.Conformance(Pair(corpus_client, peer, kept=answers, haste=True, settings=settings), {name: aggregate == "1" for name, aggregate in names if name in kept}, SEED, leave=WIDE)


@pytest.fixture(scope="module")
def suite(corpus_client, peer):
    return suite_of(corpus_client, peer)


def judge(suite, area, least, good="equal"):
    print(*suite.summary(), f"seed {SEED}", sep="\n")
    assert suite.count[area][good] > least, "hardly anything that both answer"
    wrong = [f"{f['kind'].upper()}: {'; '.join(f['sql'])}\n    {f['why']}" for f in suite.findings if f["area"] == area]
    assert not wrong, f"{len(wrong)} differences:\n" + "\n".join(wrong)


def test_functions(suite):
    for name in suite.functions:
        suite.call(name, CASES)
    judge(suite, "functions", len(suite.functions) * CASES // 2)


def test_each_function_has_calls_that_vary(suite):
    """Of a function whose arguments must fit each other nothing is learned but NULL and its examples: it belongs in queries/calls.txt."""
    def is_idle(signature):
        return (None, "NULL") in signature.slots or signature.slots and not any(signature.kinds) or "AggregateFunction(" in signature.result

    idle = {name for name, known in suite.signatures.items() if all(map(is_idle, known))}
    assert idle - set(written.forms()) <= {"getServerPort"}  # chDB has no ports


def test_queries(suite):
    for chunk in range(QUERIES // conform.CHUNK):
        suite.queries(chunk)
    judge(suite, "queries", QUERIES // 4)


def test_queries_by_the_plans_of_large_tables(corpus_client, peer):
    sql = "EXPLAIN PIPELINE SELECT DISTINCT toString(number) FROM (SELECT number FROM numbers(9) UNION ALL SELECT 1)"
    assert "States of groups" in corpus_client.query(sql, **AS_LARGE) and "States of groups" not in corpus_client.query(sql)
    suite = suite_of(corpus_client, peer, AS_LARGE)
    for chunk in range(AS_OF_LARGE // conform.CHUNK):
        suite.queries(chunk)
    judge(suite, "queries", AS_OF_LARGE // 4)


def test_logic(suite):
    for chunk in range(LOGIC // conform.CHUNK):
        suite.logic(chunk)
    judge(suite, "logic", LOGIC // 2)


def test_variants(suite):
    for chunk in range(VARIANTS // conform.CHUNK):
        suite.variants(chunk)
    judge(suite, "variants", VARIANTS // 2, "answered")


def test_a_kept_answer_is_asked_again_before_it_counts_as_a_difference(corpus_client, peer, tmp_path):
    pair = Pair(corpus_client, peer, kept=kept_answers(tmp_path, peer))
    for sql, kind in (("SELECT toYear(parseDateTimeBestEffort('10:20:30')) AS c", "equal"), ("SELECT version() AS c", "different")):
        pair.kept.ask(sql, lambda _: ("c\nUInt16\n1999\n", None))
        assert pair.outcome(Statement([sql]))[0] == kind
