"""`ollystack sql`, `check` and `wal inspect` as a person uses them."""
import contextlib
import subprocess

import pytest

from lib.load import Load, make_table
from lib.server import QueryError, binary
from lib.wait import until


def run(*arguments, stdin=None):
    return subprocess.run([str(binary()), *map(str, arguments)], input=stdin, capture_output=True, text=True, timeout=120)


def sql(server, *arguments, stdin=None):
    return run("sql", "--server", server.address["clickhouse-http"], *arguments, stdin=stdin)


def test_sql_in_one_shot(server):
    done = sql(server, "SELECT number, number * 2 FROM numbers(3)")
    assert (done.returncode, done.stdout) == (0, "0\t0\n1\t2\n2\t4\n"), done.stderr
    done = sql(server, "--format", "JSONEachRow", "SELECT 1 AS a, 'x' AS b")
    assert done.stdout == '{"a":1,"b":"x"}\n'


def test_sql_from_standard_input(server):
    done = sql(server, stdin="SELECT 1;\nSELECT 'two';\n")
    assert (done.returncode, done.stdout) == (0, "1\ntwo\n"), done.stderr


def test_sql_takes_piped_rows_or_says_why_not(server, db):
    db.query("CREATE TABLE t (a UInt32, s String) ENGINE = MergeTree ORDER BY a")
    for script in ("INSERT INTO t FORMAT CSV SETTINGS format_csv_delimiter = ';'; SELECT count() FROM t",
                   "SET format_csv_delimiter = ';'; TRUNCATE t; INSERT INTO t FORMAT CSV; SELECT count() FROM t"):
        done = sql(server, "--database", db.database, script, stdin="1;x\n2;y\n")
        assert (done.returncode, done.stdout) == (0, "2\n"), done.stderr
    done = sql(server, "--database", db.database, "INSERT INTO t", stdin="3,z\n")
    assert done.returncode != 0 and "Code: 62" in done.stderr and "FORMAT" in done.stderr, done.stderr


def test_sql_has_the_database_of_its_session(server, db):
    for change in (f"SET param_db = '{db.database}'; USE {{db:Identifier}}", f"SET database = '{db.database}'", f"USE {db.database}"):
        done = sql(server, f"{change}; SELECT currentDatabase() AS d\\G")
        assert done.returncode == 0 and done.stdout.endswith(f"d: {db.database}\n"), (change, done.stdout, done.stderr)


def test_sql_leaves_no_session(server):
    query_id = sql(server, "CREATE TEMPORARY TABLE t (k UInt8); SELECT queryID()").stdout
    with pytest.raises(QueryError) as refused:
        server.query("SELECT * FROM t", session_id=query_id.rsplit("-", 1)[0], session_check=1)
    assert refused.value.code == 372


def test_sql_does_not_go_on_in_another_session(server, db):
    db.query("CREATE TABLE t ENGINE = Memory AS SELECT 1 AS k")
    script = f"SET readonly = 1; SELECT queryID(); SELECT number FROM numbers(30000); TRUNCATE TABLE {db.database}.t"
    command = [str(binary()), "sql", "--server", server.address["clickhouse-http"], script]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as client:
        session = client.stdout.readline().rsplit("-", 1)[0]
        # The numbers are more than a pipe holds: the client waits with them, and its session is free.
        client.stdout.readline()

        def is_closed():
            with contextlib.suppress(QueryError):
                return server.query("SELECT 1", session_id=session, session_check=1, close_session=1)

        until(is_closed, what="the end of the session")
        _, error = client.communicate()
    assert client.returncode != 0 and "did not run" in error, error
    assert db.one("SELECT count() FROM t") == 1


@pytest.mark.parametrize("script", [
    "SET http_write_exception_in_output_format = 1; SELECT throwIf(number = 400000) FROM numbers(500000) FORMAT JSONEachRow",
    "SET send_progress_in_http_headers = 1, http_headers_progress_interval_ms = 10, max_block_size = 1; SELECT sum(sleep(0.05) + throwIf(number = 5)) FROM numbers(9)",
    "SELECT 1; /* SELECT 2",
])
def test_sql_fails_where_a_statement_does(server, script):
    done = sql(server, script)
    assert done.returncode != 0 and "Code: " in done.stderr, done.stderr


def test_sql_says_that_a_closed_output_kept_statements_from_running(server):
    command = [str(binary()), "sql", "--server", server.address["clickhouse-http"], "SELECT number FROM numbers(3000000); SELECT 2"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as client:
        client.stdout.close()
        assert "1 of the statements did not run" in client.stderr.read()
    assert client.returncode != 0


def test_sql_takes_the_address_as_a_url_too(server):
    address = server.address["clickhouse-http"]
    for given in (f"http://{address}", f"http://{address}/"):
        done = run("sql", "--server", given, "SELECT 1")
        assert (done.returncode, done.stdout) == (0, "1\n"), done.stderr
    for given, told in (("https://127.0.0.1:8123", "TLS is not supported"), ("http://a:b@127.0.0.1:8123", "--user"), ("http://", "HOST:PORT")):
        done = run("sql", "--server", given, "SELECT 1")
        assert done.returncode != 0 and told in done.stderr, (given, done.stderr)


def test_sql_errors_go_to_standard_error(server):
    done = sql(server, "SELECT nothing")
    assert done.returncode != 0 and "Code: 47" in done.stderr and done.stdout == ""


def test_sql_tells_an_error_in_the_middle_of_a_result(server):
    done = sql(server, "SELECT throwIf(number = 3000000, 'enough'), number FROM numbers(5000000)")
    assert done.returncode != 0 and "Code: 395" in done.stderr and "enough" in done.stderr, done.stderr
    assert done.stdout.startswith("0\t0\n0\t1\n") and "exception" not in done.stdout, done.stdout[-300:]


def test_check_and_inspect_a_stopped_node(own):
    server = own("--memory", "256MiB").start()
    make_table(server)
    load = Load(server)
    load.start()
    load.wait_for(30_000)
    load.join()
    assert server.stop() == 0, server.tail()
    done = run("check", server.data)
    assert done.returncode == 0, done.stdout + done.stderr
    done = run("wal", "inspect", server.data)
    assert done.returncode == 0 and done.stdout.count("\n") > 3, done.stdout + done.stderr
    # One flipped bit in the middle of each part file is found, and the file is named.
    parts = [p for p in server.data.rglob("parts/*") if p.is_file() and p.stat().st_size > 1000]
    for part in parts[:5]:
        bytes_ = bytearray(part.read_bytes())
        bytes_[len(bytes_) // 2] ^= 4
        part.write_bytes(bytes_)
        done = run("check", server.data)
        assert done.returncode != 0 and part.name in done.stdout + done.stderr, done.stdout + done.stderr
        bytes_[len(bytes_) // 2] ^= 4
        part.write_bytes(bytes_)
    assert run("check", server.data).returncode == 0
