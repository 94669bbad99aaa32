"""Every format beside chDB: results byte for byte, data read back, settings, the table function `format`, content encodings."""
import io
import re

import pytest

from lib.peer import PeerError
from lib.server import QueryError

pytest.importorskip("chdb")

COLUMNS = """a UInt8, b Int64, c Float64, d Float32, e String, f FixedString(3), g Date, h Date32, i DateTime, j DateTime64(9), k UUID, l IPv4, m IPv6, n Bool,
o Decimal(9, 2), p Decimal(38, 10), q Enum8('a' = 1, 'b' = 2), r LowCardinality(Nullable(String)), s Nullable(Int32), t Array(Array(Nullable(String))),
u Map(LowCardinality(String), Array(UInt16)), v Tuple(x Int8, y String), w Tuple(UInt8, Nullable(String)), x DateTime64(3), y UInt64, z Array(DateTime), ad UInt16,
ae UInt32, af Int8, ag Int16, ah Int32, ai Decimal(18, 4), aj Enum16('x' = 1000), ak Nullable(Float64)""".replace("\n", " ")
VALUES = [
    r"""0, -9223372036854775808, 1.5, 0.5, 'a\tb\n"q\'\\/x<&>', 'abc', '1970-01-01', '1900-01-01', '1970-01-01 00:00:00', '1969-12-31 23:59:59.999999999',
    '61f0c404-5cb3-11e7-907b-a6006ad3dba0', '0.0.0.0', '2001:db8::ff00:42:8329', false, -123.45, 12345.5, 'a', 'x', NULL, [['a\'b', NULL], []], map('k\'', [1, 2], '', []),
    (1, 'q"'), (3, NULL), '2020-01-01 00:00:00.123', 18446744073709551615, ['2020-01-01 00:00:00'], 65535, 4294967295, -128, -32768, -2147483648, -1.5, 'x', -inf""",
    r"""255, 9223372036854775807, -1e100, -3.25, '', 'a', '2149-06-06', '2243-10-17', '2106-02-07 06:28:15', '2020-01-01 00:00:00', '00000000-0000-0000-0000-000000000001',
    '1.2.3.4', '::ffff:1.2.3.4', true, 0, -0.0000000001, 'b', NULL, -5, [], map(), (-1, ''), (4, 'z'), '1970-01-01 00:00:00', 0, [], 0, 0, 127, 32767, 2147483647,
    100000, 'x', NULL""",
    r"""7, -1, 0.1, 1e10, 'größe ✓,;|', 'xyz', '2024-10-04', '1970-01-01', '2020-01-02 03:04:05', '2020-01-02 03:04:05.123456789', '7a7a7a7a-7a7a-7a7a-7a7a-7a7a7a7a7a7a',
    '255.255.255.255', '::1', true, 1, 5, 'a', '', 0, [['NULL', '\\N']], map('k', [9]), (0, 'a,b'), (0, ''), '2020-01-02 03:04:05.100', 5,
    ['2020-01-01 00:00:00', '1970-01-01 00:00:00'], 5, 5, 5, 5, 5, 0.0001, 'x', inf"""]
ROWS = "SELECT * FROM values('{}', {})".format(COLUMNS.replace("'", r"\'"), ", ".join(f"({row})" for row in VALUES))
# Formats that take one column of texts.
LINES = {"LineAsString": "line", "JSONAsString": "json", "RawBLOB": "raw_blob", "JSONAsObject": "json"}
# Raw texts hold no tabs and line feeds, and no zeros where a reader would take them for an end.
RAW = "SELECT * REPLACE (replaceRegexpAll(e, '[\\t\\n]', ' ') AS e) FROM (" + ROWS + ")"
# Bytes may differ where the meaning does not: other libraries write them, and the order of a dictionary is free.
MEANT = ("Arrow", "ArrowStream", "Avro", "Parquet", "Native")
# Formats that take columns of their own.
PARTICULAR = ("HiveText", "Npy", "Prometheus")

