"""A full disk is a state: writes are refused with a clear error, reads go on, writes resume when space returns, nothing is lost.

The disk is a tmpfs in a user and mount namespace of its own, so no privilege and no real disk is needed.
"""
import contextlib
import os
import pathlib
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest

from lib.holds import hooked, there
from lib.load import Connection, Load, Request, make_table
from lib.server import QueryError
from lib.stored import held
from lib.wait import until

SIZE = "700m"


@pytest.fixture
def disk(tmp_path):
    """A process that holds the namespaces, and the folder where the tmpfs is mounted in them."""
    folder = tmp_path / "disk"
    folder.mkdir()
    script = f'mount -t tmpfs -o size={SIZE} none "{folder}" && echo mounted && read _'
    holder = subprocess.Popen(["unshare", "-rm", "sh", "-c", script], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    line = holder.stdout.readline().strip()
    if line != "mounted":
        holder.kill()
        pytest.skip(f"no tmpfs in a user namespace here: {line}")
    yield holder.pid, folder
    holder.kill()
    holder.wait()


def fill(path, leave=0):
    """Writes until the disk is full; returns the bytes written."""
    written = 0
    with open(path, "ab", buffering=0) as file:
        block = b"\0" * (1 << 20)
        while block:
            try:
                written += file.write(block)
            except OSError:
                block = block[: len(block) // 2]
        if leave:
            file.truncate(max(0, os.fstat(file.fileno()).st_size - leave))
    return written


def started_on(own, disk):
    pid, folder = disk
    assert shutil.which("nsenter"), "nsenter belongs to util-linux"
    prefix = ["nsenter", "-t", str(pid), "-U", "-m", "--preserve-credentials", "--"]
    return own("--memory", "256MiB", data=folder / "data", prefix=prefix).start()


def filled(server, disk):
    """The file that has taken all room, also what the server gave up when it noticed."""
    pid, folder = disk
    filler = pathlib.Path(f"/proc/{pid}/root{folder}/filler")
    fill(filler)
    until(lambda: not server.ready(), 10, "the full disk in /ready")
    fill(filler)
    return filler


def test_full_disk(own, disk, capsys):
    pid, folder = disk
    server = started_on(own, disk)
    inside = pathlib.Path(f"/proc/{pid}/root{folder}")
    make_table(server)
    server.query("CREATE TABLE spare (s String) ENGINE = MergeTree ORDER BY tuple()")
    server.query("INSERT INTO spare SELECT arrayStringConcat(arrayMap(i -> hex(cityHash64(number, i)), range(50))) FROM numbers(80000)")
    until(lambda: int(server.query("SELECT count() FROM system.parts WHERE table = 'spare'")) > 0, 30, "a part of the spare table")
    load = Load(server, kinds=("logs", "sql"))
    load.start()
    load.wait_for(20_000)
    load.join()
    load.check()

    filler = inside / "filler"
    fill(filler)
    # What was prefilled still takes writes; then they must be refused, clearly, without an end of the process.
    connection, refusals = Connection(server), {}
    for _ in range(4000):
        for kind in ("logs", "sql"):
            request = Request(kind)
            status = connection.send(request)
            if status == 200:
                load.acked[kind] += request.rows
            else:
                assert status is not None, f"no answer: {server.tail()}"
                refusals[kind] = (status, connection.answer)
        if len(refusals) == 2:
            break
    assert set(refusals) == {"logs", "sql"}, f"never refused: {refusals}"
    assert refusals["logs"][0] == 429, refusals
    until(lambda: any("refused OTLP Logs" in line for line in server.log), what="a line in the log")
    assert b"Code: 243" in refusals["sql"][1], refusals
    assert server.process.poll() is None

    # Reads go on, and so does what writes to no disk.
    load.check()
    for sql in ("CREATE TEMPORARY TABLE kept ENGINE = Memory AS SELECT 1 AS k", "INSERT INTO kept VALUES (2)"):
        server.query(sql, session_id="full")
    assert server.query("SELECT sum(k) FROM kept", session_id="full") == "3\n"
    assert server.console("/health")[0] == 200
    status, why = server.console("/ready")
    assert status == 503 and "disk is full" in str(why), (status, why)

    # What gives space back works with not a byte free (docs/operate/data.md): a shorter retention with a restart, a DROP.
    fill(filler)
    server.kill()
    fill(filler)
    server.flags += ["--retention-logs", "12h"]
    server.start(ready=False)
    assert "toIntervalHour(12)" in server.query("SHOW CREATE TABLE otel_logs")
    load.check()
    fill(filler)
    assert shutil.disk_usage(inside).free == 0
    server.query("DROP TABLE spare")
    until(lambda: shutil.disk_usage(inside).free > 10 << 20, 10, "space after a DROP")
    assert server.process.poll() is None

    filler.unlink()

    def resumed():
        request = Request("sql")
        if connection.send(request) == 200:
            load.acked["sql"] += request.rows
            return True
        return False

    until(resumed, 5, "a write after space returned")
    until(lambda: server.console("/ready")[0] == 200, 5, "readiness after space returned")
    request = Request("logs")
    assert connection.send(request) == 200
    load.acked["logs"] += request.rows
    load.check()
    server.kill()
    server.start()
    load.check()
    with contextlib.suppress(Exception):
        connection.close()
    with capsys.disabled():
        print(f"\nfull disk: {load.total()} acknowledged rows, refused with {refusals['logs'][0]} and code 243, resumed, 0 lost")


def test_a_mutation_whose_flush_has_no_room_is_refused_and_changes_nothing(own, disk):
    server = started_on(own, disk)
    server.query("CREATE TABLE t ENGINE = MergeTree ORDER BY k AS SELECT number AS k FROM numbers(1000)")
    filler = filled(server, disk)
    with pytest.raises(QueryError) as refused:
        server.query("DELETE FROM t WHERE k = 1")
    assert refused.value.code == 243
    assert held(server, "memtable") == 1000
    filler.unlink()
    until(server.ready, 10, "readiness after space returned")
    assert server.query("SELECT count() FROM t") == "1000\n"
    server.query("DELETE FROM t WHERE k = 1")
    assert server.query("SELECT count() FROM t") == "999\n"


def test_drop_partition_takes_the_parts_of_all_groups_and_keeps_nobody_waiting(own, disk):
    server = started_on(own, disk)
    server.query("CREATE TABLE t ENGINE = MergeTree PARTITION BY day ORDER BY k AS SELECT 1 AS day, number AS k FROM numbers(200000)")
    server.query("DELETE FROM t WHERE day = 0")  # Flushes them.
    # These need more room than the others give.
    server.query("INSERT INTO t SELECT 2, cityHash64(number) FROM numbers(200000)")
    filler = filled(server, disk)
    days = lambda: server.query("SELECT day, count() FROM t GROUP BY day ORDER BY day")
    for command, left in (("DETACH", "1\t200000\n2\t200000\n"), ("DROP", "2\t200000\n")):
        with pytest.raises(QueryError) as refused:
            server.query(f"ALTER TABLE t {command} PARTITION 1")
        assert refused.value.code == 243
        assert days() == left
    filler.unlink()
    until(server.ready, 10, "readiness after space returned")
    server.query("ALTER TABLE t DROP PARTITION 1")
    assert days() == "2\t200000\n"


def test_parts_are_dropped_while_new_definitions_wait_for_room(own, disk):
    server = started_on(own, disk)
    server.query("CREATE TABLE t ENGINE = MergeTree PARTITION BY day ORDER BY k AS SELECT 1 AS day, number AS k FROM numbers(1000)")
    server.query("DELETE FROM t WHERE day = 0")  # Flushes them.
    filled(server, disk)
    # More than the last page of a manifest has left.
    server.query(f"ALTER TABLE t MODIFY COMMENT '{'x' * 100_000}'")
    # More than a manifest's reserve holds.
    with pytest.raises(QueryError) as refused:
        for letter in "abcdefghijklmnop":
            server.query(f"ALTER TABLE t MODIFY COMMENT '{letter * 100_000}'")
    assert refused.value.code == 243
    assert server.query("SELECT left(comment, 1) FROM system.tables WHERE name = 't'") != f"{letter}\n"
    server.query("ALTER TABLE t DROP PARTITION 1")
    assert server.query("SELECT count() FROM t") == "0\n"


def test_errors_tell_of_the_disk_and_of_what_has_changed(own, disk):
    _, folder = disk
    server = started_on(own, disk)
    server.query("CREATE TABLE t ENGINE = MergeTree ORDER BY k AS SELECT number AS k, toDate('2020-01-01') AS day FROM numbers(10)")
    # The file fills a disk of its own, so that the node goes on taking writes.
    files = folder / "data" / "user_files"
    script = f'mkdir -p "{files}" && mount -t tmpfs -o size=64k none "{files}"'
    subprocess.run([*server.prefix, "sh", "-c", script], check=True)
    server.query("INSERT INTO FUNCTION file('a.csv') SELECT 1")
    with pytest.raises(QueryError) as refused:
        server.query("INSERT INTO FUNCTION file('a.csv') SELECT number FROM numbers(100000)")
    assert refused.value.code == 243
    assert server.query("SELECT count() FROM file('a.csv')") == "1\n"
    filled(server, disk)
    with pytest.raises(QueryError, match="The table has the new TTL") as refused:
        server.query("ALTER TABLE t MODIFY TTL day + INTERVAL 1 DAY")
    assert refused.value.code == 243


@pytest.mark.parametrize("killed", [False, True], ids=["running", "killed"])
def test_a_mutation_that_waits_for_room_says_so_and_lets_its_partitions_go(own, tmp_path, killed):
    full = tmp_path / "full"
    no_room = f'if (strstr(path, ".part") && (flags & O_CREAT) && !access("{full}", F_OK)) {{ errno = ENOSPC; return -1; }}'
    server = own(env=hooked(tmp_path, opens=no_room)).start()
    server.query("CREATE TABLE t ENGINE = MergeTree PARTITION BY day ORDER BY k AS SELECT number % 3 AS day, number AS k FROM numbers(300)")
    server.query("DELETE FROM t WHERE 0")  # Flushes them.
    # After a start only the store knows which partitions there are.
    server.kill()
    server.start()
    days = lambda: server.query("SELECT day, count() FROM t GROUP BY day ORDER BY day")
    why = lambda: server.query("SELECT latest_fail_error_code_name FROM system.mutations WHERE NOT is_done AND latest_fail_reason LIKE '%room%'")
    with contextlib.closing(server.client()) as client, ThreadPoolExecutor(1) as pool, there(full):
        pool.submit(client.query, "DELETE FROM t WHERE k < 30")
        until(lambda: why() == "NOT_ENOUGH_SPACE\n", what="the reason in system.mutations")
        assert server.query("KILL MUTATION WHERE NOT is_done").startswith("cant_cancel\t")
        assert why() == "NOT_ENOUGH_SPACE\n"
        for _ in range(2):
            server.query("ALTER TABLE t DROP PARTITION ID '0'")
        assert days() == "1\t100\n2\t100\n"
        if killed:
            server.kill()
            server.start()
            assert days() == "1\t100\n2\t100\n"
    until(lambda: days() == "1\t90\n2\t90\n", what="the mutation of the partitions that are left")


def test_a_log_without_room_for_a_segment_says_so_once(own, tmp_path):
    """The first segment is made; the spare ones find no room until the test gives some."""
    room = tmp_path / "room"
    no_room = f"""static int made;
        if (strstr(path, "/wal/") && strstr(path, ".new") && made++ && access("{room}", F_OK)) {{ dprintf(2, "no room\\n"); errno = ENOSPC; return -1; }}"""
    server = own(env=hooked(tmp_path, opens=no_room)).start(ready=False)
    told = lambda text: sum(text in line for line in server.log)
    until(lambda: told("no room") >= 2, what="a second try")
    room.touch()
    until(lambda: told("the log has its spare segments again"), what="the end of it in the log")
    assert told("no log segment can be prepared: the disk is full") == 1
    until(server.ready, what="readiness after space returned")


def test_a_disk_that_refuses_parts_while_it_has_bytes_free_is_full(own, disk):
    """So is one without inodes, or a volume of their own for the parts."""
    pid, folder = disk
    server = started_on(own, disk)
    server.query("CREATE TABLE t (n UInt64, s String) ORDER BY n")
    inodes = os.statvfs(f"/proc/{pid}/root{folder}")

    def allow(count):
        subprocess.run([*server.prefix, "mount", "-t", "tmpfs", "-o", f"remount,nr_inodes={count}", "none", str(folder)], check=True)

    allow(inodes.f_files - inodes.f_ffree)
    stored = 0

    def is_refused_for_the_disk():
        nonlocal stored
        try:
            server.query("INSERT INTO t SELECT number, repeat('x', 500) FROM numbers(2000)")
        except QueryError as error:
            # Until a flush has tried, flushes are only behind.
            assert error.code in (241, 243), error.body
            return error.code == 243
        stored += 2000
        return False

    until(is_refused_for_the_disk, 120, "a refusal that names the disk")
    assert not server.ready()
    allow(inodes.f_files)
    until(server.ready, 30, "room for parts")
    assert server.query("SELECT count() FROM t") == f"{stored}\n"


@pytest.mark.parametrize("command, is_asked", [("DROP COLUMN s", True), ("CLEAR COLUMN s", True), ("DROP COLUMN s", False)])
def test_rewritten_parts_have_no_values_of_columns_that_went(own, command, is_asked):
    server = own().start()
    server.query("CREATE TABLE t (k UInt64, x UInt8, s String) ENGINE = MergeTree ORDER BY k")
    server.query("INSERT INTO t SELECT number, number % 7, concat('hunter2', randomString(1000)) FROM numbers(2000)")
    server.query("ALTER TABLE t UPDATE x = x + 1 WHERE 1")  # The rows are in parts then.
    has_values = lambda: any(b"hunter2" in read_if_there(part) for part in server.data.glob("groups/*/parts/*"))
    assert has_values()
    server.query(f"ALTER TABLE t {command}")
    if is_asked:
        server.query("ALTER TABLE t REWRITE PARTS")
    until(lambda: not has_values(), 90, what="the removal of the old parts")
    assert server.client().rows("SELECT count(), countIf(x = k % 7 + 1) FROM t") == [[2000, 2000]]


def read_if_there(path):
    try:
        return path.read_bytes()
    except FileNotFoundError:
        return b""
