#!/usr/bin/env python3
"""Installs a provider into an empty Pulumi home, takes a stack through its lifecycle on the emulator, and uninstalls it.

Runs on Linux, macOS and Windows, and needs only the Pulumi CLI on PATH.
A provider for another system needs --native and --runner, and also shares a stack with the native one and is killed.
"""

import argparse
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pulumi_env

EXAMPLE = Path(__file__).resolve().parent.parent / "examples/function-from-folder"
PLUGIN = "pulumi-resource-aws-native"
EXE_SUFFIX = ".exe" if sys.platform == "win32" else ""
QUEUE = "AWS::SQS::Queue"
# Only detects a hang.
TIMEOUT_SECONDS = 600


class CheckError(Exception):
    """A step had another result than expected."""


def require(condition: object, message: str) -> None:
    if not condition:
        raise CheckError(message)


class Sandbox:
    """A copy of the example with its own Pulumi home, backend and environment."""

    def __init__(self, work: Path, native: Path, runner: list[str]) -> None:
        self.work = work
        self.native = native
        self.runner = runner
        self.program = shutil.copytree(EXAMPLE, work / "program", ignore=shutil.ignore_patterns("Pulumi.*.yaml"))
        # Windows has no executable bit, yet the folder must get the same digest there.
        write_script(self.program / "code/run.sh", "exit 0")
        # With `native` itself on PATH, the engine would ignore the installed provider.
        self.path = work / "path"
        self.path.mkdir()
        shutil.copy(native / f"pulumi-language-yaml{EXE_SUFFIX}", self.path)
        (work / "state").mkdir()
        (work / "empty").touch()
        inherited = {
            name: value
            for name, value in os.environ.items()
            if not name.startswith(("AWS_", "PULUMI_", "CLOUDCONTROL_"))
        }
        self.environment = inherited | {
            **pulumi_env.variables(),
            "PATH": f"{self.path}{os.pathsep}{os.environ['PATH']}",
            "NO_PROXY": "127.0.0.1",
            "PULUMI_HOME": str(work / "home"),
            "PULUMI_BACKEND_URL": f"file://{(work / 'state').as_posix()}",
            "PULUMI_CONFIG_PASSPHRASE": "test",
            "AWS_REGION": "eu-west-1",
            # Windows has no /dev/null.
            "AWS_CONFIG_FILE": str(work / "empty"),
            "AWS_SHARED_CREDENTIALS_FILE": str(work / "empty"),
        }

    @contextmanager
    def start(self, *command: str | Path, until: Callable[[], object]) -> Iterator[subprocess.Popen[bytes]]:
        """Runs a command in the background, and enters the block once `until` is true."""
        print("$", *command, "&", flush=True)
        log = self.work / f"{Path(command[0]).name}.log"
        with (
            log.open("wb") as out,
            subprocess.Popen(
                command, cwd=self.program, env=self.environment, stdin=subprocess.DEVNULL, stdout=out, stderr=out
            ) as process,
        ):
            try:
                deadline = time.monotonic() + TIMEOUT_SECONDS
                while not until():
                    if process.poll() is not None or time.monotonic() > deadline:
                        raise CheckError(f"the command ended too early or hangs:\n{log.read_text('utf-8', 'replace')}")
                    time.sleep(0.1)
                yield process
            finally:
                process.kill()

    def run(self, *command: str | Path, expect: str = "", status: int = 0, cwd: Path | None = None) -> str:
        print("$", *command, flush=True)
        result = subprocess.run(
            command,
            cwd=cwd or self.program,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            errors="replace",
            timeout=TIMEOUT_SECONDS,
            check=False,
        )
        require(
            result.returncode == status, f"expected exit code {status}, found {result.returncode}:\n{result.stdout}"
        )
        require(expect in result.stdout, f"expected {expect!r} in:\n{result.stdout}")
        return result.stdout

    def pulumi(self, arguments: str, expect: str = "", status: int = 0) -> str:
        command = ["pulumi", "--non-interactive", "--color=never", *arguments.split()]
        return self.run(*command, expect=expect, status=status)

    def admin(self, path: str, method: str = "GET", body: object = None) -> Any:
        """Calls the emulator's admin API."""
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.environment['AWS_ENDPOINT_URL']}/_emu/{path}", data, method=method)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
            request, timeout=TIMEOUT_SECONDS
        ) as response:
            return json.loads(response.read() or "null")

    def select_provider(self, *command: str | Path) -> None:
        """Makes the engine start this command as the provider, through a script that records its process ID."""
        print("The provider is now:", *command, flush=True)
        record = f"echo $$ >{shlex.quote(str(self.work / 'pid'))}"
        write_script(self.path / PLUGIN, f'{record}\nexec {shlex.join(map(str, command))} "$@"')


