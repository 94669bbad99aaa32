"""What each function takes, read off calls that chDB answers: those of the corpus, which has two statements for each function, and
the examples of chDB's own system.functions. A function without any is tried on random arguments.

A signature's slot is an argument: its kind (lib/generate.py), and its text where that names no column. Formats, types and units are
texts that a function needs as they are, so the generators use them as often as other values of the kind.

`queries/signatures.jsonl` keeps what was learned (`python tests/clients/conformance.py --learn` writes it anew); functions that it does
not have are learned when they are asked about.
"""
import json
import pathlib
import random
import re
from dataclasses import dataclass

from . import corpus, data
from .generate import KINDS, LAMBDAS, LITERALS, kind_of
from .peer import PeerError

FILE = pathlib.Path(__file__).resolve().parent.parent / "queries" / "signatures.jsonl"
# So many of one function; more say the same of other columns.
MOST = 6
# An argument is no text of a page.
LONGEST = 120
# Random calls of a function that no example calls.
TRIES = 60


@dataclass(frozen=True)
class Signature:
    function: str
    parameters: str  # of an aggregate, with their parentheses
    slots: tuple  # of (kind or None, text or None)
    result: str  # the type

    @property
    def kinds(self):
        return tuple(kind for kind, _ in self.slots)


def closing(text, start):
    """The place behind the bracket that closes the one at `start`, and the places of commas directly within; None where none does."""
    depth, at, commas = 0, start, []
    while at < len(text):
        c = text[at]
        if c in "'`\"":
            at += 1
            while at < len(text) and text[at] != c:
                at += 2 if text[at] == "\\" else 1
        elif c in "([{":
            depth += 1
        elif c in ")]}":
            depth -= 1
            if depth == 0:
                return at + 1, commas
        elif c == "," and depth == 1:
            commas.append(at)
        at += 1
    return None


def parts(text, start, end, commas):
    """The arguments between the brackets."""
    ends = [start, *commas, end - 1]
    found = [text[a + 1:b].strip() for a, b in zip(ends, ends[1:])]
    return [] if found == [""] else found


def calls(sql):
    """(function, parameters, arguments) of each call in a text."""
    bare = re.sub(r"'(?:[^'\\]|\\.|'')*'", lambda m: "'" + " " * (len(m[0]) - 2) + "'", sql)
    for found in re.finditer(r"\b([A-Za-z_]\w*)\(", bare):
        start = found.end() - 1
        if not (first := closing(sql, start)):
            continue
        end, commas = first
        if sql[end:end + 1] == "(" and (second := closing(sql, end)):
            yield found[1], sql[start:end], parts(sql, end, *second)
        else:
            yield found[1], "", parts(sql, start, end, commas)


class Learner:
    """Asks chDB; `wanted` maps each function's name to whether it is an aggregate."""

    def __init__(self, peer, wanted):
        self.peer, self.wanted, self.found = peer, wanted, {name: {} for name in wanted}

    def types(self, function, parameters, arguments, table):
        """Types of the arguments that are no lambdas, and of the call; None where chDB refuses."""
        aggregate = self.wanted[function]
        asked = [f"any(toTypeName({a}))" if aggregate else f"toTypeName({a})" for a in arguments if "->" not in a]
        source = f" FROM {data.DATABASE}.{table} LIMIT 1" if table else ""
        call = f"toTypeName({function}{parameters}({', '.join(arguments)}))"
        try:
            return self.peer.run(f"SELECT {', '.join([*asked, call])}{source}").rstrip("\n").split("\t")
        except PeerError:
            return None

    def take(self, function, parameters, arguments, table=None):
        known = self.found[function]
        if len(known) >= MOST:
            return
        types, constant = self.types(function, parameters, arguments, None), True
        if types is None and table:
            types, constant = self.types(function, parameters, arguments, table), False
        if types is None:
            return
        slots, at = [], iter(types)
        for argument in arguments:
            kind = None if "->" in argument else kind_of(next(at).replace("\\'", "'"))
            text = argument if constant or "->" in argument or re.fullmatch(r"'(?:[^'\\]|\\.)*'|-?[\d.]+", argument) else None
            if kind is None and text is None:
                return
            slots.append((kind, text))
        made = Signature(function, parameters, tuple(slots), types[-1].replace("\\'", "'"))
        known.setdefault((parameters, made.kinds), made)

    def guess(self, function):
        rng = random.Random(function)
        for _ in range(TRIES):
            kinds = [rng.choice(KINDS if rng.random() < 0.5 else ["int", "string", "time", "array(int)"]) for _ in range(rng.choice([1, 1, 2, 2, 3]))]
            self.take(function, "", [rng.choice(LITERALS[kind]) for kind in kinds])
            if len(self.found[function]) >= 3:
                return


def texts(peer):
    """(statement, table of its FROM)."""
    for query in corpus.load():
        table = re.search(r"\bFROM (\w+)", query.sql)
        yield query.sql, table[1] if table and table[1] in data.DDL else None
    examples = peer.run("SELECT examples FROM system.functions WHERE examples != '' ORDER BY name", "JSONCompactEachRow")
    for line in examples.splitlines():
        for block in re.findall(r"```sql[^\n]*\n(.*?)```", json.loads(line)[0], re.S):
            yield block, None


def learn(peer, wanted):
    """Function -> signatures, of as many functions as are wanted: minutes for all."""
    learner = Learner(peer, wanted)
    for sql, table in texts(peer):
        for function, parameters, arguments in calls(sql):
            if function in wanted and not any("SELECT" in a.upper() or len(a) > LONGEST for a in arguments):
                learner.take(function, parameters, arguments, table)
    for function, known in learner.found.items():
        if not known and function not in LAMBDAS:
            learner.guess(function)
    return {name: list(known.values()) for name, known in learner.found.items()}


def kept():
    """What the file has."""
    known = {}
    for line in FILE.read_text(encoding="utf-8").splitlines() if FILE.exists() else []:
        name, found = json.loads(line)
        known[name] = [Signature(name, parameters, tuple(map(tuple, slots)), result) for parameters, result, *slots in found]
    return known


def load(peer, wanted):
    """As `learn`, from the file of what was learned; what it does not have yet is learned now."""
    known = kept()
    fresh = {name: aggregate for name, aggregate in wanted.items() if not known.get(name)}
    return {name: found for name, found in (known | (learn(peer, fresh) if fresh else {})).items() if name in wanted}


def save(found):
    lines = (json.dumps([name, [[s.parameters, s.result, *s.slots] for s in known]], ensure_ascii=False, separators=(",", ":")) for name, known in sorted(found.items()))
    FILE.write_text("\n".join(lines) + "\n", encoding="utf-8")