# Format, query, settings.
CASES = r"""
CustomSeparated § SELECT 1 AS a, 'x"y\t<&>' AS b, [1] AS c, NULL AS d, (1, 'p') AS e FROM numbers(2) § format_custom_escaping_rule = 'Quoted'
CustomSeparatedWithNamesAndTypes § SELECT 1 AS a, 'x"y\t<&>' AS b, [1] AS c, NULL AS d, (1, 'p') AS e FROM numbers(2) § format_custom_escaping_rule = 'CSV'
CustomSeparatedWithNames § SELECT 1 AS a, 'x"y\t<&>' AS b, [1] AS c, NULL AS d, (1, 'p') AS e FROM numbers(2) § format_custom_escaping_rule = 'JSON'
CustomSeparated § SELECT 1 AS a, 'x"y\t<&>' AS b, [1] AS c, NULL AS d, (1, 'p') AS e FROM numbers(2) § format_custom_escaping_rule = 'XML'
CustomSeparated § SELECT 1 AS a, 'x"y\t<&>' AS b, [1] AS c, NULL AS d, (1, 'p') AS e FROM numbers(2) § format_custom_escaping_rule = 'Raw'
CustomSeparatedWithNames § SELECT number, 'x' FROM numbers(3) § format_custom_field_delimiter = '|', format_custom_row_before_delimiter = '<', format_custom_row_after_delimiter = '>', format_custom_row_between_delimiter = '~', format_custom_result_before_delimiter = 'A', format_custom_result_after_delimiter = 'E'
SQLInsert § SELECT number AS `a b`, 'x''y' AS c FROM numbers(5) § output_format_sql_insert_max_batch_size = 2, output_format_sql_insert_table_name = 't.u', output_format_sql_insert_use_replace = 1
SQLInsert § SELECT number AS a FROM numbers(2) § output_format_sql_insert_include_column_names = 0
SQLInsert § SELECT number AS `a b` FROM numbers(2) § output_format_sql_insert_quote_names = 0
JSONObjectEachRow § SELECT concat('n', toString(number)) AS k, number AS v FROM numbers(2) § format_json_object_each_row_column_for_object_name = 'k'
Markdown § SELECT 'a|b*c_d' AS k, ['x|y'] AS l, 5 AS m § output_format_markdown_escape_special_characters = 1
XML § SELECT number AS `a b`, 'x' AS `1c`, number % 2 AS k_1 FROM numbers(2) § output_format_write_statistics = 0
CSV § SELECT 'a;b' AS a, NULL AS b, 1.5 AS c § format_csv_delimiter = ';', format_csv_null_representation = 'none'
CSV § SELECT 'a' AS a FROM numbers(2) § output_format_csv_crlf_end_of_line = 1
TSV § SELECT 'a' AS a, NULL AS b FROM numbers(2) § output_format_tsv_crlf_end_of_line = 1, format_tsv_null_representation = 'nil'
JSONEachRow § SELECT toUInt64(5) AS a, 1.5 AS b, nan AS c, toDecimal32(1.5, 2) AS d, 'a/b' AS e § output_format_json_quote_64bit_integers = 1, output_format_json_quote_denormals = 1, output_format_json_quote_decimals = 1, output_format_json_escape_forward_slashes = 0
JSONEachRow § SELECT number AS a FROM numbers(2) § output_format_json_array_of_rows = 1
JSONCompactEachRow § SELECT toDateTime('2020-01-01 00:00:00', 'UTC') AS a § date_time_output_format = 'iso'
Pretty § SELECT number, repeat('x', 60) AS a, a AS b, a AS c, a AS d FROM numbers(2) §
PrettyCompact § SELECT number, repeat('x', 60) AS a, a AS b, a AS c, a AS d FROM numbers(11) §
PrettySpace § SELECT number % 2 AS k, count(), repeat('x', 99) AS a, a AS b, a AS c FROM numbers(5) GROUP BY k WITH TOTALS ORDER BY k § extremes = 1
PrettyCompactMonoBlock § SELECT number % 2 AS k, count() AS c FROM numbers(5) GROUP BY k WITH TOTALS ORDER BY k § extremes = 1
PrettyCompact § SELECT number, repeat('x', 60) AS a, a AS b, a AS c, a AS d, a AS e FROM numbers(20) § output_format_pretty_max_rows = 10
JSONCompact § SELECT unhex('FF') AS s § extremes = 1, output_format_write_statistics = 0
PrettyCompact § SELECT number FROM numbers(70) § max_block_size = 7
PrettyNoEscapes § SELECT number FROM numbers(1003) §
Vertical § SELECT number % 2 AS k, count() AS c FROM numbers(5) GROUP BY k WITH TOTALS ORDER BY k § extremes = 1
Template § SELECT number AS n, concat('v"<,>\t', toString(number)) AS s, if(number = 1, NULL, 'N') AS u FROM numbers(3) § format_template_row_format = '${n:Quoted}-${s:JSON}-$$-${u:CSV}-${0:XML}'
Template § SELECT number % 2 AS k, count() AS c FROM numbers(5) GROUP BY k WITH TOTALS ORDER BY k § extremes = 1, format_template_row_format = 'x${k:Raw} ${c:Raw}', format_template_rows_between_delimiter = ',', format_template_resultset_format = 'H ${data} T ${totals} M ${min} ${max} ${rows:Escaped}$$'
CSVWithNames § SELECT (1, 'x') AS t, 2 AS b § output_format_csv_serialize_tuple_into_separate_columns = 0
""".strip().splitlines()
TOTALS = "SELECT number % 2 AS k, count() AS c FROM numbers(5) GROUP BY k WITH TOTALS ORDER BY k"