def write_script(path: Path, body: str) -> None:
    path.write_bytes(f"#!/bin/sh\n{body}\n".encode())
    path.chmod(0o755)


def install(sandbox: Sandbox, provider: Path) -> Path:
    """Returns the copy in the plugin cache."""
    version = sandbox.run(*sandbox.runner, provider, "--version").split()[1]
    sandbox.run(*sandbox.runner, provider, "install")
    # In a project, `doctor` starts the Pulumi CLI, which a program for another system cannot do.
    directory = sandbox.work if sandbox.runner else sandbox.program
    report = sandbox.run(
        *sandbox.runner, provider, "doctor", expect="this provider, from the plugin cache", cwd=directory
    )
    require("is reachable" in report, f"doctor did not reach the emulator:\n{report}")
    return sandbox.work / f"home/plugins/resource-aws-native-v{version}" / provider.name


def share_stack(sandbox: Sandbox, installed: Path) -> None:
    """Deploys with the native provider. Neither provider may then plan a change."""
    sandbox.select_provider(sandbox.native / PLUGIN)
    sandbox.pulumi("up --yes --skip-preview", expect="6 created")
    sandbox.select_provider(*sandbox.runner, installed)
    sandbox.pulumi("preview --expect-no-changes")
    sandbox.select_provider(sandbox.native / PLUGIN)
    sandbox.pulumi("preview --expect-no-changes")
    sandbox.pulumi("destroy --yes --skip-preview")


def deploy_and_edit(sandbox: Sandbox) -> None:
    sandbox.pulumi("up --yes --skip-preview", expect="6 created")
    (sandbox.program / "code/greeting.mjs").write_bytes(b'export const greeting = "Hi";\n')
    output = sandbox.pulumi("up --yes --skip-preview", expect="1 updated")
    require("2 replaced" in output, f"expected a new object and a new version:\n{output}")
    sandbox.pulumi("preview --refresh --expect-no-changes")


def kill_create(sandbox: Sandbox) -> None:
    """Kills the provider while it waits for a queue with a generated name. The next run must resume that request."""
    project = sandbox.program / "Pulumi.yaml"
    project.write_text(
        project.read_text().replace("\nresources:\n", "\nresources:\n  queue:\n    type: aws-native:sqs:Queue\n")
    )
    sandbox.admin("rules", "POST", {"when": {"operation": "create", "type": QUEUE, "times": 1}, "then": {"stuck": {}}})
    requests = f"requests?type={QUEUE}"
    with sandbox.start(
        "pulumi", "--non-interactive", "up", "--yes", "--skip-preview", until=lambda: sandbox.admin(requests)
    ) as engine:
        os.kill(int((sandbox.work / "pid").read_text()), signal.SIGKILL)
        require(engine.wait(TIMEOUT_SECONDS) != 0, "the run succeeded although its provider was killed")
    sandbox.admin(f"requests/{sandbox.admin(requests)[0]['token']}/release", "POST")
    sandbox.pulumi("up --yes --skip-preview", expect="resuming a create")
    queues = sandbox.admin(f"resources?type={QUEUE}")
    require(len(queues) == 1, f"expected one queue, found {queues}")


