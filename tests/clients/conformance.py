"""How far OllyStack's answers are ClickHouse's: `make conformance` (ARGS="--seed 7 --queries 1000000").

    python tests/clients/conformance.py [--seed N] [--cases N] [--first N] [--queries N] [--logic N] [--types N] [--variants N] [--function NAME] [--fresh] [--large] [--itself] [--learn] [--log FILE]

Random calls of each function over its argument types (--cases of each) and calls with each type in each place, random queries over the seeded tables,
checks by logic alone, variants of the queries of the tests (for defects alone), and operators, casts and clauses on each pair of types (--types: the first so many of these statements).
A run that is ended goes on where it was: the folder of the target keeps how far each seed is and what was found, which is asked again
first. More of a seed's queries are had by a greater number; runs that begin at other ones (--first) may go side by side.
Prints what differs, made small, and at the end the counts; ends with 1
where something differs that docs/differences.md does not list.
chDB's answers are kept there too, so that a --fresh run after a change takes OllyStack's time alone. --log appends each query that only
one of them answers, each that differs, and each query or call that they refuse with different codes (which is counted, and no failure), as a line of JSON.
--large gives the tables the plans of large ones.
--itself asks chDB in the place of OllyStack, by which the generators are checked; --learn writes queries/signatures.jsonl anew.
"""
import argparse
import contextlib
import json
import pathlib
import sys
import tempfile
import time

import coverage
from lib import cases, conform, data, signatures, stored, type_pairs
from lib.pair import AS_LARGE, Itself, Pair, kept_answers
from lib.peer import Peer
from lib.server import TARGET, Server

SAID_EACH = 30  # seconds


def arguments():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    for name, number in (("seed", 1), ("cases", 200), ("first", 0), ("queries", 300_000), ("logic", 20_000), ("variants", 100_000), ("types", len(type_pairs.statements()))):
        parser.add_argument(f"--{name}", type=int, default=number)
    parser.add_argument("--function", action="append", default=[])
    parser.add_argument("--log", type=argparse.FileType("a", bufsize=1))
    for flag in ("fresh", "large", "itself", "learn"):
        parser.add_argument(f"--{flag}", action="store_true")
    return parser.parse_args()


class State:
    """How far a seed is."""

    def __init__(self, path, fresh, first):
        self.path = path
        self.kept = {"functions": {}, "queries": first // conform.CHUNK, "logic": 0, "types": 0, "variants": 0, "count": {}, "findings": []}
        if path.exists() and not fresh:
            self.kept |= json.loads(path.read_text(encoding="utf-8"))

    def save(self, suite):
        self.kept["count"], self.kept["findings"] = suite.count, suite.findings
        self.path.parent.mkdir(parents=True, exist_ok=True)
        new = self.path.with_suffix(".new")
        new.write_text(json.dumps(self.kept), encoding="utf-8")
        new.replace(self.path)


def steps(options, suite, kept):
    """(what to say of it, what to do) until all that was asked for is done. Areas take turns, so that an ended run has seen of each."""
    functions = [n for n in suite.functions if kept["functions"].get(n, 0) < options.cases and (not options.function or n in options.function)]
    chunks = {area: 0 if options.function else -(-getattr(options, area) // conform.CHUNK) for area in ("queries", "logic", "types", "variants")}
    while functions or any(kept[area] < chunks[area] for area in chunks):
        for name in functions[:5]:
            suite.call(name, options.cases, each_type=True)
            kept["functions"][name] = options.cases
        functions = functions[5:]
        for area in chunks:
            if kept[area] < chunks[area]:
                getattr(suite, area)(kept[area])
                kept[area] += 1
        yield f"{len(functions)} functions left, " + ", ".join(f"{kept[a] * conform.CHUNK} of {chunks[a] * conform.CHUNK} {a}" for a in chunks)


def run(options, pair, functions):
    suite = conform.Conformance(pair, functions, options.seed, say=lambda line: print(line, flush=True), log=options.log)
    name = f"conformance-{'itself-' if options.itself else 'large-' if options.large else ''}{options.seed}{f'-from-{options.first}' if options.first else ''}.json"
    state = State(TARGET / name, options.fresh or bool(options.function), options.first)
    for area, count in state.kept["count"].items():
        suite.count[area].update(count)
    suite.again(state.kept["findings"])
    said = time.monotonic()
    for where in steps(options, suite, state.kept):
        if not options.function:
            state.save(suite)
        if time.monotonic() - said > SAID_EACH:
            said = time.monotonic()
            print(f"-- {where}; {len(suite.findings)} differences", flush=True)
    known = f"{len(conform.listed())} listed differences; docs/known-problems.md has {conform.undecided()} rows of others"
    print(*suite.summary(), known, f"{len(suite.findings)} unlisted differences, seed {options.seed}", sep="\n")
    return 1 if suite.findings else 0


def main():
    sys.stdout.reconfigure(errors="backslashreplace")
    options = arguments()
    with tempfile.TemporaryDirectory(prefix="conformance-") as folder, contextlib.ExitStack() as stack:
        peer = Peer(pathlib.Path(folder) / "chdb")
        peer.load()
        peer.run("SET output_format_parallel_formatting = 0")  # its threads take a sixth of a small query's time
        known = {names[0]: kind == "aggregate" for kind, names in coverage.listed()}
        if options.learn:
            theirs = set(peer.run("SELECT name FROM system.functions").split("\n"))
            signatures.save(signatures.learn(peer, {n: a for n, a in known.items() if n in theirs and n not in cases.OPEN}))
            return 0
        if options.itself:
            return run(options, Pair(Itself(peer), peer), known)
        server = Server(pathlib.Path(folder) / "data")
        stack.callback(server.end)
        stored.load(server)
        pair = Pair(server.client(database=data.DATABASE), peer, kept=kept_answers(TARGET / "conformance", peer), settings=AS_LARGE if options.large else None)

        def revive():
            """A query that ends the server is a finding; the rest is asked of a new one."""
            if server.process.poll() is None:
                return False
            server.start()
            pair.ours = server.client(database=data.DATABASE)
            return True

        pair.revive = revive
        return run(options, pair, known)


if __name__ == "__main__":
    sys.exit(main())
