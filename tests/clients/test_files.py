"""The table function `file`: files below `user_files` in the data folder are written, described and read."""
import lzma
import socket
import time
import urllib.parse
import zlib
from concurrent.futures import ThreadPoolExecutor

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from lib.server import QueryError

ROWS = "SELECT number AS n, concat('é', toString(number)) AS s, if(number % 2, NULL, number / 4) AS f FROM numbers(5)"
SEEN = [[0, "é0", 0], [1, "é1", None], [2, "é2", 0.5], [3, "é3", None], [4, "é4", 1]]


def refused(db, sql, **settings):
    with pytest.raises(QueryError) as error:
        db.query(sql, **settings)
    return error.value.code


@pytest.mark.parametrize("name", ["a.csv.gz", "a.tsv.zst", "a.jsonl", "a.parquet", "a.arrow", "a.native"])
def test_what_was_written_is_read_back(db, name):
    path = f"back/{db.database}/{name}"
    formats = {"a.csv.gz": "CSVWithNames", "a.tsv.zst": "TSVWithNames"}
    fmt = formats.get(name, "auto")
    db.query(f"INSERT INTO FUNCTION file('{path}', '{fmt}', 'n UInt64, s String, f Nullable(Float64)') {ROWS}")
    assert db.rows(f"SELECT * FROM file('{path}', '{fmt}') ORDER BY n") == SEEN
    assert [row[0] for row in db.rows(f"DESC file('{path}', '{fmt}')")] == ["n", "s", "f"]
    assert db.rows(f"SELECT _file, count() FROM file('{path}', '{fmt}', 'n UInt64, s String, f Nullable(Float64)') GROUP BY _file") == [[name, 5]]
    assert db.rows(f"SELECT _row_number FROM file('{path}', '{fmt}') WHERE n > 2 ORDER BY n") == [[3], [4]]


@pytest.mark.parametrize("fmt", ["Parquet", "Arrow", "ArrowStream", "Avro", "Native", "BSONEachRow", "TSVWithNames"])
def test_a_name_without_an_ending_is_read_by_what_the_file_holds(db, fmt):
    path = f"bare/{db.database}/{fmt}"
    db.query(f"INSERT INTO FUNCTION file('{path}', {fmt}) {ROWS}")
    assert db.rows(f"SELECT * FROM file('{path}') ORDER BY n") == SEEN
    assert refused(db, f"INSERT INTO FUNCTION file('{path}') {ROWS}") == 715


def test_avro_has_wide_decimals_and_empty_arrays(db):
    db.query(f"INSERT INTO FUNCTION file('{db.database}/wide.avro') SELECT toDecimal256(-1.5, 3) AS d, [] AS a, 7 AS n")
    assert db.rows(f"SELECT toString(d), toTypeName(d), a, n FROM file('{db.database}/wide.avro')") == [["-1.5", "Decimal(76, 3)", [], 7]]


@pytest.mark.parametrize("fmt, data, select, stored", [
    ("JSONEachRow", '{"a":1,"s":1.10}', "*", ["1.10", 1]), ("JSONEachRow", '{"s":1.10}', "*", ["1.10", 7]), ("JSONEachRow", '{"x":1,"y":2}', "*", ["", 7]),
    ("CSV", "1.10,2", "*", ["1.10", 2]), ("JSONEachRow", '{"y":1,"x":1.10}', "x, y", ["1.10", 1])])
def test_a_file_is_read_as_the_columns_that_it_fills(db, fmt, data, select, stored):
    """As chDB 26.9 stores them."""
    db.query("CREATE OR REPLACE TABLE filled (s String, a Int32 DEFAULT 7) ENGINE = Memory")
    db.query(f"INSERT INTO FUNCTION file('filled.raw', 'RawBLOB') SELECT '{data}'", engine_file_truncate_on_insert=1)
    db.query(f"INSERT INTO filled SELECT {select} FROM file('filled.raw', {fmt})")
    assert db.rows("SELECT * FROM filled") == [stored]


@pytest.mark.parametrize("rest, stored", [
    ("", [[1, 7, [1], 2], [2, None, [2], 3], [3, 1, [], 0]]), ("WHERE d = 2", [[1, 7, [1], 2]]),
    ("SETTINGS input_format_defaults_for_omitted_fields = 0", [[1, None, [], 0], [2, None, [], 0], [3, 1, [], 0]])])
