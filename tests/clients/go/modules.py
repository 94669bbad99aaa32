"""Go modules of others, built in the target folder."""
import json
import os
import re
import shutil
import socket
import subprocess

from lib.server import TARGET

WORK = TARGET.resolve() / "clients" / "go"
# Few processes and threads: a server needs the machine, too.
FEW = {"GOFLAGS": "-buildvcs=false -p=1", "GOMAXPROCS": "2"}


def go(*arguments, folder):
    """Runs `go` in a folder."""
    WORK.mkdir(parents=True, exist_ok=True)
    subprocess.run(["go", *map(str, arguments)], cwd=folder, env={**os.environ, **FEW}, check=True)


def source(module):
    """A writable copy of a module (`path@version`): go keeps its own read-only."""
    folder = WORK / re.sub(r"[^\w.-]+", "-", module.removeprefix("github.com/"))
    if not folder.exists():
        found = subprocess.run(["go", "mod", "download", "-json", module], capture_output=True, text=True, check=True)
        copy = folder.with_name(folder.name + ".new")
        shutil.rmtree(copy, ignore_errors=True)
        shutil.copytree(json.loads(found.stdout)["Dir"], copy)
        for path in [copy, *copy.rglob("*")]:
            path.chmod(path.stat().st_mode | 0o200)
        copy.rename(folder)
    return folder


def free_port():
    with socket.socket() as s:
        s.bind(("127.0.0.1", 0))
        return s.getsockname()[1]
