"""A script of statements on a chDB that has seen nothing else. A process has one, so each script gets a process: `python -m lib.fresh`.

Hundreds are started, and most scripts take less time than that: this module imports as little as it can."""
import pathlib
import pickle
import subprocess
import sys

from .peer import Peer, PeerError

DATABASE = "ddl"
START = [f"CREATE DATABASE {DATABASE}", f"USE {DATABASE}"]
FORMAT = "TabSeparatedWithNamesAndTypes"


def of_chdb(path, run, timeout=None):
    """chDB's answers to the statements, with its store at `path`: each (text, None) or (None, error's text)."""
    done = subprocess.run([sys.executable, "-m", __name__], input=pickle.dumps((path, run)), stdout=subprocess.PIPE, check=True, timeout=timeout,
                          cwd=pathlib.Path(__file__).resolve().parent.parent)
    return pickle.loads(done.stdout)


def answers(path, run):
    peer = Peer(path)
    # A server takes no `1 + 1` for a query; blocks of a table come in their order to one thread alone.
    for sql in [*START, "SET implicit_select = 0, max_threads = 1"]:
        peer.run(sql)
    for sql in run:
        try:
            yield peer.run(sql, FORMAT), None
        except PeerError as error:
            yield None, str(error)


if __name__ == "__main__":
    # chDB loads it, and NumPy with it, where it can.
    sys.modules["pyarrow"] = None
    pickle.dump(list(answers(*pickle.load(sys.stdin.buffer))), sys.stdout.buffer)
