#!/usr/bin/env python3
"""The Go clients' own test suites against a server of ours: `make clients`, or `suites.py [--only REGEX] [SUITE …]`.

The modules are fetched by `go`, copied into the target folder (they are read-only where go keeps them) and compiled once. What fails must stand in
`expected.txt` with its reason; what stands there and passes must go. A reason that begins with `not run:` keeps a test from running.
"""
import argparse
import collections
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import threading
import time

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE), str(HERE.parent)]
import modules  # noqa: E402
from lib.server import Server  # noqa: E402

CLICKHOUSE_GO = "github.com/ClickHouse/clickhouse-go/v2@v2.53.1"
CH_GO = "github.com/ClickHouse/ch-go@v0.77.0"
SUITES = {  # name: (module, package)
    "native": (CLICKHOUSE_GO, "tests"),
    "std": (CLICKHOUSE_GO, "tests/std"),
    "issues": (CLICKHOUSE_GO, "tests/issues"),
    "ch-go": (CH_GO, "."),
    "chpool": (CH_GO, "chpool"),
}
AT_ONCE = 40  # tests of one process: one that panics takes the others with it, and they are run again


def compiled(suite):
    """(folder to run in, test binary) of a suite."""
    module, package = SUITES[suite]
    folder = modules.source(module)
    binary = modules.WORK / f"{suite}-{module.rsplit('@', 1)[1]}.test"
    if not binary.exists():
        print(f"compiling {suite}", flush=True)
        modules.go("test", "-c", "-ldflags=-s -w", "-o", binary, f"./{package}", folder=folder)
    return folder / package, binary


def environment(server):
    """How both suites are told of a server that runs already."""
    native, http = server.port("clickhouse-native"), server.port("clickhouse-http")
    return {
        **os.environ, **modules.FEW,
        "CLICKHOUSE_USE_DOCKER": "false", "CLICKHOUSE_USE_SSL": "false", "CLICKHOUSE_QUORUM_INSERT": "1",
        "CLICKHOUSE_HOST": "127.0.0.1", "CLICKHOUSE_PORT": str(native), "CLICKHOUSE_HTTP_PORT": str(http),
        "CLICKHOUSE_USERNAME": "default", "CLICKHOUSE_PASSWORD": "", "CLICKHOUSE_DIAL_TIMEOUT": "60",
        "CH_E2E": "1", "CH_HOST": f"127.0.0.1:{native}",
    }