def test_what_a_file_lacks_is_the_default_of_its_column(db, rest, stored):
    """As chDB 26.9 stores them."""
    db.query("CREATE OR REPLACE TABLE filled (k UInt8, n Nullable(UInt8) DEFAULT 7, a Array(UInt8) DEFAULT [k], d UInt8 DEFAULT k + 1) ENGINE = Memory")
    data = '{"k":1} {"k":2,"n":null,"a":null,"d":null} {"k":3,"n":1,"a":[],"d":0}'
    db.query(f"INSERT INTO FUNCTION file('lacking.raw', 'RawBLOB') SELECT '{data}'", engine_file_truncate_on_insert=1)
    db.query(f"INSERT INTO filled SELECT * FROM file('lacking.raw', JSONEachRow) {rest}")
    assert db.rows("SELECT * FROM filled ORDER BY k") == stored


@pytest.mark.parametrize("column, given", [("n", 2), ("a", [2]), ("d", 2)])
def test_a_default_that_reads_what_a_file_does_not_fill_fails_once_it_is_needed(db, column, given):
    """chDB 26.9 stores the first row too, and refuses the second (47)."""
    db.query("CREATE OR REPLACE TABLE filled (k UInt8, b UInt8 DEFAULT 5, n Nullable(UInt8) DEFAULT b, a Array(UInt8) DEFAULT [b], d UInt8 DEFAULT b) ENGINE = Memory")
    write = "INSERT INTO FUNCTION file('lacking.raw', 'RawBLOB') SELECT '%s'"
    insert = f"INSERT INTO filled (k, {column}) SELECT * FROM file('lacking.raw', JSONEachRow)"
    db.query(write % '{"k":1,"n":2,"a":[2],"d":2}', engine_file_truncate_on_insert=1)
    db.query(insert)
    db.query(write % '{"k":2}', engine_file_truncate_on_insert=1)
    with pytest.raises(QueryError) as error:
        db.query(insert)
    assert f"lacks a value for {column}" in error.value.body
    assert db.rows(f"SELECT k, {column} FROM filled") == [[1, given]]


def test_a_default_reads_the_fields_of_a_file_by_their_names(db):
    """As chDB 26.9 does, whichever columns they fill."""
    db.query("CREATE OR REPLACE TABLE filled (a UInt8, b UInt8, c UInt8 DEFAULT a * 10 + b) ENGINE = Memory")
    db.query("""INSERT INTO FUNCTION file('lacking.raw', 'RawBLOB') SELECT '{"a":1,"b":2}'""", engine_file_truncate_on_insert=1)
    db.query("INSERT INTO filled (b, a, c) SELECT a, b, c FROM file('lacking.raw', JSONEachRow)")
    assert db.rows("SELECT * FROM filled") == [[2, 1, 12]]


@pytest.mark.parametrize("row, ty, wanted", [({"i": {"u": b"0123456789abcdef"}}, "UUID", "30313233-3435-3637-3839-616263646566"),
                                             ([{"i": {"u": b"0123456789abcdef"}}], "Array(UUID)", ["30313233-3435-3637-3839-616263646566"])])
def test_a_field_of_a_field_is_read_as_its_column_wants_it(db, row, ty, wanted):
    struct, data = pa.struct([("i", pa.struct([("u", pa.binary(16))]))]), pa.BufferOutputStream()
    pq.write_table(pa.table({"c": pa.array([row], pa.list_(struct) if isinstance(row, list) else struct)}), data)
    assert db.rows(f"SELECT * FROM format(Parquet, '`c.i.u` {ty}', unhex('{data.getvalue().to_pybytes().hex()}'))") == [[wanted]]


def test_a_text_of_bson_is_read_as_one_whatever_its_length(db):
    assert db.rows(r"SELECT * FROM format(BSONEachRow, 'x IPv6', '\x1d\0\0\0\x02x\0\x11\0\0\02001:db8::ff00:1\0\0')") == [["2001:db8::ff00:1"]]