# Format, structure, data, settings: read by the table function on both sides.
READS = r"""
CustomSeparated § a UInt8, b String, c String § 1|x|y\n2|z|\n § format_custom_field_delimiter = '|', format_custom_escaping_rule = 'CSV'
CustomSeparated § a UInt8, b String § <1|'x'>~<2|'y'> § format_custom_field_delimiter = '|', format_custom_escaping_rule = 'Quoted', format_custom_row_before_delimiter = '<', format_custom_row_after_delimiter = '>', format_custom_row_between_delimiter = '~'
CustomSeparated § a UInt8, b String § A[1;"x"]E § format_custom_field_delimiter = ';', format_custom_escaping_rule = 'JSON', format_custom_row_before_delimiter = '[', format_custom_row_after_delimiter = ']', format_custom_result_before_delimiter = 'A', format_custom_result_after_delimiter = 'E'
CustomSeparated § a UInt8, b String § 1|x\n § format_custom_field_delimiter = '|'
CustomSeparated § a UInt8, b String § b\ta\nx\t1\n § format_custom_escaping_rule = 'Escaped'
Regexp § a UInt8, b String § 1-x\n2-y § format_regexp = '(\\d+)-(.*)'
Regexp § a UInt8, b String § 1-x\nzz\n2-y\n § format_regexp = '(\\d+)-(.*)'
Regexp § a UInt8, b String § 1-x\nzz\n2-y\n § format_regexp = '(\\d+)-(.*)', format_regexp_skip_unmatched = 1
Regexp § a UInt8, b String § 1-"x"\n § format_regexp = '(\\d+)-(.*)', format_regexp_escaping_rule = 'CSV'
Regexp § a UInt8, b String § 1-x § format_regexp = ''
CSV § a UInt8, b String § x\ny\n1,z\n § input_format_csv_skip_first_lines = 2
CSVWithNames § a UInt8, b String § x\ny\nb,a\nz,1\n § input_format_csv_skip_first_lines = 2
TSV § a UInt8, b String § x\n1\tz\n § input_format_tsv_skip_first_lines = 1
CSV § a UInt8, b String, c Int8 § 1,z\n2,y,5,6\n § input_format_csv_allow_variable_number_of_columns = 1
TSV § a UInt8, b String, c Int8 § 1\tz\n2\ty\t5\t6\n § input_format_tsv_allow_variable_number_of_columns = 1
JSONCompactEachRow § a UInt8, b String, c Int8 § [1,"z"][2,"y",5,6] § input_format_json_compact_allow_variable_number_of_columns = 1
CSV § a UInt8, b String § 1,z\nx,y\n3,w\n § input_format_allow_errors_num = 1
CSV § a UInt8, b String § 1,z\nx,y\n3,w\nq,e\n § input_format_allow_errors_num = 1
JSONEachRow § a UInt8 § {"a":1}\n{"a":"x"}\n{"a":3} § input_format_allow_errors_ratio = 0.5
CSV § a UInt8, b String § 1,z\nx,y\n3,w\n § input_format_csv_use_default_on_bad_values = 1
JSON § a UInt8 § {"meta":[{"name":"a","type":"UInt64"}],"data":[{"a":1}]} § input_format_json_validate_types_from_metadata = 1
JSON § a UInt8 § {"meta":[{"name":"a","type":"UInt64"}],"data":[{"a":1}]} § input_format_json_validate_types_from_metadata = 0
JSONObjectEachRow § a UInt8, b String § {"r1":{"a":1},"r2":{"a":3}} § format_json_object_each_row_column_for_object_name = 'b'
JSONColumns § a UInt8, b String § {"a":[1,2],"b":["x"]} § input_format_skip_unknown_fields = 1
JSONColumns § a UInt8 § {"a":[1,2],"z":["x","y"]} § input_format_skip_unknown_fields = 0
JSONEachRow § a UInt8, b DateTime § {"a":null,"b":"2020-01-01T10:00:00Z"} § input_format_null_as_default = 1
JSONEachRow § a UInt8 § {"a":null} § input_format_null_as_default = 0
JSONEachRow § b DateTime § {"b":"2020-01-01T10:00:00Z"} § date_time_input_format = 'basic'
CSV § a UInt8, b String § 1;x\n § format_csv_delimiter = ';'
""".strip().splitlines()

