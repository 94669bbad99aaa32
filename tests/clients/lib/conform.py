"""Conformance: random calls of each function, random queries, and checks that need no other engine, each from its own seed, so that any
part of a run can be had again. What differs is made small, told, and kept with what it takes to ask it again."""
import collections
import json
import random
import re

from . import cases, clauses, generate, hard, logic, signatures, type_pairs, variants, written
from .pair import DEFECTS
from .server import ROOT, code_of

# Statements of a chunk, which has a seed of its own.
CHUNK = 100
# An aggregate gets one in so many of its calls again by keys, over a window and merged.
FURTHER = 4
# Variants of one query.
CHANGES = 5
# An error wherever it is evaluated, which depends on ClickHouse's plan.
FAILS = re.compile(r"timestamp\('day'\)")
# Differences whose words are the same but for values are of one kind, of which so many are made small and told.
TOLD = 10
# How a difference of types is told.
TYPE = "type of"
VALUES = re.compile(r"'[^']*'|`[^`]*`|[^A-Za-z]+")


def mark(area, kind, why):
    return area, kind, VALUES.sub(" ", str(why))[:60]


def listed():
    """Patterns of differences that are decided (docs/differences.md), by the statement made small and what is told of it."""
    page = (ROOT / "docs" / "differences.md").read_text(encoding="utf-8")
    patterns = [cell.replace("\\|", "|") for cell in re.findall(r"^\| `/(.+?)/` \|", page, re.M)]
    return [re.compile(pattern, re.S) for pattern in patterns]


def undecided():
    """How many rows docs/known-problems.md has of answers that differ. No run finds fault with these: the generators miss them or leave them out."""
    page = (ROOT / "docs" / "known-problems.md").read_text(encoding="utf-8")
    section = page.partition("\n## Answers that differ")[2].partition("\n## ")[0]
    return len(re.findall(r"^\| (?!what \||---)", section, re.M))