class Run:
    """One process of a test binary. `results`: name to PASS, FAIL or SKIP; `texts`: what each test printed."""

    def __init__(self, folder, binary, names, env, limit):
        self.results, self.texts, self.begun = {}, collections.defaultdict(list), {}
        pattern = "^(" + "|".join(names) + ")$"
        command = [binary, "-test.v", f"-test.run={pattern}", "-test.timeout=0", "-test.parallel=2"]
        self.process = subprocess.Popen(command, cwd=folder, env=env, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
        watch = threading.Thread(target=self._watch, args=(limit,), daemon=True)
        watch.start()
        name = ""
        for line in self.process.stdout:
            if found := re.match(r"\s*=== (RUN|CONT|NAME|PAUSE)\s+(\S+)", line):
                name = found[2]
                if found[1] == "PAUSE":
                    self.begun.pop(name, None)
                else:
                    self.begun.setdefault(name, time.monotonic())
            elif found := re.match(r"\s*--- (PASS|FAIL|SKIP): (\S+)", line):
                name = found[2]
                self.results[name] = found[1]
                self.begun.pop(name, None)
            else:
                self.texts[name].append(line)
        self.process.wait()
        self.unfinished = [n for n in names if n not in self.results]

    def _watch(self, limit):
        while self.process.poll() is None:
            time.sleep(0.5)
            now = time.monotonic()
            if any(now - t > limit for n, t in list(self.begun.items()) if "/" not in n):
                self.process.kill()


def run(suite, server, only, limit):
    """(results, texts) of a suite."""
    folder, binary = compiled(suite)
    env = environment(server)
    listed = subprocess.run([binary, "-test.list=.*"], cwd=folder, env=env, capture_output=True, text=True).stdout.split()
    left = {test for (of, test), reason in expected().items() if of == suite and reason.startswith("not run: ")}
    names = [n for n in listed if re.match(r"(Test|Example)\w*$", n) and re.search(only, n) and n not in left]
    results, texts = {}, {}
    chunks = [names[i:i + AT_ONCE] for i in range(0, len(names), AT_ONCE)]
    while chunks:
        chunk = chunks.pop(0)
        done = Run(folder, binary, chunk, env, limit)
        results.update(done.results)
        texts.update(done.texts)
        if len(chunk) == 1:
            for name in done.unfinished:
                results[name] = "FAIL"
                texts[name] = done.texts[name] + ["panicked, or did not end in time\n"]
        elif done.unfinished:
            # Which of them broke the process is found by running those that ran alone, and the rest together.
            ran = [n for n in done.unfinished if n in done.begun or any(k.startswith(n + "/") for k in done.results) or done.texts.get(n)]
            ran = ran or done.unfinished[:1]
            rest = [n for n in done.unfinished if n not in ran]
            chunks = [[n] for n in ran] + ([rest] if rest else []) + chunks
    return results, texts


def leaves(results):
    """Results of tests without subtests, and of those that fail although no subtest does."""
    def below(name):
        return [r for n, r in results.items() if n.startswith(name + "/")]
    return {n: r for n, r in results.items() if not below(n) or (r == "FAIL" and "FAIL" not in below(n))}


def expected():
    """(suite, test) to the reason why it may fail."""
    out = {}
    for line in (HERE / "expected.txt").read_text().splitlines():
        if line and not line.startswith("#"):
            suite, test, reason = line.split(None, 2)
            out[suite, test] = reason
    return out


def why(texts, name):
    """The line of a failure that says most."""
    text = "".join("".join(v) for k, v in texts.items() if k == name or name.startswith(k + "/"))
    for pattern in (r"[Cc]ode: ?\d+.*", r"Error:\s+(.*(?:\n\s+\t.*)?)", r"panic: .*", r"\S+_test\.go:\d+: .*", r"\S.*"):
        if found := re.search(pattern, text):
            return " ".join(found[0].split())[:300]
    return "?"


def main():
    arguments = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    arguments.add_argument("suites", nargs="*", choices=[*SUITES, []], default=[])
    arguments.add_argument("--only", default="", help="tests whose names match")
    # The longest fills a table for well over a minute on two cores that do nothing else.
    arguments.add_argument("--limit", type=float, default=240, help="seconds of one test")
    arguments.add_argument("--log", type=pathlib.Path, help="folder for the whole output")
    options = arguments.parse_args()
    known, wrong, counts = expected(), 0, collections.Counter()
    for suite in options.suites or SUITES:
        compiled(suite)
        with tempfile.TemporaryDirectory(prefix="olly-go-") as data:
            server = Server(data).start()
            try:
                results, texts = run(suite, server, options.only, options.limit)
            finally:
                server.end()
        ends = leaves(results)
        if options.log:
            options.log.mkdir(parents=True, exist_ok=True)
            (options.log / f"{suite}.json").write_text(json.dumps({"results": results, "texts": texts}, indent=1))
        for name, result in sorted(ends.items()):
            reason = known.get((suite, name))
            counts[suite, result if not reason else f"{result} (expected to fail)"] += 1
            if result == "FAIL" and not reason:
                wrong += 1
                print(f"FAIL {suite} {name}: {why(texts, name)}", flush=True)
            elif result == "PASS" and reason:
                wrong += 1
                print(f"PASS {suite} {name}: take it out of expected.txt ({reason})", flush=True)
        print(f"{suite}: " + ", ".join(f"{n} {r}" for (s, r), n in sorted(counts.items()) if s == suite), flush=True)
    sys.exit(wrong > 0)


if __name__ == "__main__":
    main()