# Data of the table function, each described and read.
DATA = r"""
JSONEachRow|{"a":1,"b":"x","c":[1,null],"d":true,"e":null,"f":"2020-01-01","g":"2020-01-01 10:00:00","h":1.5}
JSONEachRow|{"a":1}{"a":2.5,"b":1}
JSONEachRow|[{"a":1},{"a":18446744073709551615}]
JSONEachRow|{"a":"2020-01-01"}{"a":"2020-01-01 10:00:00"}{"a":null}
JSONEachRow|{"a":"2020-13-45","b":"12","c":"10:00:00","d":"1900-01-01 00:00:00","e":"2020-01-01 10:00:00.5"}
JSONEachRow|{"a":true}{"a":5}
JSONEachRow|{"a":[[1],[2.5]],"b":[]}
JSONEachRow|{"a":[1]}{"a":5}
JSONEachRow|
JSONCompactEachRow|[1,"x",null]
JSONCompactEachRowWithNames|["a","b"][1,"x"]
JSONCompactEachRowWithNamesAndTypes|["a","b"]["UInt8","String"][1,"x"]
JSONStringsEachRow|{"a":"1","b":"x"}
JSONColumns|{"a":[1,2],"b":["x",null]}
JSONCompactColumns|[[1,2],["x",null]]
JSONColumnsWithMetadata|{"meta":[{"name":"a","type":"UInt8"}],"data":{"a":[1,2]},"rows":2}
JSON|{"meta":[{"name":"a","type":"UInt8"},{"name":"b","type":"String"}],"data":[{"a":1,"b":"x"},{"a":2}],"rows":2}
JSON|{"a":1}{"a":2}
JSONCompact|{"meta":[{"name":"a","type":"UInt8"}],"data":[[1],[2]],"rows":2}
JSONObjectEachRow|{"r1":{"a":1},"r2":{"a":2}}
JSONAsString|{"a":1}{"a":[1,2]}
LineAsString|abc
RawBLOB|abc
TSV|1	x	2020-01-01	[1,2]	1.5	true	\N	2020-01-01 10:00:00	{'a':1}	00012
TSV|[1,'x']	[NULL]	{}	t	1.	99999999999999999999
CSV|1,x,2020-01-01,"[1,2]",1.5,true,\N,"2020-01-01 10:00:00","{'a':1}",
CSV|"1",2
TSKV|a=1	b=x\nb=y\n
Values|(1,'x',[1,2],'2020-01-01',{'a':1},1.5,true),(2,'y',[],'2020-01-02',{'b':2},2,false)
RowBinary|abc
Nothing|abc
"""[1:-1].split("\n")


# Codes of values that cannot be read: which one it is depends on where in the parser it was noticed.
UNREADABLE = {6, 26, 27, 38, 41, 53, 72, 117}


