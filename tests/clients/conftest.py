"""Fixtures of the client tests, and the counts that `tests/run.sh` prints at the end."""
import os
import pathlib
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))

from lib import data, stored  # noqa: E402
from lib.server import Server, binary  # noqa: E402

# Of the end of each failure's text, which `tests/run.sh` repeats.
FAILURE_CHARACTERS = 700


@pytest.fixture(scope="session")
def server(tmp_path_factory):
    """One server that most tests share; each test works in a database of its own."""
    assert binary().exists(), f"{binary()} is missing: build it first (make build)"
    server = Server(tmp_path_factory.mktemp("shared")).start()
    yield server
    if server.process.poll() is None:
        assert server.stop() == 0, server.tail()


@pytest.fixture(scope="session")
def peer(tmp_path_factory):
    """chDB with the seeded tables; no test changes them."""
    from lib.peer import Peer  # it starts an engine; most modules need none
    peer = Peer(tmp_path_factory.mktemp("chdb") / "store")
    peer.load()
    return peer


@pytest.fixture(scope="session")
def corpus_server(tmp_path_factory):
    """A server that has the seeded tables in parts and memtables."""
    server = Server(tmp_path_factory.mktemp("corpus") / "data")
    try:
        stored.load(server)
        yield server
        if server.process.poll() is None:
            assert server.stop() == 0, server.tail()
    finally:
        server.end()


@pytest.fixture(scope="module")
def corpus_client(corpus_server):
    """An HTTP connection whose database has the seeded tables."""
    client = corpus_server.client(database=data.DATABASE)
    yield client
    client.close()


@pytest.fixture
def db(server, request):
    """An HTTP connection whose database is new, and gone afterwards."""
    name = "t_" + "".join(c if c.isalnum() else "_" for c in request.node.name)[:60]
    server.query(f"DROP DATABASE IF EXISTS {name}")
    server.query(f"CREATE DATABASE {name}")
    client = server.client(database=name)
    yield client
    client.close()
    if server.process.poll() is None:
        server.query(f"DROP DATABASE IF EXISTS {name}")


@pytest.fixture
def own(tmp_path):
    """Makes servers of one's own, all ended when the test is over."""
    made = []

    def make(*flags, data=None, **options):
        made.append(Server(data or tmp_path / "data", *flags, **options))
        return made[-1]

    yield make
    for server in made:
        server.end()


def pytest_terminal_summary(terminalreporter):
    if path := os.environ.get("OLLY_COUNTS"):
        stats = terminalreporter.stats
        count = {k: len(stats.get(k, [])) for k in ("passed", "failed", "error", "skipped", "xfailed", "xpassed")}
        pathlib.Path(path).write_text(f"{count['passed']} {count['failed'] + count['error']} {count['skipped'] + count['xfailed'] + count['xpassed']}\n")
        failures = [f"FAILED {r.nodeid}\n{r.longreprtext[-FAILURE_CHARACTERS:]}\n" for r in stats.get("failed", []) + stats.get("error", [])]
        pathlib.Path(f"{path}.failures.log").write_text("".join(failures), errors="backslashreplace")
