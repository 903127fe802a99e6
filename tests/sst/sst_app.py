"""An SST app with its own home, temporary folder and emulator. scripts/check-sst.sh provides the environment."""

import fcntl
import json
import os
import re
import shlex
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pulumi_env

ROOT = Path(__file__).resolve().parents[2]
BINARIES = Path(os.environ["BINARIES"])
MODULES = Path(os.environ["PACKAGES"]) / "node_modules"
SDK_MANIFEST = (MODULES / "@pulumi/aws-native/package.json").read_bytes()
SDK_VERSION = json.loads(SDK_MANIFEST)["version"]
PLUGIN = "pulumi-resource-aws-native"
HOST = "pulumi-language-nodejs"
# Only detects a hang.
TIMEOUT_SECONDS = 600
SIOCSIFFLAGS = 0x8914
IFF_UP = 1

CONFIG = """/// <reference path="./.sst/platform/config.d.ts" />
export default $config({
  app: (input) => ({ name: "shop", home: "local", providers: { "aws-native": %s } }),
  async run() { %s },
});
"""


class App:
    """At first, SST's plugin cache has the Go provider: that in the folder `PEER`, or a stand-in."""

    def __init__(self, cleanup: ExitStack) -> None:
        enable_loopback()
        self.home = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        self.folder = self.home / "shop"
        self.sst_home = self.home / ".config/sst"
        for folder in (self.folder, self.home / "tmp", self.sst_home / "bin"):
            folder.mkdir(parents=True)
        self.environment = pulumi_env.variables() | {
            "PATH": f"{MODULES / '.bin'}:{BINARIES}:{os.environ['PATH']}",
            "RUST_PROVIDER": str(BINARIES),
            "HOME": str(self.home),
            "TMPDIR": str(self.home / "tmp"),
            "GOGC": "400",
            "SST_STAGE": "production",
            "SST_TELEMETRY_DISABLED": "1",
            # With these, SST installs neither Pulumi and Bun nor its platform's packages.
            "SST_SKIP_DEPENDENCY_CHECK": "1",
            "SST_BUN_PATH": "true",
            "NPM_REGISTRY": cleanup.enter_context(registry()),
        }

        ready = self.home / "ready.json"
        cleanup.enter_context(self.started(f"cloudcontrol-emulator --ready-file ~/{ready.name}", until=ready.exists))
        self.environment["AWS_ENDPOINT_URL"] = json.loads(ready.read_bytes())["url"]

        self.install_tools()
        self.write("", {"version": SDK_VERSION})
        self.run("sst install")
        (self.folder / ".sst/platform/node_modules").symlink_to(MODULES)

    def install_tools(self) -> None:
        # SST makes the CLI ignore PATH, so it looks for the host beside its own file, which must not be a link.
        shutil.copy(os.environ["PULUMI"], self.sst_home / "bin/pulumi")
        shutil.copy(shutil.which(HOST) or ROOT / "tests/nodejs" / HOST, self.sst_home / "bin")

        command = [Path(sys.executable), ROOT / "tests/tests/e2e/slow/lock/go_provider.py", BINARIES / PLUGIN]
        if peer := os.environ.get("PEER"):
            command = [Path(peer, PLUGIN).resolve(strict=True)]
        plugin = self.sst_home / f"plugins/resource-aws-native-v{SDK_VERSION}" / PLUGIN
        plugin.parent.mkdir(parents=True)
        plugin.write_text(f'#!/bin/sh\nexec {shlex.join(map(str, command))} "$@"\n')
        plugin.chmod(0o755)

    def write(self, program: str, settings: object) -> None:
        """Writes `sst.config.ts`. Settings in a string are TypeScript."""
        source = settings if isinstance(settings, str) else json.dumps(settings)
        (self.folder / "sst.config.ts").write_text(CONFIG % (source, program))

    def run(self, command: str, status: int = 0) -> str:
        """Runs a shell command, and returns its output without colors."""
        result = subprocess.run(
            ["bash", "-c", command],
            cwd=self.folder,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            timeout=TIMEOUT_SECONDS,
            check=False,
        )
        output = re.sub(r"\x1b\[[0-9;]*m", "", result.stdout)
        if result.returncode != status:
            raise AssertionError(f"`{command}` ended with {result.returncode}, not {status}:\n{output}\n{self.log()}")
        return output

    @contextmanager
    def started(self, command: str, until: Callable[[], object]) -> Iterator[None]:
        """Enters the block once `until` is true, and afterward kills the command with all of its descendants."""
        with subprocess.Popen(
            ["unshare", "--pid", "--mount-proc", "--kill-child", "bash", "-c", command],
            cwd=self.folder,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
        ) as process:
            output: list[str] = []
            reader = threading.Thread(target=output.extend, args=[process.stdout])
            reader.start()
            try:
                deadline = time.monotonic() + TIMEOUT_SECONDS
                while not until():
                    if not reader.is_alive() or time.monotonic() > deadline:
                        raise AssertionError(f"`{command}` ended too early or hangs:\n{''.join(output)}")
                    time.sleep(0.1)
                yield
            finally:
                process.kill()
                reader.join()

    def log(self) -> str:
        """Pulumi's own output in the last run."""
        return "".join(path.read_text() for path in self.folder.glob(".sst/log/pulumi*.log"))

    def state(self) -> str:
        path = self.sst_home / "state/app/shop/production.json"
        return path.read_text() if path.exists() else ""

    def admin(self, path: str, method: str = "GET", body: object = None) -> Any:
        """Calls the emulator's admin API."""
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.environment['AWS_ENDPOINT_URL']}/_emu/{path}", data, method=method)
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(request, timeout=TIMEOUT_SECONDS) as response:
            return json.loads(response.read() or "null")

    def identifiers(self) -> str:
        """The identifiers of all resources in the emulator."""
        return " ".join(resource["identifier"] for resource in self.admin("resources"))

    def count(self, *type_names: str) -> list[int]:
        return [len(self.admin(f"resources?type={name}")) for name in type_names]


def enable_loopback() -> None:
    with socket.socket() as handle:
        # A new namespace may have the kernel's fallback tunnels, but never a route.
        if len(Path("/proc/net/route").read_text().splitlines()) > 1 or os.getpid() != 1:
            raise RuntimeError("SST must not run outside its namespaces; use `make check-sst`")
        fcntl.ioctl(handle, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))


@contextmanager
def registry() -> Iterator[str]:
    """Serves the SDK's manifest, from which `sst install` takes the provider's name."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response_only(200)
            self.end_headers()
            self.wfile.write(SDK_MANIFEST)

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
