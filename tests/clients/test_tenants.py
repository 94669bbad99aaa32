"""Two tenants of one server, over every listener: neither sees anything of the other, in rows, names, sizes, errors or logs."""
import base64
import concurrent.futures
import contextlib
import hashlib
import http.client
import time

import pytest
from clickhouse_driver import Client, errors
from opentelemetry.proto.collector.logs.v1.logs_service_pb2 import ExportLogsServiceRequest

from lib.holds import holding_merges, there
from lib.server import QueryError
from lib.wait import until

USERS = {"ann": ("apple", 7), "bob": ("banana", 8), "zoe": ("zebra", 77)}
# Words of one tenant that no answer to another may hold.
SECRETS = {"ann": ["annsecret", "annbase", "ann-service"], "bob": ["bobsecret", "bobbase", "bob-service"]}


@pytest.fixture
def config(tmp_path):
    users = "".join(f'[[users]]\nname = "{name}"\npassword-sha256 = "{hashlib.sha256(word.encode()).hexdigest()}"\ntenant = {tenant}\n'
                    for name, (word, tenant) in USERS.items())
    path = tmp_path / "server.toml"
    path.write_text(users)
    return path


@pytest.fixture
def node(own, config):
    return own("--config", str(config)).start()


def ask(node, user, sql, **options):
    client = node.client(user=user, password=USERS[user][0]) if user in USERS else node.client()
    try:
        return client.query(sql, **options)
    finally:
        client.close()


def refusal(node, user, sql, **options):
    with pytest.raises(QueryError) as refused:
        ask(node, user, sql, **options)
    return refused.value


def send_log(node, user, service, body, now):
    request = ExportLogsServiceRequest()
    part = request.resource_logs.add()
    attribute = part.resource.attributes.add()
    attribute.key, attribute.value.string_value = "service.name", service
    part.scope_logs.add().log_records.add(time_unix_nano=now, severity_number=9).body.string_value = body
    connection = http.client.HTTPConnection(node.address["otlp-http"], timeout=30)
    token = base64.b64encode(f"{user}:{USERS[user][0]}".encode()).decode()
    connection.request("POST", "/v1/logs", request.SerializeToString(), {"Content-Type": "application/x-protobuf", "Authorization": f"Basic {token}"})
    status = connection.getresponse().status
    connection.close()
    return status


def clean(text, user):
    """Nothing of the other tenants is in an answer to `user`."""
    for other, words in SECRETS.items():
        if other != user:
            assert not any(word in text for word in words), text
    assert "\x01" not in text, text
    return text


def fill(node):
    """Both tenants make databases and tables, of equal names and of their own, and send logs."""
    now = time.time_ns()
    for user in ("ann", "bob"):
        for sql in ("CREATE DATABASE shop", f"CREATE DATABASE {user}base", f"CREATE TABLE shop.orders (id UInt32, {user}secret_column String) ENGINE = MergeTree ORDER BY id",
                    f"INSERT INTO shop.orders SELECT number, '{user}secret' FROM numbers({10 if user == 'ann' else 20})",
                    f"CREATE TABLE shop.{user}secret_table (x UInt8) ENGINE = MergeTree ORDER BY x",
                    "CREATE TABLE default.mine (v String) ENGINE = MergeTree ORDER BY v", f"INSERT INTO default.mine VALUES ('{user}secret')"):
            ask(node, user, sql)
        # The same body from both: retries are told apart by tenant.
        assert send_log(node, user, "same-service", "same", now) == 200
        assert send_log(node, user, f"{user}-service", f"{user}secret", now) == 200
    return now


READS = [
    "SELECT * FROM shop.orders", "SELECT * FROM default.mine", "SELECT * FROM default.otel_logs", "SELECT DISTINCT ServiceName FROM otel_logs",
    "SHOW DATABASES", "SHOW TABLES", "SHOW TABLES FROM shop", "SHOW CREATE TABLE shop.orders", "SHOW CREATE DATABASE shop", "DESCRIBE shop.orders",
    "SELECT * FROM system.databases", "SELECT * FROM system.tables", "SELECT * FROM system.columns", "SELECT * FROM system.parts", "SELECT * FROM system.part_log",
    "SELECT * FROM system.query_log", "SELECT * FROM system.processes", "SELECT * FROM system.metrics", "SELECT * FROM system.events", "SELECT * FROM system.errors", "SHOW PROCESSLIST",
    "EXPLAIN SELECT * FROM shop.orders WHERE id = 3", "EXPLAIN SELECT count() FROM otel_logs",
]


def test_reads_show_one_s_own_only(node):
    fill(node)
    for again in range(2):  # the second time caches are warm
        for user, rows in (("ann", 10), ("bob", 20)):
            assert ask(node, user, f"SELECT count(), uniqExact({user}secret_column) FROM shop.orders") == f"{rows}\t1\n"
            assert ask(node, user, "SELECT v FROM default.mine") == f"{user}secret\n"
            assert ask(node, user, "SELECT ServiceName, Body FROM otel_logs ORDER BY Body") == f"{user}-service\t{user}secret\nsame-service\tsame\n"
            assert ask(node, user, "SELECT count() FROM otel_logs") == "2\n"
            assert ask(node, user, "SHOW TABLES FROM shop") == f"{user}secret_table\norders\n" and ask(node, user, "EXISTS DATABASE shop") == "1\n"
            for sql in READS:
                clean(ask(node, user, sql, fmt="TabSeparatedWithNamesAndTypes"), user)
        # Tenant 0 and a tenant without anything see none of it.
        for user in ("zoe", "default"):
            assert ask(node, user, "SELECT count() FROM otel_logs") == "0\n"
            for sql in READS:
                if "shop" not in sql and "mine" not in sql:
                    clean(ask(node, user, sql, fmt="TabSeparatedWithNamesAndTypes"), user)
            assert "shop" not in ask(node, user, "SHOW DATABASES")
        node.kill()
        node.start()


