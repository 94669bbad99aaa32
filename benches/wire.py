"""What the protocol itself costs, beside chDB in this process: `SELECT 1` over a kept native connection, a table out in Native, blocks in.

    scripts/bench.sh wire [--rows N]

Both take turns. The figures are by the clock; rates also by processor time, which other programs disturb little. That of a single small
query is not told: the kernel books it when the thread rests, which may be after the answer has come.
"""
import argparse
import array
import os
import pathlib
import socket
import statistics
import struct
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT / "tests" / "clients"))
TARGET = pathlib.Path(os.environ.get("CARGO_TARGET_DIR", ROOT / "target")).resolve()
os.environ.setdefault("OLLY_BINARY", str(TARGET / "release" / "ollystack"))

from functions import used  # noqa: E402
from lib.server import Server  # noqa: E402

REVISION = 54_460
BLOCK = 65_409
TURNS = 5
PING, PONG, END_OF_STREAM = b"\x04", 4, 5
TABLE = """number AS id, toUInt32(number % 1000) AS a, number * 7 AS b, number / 3 AS c, toDateTime('2026-03-01 00:00:00', 'UTC') + number AS d, concat('host-', toString(number % 50)) AS e,
    toLowCardinality(toString(number % 20)) AS f, toInt16(number % 30000) AS g, number % 2 = 0 AS h, concat('a line of text, number ', toString(number)) AS i"""
SIMPLE = "toUInt32(number) AS a, number * 3 AS b, number / 2 AS c"


def varint(n):
    out = bytearray()
    while n > 127:
        out.append(n & 127 | 128)
        n >>= 7
    return bytes(out) + bytes([n])


def text(value):
    return varint(len(value.encode())) + value.encode()


EMPTY = varint(2) + text("") + b"\x01\x00\x02\xff\xff\xff\xff\x00\x00\x00"
INFO = (b"\x01" + text("") * 2 + text("0.0.0.0:0") + struct.pack("<q", 0) + b"\x01" + text("") * 2 + text("bench") + varint(1) * 2 + varint(REVISION)
        + text("") + varint(0) + varint(1) + b"\x00" + varint(0) * 3)


def query(sql):
    return varint(1) + text("") + INFO + text("") * 2 + varint(2) + varint(0) + text(sql) + text("") + EMPTY


class Native:
    """Sends queries and blocks; of answers it sees where they end, and no more, so that the server's time is what is measured."""

    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.socket.sendall(varint(0) + text("bench") + varint(1) * 2 + varint(REVISION) + text("") + text("default") + text(""))
        self.socket.recv(65_536)
        self.socket.sendall(text(""))
        # Kept: a new one for each answer is mapped and unmapped by the kernel, which would count as the server's time.
        self.buffer = bytearray(1 << 20)

    def send(self, sql):
        self.socket.sendall(query(sql))

    def exchange(self, packet):
        """A packet whose answer comes in one piece."""
        self.socket.sendall(packet)
        last = self.buffer[self.socket.recv_into(self.buffer) - 1]
        assert last == (PONG if packet == PING else END_OF_STREAM), "the answer came in pieces"

    def answer(self):
        """Reads up to EndOfStream, behind which the server is silent; the bytes."""
        size = 0
        while True:
            piece = self.socket.recv_into(self.buffer)
            assert piece, "the server hung up"
            size += piece
            if self.buffer[piece - 1] == END_OF_STREAM and not self.more():
                return size

    def more(self):
        """Large answers come in many pieces, any of which may end like an answer."""
        self.socket.settimeout(0.002)
        try:
            return bool(self.socket.recv(1, socket.MSG_PEEK))
        except TimeoutError:
            return False
        finally:
            self.socket.settimeout(None)


def main():
    arguments = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    arguments.add_argument("--rows", type=int, default=1_000_000)
    rows = arguments.parse_args().rows
    from chdb import session
    with tempfile.TemporaryDirectory() as folder:
        server = Server(pathlib.Path(folder) / "olly").start()
        peer = session.Session(str(pathlib.Path(folder) / "chdb"))
        try:
            peer.query("CREATE DATABASE d ENGINE = Atomic")
            compare(server, peer, rows)
        finally:
            peer.close()
            server.stop()


