"""`ollystack check`: by whom it can be run, what it finds, and that what docs/operate/damage.md advises works."""
import os
import pathlib
import shutil
import stat
import subprocess

import pytest

from lib.load import Connection, Request, make_table
from lib.server import QueryError, Server, binary
from lib.stored import held
from lib.wait import until

NOBODY = 65534


def check(folder, **options):
    done = subprocess.run([str(binary()), "check", str(folder)], capture_output=True, text=True, timeout=120, **options)
    assert "panicked" not in done.stderr, done.stderr
    return done.returncode, done.stdout + done.stderr


def state(folder):
    """Every file with its bytes and its time of change."""
    return {p: (p.read_bytes(), p.stat().st_mtime_ns) for p in pathlib.Path(folder).rglob("*") if p.is_file()}


@pytest.fixture
def stopped(own):
    """A stopped node with parts of two tables: the memtable limit makes every insert a part, of a partition of its own: else a start
    that comes 20 s later would merge away the file that a test has chosen."""
    server = own("--memtable", "64KiB").start()
    for table in ("a", "b"):
        server.query(f"CREATE TABLE default.{table} (n UInt64, s String) ENGINE = MergeTree PARTITION BY intDiv(n, 1000) ORDER BY n")
        for i in range(3):
            server.query(f"INSERT INTO default.{table} SELECT number, repeat(toString(cityHash64(number)), 20) FROM numbers({i * 1000}, 1000)")
    until(lambda: held(server, "memtable") == 0, what="parts of all rows")
    assert server.stop() == 0, server.tail()
    assert check(server.data)[0] == 0
    return server


def a_part(server, table):
    """The largest file of the parts of a table, found by what the check says of it when it is damaged."""
    for path in sorted(pathlib.Path(server.data).glob("groups/*/parts/*.part"), key=lambda p: -p.stat().st_size):
        whole = path.read_bytes()
        path.write_bytes(whole[:-1])
        told = check(server.data)[1]
        path.write_bytes(whole)
        if f"a part of default.{table} with" in told:
            return path
    raise AssertionError(f"no part of {table}")


def refused(server, sql):
    with pytest.raises(QueryError) as error:
        server.query(sql)
    return error.value


def test_it_writes_nothing_and_needs_no_right_to(stopped):
    """In a mount of its own that is read-only: neither root nor others may write there."""
    mount = f'mount --bind "{stopped.data}" "{stopped.data}" && mount -o remount,ro,bind "{stopped.data}" && exec "$0" "$@"'
    command = ["unshare", "-rm", "sh", "-c", mount]
    if subprocess.run([*command, "true"], capture_output=True).returncode != 0:
        pytest.skip("no mounts in a user namespace here")
    before = state(stopped.data)
    done = subprocess.run([*command, str(binary()), "check", str(stopped.data)], capture_output=True, text=True, timeout=120)
    assert done.returncode == 0 and "no damage found" in done.stdout, done.stdout + done.stderr
    assert state(stopped.data) == before
    # A copy without its lock file is no running server.
    (stopped.data / "LOCK").unlink()
    assert check(stopped.data)[0] == 0 and not (stopped.data / "LOCK").exists()


def test_who_may_not_read_is_told_so(stopped, tmp_path):
    """As another user where this one is root, whom nothing stops."""
    options, shut = {}, [stopped.data / "LOCK", next(pathlib.Path(stopped.data).glob("groups/1/parts/*.part")), stopped.data]
    fd = os.open(binary(), os.O_RDONLY)
    command = [f"/proc/self/fd/{fd}", "check", str(stopped.data)]
    if os.geteuid() == 0:
        options = {"user": NOBODY, "group": NOBODY, "extra_groups": []}
        for folder in [stopped.data, tmp_path, *tmp_path.parents]:
            if folder.stat().st_uid == 0 and folder != pathlib.Path("/") and folder != pathlib.Path("/tmp"):
                os.chmod(folder, folder.stat().st_mode | stat.S_IXOTH | stat.S_IROTH)
    expected = ["LOCK: Permission denied", "cannot be read: groups/1/parts/", "may not look into the folder"]
    for path, told in zip(shut, expected):
        mode = path.stat().st_mode
        os.chmod(path, 0)
        done = subprocess.run(command, capture_output=True, text=True, timeout=120, pass_fds=(fd,), **options)
        os.chmod(path, mode)
        said = done.stdout + done.stderr
        assert done.returncode == 1 and told in said and "as the user that the data folder belongs to" in said, said
        assert "server is running" not in said and "DAMAGE" not in said, said
    os.close(fd)


