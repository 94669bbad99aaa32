#!/usr/bin/env python3
"""The integration tests that the Rust crate `clickhouse` carries, against a server of ours: `make clients`, or `suite.py [--only REGEX]`.

Cargo fetches the crate; its source is copied into the target folder and its tests are compiled there once. What fails must stand in `expected.txt`
with its reason; what stands there and passes must go. A reason that begins with `not run:` keeps a test from running.
"""
import argparse
import collections
import concurrent.futures
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))
from lib.server import TARGET, Server  # noqa: E402

VERSION = "0.15.3"
# All but TLS, and opentelemetry, whose two tests read the spans that ClickHouse keeps of its own queries.
FEATURES = "chrono,futures03,inserter,lz4,test-util,time,uuid,zstd"
WORK = TARGET.resolve() / "clients" / "rust"
# Their benches, examples and compile-time tests need these, which are more than half of all there is to compile. (The module `arrow` of the tests is for
# a crate that is not published.)
UNUSED = ("arrow", "arrow-schema", "criterion", "insta", "opentelemetry-otlp", "opentelemetry-stdout", "opentelemetry_sdk", "tracing-opentelemetry",
          "tracing-subscriber", "trybuild")
ADDRESS = "OLLY_TEST_URL"  # where the tests find the server; they name a fixed port


def source():
    """A writable copy of the crate as the registry has it, a workspace of its own."""
    folder = WORK / f"clickhouse-{VERSION}"
    if not folder.exists():
        asks = WORK / "fetch"
        (asks / "src").mkdir(parents=True, exist_ok=True)
        (asks / "src" / "lib.rs").touch()
        (asks / "Cargo.toml").write_text(f'[package]\nname = "fetch"\nedition = "2024"\n[dependencies]\nclickhouse = "={VERSION}"\n[workspace]\n')
        known = json.loads(subprocess.run(["cargo", "metadata", "--format-version=1"], cwd=asks, stdout=subprocess.PIPE, check=True).stdout)
        found = next(pathlib.Path(p["manifest_path"]).parent for p in known["packages"] if p["name"] == "clickhouse")
        copy = folder.with_name(folder.name + ".new")
        shutil.rmtree(copy, ignore_errors=True)
        shutil.copytree(found, copy)
        (copy / "rust-toolchain.toml").unlink(missing_ok=True)
        manifest = copy / "Cargo.toml"
        text = manifest.read_text()
        for name in UNUSED:
            text = re.sub(rf"^\[dev-dependencies\.{name}\]\n(?:[^\[\n].*\n)*\n?", "", text, flags=re.MULTILINE)
        manifest.write_text(text + "\n[workspace]\n")
        for path in (copy / "tests" / "it").glob("*.rs"):
            text = path.read_text()
            text = text.replace("mod arrow;\n", "")
            text = text.replace('with_url("http://localhost:8123")', f'with_url(std::env::var("{ADDRESS}").unwrap())')
            text = text.replace('format!("http://localhost:8123?{query}")', f'format!("{{}}?{{query}}", std::env::var("{ADDRESS}").unwrap())')
            path.write_text(text)
        copy.rename(folder)
    return folder


def compiled():
    """The test binary. What it was compiled from is removed: it is large."""
    binary = WORK / f"it-{VERSION}"
    if not binary.exists():
        folder, build = source(), WORK / "build"
        print("compiling the tests of the crate", flush=True)
        command = ["cargo", "test", "-j1", "--no-run", "--test=it", f"--features={FEATURES}", f"--target-dir={build}", "--message-format=json-render-diagnostics"]
        env = {**os.environ, "CARGO_PROFILE_DEV_DEBUG": "0", "CARGO_INCREMENTAL": "0"}
        said = subprocess.run(command, cwd=folder, env=env, stdout=subprocess.PIPE, check=True, text=True).stdout
        made = next(m["executable"] for line in said.splitlines() if (m := json.loads(line)).get("target", {}).get("name") == "it" and m.get("executable"))
        shutil.copy(made, binary.with_suffix(".new"))
        binary.with_suffix(".new").rename(binary)
        shutil.rmtree(build)
    return binary


def names(binary, *flags):
    listed = subprocess.run([binary, "--list", "--format=terse", *flags], stdout=subprocess.PIPE, text=True, check=True).stdout
    return re.findall(r"^(\S+): test$", listed, re.MULTILINE)


def run(binary, name, env, limit):
    """(PASS, FAIL or SKIP, what it printed) of one test, in a process of its own: one that hangs or aborts takes no other with it."""
    try:
        done = subprocess.run([binary, "--exact", name, "--nocapture"], env=env, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=limit,
                              text=True, errors="replace")
    except subprocess.TimeoutExpired as late:
        return "FAIL", f"{(late.stdout or b'').decode(errors='replace')}\ndid not end in {limit} s"
    if done.returncode:
        return "FAIL", done.stdout
    return "SKIP" if "Skipping test" in done.stdout else "PASS", done.stdout


def why(text):
    """The line of a failure that says most."""
    for pattern in (r"[Cc]ode: ?\d+.*", r"panicked at .*\n(?:.*\n){0,3}", r"did not end.*", r"\S.*"):
        if found := re.search(pattern, text):
            return " ".join(found[0].split())[:400]
    return "?"


def main():
    arguments = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    arguments.add_argument("--only", default="", help="tests whose names match")
    arguments.add_argument("--limit", type=float, default=300, help="seconds of one test")
    arguments.add_argument("--log", type=pathlib.Path, help="file for the whole output")
    options = arguments.parse_args()
    lines = [line.split(None, 1) for line in (HERE / "expected.txt").read_text().splitlines() if line and not line.startswith("#")]
    known, wrong, counts, texts = dict(lines), 0, collections.Counter(), {}
    binary = compiled()
    ignored = names(binary, "--ignored")
    chosen = [n for n in names(binary) if re.search(options.only, n) and n not in ignored and not known.get(n, "").startswith("not run: ")]
    with tempfile.TemporaryDirectory(prefix="olly-rust-") as data, concurrent.futures.ThreadPoolExecutor(2) as pool:
        server = Server(data).start()
        env = {**os.environ, ADDRESS: f"http://{server.address['clickhouse-http']}", "RUST_BACKTRACE": "0"}
        try:
            results = list(pool.map(lambda name: run(binary, name, env, options.limit), chosen))
        finally:
            server.end()
    for name, (result, text) in zip(chosen, results, strict=True):
        texts[name] = {"result": result, "text": text}
        reason = known.get(name)
        counts[result if not reason else f"{result} (expected to fail)"] += 1
        if result == "FAIL" and not reason:
            wrong += 1
            print(f"FAIL {name}: {why(text)}", flush=True)
        elif result == "PASS" and reason:
            wrong += 1
            print(f"PASS {name}: take it out of expected.txt ({reason})", flush=True)
    if options.log:
        options.log.write_text(json.dumps(texts, indent=1))
    print("clickhouse crate: " + ", ".join(f"{n} {r}" for r, n in sorted(counts.items())), flush=True)
    sys.exit(wrong > 0)


if __name__ == "__main__":
    main()
