#!/usr/bin/env python3
"""Java's client-v2 and the JDBC driver against a server of ours: `make clients`, or `suite.py [-Dtest=JdbcTest#batches]`. Their packages carry no
tests, so these make their calls. A JDK 25 and Maven 3.10 are needed; what is built goes to the target folder."""
import pathlib
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parent)]
from lib.server import TARGET, Server  # noqa: E402

WORK = TARGET.resolve() / "clients" / "java"


def main():
    if missing := [tool for tool in ("javac", "mvn") if not shutil.which(tool)]:
        sys.exit(f"java: {' and '.join(missing)} missing")
    with tempfile.TemporaryDirectory(prefix="olly-java-") as data:
        server = Server(data).start()
        try:
            run = subprocess.run(["mvn", "--batch-mode", "--no-transfer-progress", "--quiet", "test", f"-Dolly.work={WORK}",
                                  f"-Dolly.url=http://{server.address['clickhouse-http']}", *sys.argv[1:]], cwd=HERE)
        finally:
            server.end()
    sys.exit(run.returncode)


if __name__ == "__main__":
    main()
