"""Hostile queries: each ends by its deadline + 1 s, or with a memory or limit error, while ingest goes on and the process
keeps within its memory."""
import concurrent.futures
import contextlib
import http.client
import itertools
import pathlib
import socket
import threading
import time
import urllib.parse

import pytest
from clickhouse_driver import Client, errors

from lib.hostile import BIG, ENDLESS, FAMILIES, MULTIPLIED, REFUSED, SINGLE, STREAMED
from lib.load import Connection, Load, Request, make_table
from lib.server import QueryError, code_of
from lib.wait import until
from test_full_disk import disk, fill  # noqa: F401

DEADLINE = 2
GRACE = 1.0
BUDGET_MIB = 512
# Most that the process may have resident: the budget, a tenth for what operators take between two looks at it, and what a debug
# build has resident when it is idle (51 MiB; measured peaks of this module: 530, 556 and 591 MiB).
PEAK_MIB = BUDGET_MIB * 11 // 10 + 51
# The codes of limits: time, memory, rows, bytes, sizes of sets, arrays and texts, depth and size of a statement. What ends with another
# one is listed query by query (`REFUSED`).
ENDS = {158, 159, 160, 241, 396, 307, 191, 128, 131, 162, 167, 168, 306}


def run(server, sql, **settings):
    """(code or 'done', seconds). The answer is read and thrown away."""
    settings = {"max_execution_time": DEADLINE, "max_memory_usage": 300_000_000, "max_query_size": 10_000_000, **settings}
    began, connection = time.monotonic(), http.client.HTTPConnection(server.address["clickhouse-http"], timeout=120)
    last = b""
    try:
        connection.request("POST", "/?" + urllib.parse.urlencode(settings), (sql if "FORMAT" in sql else sql + " FORMAT Null").encode())
        response = connection.getresponse()
        if response.status == 200:
            while block := response.read(1 << 20):
                last = (last + block)[-4096:]
            code = "done"
        else:
            code = QueryError(response.status, response.read().decode("utf-8", "replace")).code
    except http.client.IncompleteRead as error:
        # Ended after its first block: the answer has the error in it and is cut, so that nobody takes it for a whole one.
        code = code_of((last + error.partial)[-4096:].decode("utf-8", "replace")) or "cut"
    except OSError as error:
        code = f"no answer: {error}"
    connection.close()
    return code, time.monotonic() - began


def judged(server, queries, at_once):
    """Runs all; what ended how. Fails where one ended late, or otherwise than by a limit."""
    outcomes, late, wrong = {}, [], []
    with concurrent.futures.ThreadPoolExecutor(at_once) as pool:
        for sql, (code, took) in zip(queries, pool.map(lambda sql: run(server, sql), queries)):
            outcomes[code] = outcomes.get(code, 0) + 1
            if took > DEADLINE + GRACE:
                late.append((sql[:100], code, round(took, 2)))
            if code not in (REFUSED[sql][:1] if sql in REFUSED else ENDS | {"done"}):
                wrong.append((sql[:100], code))
    assert server.process.poll() is None, server.tail()
    assert not wrong, wrong
    assert not late, late
    return outcomes