def test_the_insert_says_before_its_query_whether_a_file_is_emptied(db):
    """As chDB 26.9 answers."""
    file, setting = f"file('{db.database}/kept.tsv', 'TSV', 'x UInt8')", "SETTINGS engine_file_truncate_on_insert ="
    db.query(f"INSERT INTO FUNCTION {file} VALUES (1)")
    db.query(f"INSERT INTO FUNCTION {file} {setting} 0 SELECT 2 {setting} 1")
    assert db.rows(f"SELECT x FROM {file} ORDER BY x") == [[1], [2]]
    db.query(f"INSERT INTO FUNCTION {file} {setting} 1 SELECT 3 {setting} 0")
    assert db.rows(f"SELECT x FROM {file}") == [[3]]
    db.query(f"INSERT INTO FUNCTION {file} SELECT 4 {setting} 1")
    assert db.rows(f"SELECT x FROM {file}") == [[4]]


def test_a_pattern_reads_many_files(db):
    for number in range(3):
        db.query(f"INSERT INTO FUNCTION file('many_{number}.csv', 'CSV', 'x UInt8') VALUES ({number}), ({number + 10})", engine_file_truncate_on_insert=1)
    assert db.rows("SELECT _file, sum(x) FROM file('many_{0..1}.csv', 'CSV', 'x UInt8') GROUP BY _file ORDER BY _file") == [["many_0.csv", 10], ["many_1.csv", 12]]
    assert db.one("SELECT sum(x) FROM file('many_*.csv', 'CSV', 'x UInt8')") == 36


@pytest.mark.parametrize("pattern", ["*.csv", "?.csv", "{1,2}.csv"])
def test_a_pattern_is_not_written(db, pattern):
    def file(name):
        return f"file('{db.database}/{name}', 'CSV', 'x UInt8')"
    for number in (1, 2):
        db.query(f"INSERT INTO FUNCTION {file(f'{number}.csv')} VALUES ({number})", engine_file_truncate_on_insert=1)
    assert refused(db, f"INSERT INTO FUNCTION {file(pattern)} VALUES (9)", engine_file_truncate_on_insert=1) == 291
    assert db.rows(f"SELECT x FROM {file('*')} ORDER BY x") == [[1], [2]]


@pytest.mark.parametrize("name", ["logs.zip::a.csv", "*.tar.gz :: *.csv"])
def test_a_file_in_an_archive_is_neither_taken_for_none_nor_written_beside_it(db, name):
    for sql in (f"SELECT * FROM file('{name}', CSV, 'n UInt8')", f"INSERT INTO FUNCTION file('{name}', CSV, 'n UInt8') SELECT 1"):
        assert refused(db, sql) == 48


@pytest.mark.parametrize("name, allowed", [("colons::a.csv", 1), ("colons.zip::a.csv", 0)])
def test_other_names_may_have_two_colons(db, name, allowed):
    file = f"file('{db.database}/{name}', CSV, 'n UInt8')"
    db.query(f"INSERT INTO FUNCTION {file} SELECT 1", allow_archive_path_syntax=allowed)
    assert db.rows(f"SELECT * FROM {file}", allow_archive_path_syntax=allowed) == [[1]]


def test_patterns_as_people_write_them(db, server):
    """As chDB 26.9 answers."""
    top = db.database
    for name in ("app.log", "app.log.2.gz", "old/app.log.3.zst"):
        db.query(f"INSERT INTO FUNCTION file('{top}/{name}', 'TSV', 'line String') VALUES ('ERROR')")
    whole = f"{server.data.resolve()}/user_files/{top}"
    for pattern, found in ((f"{top}/app.log*", 2), (f"./{top}/*", 2), (f"{whole}/*", 2), (f"{top}//*", 2), (f"{top}/**", 3), (f"{top}/*/./*", 1), (f"{top}/none*", 0)):
        assert db.rows(f"SELECT count(), countIf(line = 'ERROR' AND _path LIKE '{whole}/%' || _file) FROM file('{pattern}', LineAsString, 'line String', '')") == [[found, found]], pattern


def test_folders_of_numbers_with_zeros_before_them(db):
    for month in ("01", "10"):
        db.query(f"INSERT INTO FUNCTION file('{db.database}/month={month}/f.csv', 'CSV', 'x UInt8') VALUES (1)")
    assert db.rows(f"SELECT month FROM file('{db.database}/*/f.csv') ORDER BY month") == [[1], [10]]


