"""An emulator and a Pulumi file backend for one converted project."""

import base64
import json
import os
import re
import shutil
import subprocess
import sys
import urllib.request
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml
from corpus import TOOLS
from evaluator import STACK_ID, STACK_NAME, Template
from sample_values import ACCOUNT, REGION
from secret_server import SecretServer, secret_server

sys.path.append(str(Path(__file__).resolve().parents[1]))
import pulumi_env

TIMEOUT_SECONDS = 600
# Pulumi and Vault each encode the data key once.
DATA_KEY = base64.b64encode(base64.b64encode(bytes(32))).decode()
CONFIG_BLOCK = re.compile(r'^config "?([\w-]+)"? (.*?) ?\{(\}|.*?^\})', re.DOTALL | re.MULTILINE)
# Proxy variables in the environment must not divert calls to the emulator.
_OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class CommandFailed(Exception):
    """A Pulumi command failed. The message is its output."""


class Emulator:
    def __init__(self, url: str, secrets: SecretServer) -> None:
        self.url = url
        self.secrets = secrets

    def admin(self, method: str, path: str, body: object = None) -> Any:
        return self._call(method, f"/_emu/{path}", body, {})

    def prepare(self, path: Path) -> Template:
        """Evaluates a template, and stores the exports, secrets and SSM parameters that it reads."""
        template = Template(path)
        template.read_outside()
        # The emulator chooses the values of public parameters, so the template is evaluated again with them.
        public = [name for name in template.ssm if name.startswith("/aws/service/")]
        found = self._ssm("GetParameters", {"Names": public})["Parameters"] if public else []
        template = Template(path, {parameter["Name"]: parameter["Value"] for parameter in found})
        template.read_outside()
        self.secrets.value = template.secret()
        self.admin("PUT", "exports", template.exports)
        for name, value in template.ssm.items():
            if not name.startswith("/aws/"):
                self._ssm("PutParameter", {"Name": name, "Value": value, "Type": "String", "Overwrite": True})
        return template

    def cloud_control(self, operation: str, request: object) -> Any:
        headers = {"X-Amz-Target": f"CloudApiService.{operation}", "Content-Type": "application/x-amz-json-1.0"}
        return self._call("POST", "/", request, headers)

    def _ssm(self, operation: str, request: object) -> Any:
        headers = {"X-Amz-Target": f"AmazonSSM.{operation}", "Content-Type": "application/x-amz-json-1.1"}
        return self._call("POST", "/", request, headers)

    def _call(self, method: str, path: str, body: object, headers: dict[str, str]) -> Any:
        data = None if body is None else json.dumps(body).encode()
        with _OPENER.open(urllib.request.Request(self.url + path, data, headers, method=method)) as response:
            return json.loads(response.read() or "null")


@contextmanager
def emulator(binaries: Path, *flags: str, account: str = ACCOUNT) -> Iterator[Emulator]:
    command = [str(binaries / "cloudcontrol-emulator"), "--show-secrets", "--default-account", account, *flags]
    with (
        subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process,
        secret_server() as secrets,
    ):
        try:
            yield Emulator(json.loads(process.stdout.readline() if process.stdout else "")["url"], secrets)
        finally:
            process.kill()


