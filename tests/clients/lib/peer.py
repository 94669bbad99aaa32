"""chDB as the peer: the same data, the same queries, answers as parsed JSONCompact."""
import contextlib
import json
import os
import re

from . import data

# The zone that an OllyStack server shows. chDB takes its own when it is imported, which some modules do before they ask anything.
os.environ["TZ"] = "UTC"

SETTINGS = {"output_format_json_quote_64bit_integers": 0, "output_format_json_quote_denormals": 1, "max_threads": 2}


def outside(sql):
    """The words of a statement that stand in no text and no parenthesis."""
    left = re.sub(r"'(?:[^'\\]|\\.|'')*'", "''", sql)
    while (less := re.sub(r"\([^()]*\)", "", left)) != left:
        left = less
    return left


class PeerError(Exception):
    """chDB refused the query; the text is its message."""


def is_of_analysis(message):
    """Whether an error came before any of the answer was written."""
    return "In scope SELECT" in message and "While executing" not in message


_engine = _folder = None


def engine(path):
    """chDB's engine. A process has one store: who asks first chooses its folder."""
    global _engine, _folder
    if _engine is None:
        from chdb import session
        _engine, _folder = session.Session(str(path)), str(path)
        _engine.query("SET implicit_select = 0")  # as a server has it; chDB begins as the tool for files does
    return _engine


def store(path):
    """The folder of that store: more clients of the process may join it."""
    engine(path)
    return _folder


@contextlib.contextmanager
def own_database(path, name):
    """The engine with a new database as its current one."""
    asked = engine(path)
    before = str(asked.query("SELECT currentDatabase()", "TSV")).strip()
    asked.query(f"CREATE DATABASE {name} ENGINE = Atomic")
    asked.query(f"USE {name}")
    try:
        yield asked
    finally:
        asked.query(f"USE {before}")
        asked.query(f"DROP DATABASE {name}")


class Peer:
    def __init__(self, path):
        self.session = engine(path)

    def load(self):
        self.run(f"CREATE DATABASE IF NOT EXISTS {data.DATABASE}")
        self.run(f"USE {data.DATABASE}")
        for name, rows in data.tables().items():
            self.run(data.DDL[name])
            self.run(f"INSERT INTO {name} FORMAT JSONEachRow\n{data.json_each_row(rows)}")

    def run(self, sql, fmt="TSV", params=None):
        try:
            answer = self.session.query(sql, fmt, params=params) if params else self.session.query(sql, fmt)
        except Exception as error:  # chDB raises several kinds
            if not is_of_analysis(str(error)):
                with contextlib.suppress(Exception):
                    self.session.query("SELECT 1")  # takes what the failed answer left in chDB's buffer
            raise PeerError(str(error)) from None
        text = answer.bytes().decode("utf-8", "surrogateescape")
        if "DB::Exception" in text[-600:]:  # in the middle of the answer
            raise PeerError(text)
        return text

    def ask(self, sql, params=None):
        """(names, types, rows) of a SELECT."""
        settings = ", ".join(f"{k} = {v}" for k, v in SETTINGS.items())
        glue = ", " if re.search(r"\bSETTINGS\b", outside(sql)) else "\nSETTINGS "
        text = self.run(sql + glue + settings, "JSONCompact", params)
        try:
            answer = json.loads(text, parse_float=str)
        except ValueError:  # an exception in the middle of the stream
            raise PeerError(text[-400:]) from None
        return [m["name"] for m in answer["meta"]], [m["type"] for m in answer["meta"]], answer["data"]
