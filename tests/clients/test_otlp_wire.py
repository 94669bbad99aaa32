"""OTLP in bytes that no library of today writes: deprecated fields, and streams of HTTP/2 that end early."""
import socket
import time
import uuid

from lib.wait import until
from test_otlp_http import count, logs, post


def field(number, content):
    """Of protobuf, with a length."""
    def varint(n):
        return bytes([n]) if n < 128 else bytes([n & 127 | 128]) + varint(n >> 7)

    return varint(number << 3 | 2) + varint(len(content)) + content


def test_scopes_in_their_deprecated_field_count_where_there_are_no_others(server):
    service = f"wire-{uuid.uuid4().hex[:12]}"
    resource = logs(service, time.time_ns()).resource_logs[0]
    own, scope = field(1, resource.resource.SerializeToString()), resource.scope_logs[0].SerializeToString()
    assert post(server, "/v1/logs", field(1, own + field(1000, scope)) + field(1, own + field(1000, scope) + field(2, scope)))[0] == 200
    assert count(server, service) == 2


def test_a_stream_of_http2_that_ends_early_stores_nothing(server):
    service = f"wire-{uuid.uuid4().hex[:12]}"

    def frame(kind, flags, stream, content):
        return len(content).to_bytes(3, "big") + bytes([kind, flags]) + stream.to_bytes(4, "big") + content

    def ended():
        return sum(float(line.split()[-1]) for line in server.console("/metrics")[1].splitlines() if line.startswith("ollystack_otlp_requests_total"))

    first, second = (logs(service, time.time_ns(), body=body).SerializeToString() for body in "ab")
    headers = {":method": "POST", ":scheme": "http", ":path": "/v1/logs", ":authority": "x", "content-type": "application/x-protobuf", "content-length": str(len(first + second))}
    block = b"".join(b"\0" + bytes([len(name)]) + name.encode() + bytes([len(value)]) + value.encode() for name, value in headers.items())
    before = ended()
    with socket.create_connection(("127.0.0.1", server.port("otlp-http")), timeout=60) as client:
        # SETTINGS, HEADERS, DATA and a PING, whose answer tells that these are read; then RST_STREAM without an error.
        client.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(4, 0, 0, b"") + frame(1, 4, 1, block) + frame(0, 0, 1, first) + frame(6, 0, 0, b"are read"))
        heard = b""
        while b"are read" not in heard:
            heard += client.recv(4096)
        client.sendall(frame(3, 0, 1, bytes(4)))
        until(lambda: ended() > before, what="the end of the request")
    assert post(server, "/v1/logs", first + second)[0] == 200
    assert count(server, service) == 2
