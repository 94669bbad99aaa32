"""Small bodies that unpack to much: each is taken or refused, and the process keeps within its memory."""
import io
import json
import random
import struct
import time
from concurrent.futures import ThreadPoolExecutor

import numpy
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from lib.holds import with_processors
from lib.memory import NOTHING_KEPT
from lib.server import QueryError, Server
from test_hostile import BUDGET_MIB, GRACE, PEAK_MIB

TAKEN, MISSING, DAMAGED, TOO_LARGE, TIMEOUT, NO_MEMORY = None, 48, 117, 131, 159, 241
FRAMES = {"zstd": b"\x28\xb5\x2f\xfd", "lz4": b"\x04\x22\x4d\x18"}


def ipc(values, codec="zstd", new=pa.ipc.new_stream, times=1):
    table, out = pa.table({"a": values}), io.BytesIO()
    with new(out, table.schema, options=pa.ipc.IpcWriteOptions(compression=codec)) as writer:
        for _ in range(times):
            writer.write_table(table)
    return out.getvalue()


def declaring(length, values, codec, new=pa.ipc.new_stream):
    """The first packed buffer says that it has this length."""
    body = ipc(values, codec, new)
    at = body.index(FRAMES[codec])
    return body[:at - 8] + struct.pack("<q", length) + body[at:]


def parquet(values, compression="zstd", **options):
    out = io.BytesIO()
    pq.write_table(pa.table({"a": values}), out, store_schema=False, compression=compression, dictionary_pagesize_limit=1 << 30, **options)
    return out.getvalue()


def zeros(n):
    return pa.array(numpy.zeros(n, "u8"))


def words(n, length):
    return pa.DictionaryArray.from_arrays(pa.array([0] * n, pa.int32()), pa.array(["x" * length]))


def views(n, length):
    view = struct.pack("<I4sII", length, b"xxxx", 0, 0)
    return pa.Array.from_buffers(pa.string_view(), n, [None, pa.py_buffer(view * n), pa.py_buffer(b"x" * length)])


def one_row(values):
    return pa.ListArray.from_arrays([0, len(values)], values)


def varint(n):
    return bytes([n]) if n < 128 else bytes([n & 127 | 128]) + varint(n >> 7)


def long(n):
    return varint(2 * n)


def sized(data):
    return long(len(data)) + data


def by_hand(page, size, values, codec=0, encoding=0, rows=None):
    """Parquet of one page of texts without NULL, whose header says `size` and `values`."""
    head = b"\x15\x00\x15" + long(size) + b"\x15" + long(len(page)) + b"\x2c\x15" + long(values) + b"\x15" + long(encoding) + b"\x15\x06\x15\x06\x00\x00"
    n, length = long(rows or values), long(len(head + page))
    column = b"\x15\x0c\x19\x15\x00\x19\x18\x01a\x15" + long(codec) + b"\x16" + n + b"\x16" + length + b"\x16" + length + b"\x26\x08\x00"
    group = b"\x19\x1c\x26\x08\x1c" + column + b"\x00\x16" + length + b"\x16" + n + b"\x00"
    return with_footer(b"\x15\x02\x19\x2c" + ROOT + LEAF + b"\x16" + n + b"\x19\x1c" + group + b"\x00", head + page)


ROOT, LEAF = b"\x48\x01r\x15\x02\x00", b"\x15\x0c\x25\x00\x18\x01a\x00"


def with_footer(footer, pages=b""):
    return b"PAR1" + pages + footer + struct.pack("<I", len(footer)) + b"PAR1"