def test_tables_that_are_in_the_log_are_not_counted_as_none(own):
    server = own().start()
    server.query("CREATE TABLE default.a (n UInt64) ENGINE = MergeTree ORDER BY n")
    server.kill()
    code, told = check(server.data)
    assert code == 0 and "catalog: its tables are all in the log" in told, told


def test_a_running_server_is_told(own):
    server = own().start()
    code, told = check(server.data)
    assert code == 1 and "a server is running on this folder; stop it first" in told


def test_a_missing_part_costs_its_table_until_it_is_back_or_given_up(stopped, tmp_path):
    part = a_part(stopped, "a")
    name = str(part.relative_to(stopped.data))
    kept = shutil.copy2(part, tmp_path / "kept")
    part.unlink()
    code, told = check(stopped.data)
    assert code == 1 and f"damaged: {name} at byte 0: expected a part file, got no such file (a part of default.a with" in told
    assert "DAMAGE FOUND: docs/operate/damage.md" in told
    stopped.start()
    error = refused(stopped, "OPTIMIZE TABLE default.a FINAL")
    assert error.code == 246 and name in error.body, error.body
    for sql in ("SELECT count() FROM default.a", "SELECT max(n) FROM default.a"):
        error = refused(stopped, sql)
        assert error.code == 246 and name in error.body and "TRUNCATE TABLE or DROP TABLE" in error.body, error.body
    # system.parts goes on: it shows the parts that can be read, and those that were lost where nobody else has rows in the table.
    rows = [line.split("\t") for line in stopped.query("SELECT table, partition, sum(rows) FROM system.parts WHERE table IN ('a', 'b') GROUP BY 1, 2 ORDER BY 1, 2").splitlines()]
    assert any(table == "b" for table, *_ in rows), rows
    assert ("a", "(lost)") in [tuple(r[:2]) for r in rows] and sum(int(n) for table, _, n in rows if table == "a") == 3000, rows
    # Everything else goes on, writes into the table as well.
    assert stopped.query("SELECT count() FROM default.b") == "3000\n"
    stopped.query("INSERT INTO default.a VALUES (1, 'x')")
    assert stopped.stop() == 0
    # The file put back: all is there.
    shutil.copy2(kept, part)
    assert check(stopped.data)[0] == 0
    stopped.start()
    assert stopped.query("SELECT count() FROM default.a") == "3001\n"
    assert stopped.stop() == 0
    # Or the table given up.
    part.unlink()
    stopped.start()
    stopped.query("TRUNCATE TABLE default.a")
    assert stopped.query("SELECT count() FROM default.a") == "0\n"
    stopped.query("INSERT INTO default.a VALUES (2, 'y')")
    stopped.query("DROP TABLE default.b")
    assert stopped.stop() == 0
    assert check(stopped.data)[0] == 0
    stopped.start()
    assert stopped.query("SELECT * FROM default.a") == "2\ty\n"


@pytest.mark.parametrize("statement", ["TRUNCATE TABLE default.a", "DROP TABLE default.a"])
def test_a_table_that_is_given_up_is_no_damage_after_a_stop_at_once(stopped, statement):
    a_part(stopped, "a").unlink()
    stopped.start()
    stopped.query(statement)
    assert stopped.stop() == 0
    code, told = check(stopped.data)
    assert code == 0, told


def test_truncate_takes_a_lost_part_and_leaves_those_that_are_detached(own):
    server = own().start()
    server.query("CREATE TABLE a (n UInt8) ENGINE = MergeTree PARTITION BY n ORDER BY n")
    parts = lambda: set(server.data.glob("groups/*/parts/*.part"))
    server.query("INSERT INTO a VALUES (1)")
    server.query("ALTER TABLE a DETACH PARTITION 1")
    others = parts()
    server.query("INSERT INTO a VALUES (2)")
    server.query("DELETE FROM a WHERE n = 0")  # Flushes it.
    assert server.stop() == 0
    (lost,) = parts() - others
    lost.unlink()
    server.start()
    assert refused(server, "SELECT * FROM a").code == 246
    server.query("TRUNCATE TABLE a")
    server.query("ALTER TABLE a ATTACH PARTITION 1")
    assert server.query("SELECT * FROM a") == "1\n"
    assert server.stop() == 0
    assert check(server.data)[0] == 0