def sql_text(text):
    return "'" + text.replace("\\", "\\\\").replace("'", "\\'").replace("\t", "\\t").replace("\n", "\\n") + "'"


@pytest.fixture(scope="module")
def theirs(peer):
    """chDB's answer as bytes."""
    def ask(sql, fmt):
        answer = peer.session.query(sql, fmt).bytes()
        assert b"DB::Exception" not in answer[-600:], answer[-600:]
        return answer
    return ask


@pytest.fixture
def client(server):
    client = server.client()
    yield client
    client.close()


@pytest.fixture(scope="module")
def formats(server):
    return {name: (reads, writes) for name, reads, writes in server.client().rows("SELECT name, is_input, is_output FROM system.formats")}


def test_the_list_is_clickhouse_s(client, theirs, formats):
    # Npy is only written here.
    sql = "SELECT name, is_input, is_output, is_tty_friendly, content_type FROM system.formats WHERE name IN ({}) AND name != 'Npy' ORDER BY name"
    sql = sql.format(", ".join(f"'{name}'" for name in formats))
    assert client.query(sql, fmt="TSV").splitlines() == theirs(sql, "TSV").decode().splitlines()


def without_times(text):
    return re.sub(rb'{"progress":.*\n', b"", text)


def test_every_output_is_chdb_s(client, theirs, formats):
    wrong = []
    for name in (n for n, (_, writes) in formats.items() if writes and n not in (*MEANT, *PARTICULAR, "Template")):
        rows = "SELECT e, a, y, f, k FROM (" + ROWS + ")" if name == "RawBLOB" else ROWS
        sql = rows + " SETTINGS output_format_write_statistics = 0"
        ours, wanted = client.raw(sql, fmt=name), theirs(sql, name)
        if without_times(ours) != without_times(wanted):
            at = next((i for i, (a, b) in enumerate(zip(ours, wanted)) if a != b), min(len(ours), len(wanted)))
            wrong.append(f"{name} at {at}: {ours[max(0, at - 60):at + 60]!r}, chDB {wanted[max(0, at - 60):at + 60]!r}")
    assert not wrong, "\n".join(wrong)


def test_totals_extremes_and_empty_results(client, theirs, formats):
    wrong = []
    for name in (n for n, (_, writes) in formats.items() if writes and n not in (*MEANT, *PARTICULAR, "Template")):
        for sql in (f"{TOTALS} SETTINGS extremes = 1, output_format_write_statistics = 0", "SELECT number AS n FROM numbers(0) SETTINGS output_format_write_statistics = 0"):
            ours, wanted = without_times(client.raw(sql, fmt=name)), without_times(theirs(sql, name))
            if ours != wanted:
                wrong.append(f"{name}: {sql}\n{ours!r}\n{wanted!r}")
    assert not wrong, "\n".join(wrong)


@pytest.mark.parametrize("case", CASES)
def test_settings_of_outputs(client, theirs, case):
    fmt, sql, settings = (part.strip() for part in case.split("§"))
    sql += f" SETTINGS {settings}" if settings else ""
    assert client.raw(sql, fmt=fmt).decode() == theirs(sql, fmt).decode()


def test_what_chdb_writes_is_read(db, theirs, formats):
    wrong = []
    for name, (reads, writes) in formats.items():
        if not (reads and writes) or name in (*LINES, "Template"):
            continue
        rows = RAW if "Raw" in name else ROWS
        # Without quotes JSON has no NaN.
        written = rows + " SETTINGS output_format_json_quote_denormals = 1"
        db.query("DROP TABLE IF EXISTS t")
        db.query(f"CREATE TABLE t ({COLUMNS}) ENGINE = Memory")
        try:
            db.query(f"INSERT INTO t FORMAT {name}", body=theirs(written, name))
            ours, wanted = db.query("SELECT * FROM t", fmt="TSV"), theirs(rows, "TSV").decode()
        except QueryError as error:
            wrong.append(f"{name}: {error}")
            continue
        if ours != wanted:
            pairs = [(a, b) for a, b in zip(ours.split("\t"), wanted.split("\t")) if a != b]
            wrong.append(f"{name}: {pairs[:4]}")
    assert not wrong, "\n".join(wrong)


