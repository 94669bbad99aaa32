"""A small table of hard values: each type's extremes, zeros, NaN and infinities, bytes that are no UTF-8, moments in and around the
gaps of daylight saving, empty and nested containers, and NULL.

Each value is known as an expression too, so that a call which differs in one row can be told with constants alone.
"""
TABLE = "hard.cases"
ROWS = 24


def of(type_name, *texts):
    """Values by their texts."""
    return type_name, [f"CAST({text}, '{quoted(type_name)}')" for text in texts]


def quoted(text):
    return text.replace("\\", "\\\\").replace("'", "\\'")


def strings(*texts):
    return ["'" + quoted(text) + "'" for text in texts]


WORDS = [*strings("", "a", "0", "-1", "abc", " x ", "größe", "ÄÖ", "日本語", "a,b;c", "2026-03-29 02:30:00", "1970-01-01", "1e5", "NaN", "%_\\", '{"a": {"b": [1, null]}, "k": "v"}',
                  "https://user@shop.example:8080/a/b.html?id=7&x=%20y#top", "10.0.0.1", "::ffff:10.0.0.1", "61f0c404-5cb3-11e7-907b-a6006ad3dba0", "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab"),
         "unhex('FFFE41')", "unhex('00')", "'line\\nbreak\\ttab'"]
MOMENTS = strings("1970-01-01 00:00:00", "2106-02-07 06:28:15", "2026-03-29 00:59:59", "2026-03-29 01:00:00", "2026-10-25 00:30:00", "2026-10-25 01:30:00", "2024-02-29 23:59:59", "1999-12-31 12:00:01")
LONG_MOMENTS = strings("1970-01-01 00:00:00", "1900-01-01 00:00:00.5", "2261-12-31 23:59:59.999", "1969-12-31 23:59:59.999", "2026-03-08 02:30:00.123", "2026-11-01 01:30:00.001", "2024-02-29 12:34:56.789")
# Column -> (type, values); the generator's kind follows from the type.
COLUMNS = {
    "u8": of("UInt8", 0, 1, 2, 7, 127, 128, 255), "u16": of("UInt16", 0, 1, 255, 256, 65535), "u32": of("UInt32", 0, 1, 100, 2147483648, 4294967295),
    "u64": of("UInt64", 0, 1, 63, 9223372036854775807, 9223372036854775808, 18446744073709551615), "i8": of("Int8", 0, -1, 1, 5, 127, -128),
    "i16": of("Int16", 0, -1, 300, 32767, -32768), "i32": of("Int32", 0, -1, 1, 2147483647, "'-2147483648'"),
    "i64": of("Int64", 0, -1, 3, 1700000000, 9223372036854775807, "'-9223372036854775808'"),
    "u128": of("UInt128", 0, 1, "'340282366920938463463374607431768211455'"), "i256": of("Int256", 0, -1, "'170141183460469231731687303715884105728'", "'-99999999999999999999999'"),
    "f32": of("Float32", 0, "'-0'", 1.5, "'nan'", "'inf'", "'-inf'", "'3.4e38'", "'1e-45'", 0.1, -7.25, 16777217),
    "f64": of("Float64", 0, "'-0'", 0.5, -0.5, 1.5, 2.5, "'nan'", "'inf'", "'-inf'", "'1.7976931348623157e308'", "'5e-324'", 0.1, "'1e19'", "'-1e10'", 123456.789, 3),
    "b": of("Bool", "true", "false"), "d9": of("Decimal(9, 2)", 0, "'1.25'", "'-0.01'", "'9999999.99'", "'-9999999.99'"),
    "d18": of("Decimal(18, 6)", 0, "'0.000001'", "'-123.5'", "'999999999999.999999'"), "d38": of("Decimal(38, 10)", 0, "'-1.5'", "'9999999999999999999999999999.9999999999'"),
    "s": ("String", WORDS), "s2": ("String", WORDS[::-1]), "fs": of("FixedString(6)", "''", "'abc'", "'abcdef'", "'größ'", "'42'"),
    "lc": of("LowCardinality(String)", "''", "'a'", "'abc'", "'Größe'"), "lcn": of("LowCardinality(Nullable(String))", "NULL", "''", "'abc'"),
    "d": of("Date", *strings("1970-01-01", "2149-06-06", "2024-02-29", "2026-03-29", "2026-12-31", "2021-01-03")),
    "d32": of("Date32", *strings("1900-01-01", "2299-12-31", "1969-12-31", "1970-01-01", "2000-02-29")), "dt": of("DateTime", *MOMENTS),
    "dtb": of("DateTime('Europe/Berlin')", *MOMENTS), "dtl": of("DateTime('Australia/Lord_Howe')", *MOMENTS), "dt3": of("DateTime64(3)", *LONG_MOMENTS),
    "dt9": of("DateTime64(9)", *LONG_MOMENTS), "dt6n": of("DateTime64(6, 'America/New_York')", *LONG_MOMENTS),
    "uuid": of("UUID", "'61f0c404-5cb3-11e7-907b-a6006ad3dba0'", "'00000000-0000-0000-0000-000000000000'", "'ffffffff-ffff-ffff-ffff-ffffffffffff'"),
    "e": of("Enum8('red' = -1, 'green' = 0, 'blue' = 127)", "'red'", "'green'", "'blue'"), "ip4": of("IPv4", *strings("0.0.0.0", "10.0.0.1", "255.255.255.255")),
    "ip6": of("IPv6", *strings("::", "::1", "::ffff:10.0.0.1", "2001:db8::ff00:42:8329")), "ni": of("Nullable(Int32)", "NULL", 0, -1, 2147483647),
    "nu": of("Nullable(UInt8)", "NULL", 0, 1, 255), "nf": of("Nullable(Float64)", "NULL", 0, "'nan'", "'-inf'", 1.5), "ns": of("Nullable(String)", "NULL", "''", "'a'", "'42'", "'größe'"),
    "nd": of("Nullable(DateTime)", "NULL", *MOMENTS[:4]), "ndec": of("Nullable(Decimal(18, 3))", "NULL", "'1.005'", "'-2.5'"),
    "ai": of("Array(Int32)", "[]", "[0]", "[3, 1, 2, 1]", "[2147483647, -2147483648, 0]", "range(20)"), "au": of("Array(UInt8)", "[]", "[255, 0, 7]", "[1]"),
    "as": of("Array(String)", "[]", "['']", "['b', 'a', 'b']", "['größe', 'x', '']"), "af": of("Array(Float64)", "[]", "[nan, 1, inf]", "[0.5, -0.5, 1e300]"),
    "an": of("Array(Nullable(Int32))", "[]", "[NULL]", "[1, NULL, -1]"), "aa": of("Array(Array(UInt8))", "[]", "[[]]", "[[1], [2, 3], []]"),
    "t": of("Tuple(Int32, String)", "(0, '')", "(-1, 'a')", "(2147483647, 'größe')"), "at": of("Array(Tuple(UInt32, String))", "[]", "[(1, 'a'), (0, '')]"),
    "m": of("Map(String, String)", "map()", "map('a', '1', 'b', '')", "map('', 'x')"), "mi": of("Map(String, Int64)", "map()", "map('a', 1, 'b', -9223372036854775807)"),
}