def test_the_log_and_dictionaries_tell_one_s_own(node):
    fill(node)
    ask(node, "ann", "ALTER TABLE shop.orders DELETE WHERE shop.orders.id = 3")
    log = "SELECT columns, partitions FROM system.query_log WHERE query_kind = 'Alter' AND type = 'QueryFinish'"
    assert ask(node, "ann", log) == "['shop.orders.id']\t['shop.orders.all']\n" and ask(node, "bob", log) == ""
    for user in ("ann", "bob"):
        ask(node, user, "CREATE DICTIONARY shop.known (id UInt64, one UInt8) PRIMARY KEY id SOURCE(CLICKHOUSE(QUERY 'SELECT 1, 1')) LAYOUT(HASHED()) LIFETIME(0)")
    ask(node, "ann", "SELECT max(dictHas('shop.known', number)) FROM numbers(4)")
    counts = "SELECT query_count, found_rate FROM system.dictionaries"
    assert (ask(node, "ann", counts), ask(node, "bob", counts)) == ("4\t0.25\n", "0\t0\n")


def test_errors_name_nothing_of_another(node):
    fill(node)
    # Names near those of the other tenant: a suggestion would tell them.
    for sql, code in (("SELECT * FROM shop.annsecret_tabl", 60), ("SELECT * FROM annbas.x", 81), ("SELECT * FROM annbase.x", 81), ("USE annbase", 81), ("SELECT annsecret_colum FROM shop.orders", 47),
                      ("DROP TABLE shop.annsecret_table", 60), ("DROP DATABASE annbase", 81), ("SHOW CREATE TABLE shop.annsecret_table", 390), ("SHOW TABLES FROM annbase", 81),
                      ("INSERT INTO shop.annsecret_table VALUES (1)", 60), ("TRUNCATE TABLE shop.annsecret_table", 60), ("DESCRIBE TABLE annbase.t", 81),
                      ("CREATE TABLE annbase.t (x UInt8) ENGINE = MergeTree ORDER BY x", 81)):
        error = refusal(node, "bob", sql)
        # What bob wrote himself may come back; nothing else may.
        assert error.code == code, (sql, error)
        text = error.body
        for word in sorted((w.strip(".,;()") for w in sql.replace(".", " ").split()), key=len, reverse=True):
            text = text.replace(word, "") if "ann" in word else text
        clean(text, "bob")
    for sql in ("EXISTS TABLE shop.annsecret_table", "EXISTS DATABASE annbase", "EXISTS TABLE annbase.t"):
        assert ask(node, "bob", sql) == "0\n"
    # The catalog's own names of another tenant's databases are no way in, and none can be made.
    for user in ("bob", "default"):
        assert refusal(node, user, "SELECT * FROM `\x017\x01shop`.orders").code == 81
        assert refusal(node, user, "CREATE DATABASE `\x017\x01x`").code == 36
        assert ask(node, user, "EXISTS DATABASE `\x017\x01shop`") == "0\n"
    assert ask(node, "ann", "SELECT count() FROM shop.orders") == "10\n"


def test_writes_reach_one_s_own_only(node):
    now = fill(node)
    ask(node, "bob", "TRUNCATE TABLE shop.orders")
    ask(node, "bob", "DROP TABLE default.mine")
    ask(node, "bob", "DROP DATABASE shop")
    assert ask(node, "ann", "SELECT count() FROM shop.orders") == "10\n" and ask(node, "ann", "SELECT count() FROM default.mine") == "1\n"
    # The tables that OTLP fills are shared.
    for sql in ("TRUNCATE TABLE otel_logs", "DROP TABLE default.otel_logs", "DROP DATABASE default"):
        assert refusal(node, "bob", sql).code == 497
    ask(node, "bob", f"INSERT INTO otel_logs (Timestamp, ServiceName, Body) VALUES (fromUnixTimestamp64Nano({now}), 'bob-service', 'bobsecret2')")
    assert ask(node, "bob", "SELECT count() FROM otel_logs") == "3\n" and ask(node, "ann", "SELECT count() FROM otel_logs") == "2\n"
    # A token of a retry is one tenant's.
    for user in ("ann", "zoe"):
        if user == "zoe":
            ask(node, user, "CREATE DATABASE shop")
            ask(node, user, "CREATE TABLE shop.orders (id UInt32, s String) ENGINE = MergeTree ORDER BY id")
        ask(node, user, "INSERT INTO shop.orders VALUES (1000, 'x')", insert_deduplication_token="t1")
        assert ask(node, user, "SELECT count() FROM shop.orders WHERE id = 1000") == "1\n"
    # In a shared table too: each tenant's rows are stored, and once.
    before = {user: int(ask(node, user, "SELECT count() FROM otel_logs")) for user in USERS}
    for user in [*USERS, *USERS]:
        ask(node, user, f"INSERT INTO otel_logs (Timestamp, Body) VALUES (fromUnixTimestamp64Nano({now}), 'again')", insert_deduplication_token="t2")
    assert {user: int(ask(node, user, "SELECT count() FROM otel_logs")) - 1 for user in USERS} == before