class Conformance:
    """`functions` maps names to whether they are aggregates. `say` prints a line. Hard values are without the columns to `leave` out.
    The file `log` gets the queries that are neither equal nor refused by both with one code, and the calls that they refuse with different ones."""

    def __init__(self, pair, functions, seed, say=print, leave=(), log=None):
        self.pair, self.seed, self.say, self.leave, self.log = pair, seed, say, leave, log
        theirs = set(pair.peer.run("SELECT name FROM system.functions").split("\n"))
        self.functions = {name: aggregate for name, aggregate in sorted(functions.items()) if name in theirs}
        self.signatures = signatures.load(pair.peer, {name: aggregate for name, aggregate in self.functions.items() if name not in written.forms()})
        self.kept = signatures.kept()
        self.columns = None
        self.count = collections.defaultdict(collections.Counter)  # area -> kind -> number
        self.findings = []  # {"area", "kind", "sql": [...], "unordered", "why"}
        self.told = collections.Counter()
        self.decided = listed()

    def found(self, area, kind, statements, why, unordered=False):
        """Notes a difference; False where it is listed."""
        # A reason for other values is none for another type.
        reasons = [pattern for pattern in self.decided if TYPE not in str(why) or TYPE in pattern.pattern]
        if any(pattern.search(f"{statements[0]} -- {why}") for pattern in reasons):
            self.count[area]["listed"] += 1
            return False
        self.told[mark(area, kind, why)] += 1
        self.findings.append({"area": area, "kind": kind, "sql": statements, "unordered": unordered, "why": why})
        self.say(f"{kind.upper()} {area}: {statements[0]}\n    {why}")
        return True

    def note(self, kind, sql, why, unordered=False):
        if self.log:
            print(json.dumps({"kind": kind, "sql": sql, "unordered": unordered, "why": why}), file=self.log)

    def is_flood(self, area, kind, why):
        """Whether so many of this kind were told already that the run has failed anyway. Those that are listed do not count: they
        would hide others."""
        return self.told[mark(area, kind, why)] >= TOLD

    def load(self):
        """The table of hard values, in both."""
        if self.columns is None:
            self.columns = hard.load([self.need(self.pair.mine), self.pair.peer.run], self.leave)

    def call(self, function, wanted, each_type=False):
        """Random calls of one function, and those with `each_type` in each place."""
        self.load()
        makers = [cases.Written] if function in written.forms() else cases.makers(function)
        if not self.signatures.get(function) and function not in written.forms():
            self.count["functions"]["never called"] += 1
            return
        asker = cases.Cases(self.pair, lambda kind, sql, why: self.found("functions", kind, [sql], why), self.note)
        count = collections.Counter()
        for maker in makers:
            made = maker(self.seed, function, self.functions[function], self.signatures.get(function), self.columns)
            count.update(asker.run(made, wanted))
            if each_type and maker is not cases.Written:
                self.count["each type in each place"].update(asker.each_type(made))
        if self.functions[function] and function not in written.forms():
            for maker in cases.further_makers(function):
                made = maker(f"{self.seed} {maker.__name__}", function, True, self.signatures[function], self.columns)
                self.count["by keys, over windows and merged"].update(asker.run(made, wanted // FURTHER))
        self.count["functions"].update(count)
        if not count["equal"]:
            self.count["functions"]["without an equal answer"] += 1
            self.say(f"-- no call of {function} is answered by both: {dict(count)}")

    @staticmethod
    def need(ask):
        def run(sql):
            _, error = ask(sql)
            if error is not None:
                raise ValueError(error)
        return run

    def generator(self, area, chunk):
        # Of functions in the file alone: a new one does not change every statement of a seed.
        known = {name: found for name, found in self.kept.items() if name in self.functions and cases.makers(name) == [cases.Maker]}
        made = generate.Generator(random.Random(f"{self.seed} {area} {chunk}"), [n for n in known if not self.functions[n]], [n for n in known if self.functions[n]])
        made.know(known)
        return made

    def queries(self, chunk, size=CHUNK):
        """Random statements that both engines are asked."""
        generator = self.generator("queries", chunk)
        for _ in range(size):
            statement = clauses.make(generator)
            if FAILS.search(str(statement)):
                continue
            kind, why, _ = self.pair.outcome(statement)
            self.count["queries"][kind] += 1
            if kind not in ("equal", "both refuse"):
                self.note(kind, str(statement), why, statement.unordered)
            if kind in ("different", "defect") and not self.is_flood("queries", kind, why):
                least = generate.smaller(statement, lambda s, kind=kind: self.pair.outcome(s)[0] == kind)
                why = self.pair.outcome(least)[1]
                if not any(f["sql"] == [str(least)] for f in self.findings):
                    self.found("queries", kind, [str(least)], why, least.unordered)

    def types(self, chunk, size=CHUNK):
        """Statements that bring each type together with each other one."""
        self.load()
        for sql in type_pairs.statements()[chunk * size:(chunk + 1) * size]:
            if self.pair.theirs(sql)[1] is not None:
                self.count["types"]["chDB refuses"] += 1
                continue
            kind, why, _ = self.pair.outcome(generate.Statement([sql], unordered=False))
            self.count["types"][kind] += 1
            if kind in ("different", "defect") and not self.is_flood("types", kind, why):
                self.found("types", kind, [sql], why)

    def logic(self, chunk, size=CHUNK):
        """Pairs of statements whose answers are equal by logic, asked of OllyStack alone."""
        generator = self.generator("logic", chunk)
        for _ in range(size):
            made = logic.make(generator)
            why = logic.check(self.pair.mine, made)
            self.count["logic"]["equal" if why is None else "refused" if why == "refused" else "different"] += 1
            if why not in (None, "refused") and not self.is_flood("logic", "different", why):
                self.found("logic", "different", list(made), why)

    def variants(self, chunk, size=CHUNK):
        """Queries of the corpus with one change after the other, asked of OllyStack alone: none may end with a defect."""
        rng = random.Random(f"{self.seed} variants {chunk}")
        for _ in range(size // CHANGES):
            sql = rng.choice(variants.originals())
            for _ in range(CHANGES):
                changed = variants.variant(sql, rng)
                kind, error = self.variant(changed)
                self.count["variants"][kind] += 1
                if kind == "answered":
                    sql = changed
                elif kind == "defect" and not self.is_flood("variants", kind, error):
                    self.found("variants", kind, [changed], error)

    def variant(self, sql):
        """How it ends, and its error."""
        _, error = self.pair.mine(sql, max_execution_time=1)
        return "answered" if error is None else "defect" if code_of(error) in DEFECTS else "refused", error and error[:400]

    def again(self, findings):
        """Asks what was found before; what still differs stays found."""
        self.load()
        for finding in findings:
            if finding["area"] == "logic":
                why = logic.check(self.pair.mine, finding["sql"])
                still = why not in (None, "refused")
            elif finding["area"] == "variants":
                kind, why = self.variant(finding["sql"][0])
                still = kind == finding["kind"]
            else:
                kind, why, _ = self.pair.outcome(generate.Statement(finding["sql"], finding["unordered"]))
                still = kind == finding["kind"]
            if still:
                self.found(finding["area"], finding["kind"], finding["sql"], why, finding["unordered"])

    def summary(self):
        return [f"{area}: " + ", ".join(f"{n} {kind}" for kind, n in count.most_common()) for area, count in self.count.items()]
