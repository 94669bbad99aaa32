"""What settings do to formats, and how values are read from texts, beside chDB: hundreds of statements, made of lists (lib/format_cases.py)."""
import re

import pytest

from lib import format_cases
from lib.peer import PeerError
from lib.server import QueryError

pytest.importorskip("chdb")

# Codes of values that cannot be read: which one it is depends on where in the parser it was noticed.
UNREADABLE = {6, 25, 26, 27, 32, 38, 41, 53, 62, 69, 72, 117, 130, 131, 467, 632, 675, 676, 691}


@pytest.fixture
def client(server):
    client = server.client()
    yield client
    client.close()


def test_what_settings_do_to_outputs(client, peer):
    wrong = []
    for sql, name in format_cases.outputs():
        ours, wanted = client.raw(sql, fmt=name), peer.session.query(sql, name).bytes()
        if ours != wanted:
            at = next((i for i, (a, b) in enumerate(zip(ours, wanted)) if a != b), min(len(ours), len(wanted)))
            wrong.append(f"{name}: {sql[-160:]}\n    {ours[max(0, at - 40):at + 60]!r}\n    {wanted[max(0, at - 40):at + 60]!r}")
    assert not wrong, f"{len(wrong)} differ\n" + "\n".join(wrong[:20])


def test_how_data_is_read(client, peer):
    wrong = []
    for sql in format_cases.inputs():
        try:
            wanted = peer.run(sql)
        except PeerError as error:
            wanted = int(re.search(r"Code: (\d+)", str(error))[1])
        try:
            ours = client.query(sql, fmt="TSV")
        except QueryError as error:
            ours = error.code
        if ours != wanted and not {ours, wanted} <= UNREADABLE:
            wrong.append(f"{sql}\n    {str(ours)[:200]!r}\n    {str(wanted)[:200]!r}")
    assert not wrong, f"{len(wrong)} differ\n" + "\n".join(wrong[:20])


TYPED = ("SELECT 'a' AS s, toFixedString('ab', 2) AS f, CAST('x' AS Enum8('x' = 3)) AS e, CAST('x' AS Enum16('x' = 300)) AS wide, toDate(3) AS d, toDate32(3) AS d32, "
         "toDateTime(5, 'UTC') AS t, toUUID('00112233-4455-6677-8899-aabbccddeeff') AS u, [toNullable(f)] AS fs, map(s, d) AS m")


@pytest.mark.parametrize("name, changes", [
    ("Parquet", ["parquet_string_as_string = 0"]),
    ("Parquet", ["parquet_fixed_string_as_fixed_byte_array = 0"]),
    ("Parquet", ["parquet_fixed_string_as_fixed_byte_array = 0", "parquet_string_as_string = 0"]),
    ("Parquet", ["parquet_enum_as_byte_array = 0", "parquet_date_as_uint16 = 1", "parquet_datetime_as_uint32 = 1"]),
    ("Parquet", ["arrow_fixed_string_as_fixed_byte_array = 0", "arrow_date_as_uint16 = 1", "arrow_uuid_as_fixed_byte_array = 1"]),
    ("ArrowStream", ["arrow_date_as_uint16 = 1", "arrow_uuid_as_fixed_byte_array = 1"]),
    ("ArrowStream", ["parquet_date_as_uint16 = 1", "parquet_fixed_string_as_fixed_byte_array = 0"]),
])
def test_types_of_parquet_and_arrow(client, peer, name, changes):
    arrow = pytest.importorskip("pyarrow")
    import pyarrow.parquet as parquet
    read = (lambda b: parquet.read_table(arrow.BufferReader(b))) if name == "Parquet" else (lambda b: arrow.ipc.open_stream(b).read_all())
    sql = f"{TYPED} SETTINGS " + ", ".join(f"output_format_{change}" for change in changes)
    ours, wanted = read(client.raw(sql, fmt=name)), read(peer.session.query(sql, name).bytes())
    assert ours.schema.types == wanted.schema.types
    assert ours.to_pylist() == wanted.to_pylist()


@pytest.mark.parametrize("name", ["Native", "Arrow", "Parquet"])
def test_null_is_the_default_of_the_type_of_the_data(db, name):
    db.query("CREATE TABLE t (s String, d String DEFAULT 'd', a Array(String), n Array(Nullable(UInt16))) ENGINE = Memory")
    db.query(f"INSERT INTO t FORMAT {name}", body=db.raw("SELECT CAST(NULL AS Nullable(UInt8)) AS s, s AS d, [1, NULL] AS a, a AS n", fmt=name))
    assert db.rows("SELECT * FROM t") == [["0", "d", ["1", "0"], [1, None]]]