def test_texts_as_one_column(db, theirs):
    for name, data, wanted in (("LineAsString", "a\n\nb c", "a\n\nb c\n"), ("JSONAsString", '{"a":1} {"b":[2]}', '{"a":1}\n{"b":[2]}\n'), ("RawBLOB", "a b", "a b\n")):
        db.query("CREATE OR REPLACE TABLE t (x String) ENGINE = Memory")
        db.query(f"INSERT INTO t FORMAT {name}", body=data)
        assert db.query("SELECT x FROM t", fmt="TSVRaw") == wanted, name
    with pytest.raises(QueryError, match="single column of type JSON"):
        db.query("INSERT INTO t FORMAT JSONAsObject", body='{"a":1}')


def test_columns_missing_and_in_another_order(db):
    db.query("CREATE TABLE t (a UInt8, b String DEFAULT 'none', c UInt8 DEFAULT a + 1) ENGINE = Memory")
    for name, data in {
        "JSONEachRow": '{"b":"x","a":1}\n{"a":2,"unknown":[1]}', "JSONColumns": '{"b":["x","y"],"a":[1,2]}', "TSVWithNames": "b\ta\nx\t1\n", "CSVWithNames": "b,a,z\nx,1,5\n",
        "JSONCompactEachRowWithNames": '["b","a"]\n["x",1]', "TSKV": "b=x\ta=1\n", "CustomSeparatedWithNames": "b\ta\nx\t1\n", "JSONObjectEachRow": '{"r":{"a":1,"b":"x"}}',
    }.items():
        db.query("TRUNCATE TABLE t")
        db.query(f"INSERT INTO t FORMAT {name}", body=data)
        assert db.query("SELECT a, b, c FROM t ORDER BY a LIMIT 1") == "1\tx\t2\n", name


def test_arrow_and_parquet_mean_the_same(client, theirs, tmp_path):
    arrow = pytest.importorskip("pyarrow")
    import pyarrow.parquet as parquet
    read = {"Arrow": lambda b: arrow.ipc.open_file(b).read_all(), "ArrowStream": lambda b: arrow.ipc.open_stream(b).read_all(), "Parquet": lambda b: parquet.read_table(io.BytesIO(b))}
    for name, table in read.items():
        ours, wanted = client.raw(ROWS, fmt=name), theirs(ROWS, name)
        a, b = table(ours), table(wanted)
        for column in b.column_names:
            values = [str(t[column].to_pylist()).replace("Etc/UTC", "UTC") for t in (a, b)]
            assert values[0] == values[1], f"{name} {column}"
        if name == "Parquet":
            assert [(f.name, str(f.type), f.nullable) for f in a.schema] == [(f.name, str(f.type), f.nullable) for f in b.schema]
            (tmp_path / "ours.parquet").write_bytes(ours)
            (tmp_path / "theirs.parquet").write_bytes(wanted)
            for sql in ("SELECT * FROM file('{}', Parquet)", "DESCRIBE file('{}', Parquet)"):
                assert theirs(sql.format(tmp_path / "ours.parquet"), "TSV") == theirs(sql.format(tmp_path / "theirs.parquet"), "TSV")


@pytest.mark.parametrize("name", ["Arrow", "ArrowStream"])
def test_texts_of_arrow_keep_bytes_that_are_no_utf8(client, theirs, name):
    arrow = pytest.importorskip("pyarrow")
    sql = "SELECT unhex('ff61') AS s, [toLowCardinality(unhex('c3'))] AS a, toNullable(s) AS n"
    read = arrow.ipc.open_file if name == "Arrow" else arrow.ipc.open_stream
    ours, wanted = (read(data).read_all() for data in (client.raw(sql, fmt=name), theirs(sql, name)))
    assert ours.schema.types == wanted.schema.types
    as_bytes = arrow.schema([("s", arrow.binary()), ("a", arrow.list_(arrow.binary())), ("n", arrow.binary())])
    assert ours.cast(as_bytes).to_pylist() == wanted.cast(as_bytes).to_pylist() == [{"s": b"\xffa", "a": [b"\xc3"], "n": b"\xffa"}]