def test_otlp_takes_no_sender_for_the_operator(own, tmp_path):
    config = tmp_path / "server.toml"
    config.write_text(f'[[users]]\nname = "zoë"\npassword-sha256 = "{hashlib.sha256("é".encode()).hexdigest()}"\ntenant = 7\n', encoding="utf-8")
    node = own("--config", str(config)).start()
    user, key = "zoë".encode(), "é".encode()
    for n, (headers, taken) in enumerate((({"X-ClickHouse-User": user, "X-ClickHouse-Key": key}, True),
                                          ({"Authorization": b"basic " + base64.b64encode(user + b":" + key)}, True),
                                          ({"X-ClickHouse-User": user, "X-ClickHouse-Key": key + key}, False), ({"Authorization": b"Basic \xff"}, False))):
        request = ExportLogsServiceRequest()
        request.resource_logs.add().scope_logs.add().log_records.add(time_unix_nano=time.time_ns()).body.string_value = str(n)
        connection = http.client.HTTPConnection(node.address["otlp-http"], timeout=30)
        connection.request("POST", "/v1/logs", request.SerializeToString(), {"Content-Type": "application/x-protobuf", **headers})
        assert (connection.getresponse().status == 200) == taken, headers
        connection.close()
    assert node.query("SELECT count() FROM otel_logs") == "0\n"
    client = node.client(user=user, password=key)
    assert client.query("SELECT Body FROM otel_logs ORDER BY Body") == "0\n1\n"
    client.close()


def test_drop_part_takes_one_s_own_only(node):
    now = time.time_ns()
    for user in ("ann", "bob"):
        ask(node, user, "CREATE TABLE mine ENGINE = MergeTree ORDER BY x AS SELECT 1 AS x")
    ask(node, "bob", "ALTER TABLE mine DROP PART 'all_1_1_0'")
    assert [ask(node, user, "SELECT count() FROM mine") for user in ("ann", "bob")] == ["1\n", "0\n"]
    # In a shared table so many resources that each group has rows of all: no part of the store is one tenant's.
    users = ("ann", "bob", "default")
    for user in users:
        ask(node, user, f"INSERT INTO otel_logs (Timestamp, TraceId, ResourceAttributes) SELECT fromUnixTimestamp64Nano({now}), hex(number) AS n, map(n, n) FROM numbers(200)")
    (name,) = ask(node, "default", "SELECT name FROM system.parts WHERE table = 'otel_logs'").split()
    for user in ("default", "bob"):
        assert refusal(node, user, f"ALTER TABLE otel_logs DROP PART '{name}'").code == 232
        assert [ask(node, each, "SELECT count() FROM otel_logs") for each in users] == ["200\n"] * 3


def test_running_queries_are_one_s_own(node):
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        running = pool.submit(refusal, node, "ann", "SELECT count() AS annsecret FROM numbers(1000000000000) WHERE number % 7 = 3", query_id="annsecret-query")
        until(lambda: ask(node, "ann", "SELECT count() FROM system.processes WHERE query_id = 'annsecret-query'") == "1\n", what="ann's query")
        for user in ("bob", "default"):
            for sql in ("SELECT * FROM system.processes", "SHOW PROCESSLIST", "SELECT * FROM system.query_log"):
                clean(ask(node, user, sql), user)
            assert ask(node, user, "KILL QUERY WHERE query_id = 'annsecret-query'") == ""
        # An id in use is another tenant's affair.
        assert ask(node, "bob", "SELECT 1", query_id="annsecret-query") == "1\n"
        assert ask(node, "ann", "SELECT count() FROM system.processes WHERE query_id = 'annsecret-query'") == "1\n"
        assert "annsecret-query" in ask(node, "ann", "KILL QUERY WHERE query_id = 'annsecret-query' SYNC")
        assert running.result(30).code == 394


def test_merges_and_figures_are_one_s_own(own, config, tmp_path):
    hold = tmp_path / "hold"
    node = own("--config", str(config), env=holding_merges(hold)).start()
    fill(node)
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        with there(hold):
            deleted = pool.submit(ask, node, "ann", "ALTER TABLE shop.orders DELETE WHERE id % 2 = 0")
            until(lambda: ask(node, "ann", "SELECT database, table FROM system.merges WHERE progress = 1") == "shop\torders\n", what="ann's mutation")
            for user, counted in (("ann", 1), ("bob", 0), ("default", 1)):
                assert ask(node, user, "SELECT value FROM system.metrics WHERE metric = 'PartMutation'") == f"{counted}\n"
            assert [ask(node, user, "SELECT * FROM system.merges") for user in ("bob", "default")] == ["", ""]
        deleted.result(60)
    # The operator's are the node's, with the four rows that came by OTLP.
    inserted = "SELECT value FROM system.events WHERE event = 'InsertedRows'"
    assert (ask(node, "bob", inserted), ask(node, "zoe", inserted)) == ("21\n", "0\n")
    assert int(ask(node, "default", inserted)) == int(ask(node, "ann", inserted)) + 21 + 4
    assert ask(node, "zoe", "SELECT metric FROM system.asynchronous_metrics WHERE value > 0") == "NumberOfDatabases\nNumberOfTables\nUptime\n"
    assert ask(node, "zoe", "SELECT * FROM system.metrics WHERE match(metric, 'Connection|Memory|PartsActive')") == ""
    assert ask(node, "zoe", "SELECT * FROM system.server_settings") == ""
    assert ask(node, "zoe", "SELECT name, path, free_space, total_space, keep_free_space FROM system.disks") == "default\t\t0\t0\t0\n"


