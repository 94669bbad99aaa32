#!/usr/bin/env python3
"""clickhouse-driver's own tests against a server of ours: `make clients`, or `suite.py [--only EXPRESSION]`.

The driver's source package carries the tests of its connections; Debian's source package, of an older version, has those of the column types and of
numpy too. Both are fetched into the target folder, the newer over the older. What fails must stand in `expected.txt` with its reason; what stands
there and passes must go.
"""
import argparse
import collections
import importlib.metadata
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import xml.etree.ElementTree

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))
from lib.server import TARGET, Server  # noqa: E402

VERSION = importlib.metadata.version("clickhouse-driver")
DEBIAN = ("python-clickhouse-driver", "0.2.5-1", "bookworm")
NEEDED = ("freezegun==1.5.5", "parameterized==0.9.0")  # by the tests alone
WORK = TARGET.resolve() / "clients" / "python"


def of_debian(folder):
    """Fetches Debian's source package with package lists of our own, so that the machine's stay as they are."""
    name, version, suite = DEBIAN
    for part in ("lists/partial", "cache/archives/partial"):
        (folder / part).mkdir(parents=True, exist_ok=True)
    sites = subprocess.run(["apt-get", "indextargets", "--format", "$(SITE)"], capture_output=True, text=True, check=True).stdout.split()
    mirror = next(site for site in sites if site.rstrip("/").endswith("/debian"))
    (folder / "debian.sources").write_text(f"Types: deb-src\nURIs: {mirror}\nSuites: {suite}\nComponents: main\n"
                                           "Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg\n")
    options = {"Dir::State::lists": folder / "lists", "Dir::Cache": folder / "cache", "Dir::Etc::sourcelist": folder / "debian.sources",
               "Dir::Etc::sourceparts": "-", "Debug::NoLocking": 1, "APT::Sandbox::User": ""}
    apt = ["apt-get", "-qq", *(f"-o{k}={v}" for k, v in options.items())]
    subprocess.run([*apt, "update"], check=True)
    subprocess.run([*apt, "source", "--download-only", "--tar-only", f"{name}={version}"], cwd=folder, check=True)


def source():
    """A folder with the driver's tests."""
    folder = WORK / f"clickhouse-driver-{VERSION}"
    if not folder.exists():
        print("fetching clickhouse-driver's tests", flush=True)
        copy = folder.with_name(folder.name + ".new")
        shutil.rmtree(copy, ignore_errors=True)
        of_debian(copy / "debian")
        pip = [sys.executable, "-m", "pip", "--quiet", "--disable-pip-version-check"]
        subprocess.run([*pip, "download", "--no-deps", "--no-binary=clickhouse-driver", f"clickhouse-driver=={VERSION}"], cwd=copy, check=True)
        subprocess.run([*pip, "install", f"--target={copy / 'packages'}", "--no-deps", *NEEDED], check=True)
        for archive in (next((copy / "debian").glob("*.orig.tar.gz")), next(copy.glob("*.tar.gz"))):
            with tarfile.open(archive) as packed:
                for member in packed:
                    _, _, member.name = member.name.partition("/")
                    if member.name.startswith("tests/") and member.isfile():
                        packed.extract(member, copy, filter="data")
        shutil.rmtree(copy / "debian")
        copy.rename(folder)
    return folder


def run(folder, server, only, limit):
    """Test name to (PASS, FAIL or SKIP, what it said)."""
    (folder / "setup.cfg").write_text(f"[db]\nhost = 127.0.0.1\nport = {server.port('clickhouse-native')}\nsecure_port = 9440\ndatabase = test\nuser = default\n"
                                      "password =\ncompression = lz4,lz4hc,zstd\nclient = clickhouse-client\n[log]\nlevel = ERROR\n")
    report = folder / "report.xml"
    report.unlink(missing_ok=True)
    env = {**os.environ, "PYTHONPATH": os.pathsep.join(map(str, (HERE, folder, folder / "packages"))), "OLLY_HTTP": f"http://{server.address['clickhouse-http']}", "OLLY_TEST_LIMIT": str(limit), "TZ": "UTC"}
    command = [sys.executable, "-m", "pytest", "-q", "-p", "cli", "-p", "no:cacheprovider", "--tb=short", f"--junitxml={report}", "-k", only, "tests"]
    said = subprocess.run(command, cwd=folder, env=env, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
    if said.returncode not in (0, 1):
        sys.exit(f"pytest ended with {said.returncode}:\n{said.stdout[-3000:]}")
    results = {}
    for case in xml.etree.ElementTree.parse(report).iter("testcase"):
        name = f"{case.get('classname').removeprefix('tests.')}.{case.get('name')}"
        bad = case.find("failure") if case.find("failure") is not None else case.find("error")
        skipped = case.find("skipped")
        results[name] = ("FAIL", bad.text or "") if bad is not None else ("SKIP", skipped.get("message", "")) if skipped is not None else ("PASS", "")
    return results


def why(text):
    """The line of a failure that says most."""
    for pattern in (r"[Cc]ode: ?\d+.*", r"^E +.*(?:\n^E +.*)?", r"\S.*"):
        if found := re.search(pattern, text, re.MULTILINE):
            return " ".join(found[0].split())[:400]
    return "?"


def main():
    arguments = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    arguments.add_argument("--only", default="", help="what pytest's -k takes")
    arguments.add_argument("--limit", type=int, default=60, help="seconds of one test")
    arguments.add_argument("--log", type=pathlib.Path, help="file for all failures and skipped tests")
    options = arguments.parse_args()
    lines = [line.split(None, 1) for line in (HERE / "expected.txt").read_text().splitlines() if line and not line.startswith("#")]
    known, wrong, counts = dict(lines), 0, collections.Counter()
    folder = source()
    with tempfile.TemporaryDirectory(prefix="olly-python-") as data:
        server = Server(data).start()
        try:
            results = run(folder, server, options.only, options.limit)
        finally:
            server.end()
    for name, (result, text) in sorted(results.items()):
        reason = known.get(name)
        counts[result if not reason else f"{result} (expected to fail)"] += 1
        if result == "FAIL" and not reason:
            wrong += 1
            print(f"FAIL {name}: {why(text)}", flush=True)
        elif result == "PASS" and reason:
            wrong += 1
            print(f"PASS {name}: take it out of expected.txt ({reason})", flush=True)
    if options.log:
        options.log.write_text("\n".join(f"=== {r} {n}\n{t}" for n, (r, t) in sorted(results.items()) if r != "PASS"))
    print("clickhouse-driver: " + ", ".join(f"{n} {r}" for r, n in sorted(counts.items())), flush=True)
    sys.exit(wrong > 0)


if __name__ == "__main__":
    main()