@pytest.mark.parametrize("value, column", [("abc", "Nullable(Int64)"), ("300", "UInt8"), ("2024-01-02%2003%3A00%3A00", "Nullable(DateTime64(6))")])
def test_a_folder_that_is_no_value_of_its_column(db, value, column):
    db.query(f"INSERT INTO FUNCTION file('{db.database}/k={value}/f.csv', 'CSV', 'x UInt8') VALUES (1)")
    assert refused(db, f"SELECT k FROM file('{db.database}/*/f.csv', 'CSV', 'x UInt8, k {column}')") == 53


def test_folders_of_partitions_are_columns(db):
    """As chDB 26.9 answers."""
    for folders, row in [("k=7/day=2020-01-01/s=a", "(1)"), ("k=8/day=2020-01-02/s=b", "(2)"), ("other/x/y", "(3)")]:
        db.query(f"INSERT INTO FUNCTION file('{db.database}/{folders}/f.csv', 'CSV', 'x UInt8') VALUES {row}")
    path = f"{db.database}/k=*/*/*/f.csv"
    assert [row[:2] for row in db.rows(f"DESC file('{path}')")] == [["c1", "Nullable(Int64)"], ["day", "Date"], ["k", "Int64"], ["s", "LowCardinality(String)"]]
    assert db.rows(f"SELECT * FROM file('{path}') ORDER BY k") == [[1, "2020-01-01", 7, "a"], [2, "2020-01-02", 8, "b"]]
    assert db.rows(f"SELECT k, x FROM file('{path}', 'CSV', 'k String, x UInt8') ORDER BY k") == [["7", 1], ["8", 2]]
    assert db.rows(f"SELECT * FROM file('{path}') ORDER BY c1 SETTINGS use_hive_partitioning = 0") == [[1], [2]]
    assert refused(db, f"SELECT * FROM file('{db.database}/*/*/*/f.csv')") == 117


def test_a_file_is_not_written_twice_unless_told(db):
    first = "INSERT INTO FUNCTION file('twice.parquet', 'Parquet', 'x UInt8') VALUES (1)"
    db.query(first, engine_file_truncate_on_insert=1)
    assert refused(db, first) == 641
    db.query(first.replace("(1)", "(2)"), engine_file_truncate_on_insert=1)
    assert db.rows("SELECT * FROM file('twice.parquet')") == [[2]]


@pytest.mark.parametrize("name, appends", [("parquet", False), ("json", False), ("ArrowStream", False), ("JSONObjectEachRow", False), ("JSONLines", True), ("JSONColumns", True), ("csv", True)])
def test_rows_are_appended_only_where_they_can_be_read_again(db, name, appends):
    file = f"file('appended-{name}', '{name}', 'x UInt8')"
    db.query(f"INSERT INTO FUNCTION {file} VALUES (1)", engine_file_truncate_on_insert=1)
    second = f"INSERT INTO FUNCTION {file} VALUES (2)"
    assert db.query(second) == "" if appends else refused(db, second) == 641
    assert db.rows(f"SELECT x FROM {file}") == [[1], [2]][:1 + appends]


def test_no_file_outside_of_the_folder(db, server):
    for path in ("../config", "/etc/passwd", "x/../../meta"):
        assert refused(db, f"SELECT * FROM file('{path}', 'LineAsString')") == 291, path
        assert refused(db, f"SELECT file('{path}')") == 291, path
    for pattern in ("../*", "/etc/{passwd,group}", "../{a,*}/*"):
        assert refused(db, f"SELECT * FROM file('{pattern}', 'LineAsString')") == 291, pattern
    assert refused(db, "INSERT INTO FUNCTION file('../escaped', 'CSV', 'x UInt8') VALUES (1)") == 291
    assert refused(db, "SELECT * FROM file('nothing.csv', 'CSV', 'x UInt8')") == 107