class Sandbox:
    """The YAML project in `work / "project"` and its stack `dev`. Plugins come from `binaries`, and AWS is the emulator."""

    def __init__(self, work: Path, binaries: Path, aws: Emulator) -> None:
        shutil.rmtree(work, ignore_errors=True)
        self.work = work
        self.project = work / "project"
        self.project.mkdir(parents=True)
        self.environment = pulumi_env.variables() | {
            "PATH": os.pathsep.join([str(binaries), str(TOOLS), os.environ["PATH"]]),
            "HOME": str(work),
            "USER": "test",
            # The CLI's runs are short, so garbage collection only costs time.
            "GOGC": "off",
            "GOMEMLIMIT": "512MiB",
            "PULUMI_BACKEND_URL": work.as_uri(),
            "VAULT_SERVER_URL": aws.secrets.url,
            "VAULT_SERVER_TOKEN": "test",
            "PULUMI_STACK": "dev",
            "PULUMI_DISABLE_REGISTRY_RESOLVE": "true",
            "PULUMI_SKIP_CHECKPOINTS": "true",
            "PULUMI_AWS_NATIVE_JOURNAL": "off",
            "AWS_ENDPOINT_URL": aws.url,
            "AWS_ENDPOINT_URL_SECRETS_MANAGER": aws.secrets.url,
            "AWS_REGION": REGION,
        }

    def generate(self, pcl: Path) -> None:
        """Writes the project, from PCL."""
        self.pulumi(
            "convert", "--from", "pcl", "--language", "yaml", "--generate-only", "--out", str(self.project), cwd=pcl
        )

    def init(self, config: Mapping[str, str]) -> None:
        """Creates the stack. The keys of `config` have no namespace."""
        # Writing the files of `pulumi stack init` directly saves a quarter of a deployment's time.
        project = yaml.safe_load((self.project / "Pulumi.yaml").read_text())["name"]
        stacks = self.work / ".pulumi/stacks" / project
        stacks.mkdir(parents=True)
        (self.work / ".pulumi/meta.yaml").write_text("version: 1\n")
        (stacks / "dev.json").write_text(
            json.dumps({"version": 3, "checkpoint": {"stack": f"organization/{project}/dev"}})
        )
        values = {f"{project}:{key}": value for key, value in config.items()}
        settings = {"secretsprovider": "hashivault://tests", "encryptedkey": DATA_KEY, "config": values}
        (self.project / "Pulumi.dev.yaml").write_text(yaml.safe_dump(settings))

    def resources(self) -> list[dict[str, Any]]:
        """Returns the resources in the stack's state."""
        checkpoint = json.loads(next(self.work.glob(".pulumi/stacks/*/dev.json")).read_text())["checkpoint"]
        return list(checkpoint.get("latest", {}).get("resources") or [])

    def pulumi(self, *arguments: str, cwd: Path | None = None, with_stderr: bool = False) -> str:
        command = [str(TOOLS / "pulumi"), "--non-interactive", *arguments]
        try:
            result = subprocess.run(
                command,
                cwd=cwd or self.project,
                env=self.environment,
                capture_output=True,
                text=True,
                check=False,
                timeout=TIMEOUT_SECONDS,
            )
        except subprocess.TimeoutExpired as error:
            raise CommandFailed(f"error: pulumi {arguments[0]} timed out") from error
        if result.returncode:
            raise CommandFailed(result.stdout + result.stderr)
        return result.stdout + result.stderr if with_stderr else result.stdout


def configuration(pcl: Path, template: Template) -> dict[str, str]:
    """Returns values for the config that the project in `pcl` requires, and the name of the CloudFormation stack."""
    values = {"stackId": STACK_ID, "awsRegion": REGION, "awsAccountId": ACCOUNT, "customResourceBucket": "responses"}
    values |= {"awsPartition": "aws", "awsUrlSuffix": "amazonaws.com"}
    # A parameter whose default is a dynamic reference is required too.
    values |= {name: template.resolve(parameter["Value"]) for name, parameter in template.parameters.items()}
    values = {name.lower(): value for name, value in (values | template.supplied).items()}
    config = {}
    for variable, kind, body in CONFIG_BLOCK.findall((pcl / "main.pp").read_text()):
        logical_name = re.search(r'__logicalName *= "(.*)"', body)
        key = logical_name[1] if logical_name else variable
        if re.search(r"(?m)^ *default *=", body):
            if re.fullmatch(r"stackName(Setting)?", key) and key.lower() not in values:
                config[key] = STACK_NAME
        elif key.lower() in values:
            value = values[key.lower()]
            config[key] = json.dumps(value.split(",")) if "list" in kind else value
    return config
