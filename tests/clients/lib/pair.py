"""OllyStack and chDB, asked the same question at the same time; and chDB in the place of both, by which the generators are checked:
whatever differs between chDB and itself is no question to ask."""
import contextlib
import http.client
import pathlib
import re

from compare import difference

from . import corpus, data, digits, hard
from .kept import Kept
from .peer import PeerError
from .server import QueryError, code_of

FORMAT = "TabSeparatedWithNamesAndTypes"
# Never an answer to a query: a defect (49), or no answer at all.
DEFECTS = {0, 49}
# A random statement may ask for gigabytes: it is to end by its deadline (159) long before the client gives up, which is a defect.
SECONDS = 30
# Settings by which the small tables get the plans of large ones: several partitions of several batches, and what only pays for many rows.
AS_LARGE = {"merge_tree_min_rows_for_concurrent_read": 0, "max_threads": 3, "max_block_size": 16}
# Counted, and no failure: of a statement with several mistakes each system may tell another one.
OTHER_CODE = "refused by both with different codes"
NOT_ASKED = "Code: 1. Not asked"


def have_zeros_exchanged(mine, theirs):
    """Whether two answers have the same rows, in an order that only the signs of zeros show."""
    def unsigned(answer):
        return re.sub(r"(?<![^\t\n])-0(?![^\t\n])", "0", answer)

    return unsigned(mine) == unsigned(theirs) and sorted(mine.split("\n")) == sorted(theirs.split("\n"))


def of_refusals(mine, theirs):
    """(kind, what there is to say) of a statement that both refuse."""
    if mine == NOT_ASKED or code_of(mine) == code_of(theirs):
        return "both refuse", mine[:200]
    return OTHER_CODE, f"ours {mine[:200]} | theirs {theirs[:300]}"


class Itself:
    """chDB in OllyStack's place."""

    def __init__(self, peer):
        self.peer, self.sql = peer, ""

    def send(self, sql, **_settings):
        self.sql = sql

    def receive(self):
        try:
            return self.peer.run(self.sql, FORMAT).encode("utf-8", "surrogateescape")
        except PeerError as error:
            raise QueryError(400, str(error)) from None

    def close(self):
        pass


def kept_answers(folder, peer):
    """For generated statements. A file is of one version with its settings, and of the same tables."""
    files = [pathlib.Path(module.__file__).read_bytes() for module in (data, hard)]
    version = peer.run("SELECT version(), groupArray((name, value)) FROM system.settings WHERE changed")
    return Kept(folder, "generated", b"".join(files) + version.encode())


class Pair:
    """`revive` is called where OllyStack does not answer: it starts a server that ended, and says whether it had to. chDB's answers
    may be `kept`; in `haste`, what it refuses is not asked of OllyStack, which alone is given the `settings`."""

    def __init__(self, ours, peer, revive=lambda: False, kept=None, haste=False, settings=None):
        self.ours, self.peer, self.revive, self.kept, self.haste = ours, peer, revive, kept, haste
        self.settings = {"max_execution_time": SECONDS, **(settings or {})}

    def _send(self, sql, **settings):
        settings = self.settings | settings
        try:
            self.ours.send(sql, fmt=FORMAT, **settings)
        except (ConnectionError, http.client.HTTPException):
            # A kept connection is closed when chDB takes long over a statement; the next request opens another.
            self.ours.close()
            with contextlib.suppress(ConnectionError, http.client.HTTPException):
                self.ours.send(sql, fmt=FORMAT, **settings)

    def _receive(self, sql, again=True, **settings):
        """(answer, None) or (None, error)."""
        try:
            answer = self.ours.receive().decode("utf-8", "surrogateescape")
        except QueryError as error:
            return None, error.body.strip()
        except http.client.IncompleteRead as error:
            # An error in the middle of the result: its text, and then the body breaks.
            self.ours.close()
            end = error.partial[-600:].decode("utf-8", "replace")
            if again and not code_of(end):
                # The server gives a client up that takes nothing for long, as this one while chDB works.
                self._send(sql, **settings)
                return self._receive(sql, again=False)
            return None, end
        except (OSError, http.client.HTTPException) as error:
            self.ours.close()
            if self.revive():
                return None, f"the server ended: {error!r}"
            if again:
                self._send(sql, **settings)
                return self._receive(sql, again=False)
            return None, f"no answer: {error!r}"
        return (None, answer) if "DB::Exception" in answer[-600:] else (answer, None)

    def mine(self, sql, **settings):
        """OllyStack's (answer, None) or (None, error)."""
        self._send(sql, **settings)
        return self._receive(sql, **settings)

    def theirs(self, sql):
        """chDB's."""
        return self.kept.ask(sql, self._theirs) if self.kept else self._theirs(sql)

    def _theirs(self, sql):
        try:
            return self.peer.run(sql, FORMAT), None
        except PeerError as error:
            return None, str(error)

    def both(self, sql):
        """What OllyStack says and what chDB says; they work at the same time."""
        if self.haste:
            theirs = self.theirs(sql)
            mine = (None, NOT_ASKED) if theirs[1] is not None else self.mine(sql)
        else:
            self._send(sql)
            theirs = self.theirs(sql)
            mine = self._receive(sql)
        if self.kept and mine[0] and theirs[0] and sorted(mine[0].split("\n")) != sorted(theirs[0].split("\n")):
            # A kept answer may hold for its day alone, as a time that is read without its year does. Ours gets no second try.
            theirs = self.kept.ask(sql, self._theirs, anew=True)
        return mine, theirs

    def outcome(self, statement):
        """(kind, what there is to say, types of chDB's answer). Kinds: equal, different, refused, only ours, both refuse, OTHER_CODE, defect."""
        sql = str(statement)
        (mine, refused), (theirs, error) = self.both(sql)
        types = theirs.split("\n")[1].split("\t") if theirs else None
        if refused is not None and code_of(refused) in DEFECTS:
            return "defect", refused[:400], types
        if refused is not None:
            return ("refused", refused[:200], types) if error is None else (*of_refusals(refused, error), types)
        if error is not None:
            return "only ours", f"ours {mine[:200]!r} | theirs {error[:300]}", types
        if not theirs.split("\n")[0] and mine.split("\n")[0]:
            return "equal", None, types  # totals of no rows: chDB writes them without names
        told = difference(mine, theirs, corpus.Query("", 0, sql, unordered=statement.unordered, tolerance=digits.are_open(sql)))
        if told and have_zeros_exchanged(mine, theirs):
            told = "0 and -0 in another order"
        return ("different" if told else "equal"), told, types