def test_links_lead_to_no_file_outside(db, server, tmp_path):
    db.query("INSERT INTO FUNCTION file('beside.csv', 'CSV', 'x UInt8') VALUES (1)", engine_file_truncate_on_insert=1)
    link = server.data / "user_files" / "elsewhere"
    link.symlink_to(tmp_path)
    try:
        for name in ("elsewhere/a.csv", "elsewhere/new/newer/a.csv"):
            assert refused(db, f"INSERT INTO FUNCTION file('{name}', 'CSV', 'x UInt8') VALUES (1)") == 291, name
        assert not list(tmp_path.iterdir())
    finally:
        link.unlink()


def test_the_folder_may_be_a_link_and_links_back_are_not_followed_round(own, tmp_path):
    server = own().start()
    volume = tmp_path / "volume"
    volume.mkdir()
    (volume / "a.csv").write_text("1\n")
    (volume / "again").symlink_to(".")
    (server.data / "user_files").symlink_to(volume)
    assert server.query("SELECT * FROM file('**/*.csv')") == "1\n"


def test_many_wildcards_for_folders_do_not_multiply_the_search(db):
    db.query(f"INSERT INTO FUNCTION file('deep/{'d/' * 20}x.csv', CSV) SELECT 1")
    for folders, rows in (("**/" * 80_000, 1), ("**/d/" * 10, 1), ("**/*/" * 20, 1), ("**/d/" * 21, 0)):
        assert db.one(f"SELECT count() FROM file('deep/{folders}x.csv', CSV, 'n UInt8')", max_execution_time=60) == rows


def given(server, name, data):
    """`file` of a column of numbers that somebody has put there."""
    (server.data / "user_files").mkdir(exist_ok=True)
    (server.data / "user_files" / name).write_bytes(data)
    return f"file('{name}', TSV, 'n UInt64')"


@pytest.mark.parametrize("ending", ["gz", "deflate", "zst", "xz", "lz4", "bz2", "snappy"])
def test_rows_follow_others_in_a_compressed_file(db, server, ending):
    file = given(server, f"follow.{ending}", b"")
    assert db.one(f"SELECT count() FROM {file}") == 0
    for n in (1, 2):
        db.query(f"INSERT INTO FUNCTION {file} VALUES ({n})")
    assert db.rows(f"SELECT n FROM {file} ORDER BY n") == [[1], [2]]
    data = (server.data / "user_files" / f"follow.{ending}").read_bytes()
    assert refused(db, f"SELECT * FROM {given(server, f'cut.{ending}', data + data[:4])}") == 271


def test_snappy_is_in_hadoops_blocks_unless_the_file_is_framed(db, server):
    block = lambda text: b"\0\0\0\2\0\0\0\4\2\4" + text  # As chDB writes two bytes.
    framed = bytes.fromhex("ff060000734e6150705901060000b77dc04c310a")  # As earlier builds wrote the row.
    for name, data in (("blocks.snappy", block(b"1\n")), ("framed.snappy", framed)):
        file = given(server, name, data)
        db.query(f"INSERT INTO FUNCTION {file} VALUES (2)")
        assert db.rows(f"SELECT n FROM {file} ORDER BY n") == [[1], [2]]
    db.query("INSERT INTO FUNCTION file('framed.snappy', TSV) SELECT 3", engine_file_truncate_on_insert=1)
    assert (server.data / "user_files" / "framed.snappy").read_bytes() == block(b"3\n")


def test_nothing_follows_brotli(db, server):
    one = pa.compress(b"1\n", "brotli", asbytes=True)
    assert refused(db, f"INSERT INTO FUNCTION {given(server, 'one.br', one)} VALUES (2)") == 641
    assert refused(db, f"SELECT * FROM {given(server, 'two.br', one + one)}") == 271


def test_a_file_may_have_a_larger_window_than_a_body(db, server):
    data = lzma.compress(b"1\n", filters=[{"id": lzma.FILTER_LZMA2, "preset": 0, "dict_size": 64 << 20}])
    assert db.rows(f"SELECT * FROM {given(server, 'nine.xz', data)}") == [[1]]


def test_bodies_of_several_streams_and_of_none(db):
    db.query("CREATE OR REPLACE TABLE streams (n UInt8) ENGINE = Memory")
    for body in (b"", zlib.compress(b"1\n") + zlib.compress(b"2\n")):
        db.raw("INSERT INTO streams FORMAT TSV", body, headers={"Content-Encoding": "deflate"})
    assert db.rows("SELECT n FROM streams ORDER BY n") == [[1], [2]]


