"""The backends that several UbxPlugin servers share in the tests."""

import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

from ubx_cases import CLEANUP, OTHER_USER

PASSWORD = "canary/p@ss"


def folder() -> str:
    Path("shared").mkdir()
    return f"file://{Path('shared').resolve()}"


def s3() -> str:
    return f"s3://state?region=us-east-1&use_path_style=true&endpoint={os.environ['UBX_TEST_S3']}"


def postgres() -> str:
    """Starts a server on loopback that needs `PASSWORD`. Ends the test as skipped if PostgreSQL is not installed."""
    initdb = shutil.which("initdb") or max(Path("/usr/lib/postgresql").glob("*/bin/initdb"), default=None)
    if not initdb:
        assert os.environ.get("POSTGRES") != "required", "PostgreSQL is not installed"
        print(f"skipped: {sys.argv[2]} needs PostgreSQL's initdb, on PATH or in /usr/lib/postgresql")
        sys.exit()
    root = Path(CLEANUP.enter_context(tempfile.TemporaryDirectory()))
    (root / "password").write_text(PASSWORD)
    options: Any = {"cwd": root, "text": True}
    # PostgreSQL does not run as root.
    if os.geteuid() == 0:
        for path in (root, root / "password"):
            os.chown(path, OTHER_USER, OTHER_USER)
        options |= {"user": OTHER_USER, "group": OTHER_USER, "extra_groups": []}
    flags = ["--username=ubx", "--pwfile=password", "--auth=scram-sha-256", "--no-sync", "--no-locale"]
    subprocess.check_output([initdb, *flags, "data"], **options)
    # It cannot bind port 0. If this port gets taken meanwhile, its log shows that.
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    command = [Path(initdb).resolve().with_name("postgres"), "-D", "data", "-F", "-k", "", "-h", "127.0.0.1"]
    log = root / "log"
    with log.open("w") as stderr:
        server = CLEANUP.enter_context(subprocess.Popen([*command, "-p", str(port)], stderr=stderr, **options))
    CLEANUP.callback(server.send_signal, signal.SIGQUIT)
    while "ready to accept connections" not in log.read_text():
        assert server.poll() is None, log.read_text()
        time.sleep(0.05)
    return f"postgres://ubx@127.0.0.1:{port}/postgres?sslmode=disable"


def pulumi(backend: str, *arguments: str) -> Any:
    """Reads the backend with the plain CLI."""
    environment = os.environ | {"PULUMI_BACKEND_URL": backend}
    return json.loads(subprocess.check_output(["pulumi", "--non-interactive", *arguments], env=environment))


def saved(backend: str, stack: str) -> set[str]:
    """Returns the ids of the cloud resources in a stack's state, which has no pending operation."""
    state = pulumi(backend, "stack", "export", f"--stack=organization/ubx/{stack}")["deployment"]
    assert not state.get("pending_operations"), state
    return {entry["id"] for entry in state["resources"] if entry["type"].startswith("aws-native:")}