@pytest.mark.parametrize("value", ["NULL::Nullable(Enum8('ok' = 0, 'bad' = 1))", "[NULL, 'bad']::Array(Nullable(Enum8('bad' = 1)))",
                                   "map('k', toUUID('61f0c404-5cb3-11e7-907b-a6006ad3dba0'))", "[[tuple(toUUID('61f0c404-5cb3-11e7-907b-a6006ad3dba0'))]]"])
def test_parquet_gives_back_what_it_was_given(db, value):
    db.query(f"CREATE TABLE t ENGINE = Memory EMPTY AS SELECT {value} AS a")
    db.query("INSERT INTO t FORMAT Parquet", body=db.raw(f"SELECT {value} AS a", fmt="Parquet"))
    assert db.rows("SELECT a FROM t") == db.rows(f"SELECT {value} AS a")


def test_few_bytes_do_not_become_arrays_without_end(db):
    wide = "Array(Nullable(FixedString(100000)))"
    db.query(f"CREATE TABLE t (a {wide}) ENGINE = Null", allow_suspicious_fixed_string_types=1)
    nulls = b"\x80\x80\x01" + b"\x01" * 2 ** 14

    def unknown(ty):
        return b"\x01\x01z" + bytes([len(ty)]) + ty.encode()

    # Of a column that is skipped no array is made.
    db.query("INSERT INTO t FORMAT RowBinaryWithNamesAndTypes", body=unknown(wide) + nulls)
    for name, body in [("RowBinary", nulls),
                       ("RowBinaryWithNamesAndTypes", unknown("Tuple(" + ", ".join(["Nullable(FixedString(16000000))"] * 3) + ")") + b"\x01" * 3),
                       ("TSV", b"[" + b"NULL," * 2 ** 14 + b"NULL]"), ("JSONEachRow", b'{"a":[' + b'"",' * 2 ** 14 + b"null]}")]:
        with pytest.raises(QueryError) as refused:
            db.query(f"INSERT INTO t FORMAT {name}", body=body)
        assert refused.value.code == 131, name
    for values in ["arrayMap(x -> '', range(1000000))", "[" + "NULL, " * 50000 + "NULL]"]:
        with pytest.raises(QueryError) as refused:
            db.query("INSERT INTO t FORMAT Values", body=f"({values})".encode())
        assert refused.value.code in (131, 168, 241), values[:20]


def test_the_columns_of_a_row_share_what_it_may_take(db):
    names = "abcdefghijklmnop"
    db.query(f"CREATE TABLE t ({', '.join(f'{n} Array(FixedString(100000))' for n in names)}) ENGINE = Null", allow_suspicious_fixed_string_types=1)
    array = "[" + ",".join(['""'] * 700) + "]"
    for name, value in [("JSONEachRow", array), ("JSONColumns", f"[{array}]")]:
        with pytest.raises(QueryError) as refused:
            db.query(f"INSERT INTO t FORMAT {name}", body="{" + ",".join(f'"{n}": {value}' for n in names) + "}")
        assert refused.value.code == 131, name


def test_omitted_values_are_reserved_before_they_are_made(own):
    server = own().start()
    server.query("CREATE TABLE t (k UInt8, wide FixedString(20000)) ENGINE = Null", allow_suspicious_fixed_string_types=1)
    with pytest.raises(QueryError) as refused:
        server.query("INSERT INTO t (k) FORMAT TSV", body=b"1\n" * 40000, max_memory_usage=100 << 20)
    assert refused.value.code == 241
    assert server.peak_mib() < 400


def test_nothing_is_reserved_for_an_alias(db):
    db.query("CREATE TABLE t (k UInt8, wide FixedString(256) ALIAS 'a') ENGINE = Null")
    db.query("INSERT INTO t (k) FORMAT TSV", body=b"1\n" * 400000, max_memory_usage=30 << 20)


def test_large_rows_behind_small_ones_are_no_swollen_array(db):
    db.query("CREATE TABLE t (a Array(Int128)) ENGINE = Null")
    db.query("INSERT INTO t FORMAT TSV", body=b"[]\n" * 5000 + (b"[" + b"1," * 200000 + b"1]\n") * 45)


def test_null_of_parquet_has_the_width_of_its_type(db):
    arrow = pytest.importorskip("pyarrow")
    import pyarrow.parquet as parquet
    db.query("CREATE TABLE t (b UInt8) ENGINE = Null")
    file = arrow.BufferOutputStream()
    parquet.write_table(arrow.table({"a": arrow.array([[None] * 300], arrow.list_(arrow.binary(1000000)))}), file)
    with pytest.raises(QueryError, match="300 values of 1000000 bytes"):
        db.query("INSERT INTO t FORMAT Parquet", body=file.getvalue().to_pybytes())