def test_an_insert_that_fails_leaves_the_file_as_it_was(db, server):
    file = given(server, "failed.zst", b"")
    db.query(f"INSERT INTO FUNCTION {file} VALUES (7)")
    assert refused(db, f"INSERT INTO FUNCTION {file} SELECT throwIf(number = 1300000) FROM numbers(1400000)", max_block_size=1000) == 395
    db.query(f"INSERT INTO FUNCTION {file} VALUES (8)")
    assert db.rows(f"SELECT n FROM {file} ORDER BY n") == [[7], [8]]


def test_an_insert_that_fails_leaves_what_another_wrote(db, server):
    file, path = given(server, "replaced.tsv", b"1\n2\n3\n"), server.data / "user_files" / "replaced.tsv"
    query = urllib.parse.quote(f"INSERT INTO FUNCTION {file} FORMAT TSV")
    with socket.create_connection(("127.0.0.1", server.port("clickhouse-http"))) as peer:
        peer.sendall(f"POST /?query={query} HTTP/1.1\r\nHost: x\r\nContent-Length: 9000000\r\n\r\n".encode() + b"0\n" * 1_200_000)
        deadline = time.monotonic() + 60
        while path.stat().st_size < 2 << 20:
            assert time.monotonic() < deadline
            time.sleep(0.01)
        path.unlink()
        path.write_bytes(b"5\n")
    db.query(f"INSERT INTO FUNCTION {file} VALUES (6)")
    assert db.rows(f"SELECT n FROM {file} ORDER BY n") == [[5], [6]]


def test_inserts_into_one_file_at_once(db, server):
    file = "file('at_once.gz', TSVWithNames, 'n UInt64')"
    insert = f"INSERT INTO FUNCTION {file} SELECT number FROM numbers(100000)"
    with ThreadPoolExecutor(3) as pool:
        list(pool.map(server.query, [insert.replace("at_once", folder + "at_once") for folder in ("", "./", ".//")]))
    assert db.one(f"SELECT count() FROM {file}") == 300000


def test_the_name_beside_a_taken_one_has_one_writer(db, server):
    insert = "INSERT INTO FUNCTION file('beside/{}.parquet') SELECT number FROM numbers(10) WHERE NOT sleepEachRow(0.02)".format
    db.query(insert("a"))
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(lambda name: server.query(insert(name), engine_file_allow_create_multiple_files=1), ["a", "a.1"]))
    assert db.one("SELECT count() FROM file('beside/*.parquet')") == 30


@pytest.mark.parametrize("fmt, code", [("Parquet", 117), ("Arrow", 33), ("ArrowStream", 117), ("Avro", 117)])
def test_a_file_whose_writer_has_left_no_byte(db, server, fmt, code):
    given(server, f"left.1.{fmt}", b"")
    db.query(f"INSERT INTO FUNCTION file('left.2.{fmt}', {fmt}) SELECT 7 AS n")
    sql = f"SELECT n FROM file('left.*.{fmt}', {fmt})"
    assert refused(db, sql) == code
    assert db.rows(sql, engine_file_skip_empty_files=1) == [[7]]


def test_folders_beside_a_given_structure_are_virtual(db):
    """As chDB 26.9 answers."""
    db.query("INSERT INTO FUNCTION file('virtual/day=2027-01-01/k=2/a.parquet') SELECT 1 AS id")
    assert db.rows("SELECT *, day FROM file('virtual/*/*/*.parquet', Parquet, 'id UInt64, k Int8')") == [[1, 2, "2027-01-01"]]
    db.query("CREATE TABLE ids (id UInt64) ORDER BY id")
    db.query("INSERT INTO ids SELECT * FROM file('virtual/*/*/*.parquet')")
    assert db.rows("SELECT * FROM ids") == [[1]]


def test_a_column_of_parquet_that_nobody_reads_does_not_fail(db):
    db.query("INSERT INTO FUNCTION file('unread.parquet') SELECT 1 AS id, 'x' AS body")
    file = "file('unread.parquet', Parquet, 'id UInt64, body Int32')"
    assert db.one(f"SELECT sum(id) FROM {file}") == 1
    assert refused(db, f"SELECT sum(body) FROM {file}") == 6
