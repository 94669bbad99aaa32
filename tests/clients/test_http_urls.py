"""Long URLs on the HTTP interface, whose ends are taken out of what hyper reads (`http/long_url.rs`)."""
import re
import http.client
import socket

import pytest

from lib.server import QueryError


def test_a_url_may_have_a_mebibyte(db):
    """On one connection, behind each kind of request, and with bodies whose lines look like the first of one."""
    db.query("CREATE TABLE t (s String) ENGINE = Memory")
    line = "GET /?" + "a" * 100_000
    sock = db.connection.sock
    for length in (32_700, 32_768, 70_000, 1_000_000):
        text = "".join(map(str, range(length)))[:length]
        db.query("INSERT INTO t FORMAT TSV", body=f"{line}\n")
        assert db.query("SELECT {s:String}", params={"s": text}) == text + "\n"
        db.query("INSERT INTO t FORMAT TSV", body=iter([line.encode(), b"\n"]))
        assert db.query("SELECT {s:String}", params={"s": text}, method="GET") == text + "\n"
        with pytest.raises(QueryError, match="Code: 60"):
            db.query("INSERT INTO none FORMAT TSV", body="a\n", params={"s": text})
    with pytest.raises(QueryError, match="Code: 36.*The URL is too long"):
        db.query("SELECT {s:String}", params={"s": "a" * (3 << 20)})
    assert db.query("SELECT s, count() FROM t GROUP BY s") == f"{line}\t8\n"
    assert db.connection.sock is sock


def test_a_long_url_ends_at_its_fragment_and_may_be_sent_ahead(server):
    def request(length, end="", header=""):
        return f"GET /?query=SELECT+length({{s:String}})&param_s={'a' * length}{end} HTTP/1.1\r\nHost: x\r\n{header}\r\n"

    with socket.create_connection(("127.0.0.1", server.port("clickhouse-http")), timeout=60) as sock:
        sock.sendall((request(100_000, "#b") + request(60_000) + request(20_000, "#" + "b" * 30_000, "Connection: close\r\n")).encode())
        assert re.findall(rb"^(\d+)\n", sock.makefile("rb").read(), re.M) == [b"100000", b"60000", b"20000"]


def test_formats_by_settings(db):
    db.query("CREATE TABLE t (a UInt8, b String) ORDER BY a")
    db.query("INSERT INTO t FORMAT TSV", body="1,x\n", input_format="CSV")
    assert db.query("SELECT * FROM t FORMAT TSV", format="CSV") == '1,"x"\n'
    assert db.query("SELECT a FROM t SETTINGS output_format = 'JSONEachRow'", format="CSV") == '{"a":1}\n'
    assert db.query("SELECT b FROM t SETTINGS default_format = 'CSV'") == '"x"\n'
    for sql in ("SELECT 1 SETTINGS format_schema = 'a:b'", "INSERT INTO t FROM INFILE 'a.csv'"):
        with pytest.raises(QueryError, match="Code: 48"):
            db.query(sql)


def test_characters_that_curl_does_not_encode(server):
    client = server.client()
    for _ in range(2):
        client.connection.request("GET", '/?query=SELECT%202>1%20AS%20"a",2<1&default_format=CSVWithNames')
        assert client.receive() == b'"a","less(2, 1)"\n1,0\n'


def test_no_header_becomes_a_part_of_the_url(server):
    """A request that is sent ahead is read in two pieces, of which the second looks like a first line."""
    with socket.create_connection(("127.0.0.1", server.port("clickhouse-http")), timeout=60) as connection:
        connection.sendall(b"GET /?query=select+7 HTTP/1.1\r\n\r\nGET /?query=select+1 HTTP/1.1\r\nReferer: ")
        first = http.client.HTTPResponse(connection)
        first.begin()
        assert first.read() == b"7\n"
        connection.sendall(b"GET /?query=select+1<5,'smuggled' HTTP/1.1\r\nContent-Length: 0\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
        heard = connection.makefile("rb").read()
    assert b" 400 " in heard and b"smuggled" not in heard