def remove_only_store(sandbox: Sandbox) -> None:
    """Such an `up` sends the calls of a destroy, so the provider must read the arguments of its parent process."""
    project, empty = sandbox.program / "Pulumi.yaml", f"name: {EXAMPLE.name}\nruntime: yaml\n"
    project.write_text(f"{empty}resources:\n  jobs:\n    type: aws-native:sqs:Queue\n")
    sandbox.pulumi("up --yes --skip-preview")
    project.write_text(empty)
    output = sandbox.pulumi("up --yes --skip-preview", expect="and lose its data", status=1)
    require(sandbox.admin(f"resources?type={QUEUE}"), "the refused run deleted the queue")
    consents = re.findall(r"'(aws-native:allowDataLossOnce\.\w+)' '(\S+)' --stack dev", output)
    require(consents, f"expected a consent in:\n{output}")
    sandbox.pulumi(f"config set --path {' '.join(consents[0])}")
    sandbox.pulumi("up --yes --skip-preview", expect="1 deleted")
    require(not sandbox.admin("resources"), "the consent did not remove the queue")


def uninstall(sandbox: Sandbox, provider: Path, installed: Path) -> None:
    if provider.suffix == ".exe":
        # Windows cannot delete a running program.
        sandbox.run(*sandbox.runner, installed, "uninstall", status=1, expect="run a copy from outside")
        require(installed.exists(), "the failed uninstall removed the plugin")
    else:
        sandbox.run(*sandbox.runner, installed, "uninstall", expect="Removed aws-native")
        sandbox.run(*sandbox.runner, provider, "install")
    sandbox.run(*sandbox.runner, provider, "uninstall", expect="Removed aws-native")
    require(not installed.parent.exists(), f"uninstall left {installed.parent}")


def check(sandbox: Sandbox, provider: Path) -> None:
    ready = sandbox.work / "ready.json"
    with sandbox.start(
        sandbox.native / f"cloudcontrol-emulator{EXE_SUFFIX}", "--ready-file", ready, until=ready.exists
    ):
        sandbox.environment["AWS_ENDPOINT_URL"] = json.loads(ready.read_bytes())["url"]
        sandbox.pulumi("stack init dev")
        installed = install(sandbox, provider)
        if sandbox.runner:
            share_stack(sandbox, installed)
            sandbox.select_provider(*sandbox.runner, installed)
        deploy_and_edit(sandbox)
        if sandbox.runner:
            kill_create(sandbox)
        # The stack has a bucket, whose destroy needs no consent.
        sandbox.pulumi("destroy --yes --skip-preview")
        remaining = sandbox.admin("resources")
        require(not remaining, f"destroy left {remaining}")
        if sandbox.runner and provider.suffix == ".exe":
            print("Not checked: the removal of the only store, because Wine does not show a Linux parent process")
        else:
            remove_only_store(sandbox)
        uninstall(sandbox, provider, installed)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binaries", type=Path, help="the directory with the provider, the YAML host and the emulator")
    parser.add_argument(
        "--native", type=Path, help="a directory with those three for this system, if the provider is for another"
    )
    parser.add_argument("--runner", nargs="+", default=[], help="the command that starts a program for that system")
    arguments = parser.parse_args()
    if bool(arguments.native) != bool(arguments.runner):
        parser.error("--native and --runner need each other")
    providers = [path.resolve() for name in (f"{PLUGIN}.exe", PLUGIN) if (path := arguments.binaries / name).is_file()]
    try:
        require(providers, f"{arguments.binaries} has no {PLUGIN}; build it, or unpack its archive there")
        require(
            shutil.which("pulumi"), "the Pulumi CLI is not on PATH; install it, or add bin/tools after `make pulumi`"
        )
        # On Windows, a process that is still ending keeps its files from being deleted.
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as work:
            native = (arguments.native or arguments.binaries).resolve()
            check(Sandbox(Path(work).resolve(), native, arguments.runner), providers[0])
    except (CheckError, OSError, subprocess.TimeoutExpired) as error:
        sys.exit(f"check_lifecycle: {error}")
    print("check_lifecycle: passed")


if __name__ == "__main__":
    main()