def value(column, row):
    """The expression of one value. Columns of as many values do not run in step."""
    at = list(COLUMNS).index(column)
    values = COLUMNS[column][1]
    return values[(row * (1 + at % 3) + at + row // len(values)) % len(values)]


def load(engines, leave=()):
    """Makes the table in each engine (functions that run a statement and raise where it fails). Returns its columns: those whose type
    each engine has, but for some to `leave` out."""
    columns = []
    for name, (_, values) in COLUMNS.items():
        if name in leave:
            continue
        try:
            for run in engines:
                run(f"SELECT {', '.join(values)}")
            columns.append(name)
        except Exception:  # each engine has errors of its own: the type is missing, and so is its column
            continue
    for run in engines:
        run("CREATE DATABASE IF NOT EXISTS hard")
        run(f"DROP TABLE IF EXISTS {TABLE}")
        run(f"CREATE TABLE {TABLE} (id UInt8, " + ", ".join(f"`{c}` {COLUMNS[c][0]}" for c in columns) + ") ENGINE = MergeTree ORDER BY id")
        rows = (f"SELECT {row}, " + ", ".join(value(c, row) for c in columns) for row in range(ROWS))
        for row in rows:
            run(f"INSERT INTO {TABLE} {row}")
        # Else chDB's merges decide which blocks it reads, and in which order.
        run(f"OPTIMIZE TABLE {TABLE} FINAL")
    return columns