def test_a_partition_is_not_told_to_be_whole_beside_a_lost_part(own):
    server = own().start()
    server.query("CREATE TABLE a (n UInt8) ENGINE = MergeTree PARTITION BY n ORDER BY n")
    server.query("INSERT INTO a VALUES (1), (2)")
    server.query("ALTER TABLE a DETACH PARTITION 1")
    lost = list(server.data.glob("groups/*/parts/*.part"))
    server.query("INSERT INTO a VALUES (3), (4)")
    server.query("DELETE FROM a WHERE n = 0")  # Flushes them.
    assert server.stop() == 0
    put_aside = [path.rename(path.with_suffix(".damaged")) for path in lost]
    server.start()
    assert len(put_aside) == 2 and all(path.exists() for path in put_aside)
    for command in ("ATTACH PARTITION 1", "DROP PARTITION 2", "DETACH PARTITION 2", "DROP PARTITION 3"):
        error = refused(server, f"ALTER TABLE a {command}")
        assert error.code == 246 and "is lost" in error.body, error.body
    ((name, passed, _),) = server.client().rows("CHECK TABLE a PARTITION 2", check_query_single_value_result=0)
    assert not passed
    server.query(f"ALTER TABLE a DROP PART '{name}'")
    assert server.query("SELECT * FROM a") == "4\n"


def test_a_table_with_a_lost_part_is_not_taken_for_a_small_one(stopped):
    a_part(stopped, "a").unlink()
    stopped.start()
    for statement in ("DROP TABLE a", "TRUNCATE TABLE a", "ALTER TABLE a DROP PARTITION ALL"):
        assert refused(stopped, f"{statement} SETTINGS max_table_size_to_drop = 1000, max_partition_size_to_drop = 1000").code == 359
    assert stopped.query("SELECT sum(rows) FROM system.parts WHERE table = 'a'") == "3000\n"