def lengths(n, first, second):
    """DELTA_BINARY_PACKED of `first`, then `second` again and again."""
    steps = struct.pack("<128I", *([0] + [first - second] * 127 if first > second else [second - first] + [0] * 127))
    least = min(second - first, 0)
    head = varint(128) + varint(1) + varint(n) + long(first)
    return head + varint(max(2 * -least - 1, 0)) + b"\x20" + steps + b"\x00\x00" * ((n - 2) // 128)


def prefixed(n, length):
    """Each text is the whole of the one before."""
    page = lengths(n, 0, length) + lengths(n, length, 0) + b"x" * length
    return by_hand(pa.compress(page, "zstd", asbytes=True), len(page), n, codec=6, encoding=7)


def avro(fields, rows, data):
    schema = json.dumps({"type": "record", "name": "r", "fields": [{"name": name, "type": ty} for name, ty in fields.items()]})
    return b"Obj\x01" + long(1) + sized(b"avro.schema") + sized(schema.encode()) + b"\x00" + b"S" * 16 + long(rows) + sized(data) + b"S" * 16


def symbols(*all_of_them):
    return {"type": "enum", "name": "e", "symbols": all_of_them}


def messages(*batches):
    """Of a stream whose batches have a row of `a` and of columns with these dictionaries."""
    key, out = pa.array([0], pa.int32()), io.BytesIO()
    tables = [pa.table({"a": [1], **{f"z{i}": pa.DictionaryArray.from_arrays(key, values) for i, values in enumerate(batch)}}) for batch in batches]
    with pa.ipc.new_stream(out, tables[0].schema, options=pa.ipc.IpcWriteOptions(emit_dictionary_deltas=True)) as writer:
        for table in tables:
            writer.write_table(table)
    return [message.serialize().to_pybytes() for message in pa.ipc.MessageReader.open_stream(out.getvalue())]


def hollow_deltas():
    """Billions of structs without fields, then a NULL."""
    def structs(*values):
        return [pa.array(values, pa.struct([]))]

    schema, first, batch, more, _ = messages(structs({}), structs(*[{}] * 7778))
    more = more.replace(struct.pack("<q", 7777), struct.pack("<q", 100_000_000))
    return schema + first + more * 80 + messages(structs({}), structs({}, None))[3] + batch


def overlapping_delta(n):
    lists = pa.ListViewArray.from_arrays(pa.array([0] * n, pa.int32()), pa.array([n] * n, pa.int32()), zeros(n))
    union = pa.UnionArray.from_sparse(pa.array([0] * n, pa.int8()), [lists])
    return b"".join(messages([union.slice(0, 1)], [union]))


def one_dictionary(columns, buffers):
    """All columns name the dictionary of the first."""
    many = pa.Array.from_buffers(pa.binary_view(), 1, [None, pa.py_buffer(bytes(16))] + [pa.py_buffer(b"")] * buffers)
    schema, first, *_, batch = messages([many] + [pa.array([b""], pa.binary_view())] * columns)
    schema = bytearray(schema)

    def follow(at):
        return at + struct.unpack_from("<I", schema, at)[0]

    def slot(at, number):
        """Where a field stands of the table of FlatBuffers that `at` points to."""
        table = follow(at)
        return table + struct.unpack_from("<H", schema, table - struct.unpack_from("<i", schema, table)[0] + 4 + 2 * number)[0]

    fields = follow(slot(slot(8, 2), 1)) + 4
    for i in range(2, columns + 2):
        struct.pack_into("<q", schema, slot(slot(fields + 4 * i, 4), 0), 0)
    return bytes(schema) + first + batch


def page_of(data, size, values, encoding=0):
    return b"\x15\x00\x15" + long(size) + b"\x15" + long(len(data)) + b"\x2c\x15" + long(values) + b"\x15" + long(encoding) + b"\x15\x06\x15\x06\x00\x00" + data


def of_pages(pages, codec, rows, columns=1, groups=(), leaf=b"\x15\x02\x25\x00\x18\x01a\x00"):
    """Parquet whose columns of INT32 each have these pages."""
    n, length = b"\x16" + long(rows), b"\x16" + long(len(pages))
    chunks = b"".join(b"\x26\x08\x1c\x15\x02\x19\x15\x00\x19\x18\x01a\x15" + long(codec) + n + length * 2 + b"\x26" + long(4 + i * len(pages)) + b"\x00\x00"
                      for i in range(columns))
    schema = varint(1 + len(groups) + columns) + b"\x48\x01r\x15" + long(columns) + b"\x00" + b"".join(groups) + leaf * columns
    return with_footer(b"\x15\x02\x19\xfc" + schema + n + b"\x19\x1c\x19\xfc" + varint(columns) + chunks + length + n + b"\x00\x00", pages * columns)


def null_elements(n, pages=1, leaf=b"\x15\x02\x25\x02\x18\x01e\x00"):
    """One array of so many in each of its pages."""
    def page(first):
        levels = b"".join(struct.pack("<I", len(runs)) + runs for runs in (b"\x02" + first + long(n - 1) + b"\x01", long(n) + b"\x01"))
        return page_of(levels, len(levels), n)

    groups = b"\x35\x00\x18\x01a\x15\x02\x15\x06\x00", b"\x35\x04\x18\x04list\x15\x02\x00"
    return of_pages(page(b"\x00") + page(b"\x01") * (pages - 1), 0, 1, groups=groups, leaf=leaf)


def null_decimals(n):
    return null_elements(n, leaf=b"\x15\x02\x25\x02\x18\x01e\x25\x0a\x15\x00\x15\x12\x00")


# Eight zeros in two blocks, under a window of 16 MiB.
WIDE_BROTLI = bytes.fromhex("8f0180 00000000 180008 00000000 03")


NULLS = {"type": "record", "name": "n", "fields": [{"name": f"f{i}", "type": "null"} for i in range(10_000)]}
TEXTS = "Array(String)"

# name: the column's type, the format, the body, how it may end
BODIES = {
    **{
        f"{name} of {codec}, {what} that says 2^50": (ty, name, lambda v=values, c=codec, n=new: declaring(1 << 50, v(), c, n), {TOO_LARGE})
        for name, new in (("ArrowStream", pa.ipc.new_stream), ("Arrow", pa.ipc.new_file))
        for codec in FRAMES
        for what, ty, values in (("a batch", "UInt64", lambda: zeros(1000)), ("a dictionary", "String", lambda: words(3, 1000)))
    },
    "LZ4 that is longer than it says": ("UInt64", "ArrowStream", lambda: declaring(8, zeros(90_000_000), "lz4"), {DAMAGED}),
    "zeros": ("UInt64", "ArrowStream", lambda: ipc(zeros(90_000_000)), {NO_MEMORY}),
    "views of one text": ("String", "ArrowStream", lambda: ipc(views(4000, 1_000_000)), {NO_MEMORY}),
    "nulls for wide texts": ("Array(FixedString(100000))", "ArrowStream", lambda: ipc(one_row(pa.nulls(50_000))), {NO_MEMORY}),
    "short texts in long buffers": ("String", "ArrowStream", lambda: ipc(
        pa.Array.from_buffers(pa.string_view(), 1, [None, pa.py_buffer(struct.pack("<I4sII", 20, b"xxxx", 0, 0)), pa.py_buffer(b"x" * 30_000_000)]),
        times=40), {TAKEN}),
    "one word in all rows": ("String", "Parquet", lambda: parquet(words(1000, 1_000_000)), {TAKEN}),
    "one word in one array": (TEXTS, "Parquet", lambda: parquet(one_row(words(4000, 1_000_000))), {NO_MEMORY}),
    **{
        f"bits for {ty}": (ty, "Parquet", lambda: parquet(one_row(pa.array(numpy.zeros(30_000_000, bool)))), {NO_MEMORY})
        for ty in ("Array(UInt256)", TEXTS)
    },
    "a page by hand": ("String", "Parquet", lambda: by_hand(b"\x01\x00\x00\x00x", 5, 1), {TAKEN}),
    **{
        f"{name} that is longer than it says": ("String", "Parquet", lambda n=name, c=codec: by_hand(
            pa.Codec(n, 1).compress(bytes(700_000_000), asbytes=True), 4, 1, codec=c), {DAMAGED})
        for name, codec in (("gzip", 2), ("brotli", 4), ("lz4", 5))
    },
    "2^40 lengths": ("String", "Parquet", lambda: by_hand(varint(128) + varint(4) + varint(1 << 40) + b"\x00", 10, 1, encoding=6), {DAMAGED}),
    "a few prefixes": ("String", "Parquet", lambda: prefixed(300, 100), {TAKEN}),
    "prefixes": ("String", "Parquet", lambda: prefixed(4000, 1_000_000), {NO_MEMORY}),
    "row groups that say to be a number": ("String", "Parquet", lambda: with_footer(
        b"\x15\x02\x19\x2c" + ROOT + LEAF + b"\x16\x00\x15\xfc" + varint(2**31 - 1) + b"\x00"), {DAMAGED}),
    "a long name above many columns": ("String", "Parquet", lambda: with_footer(
        b"\x15\x02\x19\xfc" + varint(10_002) + ROOT + b"\x35\x00\x18" + varint(500_000) + b"g" * 500_000 + b"\x15" + long(10_000) + b"\x00"
        + LEAF * 10_000 + b"\x16\x00\x19\x0c\x00"), {DAMAGED}),
    "a long symbol": ("String", "Avro", lambda: avro({"a": symbols("x" * 500_000)}, 2000, bytes(2000)), {TAKEN}),
    "a long symbol behind short ones": ("String", "Avro", lambda: avro({"a": symbols("s", "x" * 4_000_000)}, 556, bytes(300) + b"\x02" * 256), {TAKEN}),
    "an array of a long symbol": (TEXTS, "Avro", lambda: avro(
        {"a": {"type": "array", "items": symbols("x" * 20_000)}}, 1, long(9000) + bytes(9001)), {NO_MEMORY}),
    "deltas without bytes": ("UInt8", "ArrowStream", hollow_deltas, {NO_MEMORY}),
    "a delta of lists in each other": ("UInt8", "ArrowStream", lambda: overlapping_delta(12_000), {MISSING}),
    "one dictionary of many buffers in many columns": ("UInt8", "ArrowStream", lambda: one_dictionary(300, 100_000), {NO_MEMORY}),
    "one dictionary in a few columns": ("UInt8", "ArrowStream", lambda: one_dictionary(3, 3), {TAKEN}),
    "times that get wider": ("DateTime", "ArrowStream", lambda: ipc(pa.array(numpy.zeros(52_000_000, "i4")).view(pa.time32("s"))), {NO_MEMORY}),
    "a few decimals": ("Array(Nullable(Decimal(9, 0)))", "Parquet", lambda: null_decimals(1000), {TAKEN}),
    "decimals that get wider": ("Array(Nullable(Decimal(9, 0)))", "Parquet", lambda: null_decimals(30_000_000), {NO_MEMORY}),
    "a decoder for each of many columns": ("Int32", "Parquet", lambda: of_pages(
        page_of(pa.compress(bytes(4), "zstd", asbytes=True), 4, 1), 6, 1, 15_990), {NO_MEMORY}),
    "records of nulls": ("UInt64", "Avro", lambda: avro(
        {"z": {"type": "array", "items": NULLS}, "a": "long"}, 1, long(1000) * 100_000 + b"\x00\x02"), {DAMAGED}),
}


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    folder = tmp_path_factory.mktemp("bodies")
    server = Server(folder / "data", "--memory", f"{BUDGET_MIB}MiB", env=with_processors(folder, 16)).start()
    yield server
    server.end()


def ending(server, sql, body=None):
    try:
        server.query(sql, body=body)
    except QueryError as error:
        return error.code
    return TAKEN


@pytest.mark.parametrize("name", BODIES)
def test_a_small_body_keeps_within_memory(shared, name):
    ty, form, make, ends = BODIES[name]
    body = make()
    shared.query(f"CREATE OR REPLACE TABLE t (a {ty}) ENGINE = Null", allow_suspicious_fixed_string_types=1)
    assert ending(shared, f"INSERT INTO t FORMAT {form}", body) in ends
    if len(body) < 100_000:
        # Here all rows are held at once.
        sql = f"SELECT count() FROM format({form}, 'a {ty}', unhex('{body.hex()}')) SETTINGS allow_suspicious_fixed_string_types = 1"
        assert ending(shared, sql) in ends | {TAKEN, NO_MEMORY}
    assert shared.peak_mib() <= PEAK_MIB


def test_a_long_array_in_the_key_is_routed_within_memory(shared):
    """Smaller blocks go to one group. The row is found too large only once it has its group."""
    shared.query("CREATE OR REPLACE TABLE keyed (a Array(UInt8)) ENGINE = MergeTree ORDER BY a")
    items = pa.array(numpy.zeros(20_000_000, "u1"))
    body = ipc(pa.ListArray.from_arrays([0] * 70_000 + [len(items)], items))
    assert ending(shared, "INSERT INTO keyed FORMAT ArrowStream", body) in {TOO_LARGE, NO_MEMORY}


# name: the column's type, a body whose values alone just fit into a query's memory, a body that is read
GROWING = {
    "prefixes": ("String", lambda: prefixed(260, 1_000_000), lambda: prefixed(20, 1_000_000)),
    "an array of many pages": ("Array(Nullable(Int32))", lambda: null_elements(1_000_000, 32), lambda: null_elements(50_000, 20)),
}


@pytest.mark.parametrize("name", GROWING)
def test_buffers_of_parquet_have_room_to_grow(own, name):
    ty, large, smaller = GROWING[name]
    server = own("--memory", f"{BUDGET_MIB}MiB", env=NOTHING_KEPT).start()
    server.query(f"CREATE TABLE t (a {ty}) ENGINE = Null")
    before = server.peak_mib()
    assert ending(server, "INSERT INTO t FORMAT Parquet", large()) == NO_MEMORY
    assert server.peak_mib() - before < BUDGET_MIB // 2
    assert ending(server, "INSERT INTO t FORMAT Parquet", smaller()) is TAKEN


def test_values_in_a_column_of_the_type_null_are_not_kept(own):
    rows, server = 60_000_000, own("--memory", f"{BUDGET_MIB}MiB").start()
    dictionary, keys = b"\x15\x04\x15\x08\x15\x08\x4c\x15\x02\x15\x00\x00\x00" + bytes(4), b"\x01" + long(rows) + b"\x00"
    body = of_pages(dictionary + page_of(keys, len(keys), rows, 8), 0, rows, leaf=b"\x15\x02\x25\x00\x18\x01a\x6c\xbc\x00\x00\x00")
    server.query("CREATE TABLE t (a UInt8) ENGINE = Null")
    before = server.peak_mib()
    assert ending(server, "INSERT INTO t FORMAT Parquet", body) is TAKEN
    assert server.peak_mib() - before < 150


@pytest.mark.parametrize("version", ["1.0", "2.0"])
def test_long_prefixes_are_read_in_short_batches(shared, version):
    texts = pa.chunked_array([pa.array(["x" * 5000] * 1000)] * 60)
    body = parquet(texts, use_dictionary=False, column_encoding="DELTA_BYTE_ARRAY", data_page_version=version)
    shared.query("CREATE OR REPLACE TABLE t (a String) ENGINE = Null")
    assert ending(shared, "INSERT INTO t FORMAT Parquet", body) is TAKEN
    assert shared.peak_mib() <= PEAK_MIB


WIDE = "Array(Tuple(x Nullable(FixedString(50000)), y Nullable(FixedString(50000))))"
PAIR = {"type": "record", "name": "p", "fields": [{"name": name, "type": ["null", "bytes"]} for name in "xy"]}
# format: one row of so many elements, each of which becomes 100 KB
SWELLING = {
    "JSONEachRow": lambda n: b'{"a":[' + b",".join([b"null"] * n) + b"]}\n",
    "JSONColumns": lambda n: b'{"a":[[' + b",".join([b"null"] * n) + b"]]}",
    "TSV": lambda n: b"[" + b",".join([b"(NULL,NULL)"] * n) + b"]\n",
    "Values": lambda n: b"([" + b",".join([b"(NULL,NULL)"] * n) + b"])",
    "RowBinary": lambda n: varint(n) + b"\x01\x01" * n,
    "Avro": lambda n: avro({"a": {"type": "array", "items": PAIR}}, 1, long(n) + bytes(2 * n + 1)),
}


@pytest.mark.parametrize("form", SWELLING)
def test_a_row_asks_for_memory_while_it_swells(shared, form):
    shared.query(f"CREATE OR REPLACE TABLE t (a {WIDE}) ENGINE = Null", allow_suspicious_fixed_string_types=1)
    sql = f"INSERT INTO t FORMAT {form}"
    assert ending(shared, sql, SWELLING[form](100)) is TAKEN
    # Long before it is too large for any memory; and it is no wrong row that may be left out.
    with pytest.raises(QueryError) as refused:
        shared.query(sql, body=SWELLING[form](5000), max_memory_usage=50 << 20, input_format_allow_errors_num=10)
    assert refused.value.code == NO_MEMORY
    # 125 MB: who gets the memory learns that a row may not be so large.
    body = SWELLING[form](1250)
    with ThreadPoolExecutor(16) as pool:
        assert set(pool.map(lambda _: ending(shared, sql, body), range(16))) <= {TOO_LARGE, NO_MEMORY}
    assert shared.peak_mib() <= PEAK_MIB


@pytest.mark.parametrize("codec", ["none", "snappy", "gzip", "brotli", "lz4", "zstd"])
@pytest.mark.parametrize("encoding", [None, "PLAIN", "DELTA_BYTE_ARRAY", "DELTA_LENGTH_BYTE_ARRAY"])
@pytest.mark.parametrize("version", ["1.0", "2.0"])
def test_honest_pages_are_read(shared, codec, encoding, version):
    rows = [None if i % 11 == 0 else [None if j == 2 else f"/a/long/path/{i // 7}/" + "x" * (i % 40) for j in range(i % 4)] for i in range(3000)]
    body = parquet(pa.array(rows), codec, use_dictionary=encoding is None, column_encoding=encoding, data_page_version=version,
                   data_page_size=4096, row_group_size=1100)
    shared.query("CREATE OR REPLACE TABLE h (a Array(Nullable(String))) ENGINE = Memory")
    shared.query("INSERT INTO h FORMAT Parquet", body=body)
    back = [json.loads(line)["a"] for line in shared.query("SELECT a FROM h FORMAT JSONEachRow").splitlines()]
    assert sorted(back, key=repr) == sorted((row or [] for row in rows), key=repr)


@pytest.mark.parametrize("codec", FRAMES)
@pytest.mark.parametrize("form, new", [("ArrowStream", pa.ipc.new_stream), ("Arrow", pa.ipc.new_file)])
def test_damaged_packed_batches_end_no_server(shared, codec, form, new):
    shared.query("CREATE OR REPLACE TABLE t (a Array(String)) ENGINE = Null")
    whole, chance = ipc(one_row(words(200, 300)), codec, new), random.Random(1)
    assert ending(shared, f"INSERT INTO t FORMAT {form}", whole) is TAKEN
    for _ in range(500):
        body = bytearray(whole)
        body[chance.randrange(len(body))] = chance.randrange(256)
        ending(shared, f"INSERT INTO t FORMAT {form}", bytes(body))
    assert not [line for line in shared.log if "panicked" in line]
    assert shared.peak_mib() <= PEAK_MIB


@pytest.mark.parametrize("start, item", [("", "NULL"), ("/* SQL alone */", "NULL"), ("/* SQL alone */", "''")])
def test_values_outside_of_an_insert_ask_for_memory(shared, start, item):
    def count(n):
        data = f"'([{start}' || repeat($${item},$$, {n}) || 'NULL])'"
        return f"SELECT count() FROM format(Values, 'a Array(Nullable(FixedString(50000)))', {data}) SETTINGS allow_suspicious_fixed_string_types = 1"

    assert shared.query(count(100)) == "1\n"
    assert ending(shared, count(12_000)) == NO_MEMORY
    assert shared.peak_mib() <= PEAK_MIB


def test_blocks_of_avro_ask_for_memory_while_they_are_unpacked(shared):
    shared.query("CREATE OR REPLACE TABLE t (a UInt8) ENGINE = Null")
    body = avro({"a": "long"}, 1, pa.compress(bytes(63 << 20), "zstd", asbytes=True))
    body = body.replace(b"Obj\x01" + long(1), b"Obj\x01" + long(2) + sized(b"avro.codec") + sized(b"zstandard"))
    assert ending(shared, "INSERT INTO t FORMAT Avro", body) is TAKEN
    with ThreadPoolExecutor(16) as pool:
        assert set(pool.map(lambda _: ending(shared, "INSERT INTO t FORMAT Avro", body), range(16))) <= {TAKEN, NO_MEMORY}
    assert shared.peak_mib() <= PEAK_MIB


@pytest.mark.parametrize("width", [3, 100])
def test_fields_of_avro_find_their_elements_in_any_order(shared, width):
    shared.query(f"CREATE OR REPLACE TABLE h (a Tuple({', '.join(f'f{i} Int64' for i in range(width))})) ENGINE = Memory")
    order = range(width)[::-1]
    record = {"type": "record", "name": "p", "fields": [{"name": f"f{i}", "type": "long"} for i in order]}
    shared.query("INSERT INTO h FORMAT Avro", body=avro({"a": record}, 1, b"".join(map(long, order))))
    assert shared.query("SELECT a FROM h") == f"({','.join(map(str, range(width)))})\n"


# format: a body that takes little memory, and long to read
SLOW = {
    "Avro": lambda: avro({"b": symbols("0" * 1_000_000)}, 20_000, bytes(20_000)),
    "Parquet": lambda: of_pages(page_of(WIDE_BROTLI, 8, 1) * 65_000, 4, 65_000, 4),
}


@pytest.mark.parametrize("form", SLOW)
def test_a_block_ends_at_the_deadline(shared, form):
    shared.query("CREATE OR REPLACE TABLE t (b UInt8) ENGINE = Null")
    body, began = SLOW[form](), time.monotonic()
    with pytest.raises(QueryError) as ended:
        shared.query(f"INSERT INTO t FORMAT {form}", body=body, max_execution_time=1)
    assert ended.value.code == TIMEOUT and time.monotonic() - began < 1 + 2 * GRACE
