"""Answers of chDB in a file, for what is asked in each run.

Who finds a difference from one asks `anew` before that counts: a stale answer fails no test."""
import hashlib
import sqlite3
import zlib


class Kept:
    def __init__(self, folder, name, origin):
        """`origin`: bytes that tell all on which the answers depend. Files of this `name` and of another origin are removed."""
        folder.mkdir(parents=True, exist_ok=True)
        path = folder / f"chdb-{name}-{hashlib.sha1(origin).hexdigest()[:12]}.sqlite"
        for old in folder.glob(f"chdb-{name}-*.sqlite*"):
            if not old.name.startswith(path.name):
                old.unlink()
        self.rows = sqlite3.connect(path, isolation_level=None, timeout=60)
        self.rows.execute("PRAGMA journal_mode = WAL")
        self.rows.execute("PRAGMA synchronous = OFF")
        self.rows.execute("CREATE TABLE IF NOT EXISTS answers (sql BLOB PRIMARY KEY, refused INT, text BLOB) WITHOUT ROWID")

    def ask(self, sql, ask, anew=False):
        """(answer, None) or (None, error): of `ask` where the file has none, or it is wanted `anew`."""
        key = hashlib.sha1(sql.encode("utf-8", "surrogateescape")).digest()
        if not anew and (found := self.rows.execute("SELECT refused, text FROM answers WHERE sql = ?", (key,)).fetchone()):
            text = zlib.decompress(found[1]).decode("utf-8", "surrogateescape")
            return (None, text) if found[0] else (text, None)
        answer, error = ask(sql)
        text = zlib.compress((answer if error is None else error).encode("utf-8", "surrogateescape"), 1)
        self.rows.execute("INSERT OR REPLACE INTO answers VALUES (?, ?, ?)", (key, error is not None, text))
        return answer, error