def test_damage_lets_no_column_have_its_former_type_unchecked(own):
    server = own().start()
    server.query("CREATE TABLE a (n UInt16, s UInt64) ENGINE = MergeTree ORDER BY n")
    server.query("INSERT INTO a SELECT number, cityHash64(number) FROM numbers(1, 2000)")
    server.query("DELETE FROM a WHERE n = 0")  # Flushes them.
    (part,) = server.data.glob("groups/*/parts/*.part")
    server.query("ALTER TABLE a MODIFY COLUMN s String")
    assert server.stop() == 0
    content = bytearray(part.read_bytes())
    content[len(content) // 2] ^= 1
    part.write_bytes(content)
    server.start()
    assert refused(server, "SELECT max(s) FROM a").code == 246
    assert refused(server, "ALTER TABLE a MODIFY COLUMN s UInt64").code == 246


def test_folders_of_groups_that_are_swapped_are_found(stopped):
    groups = stopped.data / "groups"
    for old, new in ("1x", "21", "x2"):
        (groups / old).rename(groups / new)
    code, told = check(stopped.data)
    assert code == 1 and "expected group 1, got 2" in told, told


def test_a_damaged_page_costs_the_queries_that_read_it(stopped):
    part = a_part(stopped, "a")
    content = bytearray(part.read_bytes())
    content[200] ^= 1
    part.write_bytes(content)
    code, told = check(stopped.data)
    assert code == 1 and f"damaged: {part.relative_to(stopped.data)} at byte" in told and "a part of default.a" in told
    stopped.start()
    assert stopped.query("SELECT count() FROM default.a") == "3000\n", "rows are counted by the footer"
    error = refused(stopped, "OPTIMIZE TABLE default.a FINAL")
    assert error.code == 246 and part.name in error.body, error.body
    stopped.query("OPTIMIZE TABLE default.b FINAL")
    error = refused(stopped, "SELECT sum(n), sum(length(s)) FROM default.a")
    assert error.code == 246 and part.name in error.body and "docs/operate/damage.md" in error.body, error.body
    stopped.query("DROP TABLE default.a")
    until(lambda: not part.exists(), what="the dropped table's part is gone")
    assert stopped.stop() == 0
    assert check(stopped.data)[0] == 0


def test_a_group_that_is_made_again_from_the_log_shows_no_row_that_had_gone(own):
    server = own().start()
    server.query("CREATE TABLE u ORDER BY k AS SELECT number AS k, 0 AS v FROM numbers(200000)")
    for i in range(4):
        server.query("ALTER TABLE u UPDATE v = v + 1 WHERE 1", mutations_sync=2)
        server.query(f"DELETE FROM u WHERE k % 10 = {i}")
    server.kill()
    for group in (1, 2):
        pathlib.Path(server.data, f"groups/{group}/CURRENT").unlink()
    assert server.start().query("SELECT count(), min(v), max(v) FROM u") == "120000\t4\t4\n"
    assert any("made again from the log" in line for line in server.log)


def test_a_manifest_that_is_cut_is_named(stopped):
    manifest = next(pathlib.Path(stopped.data).glob("groups/1/MANIFEST-*"))
    size = manifest.stat().st_size
    os.truncate(manifest, 20)
    code, told = check(stopped.data)
    assert code == 1 and f"damaged: {manifest.relative_to(stopped.data)}" in told, told
    stopped.process = subprocess.Popen(stopped.command(), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    said = stopped.process.communicate(timeout=60)[0]
    assert stopped.process.returncode == 1 and manifest.name in said and "docs/operate/damage.md" in said, said
    assert size > 20


def test_a_damaged_log_is_refused_and_a_copy_brings_it_back(own, tmp_path):
    server = own().start()
    make_table(server)
    assert server.stop() == 0
    shutil.copytree(server.data, tmp_path / "backup")
    server.start()
    connection = Connection(server)
    assert connection.send(Request("sql")) == 200
    connection.close()
    server.kill()
    segment = min(pathlib.Path(server.data).glob("wal/*.seg"))
    content = bytearray(segment.read_bytes())
    at = content.index(b"load")
    content[at] ^= 1
    segment.write_bytes(content)
    code, told = check(server.data)
    assert code == 1 and f"damaged: wal/{segment.name} at offset" in told, told
    server.process = subprocess.Popen(server.command(), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    said = server.process.communicate(timeout=60)[0]
    assert server.process.returncode == 1 and segment.name in said and "docs/operate/damage.md" in said, said
    shutil.rmtree(server.data)
    shutil.copytree(tmp_path / "backup", server.data)
    server.start()
    assert server.query("SELECT count() FROM load.t") == "0\n"


def test_the_beginning_of_a_copy_is_no_backup(stopped, tmp_path):
    copy = tmp_path / "begun"
    (copy / "wal").mkdir(parents=True)
    code, said = check(copy)
    assert code != 0 and "IDENTITY: no such file" in said, said
    (copy / "IDENTITY").write_bytes((stopped.data / "IDENTITY").read_bytes())
    code, said = check(copy)
    assert code != 0 and "expected a log, got no segment" in said, said


def test_a_first_start_that_was_ended_early_leaves_no_damage(own):
    server = own()
    obstacle = server.data / "IDENTITY.tmp"
    obstacle.mkdir(parents=True)
    assert subprocess.run(server.command(), capture_output=True, timeout=60).returncode == 1
    obstacle.rmdir()
    code, said = check(server.data)
    assert code == 1 and "nothing is stored here" in said and "damage" not in said.replace(str(server.data), "").lower(), said
    assert server.start().stop() == 0
    assert check(server.data)[0] == 0


def test_a_folder_of_another_format_is_refused_and_left_alone(stopped):
    identity = stopped.data / "IDENTITY"
    identity.write_text(identity.read_text().replace("format 1", "format 2"))
    before = state(stopped.data)
    stopped.process = subprocess.Popen(stopped.command(), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    said = stopped.process.communicate(timeout=60)[0]
    assert stopped.process.returncode == 1 and f"--data {stopped.data}: IDENTITY: the folder has format 2" in said, said
    assert "Nothing was changed" in said and state(stopped.data) == before


@pytest.mark.parametrize("folder", ["wal", "groups", "groups/2", "IDENTITY"])
def test_a_folder_of_another_node_is_refused_and_left_alone(stopped, tmp_path, folder):
    other = Server(tmp_path / "other").start()
    assert other.stop() == 0
    (stopped.data / folder).rename(other.data / "away")
    (other.data / folder).rename(stopped.data / folder)
    before = state(stopped.data)
    code, told = check(stopped.data)
    assert code == 1 and "is of another node than IDENTITY" in told, told
    stopped.process = subprocess.Popen(stopped.command(), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    said = stopped.process.communicate(timeout=60)[0]
    assert stopped.process.returncode == 1 and "is of another node than IDENTITY" in said and state(stopped.data) == before, said


def test_folders_that_name_no_node_get_its_name(stopped):
    """As those of earlier builds do."""
    names = sorted(stopped.data.rglob("*.owner"))
    assert [str(name.parent.relative_to(stopped.data)) for name in names] == ["groups/0", "groups/1", "groups/2", "wal"]
    for name in names:
        name.unlink()
    assert check(stopped.data)[0] == 0
    assert stopped.start().query("SELECT count() FROM a") == "3000\n"
    assert sorted(stopped.data.rglob("*.owner")) == names


def test_a_copy_may_lack_empty_folders_and_have_the_attributes_of_macos(own):
    server = own().start()
    server.query("CREATE TABLE t ENGINE = MergeTree ORDER BY x AS SELECT 1 AS x")
    server.kill()
    shutil.rmtree(server.data / "groups/0")
    for name in list(server.data.rglob("*.owner")):
        name.with_name(f"._{name.name}").touch()
    assert check(server.data)[0] == 0
    assert server.start().query("SELECT x FROM t") == "1\n"