def p99(times):
    return sorted(times)[len(times) * 99 // 100] * 1000 if times else 0


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    """A server with the budget, for all of this module; every test in it adds to one peak."""
    from lib.server import Server

    server = Server(tmp_path_factory.mktemp("hostile") / "data", "--memory", f"{BUDGET_MIB}MiB").start()
    yield server
    server.end()


def idle(server):
    """Nothing runs, and all memory of queries is given back."""
    return server.query("SELECT count() FROM system.processes").strip() == "1"


def test_there_are_enough():
    assert len(SINGLE) >= 50 and len(FAMILIES) >= 30 and len(set(SINGLE + FAMILIES)) == len(SINGLE) + len(FAMILIES)
    assert set(REFUSED) <= set(SINGLE + FAMILIES)


def test_hostile_queries_while_ingest_goes_on(shared, capsys):
    make_table(shared)
    load = Load(shared, kinds=("logs", "sql"))
    load.start()
    load.wait_for(5000)
    quiet = time.monotonic()
    load.wait_for(load.total() + 20_000)
    began = time.monotonic()
    outcomes = judged(shared, SINGLE, 2)
    ended = time.monotonic()
    load.join()
    during = [took for at, took in load.ack_times if began <= at <= ended]
    before = [took for at, took in load.ack_times if quiet <= at < began]
    # Told to come later (memtables full while queries have the processors) is no refusal: sent again, all is there once.
    refused = [r for r in load.refused if r[1] != 429]
    assert not refused, refused[:2]
    later = len(load.refused) + load.settle()
    load.check()
    with capsys.disabled():
        print(f"\nhostile: {len(SINGLE)} queries in {ended - began:.0f} s ended as {outcomes}; {len(during)} ingest requests acknowledged meanwhile, {later} told to come later, "
              f"p99 {p99(during):.0f} ms, {p99(before):.0f} ms without queries; peak {shared.peak_mib()} MiB")
    # Ingest went on: no hole longer than a few seconds.
    times = sorted(at for at, _ in load.ack_times if began <= at <= ended)
    assert len(times) > 20 and max(b - a for a, b in zip(times, times[1:])) < 5


def test_other_families_four_at_once(shared, capsys):
    began = time.monotonic()
    outcomes = judged(shared, FAMILIES, 4)
    with capsys.disabled():
        print(f"\nhostile families: {len(FAMILIES)} queries in {time.monotonic() - began:.0f} s ended as {outcomes}; peak {shared.peak_mib()} MiB")


@pytest.mark.parametrize("sql", MULTIPLIED)
def test_multiplied_values_are_refused_before_they_are_made(shared, sql):
    code, _ = run(shared, sql, max_execution_time=20, allow_suspicious_fixed_string_types=1)
    assert code == 241
    assert shared.peak_mib() <= PEAK_MIB


@pytest.mark.parametrize("sql", STREAMED)
def test_multiplied_values_pass_a_few_at_once(shared, sql):
    assert shared.query(f"SELECT sum(length(identity(v))) FROM ({sql})", max_memory_usage=200_000_000).strip() == "2000000000"
    assert shared.peak_mib() <= PEAK_MIB


def nested(function, times, inner):
    return f"{function}(" * times + inner + ")" * times


def test_depths_that_multiply_end_before_the_stack_does(shared):
    """Each of these is within the limits of calls, aliases, functions and subqueries taken one by one."""
    aliases = ", ".join(f"{nested('abs', 450, f'a{i}')} AS a{i + 1}" for i in range(20))
    assert run(shared, f"WITH 1 AS a0, {aliases} SELECT a20", max_execution_time=20)[0] == 167
    lambdas = ", ".join(f"x -> {nested('abs', 450, f'a{i}(x)')} AS a{i + 1}" for i in range(20))
    assert run(shared, f"WITH x -> x AS a0, {lambdas} SELECT a20(1)", max_execution_time=20)[0] == 167
    shared.query("CREATE VIEW v0 AS SELECT 1 AS a")
    for i in range(20):
        shared.query(f"CREATE VIEW v{i + 1} AS SELECT 1 AS a")
    for i in reversed(range(20)):
        shared.query(f"CREATE OR REPLACE VIEW v{i + 1} AS SELECT {nested('abs', 450, f'(SELECT a FROM v{i})')} AS a")
    assert shared.query("SELECT a FROM v2") == "1\n"
    assert run(shared, "SELECT a FROM v20", max_execution_time=20)[0] == 167
    shared.query("CREATE FUNCTION again AS () -> (SELECT a FROM format(CSV, 'b UInt8, a UInt8 DEFAULT again()', '1,'))")
    assert run(shared, "SELECT again()", max_execution_time=20)[0] in ENDS - {159}
    shared.query(f"CREATE FUNCTION deep AS x -> {nested('abs', 400, 'x')}")
    with pytest.raises(QueryError) as refused:
        shared.query(f"CREATE VIEW inlined AS SELECT {nested('deep', 400, '1')} AS a")
    assert refused.value.code in (167, 306)


def test_only_so_many_tables_stand_behind_each_other(shared):
    shared.query("CREATE TABLE b0 (k UInt8) ENGINE = Null")
    for i in range(101):
        shared.query(f"CREATE TABLE b{i + 1} (k UInt8) ENGINE = Buffer(default, b{i}, 1, 1, 1, 1, 1, 1, 1)")
    assert shared.query("SELECT count() FROM b100") == "0\n"
    assert run(shared, "SELECT count() FROM b101")[0] == 306


def test_a_join_gives_back_what_it_asked_for_its_pairs(shared):
    """A gigabyte of arrays passes."""
    arrays = "(SELECT number AS k, range(1000 + number) AS v FROM numbers(2)) b"
    sql = f"SELECT sum(v[n % 2 + 1]) FROM (SELECT number AS n, n % 2 AS k FROM numbers(130000)) a JOIN {arrays} USING k"
    assert shared.query(sql, max_memory_usage=100_000_000).strip() == "65000"


def test_sixteen_at_once(shared, capsys):
    kinds = [f"SELECT toString(number) AS s, count() FROM {BIG} GROUP BY s", f"SELECT number FROM {BIG} ORDER BY sipHash64(number)",
             f"SELECT groupArray(number) FROM {BIG}", "SELECT arrayMap(x -> toString(x + number), range(1000)) AS a FROM numbers(1000000) ORDER BY a",
             f"SELECT uniqExact(toString(number)) FROM {BIG}", "SELECT repeat('x', 1000000) FROM numbers(100000) FORMAT TSV"]
    # 16 clients and a server share two processors here: each waits for its turn.
    outcomes = {}
    with concurrent.futures.ThreadPoolExecutor(16) as pool:
        for code, took in pool.map(lambda sql: run(shared, sql), itertools.islice(itertools.cycle(kinds), 16)):
            outcomes[code] = outcomes.get(code, 0) + 1
            assert code in ENDS | {"done"}, code
            assert took < DEADLINE + 2 * GRACE, (code, took)
    assert shared.process.poll() is None, shared.tail()
    with capsys.disabled():
        print(f"\nhostile: 16 at once ended as {outcomes}; peak {shared.peak_mib()} MiB")


def test_small_queries_run_beside_long_evaluations(own, capsys):
    """Functions that take seconds for one row, more of them than the server has threads and places for: small queries run all
    the same, and KILL reaches those that wait for their turn."""
    # Beside what the other tests leave in the shared one, a query may end for want of memory before it is killed.
    server = own("--memory", f"{BUDGET_MIB}MiB").start()
    sql = "SELECT sum(editDistance(repeat('a', 50000 + number), repeat('b', 50000 + number))) FROM numbers(1000)"
    with concurrent.futures.ThreadPoolExecutor(20) as pool:
        long = [pool.submit(run, server, sql, max_execution_time=120, query_id=f"kill-long-{i}") for i in range(20)]
        running = "SELECT count() FROM system.processes WHERE query_id LIKE 'kill-long-%'"
        took = []
        try:
            until(lambda: server.query(running).strip() == "20", 10, "all run")
            for _ in range(20):
                began = time.monotonic()
                assert server.query("SELECT sum(number) FROM numbers(1000)").strip() == "499500"
                took.append(time.monotonic() - began)
            early = [f.result() for f in long if f.done()]
            assert not early, f"long ones ended (code, seconds) as {early}; a small one took up to {max(took):.1f} s"
        finally:
            killed = time.monotonic()
            server.query("KILL QUERY WHERE query_id LIKE 'kill-long-%'")
        assert {f.result()[0] for f in long} == {394}
        ended = time.monotonic() - killed
    until(lambda: idle(server), 10, "all threads of killed queries left")
    assert ended < 2 * GRACE, ended
    assert server.peak_mib() <= PEAK_MIB
    with capsys.disabled():
        print(f"\nhostile: beside 20 long evaluations a small query took {1000 * max(took):.0f} ms at most; killed, all ended after {ended:.1f} s")


def test_each_kind_is_killed(own, capsys):
    # Beside what the other tests leave in the shared one, a query may end for want of memory before it is killed.
    server = own("--memory", "2GiB").start()
    server.query("CREATE TABLE killed (n UInt64) ENGINE = MergeTree ORDER BY n")
    slowest = 0
    for at in range(0, len(ENDLESS), 5):
        names = list(ENDLESS)[at:at + 5]
        ends = {}

        def ask(name):
            ends[name] = (run(server, ENDLESS[name], max_execution_time=60, query_id=f"kill-{name}")[0], time.monotonic())

        threads = [threading.Thread(target=ask, args=(name,)) for name in names]
        [t.start() for t in threads]
        running = "SELECT count() FROM system.processes WHERE query_id LIKE 'kill-%'"
        until(lambda: server.query(running).strip() == str(len(names)), 10, f"{names} run")
        killed = time.monotonic()
        for name in names:
            server.query(f"KILL QUERY WHERE query_id = 'kill-{name}'")
        [t.join(60) for t in threads]
        for name in names:
            code, ended = ends[name]
            assert code == 394, (name, code)
            assert ended - killed < GRACE * 2, (name, ended - killed)
            slowest = max(slowest, ended - killed)
        # The threads that worked for them have left, too.
        until(lambda: idle(server), 10, "all threads of killed queries left")
    with capsys.disabled():
        print(f"\nhostile: {len(ENDLESS)} kinds of queries killed, the slowest ended {slowest:.1f} s after KILL QUERY")


def test_an_endless_insert_select_ends(own):
    """On a server of its own, whose peak is then that of this INSERT: the flushes of its narrow rows keep within the budget."""
    server = own("--memory", f"{BUDGET_MIB}MiB").start()
    server.query("CREATE TABLE endless (n UInt64, s String) ENGINE = MergeTree ORDER BY n")
    code, took = run(server, "INSERT INTO endless SELECT number, toString(number) FROM numbers(1000000000000)")
    # 252 and 241: it filled the memtables faster than they are flushed.
    assert code in (159, 241, 252) and took < DEADLINE + GRACE, (code, took)
    until(lambda: idle(server), 10, "the insert left")
    assert int(server.query("SELECT count() FROM endless")) > 0
    server.query("DROP TABLE endless")
    assert server.peak_mib() <= BUDGET_MIB


def test_clients_that_do_not_read(own, capsys):
    """Results for clients that stop reading: they hold little, and end when the client goes, or at the deadline.
    On a server of its own: what the tests above leave in memory for some seconds may have one of them refused."""
    server = own("--memory", f"{BUDGET_MIB}MiB").start()

    def stuck(**settings):
        sql = "SELECT repeat('x', 1000), number FROM numbers(1000000000) FORMAT TSV"
        client = socket.socket()
        client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        client.connect(("127.0.0.1", server.port("clickhouse-http")))
        client.sendall(f"POST /?{urllib.parse.urlencode(settings)} HTTP/1.1\r\nHost: x\r\nContent-Length: {len(sql)}\r\n\r\n{sql}".encode())
        return client

    def ended(name):
        """(code, seconds, most bytes) of each, once all 16 have."""
        sql = f"SELECT exception_code, query_duration_ms / 1000, memory_usage FROM system.query_log WHERE query_id LIKE '{name}-%' AND type != 'QueryStart'"
        with contextlib.closing(server.client()) as client:
            until(lambda: len(client.rows(sql)) == 16, what=f"the end of all that are {name}")
            return client.rows(sql)

    clients = [stuck(query_id=f"left-{i}") for i in range(16)]
    until(lambda: server.query("SELECT count() FROM system.processes WHERE query_id LIKE 'left-%'") == "16\n", what="all run")
    [client.close() for client in clients]
    assert {code for code, _, _ in ended("left")} <= {210, 394}
    clients = [stuck(query_id=f"late-{i}", max_execution_time=DEADLINE + 2) for i in range(16)]
    codes, seconds, held = zip(*ended("late"))
    assert set(codes) == {159} and max(seconds) < DEADLINE + 2 + GRACE, (codes, seconds)
    assert 0 < sum(held) < 16 * (32 << 20) and server.peak_mib() <= PEAK_MIB, held
    # Their connections are cut a little later, for they never read that their query has failed.
    for client in clients:
        client.settimeout(20)
        with contextlib.suppress(ConnectionResetError):
            while client.recv(1 << 20):
                pass
        client.close()
    with capsys.disabled():
        print(f"\nhostile: 16 clients that do not read held {sum(held) >> 20} MiB; peak {server.peak_mib()} MiB")


def test_the_process_kept_within_its_memory(shared):
    """Last: of all queries above."""
    assert shared.peak_mib() <= PEAK_MIB
    # Nothing that queries reserved is left behind.
    until(lambda: idle(shared), 10, "all queries left")


def test_spilling_on_a_full_disk_is_an_error_of_that_query(own, disk, capsys):
    """A sort that finds the disk full ends with 243 and leaves nothing; reads go on, and writes once there is room."""
    pid, folder = disk
    prefix = ["nsenter", "-t", str(pid), "-U", "-m", "--preserve-credentials", "--"]
    server = own("--memory", "256MiB", data=folder / "data", prefix=prefix).start()
    inside = pathlib.Path(f"/proc/{pid}/root{folder}")
    make_table(server)
    fill(inside / "filler", leave=40 << 20)
    sort = "SELECT number, randomPrintableASCII(300) AS s FROM numbers(100000000) ORDER BY s"
    code, took = run(server, sql=sort, max_execution_time=30, max_memory_usage=64_000_000)
    assert code == 243, (code, took)
    assert server.query("SELECT 1").strip() == "1" and server.process.poll() is None
    spilled = inside / "data" / "tmp" / "spill"
    until(lambda: not any(p.is_file() for p in spilled.rglob("*")), 10, "what was spilled is gone")
    (inside / "filler").unlink()
    until(lambda: Connection(server).send(Request("sql")) == 200, 10, "a write is taken")
    # What a crash leaves of spills goes at the next start. A sort keeps its files while nobody reads its rows.
    with contextlib.closing(server.client()) as client:
        client.send(sort.replace("100000000", "300000"), max_memory_usage=64_000_000)
        assert client.connection.sock.recv(12) == b"HTTP/1.1 200"
        server.kill()
    assert any(p.is_file() for p in spilled.rglob("*")), "the crash left its files"
    server.start()
    assert not any(p.is_file() for p in spilled.rglob("*")), "tmp/ is emptied at start"
    with capsys.disabled():
        print(f"\nhostile: a sort on a full disk ended with {code} after {took:.1f} s")


@pytest.mark.parametrize("rows", [80, 1])
def test_a_block_larger_than_memory_is_refused(own, rows):
    """One block of 320 MB: its sender is told 241 and the server lives, within its memory."""
    server = own("--memory", "256MiB").start()
    server.query("CREATE TABLE t (s String) ENGINE = MergeTree ORDER BY tuple()")
    for compression in (False, "lz4"):
        client = Client("127.0.0.1", server.port("clickhouse-native"), compression=compression)
        with pytest.raises(errors.ServerException) as refused:
            client.execute("INSERT INTO t VALUES", [["x" * (320_000_000 // rows)]] * rows)
        assert refused.value.code == 241, refused.value
        client.disconnect()
    assert server.peak_mib() <= 256 * 11 // 10
    assert server.query("SELECT count() FROM t") == "0\n"
