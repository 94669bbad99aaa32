"""`file` and `input` of more rows than their query has memory for."""
import contextlib
import gzip
import http.client
import re
import random
import socket
import urllib.parse
import zlib

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from lib.server import QueryError
from lib.wait import until
from test_files import given, refused

ROWS = 130_000
WIDE = f"SELECT number AS n, repeat('x', 1000) || toString(n) AS s FROM numbers({ROWS})"
SUMS = "count(), sum(n), countIf(s = repeat('x', 1000) || toString(n))"
ALL = [[ROWS, ROWS * (ROWS - 1) // 2, ROWS]]
LITTLE = {"max_memory_usage": 120_000_000}
INPUT = "input('n UInt64, s String')"


def lines(rows):
    return b"".join(b"%d\t%s%d\n" % (n, b"x" * 1000, n) for n in range(rows))


@pytest.mark.parametrize("name, fmt", [
    ("a.gz", "CSVWithNames"), ("a.zst", "JSONEachRow"), ("a.snappy", "TSKV"), ("a.lz4", "Native"), ("a", "Parquet"), ("b", "TSVWithNames"),
])
def test_a_large_file_is_read_back(db, server, name, fmt):
    path = f"{db.database}/{name}"
    db.query(f"INSERT INTO FUNCTION file('{path}', {fmt}) {WIDE}")
    assert db.rows(f"SELECT {SUMS}, countIf(n = _row_number) FROM file('{path}', {fmt})", **LITTLE) == [[*ALL[0], ROWS]]
    assert db.rows(f"SELECT n FROM file('{path}') LIMIT 2", **LITTLE) == [[0], [1]]
    (server.data / "user_files" / path).unlink()


def test_large_files_have_their_folders_defaults_and_names(db):
    for day in (1, 2):
        db.query(f"INSERT INTO FUNCTION file('{db.database}/day={day}/a.jsonl.zst') {WIDE} LIMIT 20000")
    files = f"file('{db.database}/*/a.jsonl.zst', auto, 'n UInt64, s String, twice UInt64 DEFAULT 2 * n')"
    assert db.rows(f"SELECT day, _file, max(twice), max(_row_number) FROM {files} GROUP BY ALL ORDER BY ALL") == [
        [day, "a.jsonl.zst", 39998, 19999] for day in (1, 2)]
    assert db.one(f"SELECT count() FROM {files} AS a JOIN {files} AS b USING (n)") == 80000


def test_a_wrong_row_of_a_large_file_is_found_when_it_is_read(db, server):
    file = given(server, "late.tsv", b"1000000\n" * 3_000_000 + b"x\n")
    assert db.one(f"SELECT n FROM {file} LIMIT 1") == 1000000
    with pytest.raises(QueryError, match="at row 3000001.*late.tsv"):
        db.query(f"SELECT sum(n) FROM {file}")


@pytest.mark.parametrize("anew", [0, 1])
def test_a_statement_reads_the_file_that_it_writes_as_it_was(db, server, anew):
    file = given(server, f"own{anew}.tsv", b"1000000\n" * 2_200_000)
    (server.data / "user_files" / f"link{anew}.tsv").symlink_to(f"own{anew}.tsv")
    db.query(f"INSERT INTO FUNCTION {file} SELECT * FROM {file.replace('own', 'link')}", engine_file_truncate_on_insert=anew)
    assert db.one(f"SELECT count() FROM {file}") == 2_200_000 * (2 - anew)


@pytest.fixture
def table(db):
    db.query("CREATE OR REPLACE TABLE t (n UInt64, s String) ORDER BY n")


def test_much_input_is_stored(db, table):
    db.query(f"INSERT INTO t SELECT * FROM {INPUT} FORMAT TSV", lines(ROWS), **LITTLE)
    assert db.rows(f"SELECT {SUMS} FROM t") == ALL


@pytest.mark.parametrize("query, stored", [
    (f"SELECT * FROM {INPUT} LIMIT 3", 3), (f"SELECT * FROM {INPUT} WHERE 0", 0), (f"SELECT count(), '' FROM {INPUT}", 1),
])
def test_a_query_may_give_little_of_much_input(db, table, query, stored):
    db.query(f"INSERT INTO t {query} FORMAT TSV", lines(70_000))
    assert db.one("SELECT count() FROM t") == stored


def test_errors_of_much_input_are_told(db, table):
    data = lines(40_000)
    assert refused(db, f"INSERT INTO t SELECT max(throwIf(n = 39000)), '' FROM {INPUT} FORMAT TSV", body=data) == 395
    assert refused(db, f"INSERT INTO t SELECT count(), '' FROM {INPUT} FORMAT TSV", body=data + b"x\n") == 27
    assert db.one("SELECT count() FROM t") == 0


def test_input_that_fails_tells_all_that_it_has_stored(db, server, table):
    with pytest.raises(QueryError) as failure:
        db.query(f"INSERT INTO t SELECT * FROM {INPUT} FORMAT TSV", lines(33_000) + b"x\n")
    told = re.search(r"(\d+) rows of this INSERT were stored before", failure.value.body)
    until(server.is_idle, limit=30, what="the end of all writes")
    assert (failure.value.code, db.one("SELECT count() FROM t")) == (27, int(told[1]) if told else 0)


def test_input_that_is_cut_off_has_no_end(db, server, table):
    query = urllib.parse.quote(f"INSERT INTO {db.database}.t SELECT count(), '' FROM {INPUT} FORMAT TSV")
    running = "SELECT max(read_rows) FROM system.processes WHERE query_id = 'cut'"
    with socket.create_connection(("127.0.0.1", server.port("clickhouse-http"))) as peer:
        peer.sendall(f"POST /?query_id=cut&query={query} HTTP/1.1\r\nHost: x\r\nContent-Length: 90000000\r\n\r\n".encode() + lines(40_000))
        until(lambda: db.one(running) > 0, limit=30, what="the query to read")
    until(lambda: db.one(running) == 0 and server.is_idle(), limit=30, what="the end of the query")
    assert db.one("SELECT count() FROM t") == 0


def test_a_join_keeps_a_file_that_is_its_smaller_side(db, server):
    file = given(server, "ids.tsv", b"1000000\n" * 600_000)
    assert db.one(f"SELECT count() FROM {file} AS f JOIN numbers(10000000) AS t ON f.n = t.number", **LITTLE) == 600_000


def test_a_correlated_subquery_sees_the_rows_that_its_query_sees(db, server, table):
    below = "(SELECT count() FROM numbers(3) WHERE number < r)"
    file = given(server, "drawn.tsv", b"\\N\n" * 600_000).replace("n UInt64", "r UInt64 DEFAULT rand64() % 3 + 1")
    assert db.one(f"SELECT countIf(r = found) FROM (SELECT r, {below} AS found FROM {file})") == 600_000
    db.query(f"INSERT INTO t SELECT {below}, '' FROM input('r UInt8, s String') FORMAT TSV", (b"2\t" + b"x" * 1000 + b"\n") * 40_000)
    assert db.one("SELECT sum(n) FROM t") == 80_000


def test_the_checksum_behind_a_document_is_looked_at(db, server):
    data = gzip.compress(b'{"meta": [{"name": "n", "type": "UInt64"}], "data": [{"n": 1}], "more": "%s"}' % (b" " * 1_000_000))
    assert db.one(f"SELECT n FROM {given(server, 'whole.gz', data).replace('TSV', 'JSON')}") == 1
    assert refused(db, f"SELECT n FROM {given(server, 'short.gz', data[:-8]).replace('TSV', 'JSON')}") == 271


def test_a_file_that_is_written_anew_while_it_is_read_is_an_error(db, server):
    data = lines(100_000)
    file = given(server, "anew.tsv", data).replace("n UInt64", "n UInt64, s String")
    with contextlib.closing(server.client()) as reader:
        reader.send(f"SELECT * FROM {file}")
        response = reader.connection.getresponse()
        response.read(1000)
        given(server, "anew.tsv", data.replace(b"x", b"y"))
        try:
            rest = response.read()
        except http.client.IncompleteRead as cut:
            rest = cut.partial
    assert b"written anew while it was read" in rest and b"yyy" not in rest


@pytest.mark.parametrize("compression", ["none", "zstd"])
def test_parquet_is_read_by_row_groups_and_columns(db, server, compression):
    path, rows = server.data / "user_files" / f"groups.{compression}.parquet", 150_000
    texts = pa.Array.from_buffers(pa.binary(1000), rows, [None, pa.py_buffer(random.randbytes(1000 * rows))]).cast(pa.binary())
    path.parent.mkdir(exist_ok=True)
    pq.write_table(pa.table({"s": texts, "n": pa.array(range(rows))}), path, row_group_size=5000, compression=compression, use_dictionary=False)
    file, checksum = f"file('{path.name}')", sum(zlib.crc32(text) for text in texts.to_pylist())
    assert db.rows(f"SELECT sum(CRC32(s)), countIf(n = _row_number) FROM {file}", **LITTLE) == [[checksum, rows]]
    assert db.rows(f"SELECT count(), any(_file) FROM {file}", **LITTLE) == [[rows, path.name]]
    # The first page of `s`.
    with open(path, "r+b") as damaged:
        damaged.seek(4)
        damaged.write(b"\xff" * 20)
    assert db.one(f"SELECT max(n) FROM {file}", max_memory_usage=20_000_000) == rows - 1
    assert refused(db, f"SELECT max(s) FROM {file}") == 117
    path.unlink()


def test_a_row_group_of_parquet_is_read_when_its_turn_comes(db, server):
    path, rows = server.data / "user_files" / "late.parquet", 100_000
    texts = pa.Array.from_buffers(pa.binary(1000), rows, [None, pa.py_buffer(random.randbytes(1000 * rows))]).cast(pa.binary())
    path.parent.mkdir(exist_ok=True)
    pq.write_table(pa.table({"s": texts}), path, row_group_size=2000, use_dictionary=False, write_page_checksum=True)
    with open(path, "r+b") as damaged:
        damaged.seek(pq.read_metadata(path).row_group(49).column(0).data_page_offset + 100_000)
        damaged.write(b"\xff" * 20)
    assert db.one(f"SELECT CRC32(s) FROM file('{path.name}') LIMIT 1") == zlib.crc32(texts[0].as_py())
    assert refused(db, f"SELECT max(s) FROM file('{path.name}')") == 117
    path.unlink()


def test_row_groups_of_parquet_of_any_sizes(db, server):
    path, first = server.data / "user_files" / "uneven.parquet", 0
    path.parent.mkdir(exist_ok=True)
    schema = pa.schema({"n": pa.int64(), "a": pa.list_(pa.int64())})
    with pq.ParquetWriter(path, schema) as writer:
        for rows in [0, 70_000, 0, *[1, 0, 30] * 100, 70_000, 5, 0]:
            numbers = range(first, first := first + rows)
            writer.write_table(pa.table([numbers, [[n] * (n % 3) for n in numbers]], schema=schema))
    sums = "count(), countIf(n = _row_number AND arraySum(a) = n * (n % 3))"
    assert db.rows(f"SELECT {sums} FROM file('{path.name}', Parquet, 'n Int64, a Array(Int64)')") == [[first, first]]
    path.unlink()