def compare(server, peer, rows):
    native = Native(server.port("clickhouse-native"))

    def ours(sql):
        native.send(sql)
        return native.answer()

    def both(turns, mine, theirs):
        """[(processor seconds, seconds by the clock)] of each"""
        return zip(*((used(server.cpu_seconds, *mine), used(time.process_time, *theirs)) for _ in range(turns)))

    def rates(times, rows, what):
        """Of the quickest turn: rows a second by the clock, and a second of processor time."""
        (cpu, clock), (peers_cpu, peers_clock) = ([rows / 1e6 / min(t) for t in zip(*side)] for side in times)
        print(f"{what}: {clock:.2f} M rows/s, chDB {peers_clock:.2f} M ({clock / peers_clock:.2f} times its speed); "
              f"a second of processor time {cpu:.2f} M, chDB {peers_cpu:.2f} M ({cpu / peers_cpu:.2f} times)")

    def medians(packet, sql):
        turns = both(2000, (native.exchange, packet), (peer.query, sql, "Native"))
        return ([1e3 * statistics.median(t) for t in zip(*side)] for side in turns)

    print(f"a Ping packet, p50: {next(medians(PING, 'SELECT 1'))[1]:.3f} ms")
    # The first is answered by the connection's own thread; the second, as all others, by one of the queries'.
    for sql in ("SELECT 1", "SELECT 1 + 1"):
        mine, theirs = medians(query(sql), sql)
        print(f"{sql}, p50: {mine[1]:.3f} ms over a kept connection, {theirs[1]:.3f} ms in chDB's process")
        # Each turn above finds the processor's caches filled by the other engine.
        mine, theirs = (1e3 * statistics.median(used(time.process_time, *asked)[1] for _ in range(2000))
                        for asked in ((native.exchange, query(sql)), (peer.query, sql, "Native")))
        print(f"    each engine's queries one after the other: {mine:.3f} ms, chDB {theirs:.3f} ms")

    server.query(f"CREATE TABLE default.wire ENGINE = MergeTree ORDER BY id AS SELECT {TABLE} FROM numbers({rows})")
    peer.query(f"CREATE TABLE d.wire ENGINE = MergeTree ORDER BY id AS SELECT {TABLE} FROM numbers({rows})")
    rates(both(TURNS, (ours, "SELECT * FROM default.wire"), (peer.query, "SELECT * FROM d.wire", "Native")), rows, "ten columns out")

    server.query("CREATE TABLE default.simple (a UInt32, b UInt64, c Float64) ENGINE = MergeTree ORDER BY a")
    peer.query("CREATE TABLE d.simple (a UInt32, b UInt64, c Float64) ENGINE = MergeTree ORDER BY a")
    peer.query(f"CREATE TABLE d.source ENGINE = Memory AS SELECT {SIMPLE} FROM numbers({rows})")
    columns = (("a", "UInt32", array.array("I", range(BLOCK))), ("b", "UInt64", array.array("Q", range(BLOCK))), ("c", "Float64", array.array("d", range(BLOCK))))
    block = EMPTY[:-2] + varint(len(columns)) + varint(BLOCK) + b"".join(text(name) + text(kind) + b"\0" + values.tobytes() for name, kind, values in columns)

    def insert():
        native.send("INSERT INTO default.simple (a, b, c) FORMAT Native")
        native.socket.recv(65_536)
        for _ in range(rows // BLOCK):
            native.socket.sendall(block)
        native.socket.sendall(EMPTY)
        native.answer()

    # chDB's come from memory, and are not durable.
    rates(both(TURNS, (insert,), (peer.query, "INSERT INTO d.simple SELECT * FROM d.source")), rows // BLOCK * BLOCK, "blocks in, durable")
    stored = int(server.query("SELECT count() FROM default.simple"))
    assert stored == TURNS * (rows // BLOCK) * BLOCK, stored


if __name__ == "__main__":
    main()