def test_decimals_of_avro_have_their_precision(client, theirs, tmp_path):
    (tmp_path / "ours.avro").write_bytes(client.raw("SELECT CAST(1.5 AS Decimal(10, 2)) AS a, CAST(-2 AS Decimal(3, 1)) AS b, CAST(7 AS Decimal(20, 4)) AS c", fmt="Avro"))
    read = f"SELECT *, toTypeName(a), toTypeName(b), toTypeName(c) FROM file('{tmp_path / 'ours.avro'}', Avro)"
    assert theirs(read, "TSV") == b"1.5\t-2\t7\tDecimal(10, 2)\tDecimal(3, 1)\tDecimal(20, 4)\n"


def test_rows_that_a_limit_left_out_need_not_fit_the_format(client):
    times = "SELECT DISTINCT [CAST(if(number = 0, '100:00:00', '01:00:00'), 'Time')] AS a FROM numbers(3)"
    assert client.raw(times + " LIMIT 1 OFFSET 1", fmt="Arrow").endswith(b"ARROW1")


def test_parquet_in_row_groups_and_compressions(db):
    parquet = pytest.importorskip("pyarrow.parquet")
    sql = "SELECT number AS a, toString(number % 100) AS b, range(number % 5) AS c FROM numbers(30000)"
    wanted = db.query(f"SELECT count(), sum(a), sum(length(b)), sum(length(c)) FROM ({sql})")
    for method in ("none", "snappy", "lz4", "brotli", "zstd", "gzip"):
        file = db.raw(sql, fmt="Parquet", output_format_parquet_row_group_size=10_000, output_format_parquet_compression_method=method)
        assert parquet.ParquetFile(io.BytesIO(file)).num_row_groups == 3
        db.query("CREATE OR REPLACE TABLE t (a UInt64, b LowCardinality(String), c Array(UInt8)) ENGINE = Memory")
        db.query("INSERT INTO t FORMAT Parquet", body=file)
        assert db.query("SELECT count(), sum(a), sum(length(b)), sum(length(c)) FROM t") == wanted, method
    for broken in (file[:-9], file[: len(file) // 2], b"PAR1", b"PAR1\xff\xff\xff\x7fPAR1"):
        with pytest.raises(QueryError, match="Parquet"):
            db.query("INSERT INTO t FORMAT Parquet", body=broken)


@pytest.mark.parametrize("name", ["Parquet", "Arrow", "ArrowStream"])
def test_structs_fill_the_columns_of_their_fields(db, name):
    sql = "SELECT 1 AS id, CAST([('boom', 5, 0)], 'Array(Tuple(Name String, Ts UInt32, Other UInt8))') AS Events, CAST((1, 2), 'Tuple(x Int32, y Int32)') AS t"
    db.query("CREATE OR REPLACE TABLE t (id UInt8, Events Nested(Name String, Ts UInt32), `t.y` Int32) ENGINE = Memory")
    db.query(f"INSERT INTO t FORMAT {name}", body=db.raw(sql, fmt=name))
    assert db.query("SELECT * FROM t") == "1\t['boom']\t[5]\t2\n"


@pytest.mark.parametrize("case", DATA)
def test_table_function(client, peer, case):
    name, data = case.split("|", 1)
    data = data.replace("\\n", "\n") if name == "TSKV" else data
    for sql in (f"DESCRIBE format({name}, {sql_text(data)})", f"SELECT * FROM format({name}, {sql_text(data)})"):
        try:
            wanted = [line.rstrip("\t") for line in peer.run(sql).splitlines()]
        except PeerError as error:
            with pytest.raises(QueryError) as ours:
                client.query(sql)
            assert f"Code: {ours.value.code}." in str(error), f"{sql}\n{ours.value}\n{error}"
            continue
        assert [line.rstrip("\t") for line in client.query(sql, fmt="TSV").splitlines()] == wanted, sql


@pytest.mark.parametrize("case", READS)
def test_settings_of_inputs(client, peer, case):
    name, structure, data, settings = (part.strip() for part in case.split("§"))
    sql = f"SELECT * FROM format({name}, '{structure}', {sql_text(data.replace(chr(92) + 'n', chr(10)).replace(chr(92) + 't', chr(9)))}) SETTINGS {settings}"
    try:
        wanted = peer.run(sql)
    except PeerError as error:
        with pytest.raises(QueryError) as ours:
            client.query(sql)
        theirs = int(re.search(r"Code: (\d+)", str(error))[1])
        assert ours.value.code == theirs or {ours.value.code, theirs} <= UNREADABLE, f"{sql}\n{ours.value}\n{error}"
        return
    assert client.query(sql, fmt="TSV") == wanted, sql


def test_table_function_with_a_structure(client):
    assert client.query("SELECT b, a + 1 FROM format(JSONEachRow, 'a UInt8, b String', '{\"a\":1}{\"b\":\"x\"}') ORDER BY a") == "x\t1\n\t2\n"
    assert client.query("SELECT sum(x) FROM format('CSV', 'x Int32', '1\\n2\\n-5\\n')") == "-2\n"


def test_formats_that_do_not_fit(client):
    for sql, code, told in (
        ("SELECT 1 FORMAT JSONEachRwo", 73, "JSONEachRow"), ("SELECT 1 FORMAT ORC", 48, "ORC"), ("SELECT 1 FORMAT JSONAsString", 399, "suitable for output"),
        ("INSERT INTO FUNCTION null('a UInt8') FORMAT Pretty 1", 85, "suitable for input"),
        ("SELECT 1 FORMAT CustomSeparated SETTINGS format_custom_escaping_rule = 'Any'", 36, "Escaped"),
    ):
        with pytest.raises(QueryError, match=told) as error:
            client.query(sql)
        assert error.value.code == code, sql


ENCODINGS = ("zstd", "br", "lz4", "snappy", "gzip", "deflate", "xz", "bz2")


def test_encodings_both_ways(db):
    """What is answered in an encoding is taken in it; the standard library checks those that it has."""
    import bz2
    import gzip
    import lzma
    import zlib
    known = {"gzip": gzip.decompress, "deflate": zlib.decompress, "xz": lzma.decompress, "bz2": bz2.decompress}
    sql = "SELECT number AS a, repeat(toString(number), 20) AS b FROM numbers(5000)"
    plain = db.raw(sql, fmt="Native")
    for name in ENCODINGS:
        packed = db.raw(sql, fmt="Native", headers={"Accept-Encoding": name})
        assert db.headers["content-encoding"] == name and len(packed) < len(plain) / 2
        if name in known:
            assert len(known[name](packed)) == len(plain), name
        db.query("CREATE OR REPLACE TABLE t (a UInt64, b String) ENGINE = Memory")
        db.raw("INSERT INTO t FORMAT Native", body=packed, headers={"Content-Encoding": name})
        assert db.query("SELECT count(), sum(a), sum(length(b)) FROM t") == db.query(f"SELECT count(), sum(a), sum(length(b)) FROM ({sql})"), name
        with pytest.raises(QueryError):
            db.raw("INSERT INTO t FORMAT Native", body=packed[: len(packed) // 2], headers={"Content-Encoding": name})


def test_a_body_whose_encoding_is_auto_is_as_it_is(db):
    db.query("CREATE OR REPLACE TABLE t (a UInt64) ENGINE = Memory")
    db.raw("INSERT INTO t FORMAT Parquet", db.raw("SELECT number AS a FROM numbers(3)", fmt="Parquet"), headers={"Content-Encoding": "auto"})
    assert db.query("SELECT sum(a) FROM t") == "3\n"


def test_which_encoding_is_answered(db):
    def encoding(accept, **settings):
        db.raw("SELECT 1", headers={"Accept-Encoding": accept} if accept else {}, **settings)
        return db.headers.get("content-encoding")
    assert encoding("gzip, deflate, br, zstd") == "zstd"
    assert encoding("gzip, deflate, br;q=0, zstd;q=0") == "gzip"
    assert encoding("gzip", enable_http_compression=0) is None
    assert encoding(None) is None and encoding("unknown") is None
    with pytest.raises(QueryError, match="Content-Encoding") as error:
        db.raw("SELECT 1", body=b"", headers={"Content-Encoding": "rot13"})
    assert error.value.code == 48