def test_native_and_sessions(node):
    fill(node)
    def native(user, **options):
        return Client("127.0.0.1", node.port("clickhouse-native"), user=user, password=USERS[user][0], **options)
    bob = native("bob", database="shop")
    assert bob.execute("SELECT count() FROM orders") == [(20,)]
    bob.disconnect()
    with pytest.raises(errors.ServerException) as refused:
        native("bob", database="annbase").execute("SELECT 1")
    assert refused.value.code == 81
    with pytest.raises(errors.ServerException) as refused:
        Client("127.0.0.1", node.port("clickhouse-native"), user="bob", password="apple").execute("SELECT 1")
    assert refused.value.code == 516
    # A session's id is one user's.
    ask(node, "ann", "SET max_block_size = 12345", session_id="s1")
    assert ask(node, "ann", "SELECT value FROM system.settings WHERE name = 'max_block_size'", session_id="s1") == "12345\n"
    assert ask(node, "bob", "SELECT value FROM system.settings WHERE name = 'max_block_size'", session_id="s1") != "12345\n"


def test_what_is_skipped_tells_no_value_of_another(node):
    now = time.time_ns()
    for user, body, trace, severity in (("ann", "zz annsecret", "aa", 200), ("bob", "m", "a", 1), ("bob", "gone", "a", 1), ("bob", "m", "z", 1)):
        ask(node, user, "INSERT INTO otel_logs (Timestamp, ServiceName, Body, TraceId, SeverityNumber, LogAttributes) VALUES "
            f"(fromUnixTimestamp64Nano({now}), 'same', '{body}', '{trace}', {severity}, {{'{user}': 'v'}})")
    # That puts the rows of both into one granule of a part.
    ask(node, "bob", "ALTER TABLE otel_logs DELETE WHERE Body = 'gone'")
    def estimate(condition):
        return ask(node, "bob", f"EXPLAIN ESTIMATE SELECT Body FROM otel_logs WHERE {condition}")
    for of_ann, of_nobody in (("Body >= 'zz a'", "Body >= 'zz b'"), ("TraceId = 'aa'", "TraceId = 'ab'"), ("SeverityNumber >= 200", "SeverityNumber >= 201"),
                              ("LogAttributes['ann'] = 'v'", "LogAttributes['amy'] = 'v'")):
        assert estimate(of_ann) == estimate(of_nobody), of_ann
        assert ask(node, "bob", f"SELECT count() FROM otel_logs WHERE {of_ann}") == "0\n"
    assert estimate("Timestamp < now() - INTERVAL 2 DAY").endswith("\totel_logs\t0\t0\t0\n")


