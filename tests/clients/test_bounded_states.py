"""Aggregates whose states do not grow with their rows: they answer in little memory, and as near to chDB's exact ones as docs/differences.md says."""
import json

import pytest

LITTLE = {"max_memory_usage": 64 << 20, "max_threads": 2}
LEVELS = "(0, 0.01, 0.5, 0.95, 0.999, 1)"
SHARE = "(intHash32(number) / 4294967296)"


@pytest.mark.parametrize("x", [f"toUInt64(1000 / (1 - {SHARE}))", f"pow({SHARE} + 0.1, 8)", f"toInt32(1e6 * {SHARE}) - 300000"])
def test_quantiles_of_more_values_than_memory_holds(server, peer, x):
    ours = json.loads(server.query(f"SELECT quantiles{LEVELS}({x}) FROM numbers_mt(9000000)", **LITTLE))
    exact = json.loads(peer.run(f"SELECT quantilesExactInclusive{LEVELS}({x}) FROM numbers(9000000)", "TSV"))
    assert ours == pytest.approx(exact, rel=1 / 128)


@pytest.mark.parametrize("rows, x", [(8192, "intHash32(number)"), (500000, "intHash32(number % 4096)")])
def test_quantiles_of_few_values_or_few_distinct_ones_are_exact(server, peer, rows, x):
    ours = json.loads(server.query(f"SELECT quantiles{LEVELS}({x}) FROM numbers({rows})"))
    assert ours == pytest.approx(json.loads(peer.run(f"SELECT quantilesExactInclusive{LEVELS}({x}) FROM numbers({rows})", "TSV")), rel=1e-12)


@pytest.mark.parametrize("rows", [8192, 8193, 300000])
@pytest.mark.parametrize("x", [SHARE, "toDecimal128(intHash32(number), 9)", "toInt64(1770000000000000000 + 999 * intHash32(number))"])
def test_quantiles_do_not_depend_on_order_threads_or_merges(server, rows, x):
    source = f"(SELECT number, {x} AS x FROM numbers_mt({rows}))"
    ways = [f"quantiles{LEVELS}(x) FROM {source}", f"quantiles{LEVELS}(x) FROM (SELECT x FROM {source} ORDER BY x DESC)",
            *(f"quantilesMerge{LEVELS}(s) FROM (SELECT quantileState(x) AS s FROM {source} GROUP BY {key})" for key in ("number % 3", "length(toString(number))"))]
    assert len({server.query(f"SELECT {way}", max_threads=threads) for way in ways for threads in (1, 2)}) == 1


def test_the_median_of_times_is_among_the_recent_ones_although_some_are_years_old(server, peer):
    rest = "(toDateTime(if(number % 10 = 0, 1400000000 + number * 2100, 1700000000 + number % 600), 'UTC')) FROM numbers(150001)"
    assert server.query(f"SELECT median{rest}") == peer.run(f"SELECT medianExact{rest}", "TSV")


def test_weighted_quantiles_keep_each_value_once(server, peer):
    sql = f"SELECT quantilesExactWeighted{LEVELS}(intHash32(number) % 500, number % 7) FROM numbers_mt(4000000)"
    assert server.query(sql, **LITTLE) == peer.run(sql, "TSV")


# Few lines are frequent, one of them only towards the end; most come once.
LINES = """(SELECT number, repeat(toString(multiIf(number > 700000 AND number % 5 = 1, 77, number % 4 = 0, intDiv(1000, 1 + intHash32(number) % 1000), number + 1000)), 20) AS line
    FROM numbers_mt(1000000))"""


@pytest.mark.parametrize("top", [f"approx_top_k(5)(line) FROM {LINES}",
                                 f"approx_top_kMerge(5)(s) FROM (SELECT approx_top_kState(5)(line) AS s FROM {LINES} GROUP BY number < 500000)"])
def test_the_most_frequent_of_more_values_than_memory_holds(server, peer, top):
    ours = server.query(f"SELECT untuple(arrayJoin((SELECT {top})))", max_memory_usage=128 << 20, max_threads=2)
    exact = peer.run(f"SELECT line, count() AS n FROM {LINES} GROUP BY line ORDER BY n DESC LIMIT 5", "TSV")
    for (item, count, error), (line, n) in zip(map(str.split, ours.splitlines()), map(str.split, exact.splitlines()), strict=True):
        assert item == line and int(count) - int(error) <= int(n) <= int(count) and int(error) <= 1000000 / 256


def test_top_values_are_as_many_as_asked_although_none_is_frequent(server):
    assert server.query("SELECT arrayUniq(topKArray(300)(range(2000000)))", max_memory_usage=200 << 20) == "300\n"
