"""Servers and throwaway stacks for the comparisons with the reference YAML host."""

import json
import os
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import pulumi_env

ROOT = Path(__file__).resolve().parents[2]
TOOLS = ROOT / "bin/tools"
REFERENCE = TOOLS
HOST = "pulumi-language-yaml"
PROVIDER = "pulumi-resource-aws-native"


def progress(message: str) -> None:
    if sys.stderr.isatty():
        print(message, file=sys.stderr)


@contextmanager
def server(command: Sequence[str | Path], environment: Mapping[str, str] | None = None) -> Iterator[str]:
    """Runs a server and yields its first line of output, which has its port or address."""
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
        try:
            line = process.stdout.readline().decode().strip() if process.stdout else ""
            if not line:
                sys.exit(f"{command[0]} exited without printing its address")
            yield line
        finally:
            process.kill()


@contextmanager
def emulator(binaries: Path) -> Iterator[str]:
    with server([binaries / "cloudcontrol-emulator"]) as line:
        yield json.loads(line)["url"]


class Stack:
    """A stack of the project in `work / "project"`, with a file backend and the emulator as AWS."""

    def __init__(self, work: Path, endpoint: str, host: Path, provider: Path) -> None:
        self.project = work / "project"
        self.plugins = work / "path"
        self.plugins.mkdir()
        self.use(HOST, host)
        self.use(PROVIDER, provider)
        self.environment = pulumi_env.variables() | {
            "PATH": f"{self.plugins}{os.pathsep}{os.environ['PATH']}",
            "HOME": str(work),
            "USER": "test",
            "PULUMI_BACKEND_URL": work.as_uri(),
            "PULUMI_CONFIG_PASSPHRASE": "test passphrase",
            "AWS_ENDPOINT_URL": endpoint,
            "AWS_REGION": "us-east-1",
        }
        self.pulumi("stack", "init", "dev")

    def use(self, plugin: str, directory: Path) -> None:
        """Takes `plugin` from `directory` from now on."""
        (self.plugins / plugin).unlink(missing_ok=True)
        (self.plugins / plugin).symlink_to((directory / plugin).resolve(strict=True))

    def configure(self, values: Mapping[str, object]) -> None:
        """Sets config values. `{"secret": VALUE}` is a secret."""
        arguments = []
        for key, value in values.items():
            flag = "--plaintext"
            if isinstance(value, dict) and "secret" in value:
                flag, value = "--secret", value["secret"]
            arguments += [flag, f"{key}={value if isinstance(value, str) else json.dumps(value)}"]
        self.pulumi("config", "set-all", *arguments)

    def pulumi(self, *arguments: str) -> str:
        command = [str(TOOLS / "pulumi"), "--non-interactive", *arguments]
        result = subprocess.run(
            command, cwd=self.project, env=self.environment, capture_output=True, text=True, check=False
        )
        if result.returncode:
            sys.exit(f"pulumi {arguments[0]} failed:\n{result.stdout}{result.stderr}")
        return result.stdout