def test_shortcuts_over_shared_parts(node):
    """Ann has rows enough for `min` and `max` to go by granules. Her first and her last one have rows of the others too, whose times lie beyond hers."""
    noon = (int(time.time()) // 86400 - 1) * 86400 + 43200
    rows = {user: [(noon * 1000 + first + n * step, n % 7 + len(user), f"{user} {n % 1000}") for n in range(count)]
            for user, count, first, step in (("default", 50, -90_000, 9_000), ("ann", 101_000, 0, 2), ("bob", 50, -80_000, 8_000))}
    for user, own in rows.items():
        first, step = own[0][0], own[1][0] - own[0][0]
        ask(node, user, f"INSERT INTO otel_logs (Timestamp, SeverityNumber, Body, ResourceAttributes) SELECT fromUnixTimestamp64Milli(toInt64({first} + number * {step})), "
                        f"number % 7 + {len(user)}, '{user} ' || toString(number % 1000), map('host', toString(number % 50)) FROM numbers({len(own)})")
    ask(node, "bob", "DELETE FROM otel_logs WHERE Body = 'bob 7'")
    del rows["bob"][7]
    assert ask(node, "ann", "SELECT total_bytes IS NULL FROM system.tables WHERE name = 'otel_logs'") == "1\n", "parts are shared"
    conditions = {"1": lambda t, n, body: True, "Body LIKE '%bob%'": lambda t, n, body: "bob" in body, "Body = 'ann 999'": lambda t, n, body: body == "ann 999",
                  "SeverityNumber > 9": lambda t, n, body: n > 9, f"Timestamp < toDateTime({noon + 1})": lambda t, n, body: t < (noon + 1) * 1000}
    for again in range(2):  # what a search has not found for one tenant must not hide another's rows
        for user, own in rows.items():
            def numbers(what, rest=""):
                return [int(n) for n in ask(node, user, f"SELECT {what} FROM otel_logs {rest}").split()]
            assert numbers("count()") == [len(own)]
            assert numbers("toUnixTimestamp64Milli(min(Timestamp)), toUnixTimestamp64Milli(max(Timestamp))") == [own[0][0], own[-1][0]]
            for condition, holds in conditions.items():
                times = [row[0] for row in own if holds(*row)]
                assert numbers("count()", f"WHERE {condition}") == [len(times)], (user, condition)
                first = numbers("toUnixTimestamp64Milli(Timestamp)", f"WHERE {condition} ORDER BY Timestamp {'DESC' * again} LIMIT 3")
                assert first == sorted(times, reverse=bool(again))[:3], (user, condition)


def test_the_operator_s_drops_count_the_rows_of_all(node):
    now = time.time_ns()
    day = ask(node, "default", f"SELECT toYYYYMMDD(fromUnixTimestamp64Nano({now}))").strip()
    drop_day = f"ALTER TABLE otel_logs DROP PARTITION ID '{day}'"
    # Where the partition's only rows are another's, in memory.
    assert send_log(node, "ann", "same", "early", now) == 200
    assert refusal(node, "default", "DROP TABLE IF EMPTY otel_logs").code == 705
    ask(node, "default", drop_day)
    assert ask(node, "ann", "SELECT count() FROM otel_logs") == "0\n"
    # So many resources that each group has rows of both.
    for user in ("ann", "bob"):
        for n in range(20):
            assert send_log(node, user, f"service-{n}", user, now) == 200
    for _ in ("in memory", "in a part of both"):
        assert refusal(node, "default", "TRUNCATE TABLE otel_logs", max_table_size_to_drop=1).code == 359
        assert refusal(node, "default", "DROP DATABASE default", max_table_size_to_drop=1).code == 359
        assert refusal(node, "default", drop_day, max_partition_size_to_drop=1).code == 359
    # A tenant is told no size of theirs, and such a part is not taken for none.
    assert refusal(node, "zoe", "TRUNCATE TABLE otel_logs", max_table_size_to_drop=1).code == 497
    assert refusal(node, "ann", "SELECT _part FROM otel_logs").code == 48
    # It may apply a TTL to its own rows that the operator has not.
    ask(node, "default", "ALTER TABLE otel_logs MODIFY TTL toDateTime(Timestamp) - INTERVAL 1 DAY", materialize_ttl_after_modify=0)
    ask(node, "ann", "ALTER TABLE otel_logs MATERIALIZE TTL")
    assert [ask(node, user, "SELECT count() FROM otel_logs") for user in ("ann", "bob")] == ["0\n", "20\n"]


def test_the_operator_s_alter_holds_for_the_rows_of_all(node):
    users = ("default", "ann", "bob")
    def alter(commands):
        ask(node, "default", f"ALTER TABLE otel_logs {commands}")
    def of_each(what):
        (answer,) = {ask(node, user, f"SELECT {what} FROM otel_logs ORDER BY Body") for user in users}
        return answer.split()
    alter("ADD COLUMN n UInt8, ADD COLUMN m UInt8 MATERIALIZED n + 1")
    for user in users:
        ask(node, user, "INSERT INTO otel_logs (Timestamp, Body, n) SELECT now() - 60, arrayJoin(['a', 'b', 'c', 'd']), 5")
    alter("MODIFY COLUMN m UInt8 MATERIALIZED n + 2")
    alter("MATERIALIZE COLUMN m")
    assert of_each("m") == ["7"] * 4
    for column, store in (("y", "OPTIMIZE TABLE otel_logs FINAL"), ("z", "ALTER TABLE otel_logs REWRITE PARTS")):
        alter(f"ADD COLUMN {column} String DEFAULT Body")
        ask(node, "default", store)
        alter(f"MODIFY COLUMN {column} REMOVE DEFAULT")
        assert of_each(column) == ["a", "b", "c", "d"], store
    assert refusal(node, "ann", "ALTER TABLE otel_logs DELETE WHERE 1, ADD COLUMN q UInt8").code == 497
    # That is row by row, since another column is made of it.
    alter("CLEAR COLUMN n")
    assert of_each("n") == ["0"] * 4
    alter("MODIFY TTL toDateTime(Timestamp) + 1 WHERE Body = 'a'")
    assert of_each("Body") == ["b", "c", "d"]
    for user in users:
        ask(node, user, "INSERT INTO otel_logs (Timestamp, Body) VALUES (now() - 60, 'a')")
    # A tenant's own statement is of its own rows.
    ask(node, "ann", "ALTER TABLE otel_logs MATERIALIZE TTL")
    assert [ask(node, user, "SELECT count() FROM otel_logs") for user in users] == ["4\n", "3\n", "4\n"]
    ask(node, "default", "OPTIMIZE TABLE otel_logs FINAL")
    assert of_each("Body") == ["b", "c", "d"]
    alter("DELETE WHERE Body = 'd'")
    assert [ask(node, user, "SELECT count() FROM otel_logs") for user in users] == ["2\n", "3\n", "3\n"]
    # Under another name the table has their rows still.
    ask(node, "default", "RENAME TABLE otel_logs TO old")
    ask(node, "default", "ALTER TABLE old MODIFY TTL toDateTime(Timestamp) + 1 WHERE Body != 'b'")
    ask(node, "default", "RENAME TABLE old TO otel_logs")
    assert of_each("Body") == ["b"]


def test_the_operator_gives_no_column_a_type_that_the_table_of_another_s_view_cannot_take(node):
    ask(node, "default", "ALTER TABLE otel_logs ADD COLUMN n UInt16")
    ask(node, "bob", "CREATE MATERIALIZED VIEW v ENGINE = MergeTree ORDER BY () AS SELECT quantileState(n) AS q FROM otel_logs")
    assert refusal(node, "default", "ALTER TABLE otel_logs MODIFY COLUMN n UInt32").code == 524
    assert send_log(node, "bob", "same", "same", time.time_ns()) == 200


def test_the_operator_s_alter_breaks_nothing_of_others(node):
    def refused(commands):
        error = refusal(node, "default", f"ALTER TABLE otel_logs {commands}")
        return error.code, clean(error.body, "default")
    ask(node, "default", "ALTER TABLE otel_logs ADD COLUMN n UInt8, ADD COLUMN s String")
    # Bob has no rows yet.
    ask(node, "bob", "CREATE MATERIALIZED VIEW sums ENGINE = MergeTree ORDER BY x AS SELECT n + 1 AS x, 'bobsecret' AS y FROM otel_logs")
    for commands in ("DROP COLUMN n", "RENAME COLUMN n TO k", "MODIFY COLUMN n String"):
        code, text = refused(commands)
        assert code == 524 and "tenant 8" in text and "default.sums" in text, commands
    ask(node, "default", "ALTER TABLE otel_logs MODIFY COLUMN n UInt16")
    ask(node, "ann", "INSERT INTO otel_logs (Timestamp, s) VALUES (now(), 'annsecret')")
    code, text = refused("MODIFY COLUMN s UInt8")
    assert code == 6 and "tenant 7" in text
    ask(node, "default", "CREATE TABLE words (k String, v String) ENGINE = MergeTree ORDER BY k")
    ask(node, "default", "CREATE DICTIONARY d (k String, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'words')) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0)")
    for commands in ("ADD COLUMN v String DEFAULT dictGet('d', 'v', Body)", "ADD CONSTRAINT c CHECK NOT dictHas('d', Body)",
                     "ADD COLUMN v String TTL toDateTime(Timestamp) + dictHas('d', Body) SETTINGS allow_suspicious_ttl_expressions = 1",
                     "MODIFY TTL toDateTime(Timestamp) WHERE dictHas('d', Body)"):
        assert refused(commands)[0] == 524, commands
    assert refused("ADD COLUMN z UInt8, MODIFY ORDER BY (toStartOfFiveMinutes(Timestamp), ServiceName, Timestamp, z)")[0] == 48
    assert [send_log(node, user, "same", "same", time.time_ns()) for user in ("ann", "bob")] == [200, 200]
    assert ask(node, "bob", "SELECT x FROM sums") == "1\n"
    ask(node, "bob", "DROP VIEW sums")
    ask(node, "default", "ALTER TABLE otel_logs DROP COLUMN n")


def test_readonly_stops_nothing_of_others(own, tmp_path):
    config = tmp_path / "server.toml"
    config.write_text("".join(f'[[users]]\nname = "{name}"\npassword-sha256 = "{hashlib.sha256(USERS[name][0].encode()).hexdigest()}"\ntenant = 7\n'
                              for name in ("ann", "bob")))
    node = own("--config", str(config)).start()
    kill = "KILL QUERY WHERE query_id = 'long' SYNC"
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        running = pool.submit(refusal, node, "ann", "SELECT sum(sleepEachRow(0.05)) FROM numbers(600)", query_id="long", max_block_size=1)
        until(lambda: ask(node, "ann", "SELECT count() FROM system.processes WHERE query_id = 'long'") == "1\n", what="ann's query")
        assert refusal(node, "bob", kill, readonly=1).code == 497
        assert "long" in ask(node, "ann", kill, readonly=1)
        assert running.result(30).code == 394
    ask(node, "ann", "CREATE TABLE t (k UInt8, v UInt8) ENGINE = SummingMergeTree ORDER BY k")
    ask(node, "ann", "ALTER TABLE t DELETE WHERE k = 1")
    for how in ({"readonly": 1}, {"method": "GET"}):
        for sql, code in (("SYSTEM STOP MERGES t", 164), ("SYSTEM RELOAD DICTIONARIES", 164), ("SYSTEM FLUSH LOGS", 164), ("KILL MUTATION WHERE 1", 497)):
            assert refusal(node, "bob", sql, **how).code == code, sql
        assert ask(node, "bob", "SYSTEM STOP MERGES", **how) == ask(node, "bob", "KILL MUTATION WHERE 0", **how) == ""
        assert "unknown_status" in ask(node, "bob", "KILL MUTATION WHERE 1 TEST", **how)
    ask(node, "bob", "SYSTEM START MERGES t", allow_ddl=0)


RECURSIVE = "WITH RECURSIVE r AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM r WHERE n < 9) SELECT count() FROM r"


@pytest.mark.parametrize("limit, lifted, query", [
    ("max_rows_in_set = 2", "max_rows_in_set = 100", "SELECT count() FROM t WHERE x IN (SELECT x FROM t)"),
    ("max_rows_to_read = 2, read_overflow_mode = 'throw'", "read_overflow_mode = 'break'", "SELECT sum(x) FROM t"),
    ("additional_table_filters = {'t': 'x < 2'}", "additional_table_filters = {}", "SELECT sum(x) FROM t"),
    ("max_recursive_cte_evaluation_depth = 3", "max_recursive_cte_evaluation_depth = 100", RECURSIVE),
])
def test_readonly_keeps_a_limit_in_a_subquery(node, limit, lifted, query):
    ask(node, "ann", "CREATE TABLE t ENGINE = MergeTree ORDER BY x AS SELECT number AS x FROM numbers(9)")
    sql = f"SELECT * FROM ({query} SETTINGS {lifted})"
    ask(node, "ann", f"SET {limit}, readonly = 1", session_id="s")
    assert refusal(node, "ann", sql, session_id="s").code == 48


def test_readonly_keeps_limits_in_the_alter_of_a_temporary_table(node):
    for sql in ("CREATE TABLE t ENGINE = MergeTree ORDER BY x AS SELECT number AS x FROM numbers(9)",
                "CREATE TEMPORARY TABLE m AS SELECT toUInt64(0) AS x", "SET max_rows_to_read = 2, read_overflow_mode = 'break', readonly = 1"):
        ask(node, "ann", sql, session_id="s")
    assert refusal(node, "ann", "ALTER TABLE m UPDATE x = (SELECT sum(x) FROM t) WHERE 1", session_id="s").code == 158


def test_a_tenant_that_has_all_places_shuts_no_other_out(node):
    def listed(user):
        return int(ask(node, user, "SELECT count() FROM system.processes WHERE query_kind = 'Insert'"))

    def pause(user):
        """An INSERT that waits for the rest of its body."""
        connection = held.enter_context(contextlib.closing(http.client.HTTPConnection(node.address["clickhouse-http"], timeout=30)))
        connection.request("POST", "/?max_query_size=100", b"INSERT INTO t FORMAT TSV\n" + b"1\n" * 200,
                           {"X-ClickHouse-User": user, "X-ClickHouse-Key": USERS[user][0], "Content-Length": "9999"})

    for user in ("ann", "bob"):
        ask(node, user, "CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a")
    with contextlib.ExitStack() as held:
        for user, places, fill in (("ann", 100, "1"), ("bob", 10, "1.1")):
            for _ in range(places):
                pause(user)
            # A query that counted them would take a place itself.
            until(lambda: f'ollystack_limit_fill{{limit="running_queries"}} {fill}\n' in node.console("/metrics")[1], what=f"{user}'s queries")
            assert refusal(node, user, "SELECT 1").code == 202
        assert (listed("ann"), listed("bob")) == (100, 10)
        assert ask(node, "zoe", "SELECT 1") == "1\n"


def test_ttl_merges_reach_the_rows_of_every_tenant(node):
    node.query("SYSTEM STOP TTL MERGES otel_logs")
    node.query("ALTER TABLE otel_logs MODIFY TTL toDateTime(Timestamp) + 60 WHERE Body = 'debug'")
    node.query("ALTER TABLE otel_logs MODIFY SETTING ttl_only_drop_parts = 0, merge_with_ttl_timeout = 1")
    ask(node, "ann", "CREATE TABLE own (Timestamp DateTime, Body String) ENGINE = MergeTree ORDER BY Body TTL Timestamp + 60 WHERE Body = 'debug' SETTINGS merge_with_ttl_timeout = 1")
    tables = [("ann", "otel_logs"), ("bob", "otel_logs"), ("default", "otel_logs"), ("ann", "own")]
    for user, table in tables:
        ask(node, user, f"INSERT INTO {table} (Timestamp, Body) VALUES (now() - 99, 'debug'), (now() - 99, '{user}')")
    for user, table in tables[2:]:
        ask(node, user, f"ALTER TABLE {table} DELETE WHERE Body = 'none, but the rows are flushed'")
    node.query("SYSTEM START TTL MERGES otel_logs")
    for user, table in tables:
        until(lambda: ask(node, user, f"SELECT Body FROM {table}") == f"{user}\n", limit=90, what=f"the TTL of {user}'s {table}")


def test_also_while_the_table_has_another_name(node):
    node.query("SYSTEM STOP TTL MERGES")
    node.query("ALTER TABLE otel_logs MODIFY TTL toDateTime(Timestamp) + 60 WHERE Body = 'debug'")
    node.query("ALTER TABLE otel_logs MODIFY SETTING ttl_only_drop_parts = 0, merge_with_ttl_timeout = 1")
    ask(node, "ann", "INSERT INTO otel_logs (Timestamp, Body) VALUES (now() - 99, 'debug')")
    ask(node, "ann", "ALTER TABLE otel_logs DELETE WHERE Body = 'none, but the rows are flushed'")
    node.query("RENAME TABLE otel_logs TO old")
    assert refusal(node, "default", "DROP TABLE IF EMPTY old").code == 705
    node.query("SYSTEM START TTL MERGES")

    def is_dropped():
        with contextlib.suppress(QueryError):
            return node.query("DROP TABLE IF EMPTY old") == ""
    until(is_dropped, limit=90, what="the TTL of ann's row")


def test_expired_rows_stay_while_they_are_detached_or_the_operator_has_stopped_all_ttls(node):
    def fill(user, table, seconds):
        ask(node, user, f"CREATE TABLE {table} (t DateTime) ORDER BY t TTL t + {seconds} SETTINGS merge_with_ttl_timeout = 1")
        ask(node, user, f"SYSTEM STOP TTL MERGES {table}")
        ask(node, user, f"INSERT INTO {table} VALUES (now())")
        ask(node, user, f"ALTER TABLE {table} DELETE WHERE t = 0")

    def time_passes():
        """Until a later row has expired."""
        fill("bob", "later", 3)
        ask(node, "bob", "SYSTEM START TTL MERGES later")
        until(lambda: ask(node, "bob", "SELECT count() FROM later") == "0\n", limit=90, what="the TTL")
        ask(node, "bob", "DROP TABLE later")
    fill("ann", "t", 3)
    ask(node, "ann", "DETACH TABLE t PERMANENTLY")
    node.stop()
    node.start()
    time_passes()
    node.query("SYSTEM STOP TTL MERGES")
    ask(node, "ann", "ATTACH TABLE t")
    time_passes()
    assert ask(node, "ann", "SELECT count() FROM t") == "1\n"
    node.query("SYSTEM START TTL MERGES")
    until(lambda: ask(node, "ann", "SELECT count() FROM t") == "0\n", limit=90, what="the TTL")


def test_the_move_to_a_new_table_drops_no_rows_of_others_unasked(node):
    ask(node, "ann", "INSERT INTO otel_logs (Timestamp, Body) VALUES (now(), 'annsecret')")
    for sql in ("CREATE OR REPLACE TABLE otel_logs ORDER BY Timestamp AS SELECT * FROM otel_logs", "DROP TABLE otel_logs"):
        assert refusal(node, "default", sql).code == 359, sql
    for sql in ("CREATE DATABASE spare", "CREATE TABLE spare.n AS otel_logs", "INSERT INTO spare.n SELECT * FROM otel_logs", "EXCHANGE TABLES spare.n AND otel_logs"):
        node.query(sql)
    for sql in ("DROP TABLE spare.n", "TRUNCATE TABLE spare.n", "DROP DATABASE spare", "ALTER TABLE spare.n DROP PARTITION ALL"):
        error = refusal(node, "default", sql)
        assert error.code == 359 and "other tenants" in clean(error.body, "default"), sql
    node.query("ALTER TABLE spare.n DETACH PARTITION ALL")
    for sql in ("DROP TABLE IF EMPTY spare.n", "ALTER TABLE spare.n DROP DETACHED PARTITION ALL"):
        assert refusal(node, "default", sql, allow_drop_detached=1).code == 359, sql
    node.query("DROP TABLE spare.n", max_table_size_to_drop=0)


@pytest.mark.parametrize("sql", ["TRUNCATE ALL TABLES FROM default", "TRUNCATE DATABASE default", "DROP DATABASE default"])
def test_a_statement_on_all_tables_that_is_denied_changes_none(node, sql):
    ask(node, "ann", "CREATE TABLE a ENGINE = ReplicatedMergeTree('/p', '1') ORDER BY n AS SELECT 1 AS n")
    ask(node, "ann", "CREATE DATABASE other")
    ask(node, "ann", "CREATE TABLE other.b (n UInt8) ENGINE = ReplicatedMergeTree('/p', '2') ORDER BY n")
    assert refusal(node, "ann", sql).code == 497
    assert ask(node, "ann", "SELECT n FROM a") == "1\n"


def test_the_operator_ends_a_mutation_that_holds_a_shared_table(node):
    fill(node)
    listed = "SELECT mutation_id, command FROM system.mutations WHERE table = 'otel_logs' AND NOT is_done"
    slow = "ALTER TABLE default.otel_logs DELETE WHERE Body != 'annsecret' AND (SELECT max(sleepEachRow(0.1)) FROM numbers(600) SETTINGS max_block_size = 1) = 0"
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        ended = pool.submit(refusal, node, "ann", slow, max_block_size=1)
        until(lambda: ended.done() or ask(node, "ann", listed), what="the mutation")
        name, command = clean(ask(node, "default", listed), "default").rstrip("\n").split("\t")
        assert name.startswith("tenant_7_mutation_") and command == "(of tenant 7)"
        assert ask(node, "bob", listed) == ask(node, "bob", "KILL MUTATION WHERE 1 AND NOT is_done") == ""
        assert clean(ask(node, "default", f"KILL MUTATION WHERE mutation_id = '{name}'"), "default").startswith("waiting")
        assert ended.result().code == 394
    assert ask(node, "ann", "SELECT count() FROM default.otel_logs") != "0\n"


def test_rename_knows_what_create_knows_of_the_shared_database(node):
    for sql in ("CREATE DATABASE annbase", "CREATE TABLE annbase.t (a UInt8) ORDER BY a", "RENAME TABLE annbase.t TO default.t"):
        ask(node, "ann", sql)
