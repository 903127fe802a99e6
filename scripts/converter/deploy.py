"""Deploys converted templates on the emulator through the YAML host, and records what the provider sent."""

import hashlib
import json
import re
import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from corpus import Case, Failure, cause_of
from sandbox import CommandFailed, Emulator, Sandbox, configuration, emulator

CUSTOM_RESOURCE = re.compile(r"""Type["']? *: *["']?(Custom::|AWS::CloudFormation::CustomResource)""")


def has_custom_resources(case: Case) -> bool:
    return CUSTOM_RESOURCE.search(case.template.read_text()) is not None


def record_path(case: Case) -> Path:
    """The record of the last deployment, which exists only if `pulumi up` succeeded."""
    return case.directory / "deployment.json"


def has_passed(case: Case) -> bool:
    """Whether an earlier run deployed the same PCL and then previewed no change."""
    return record_path(case).exists() and json.loads(record_path(case).read_text()).get("passed") == _digest(case)


def check(case: Case, binaries: Path, type_names: Mapping[str, str]) -> Failure | None:
    """Runs `pulumi up`, then a preview that must be empty. `type_names` has the CloudFormation type of each token."""
    record_path(case).unlink(missing_ok=True)
    with emulator(binaries) as aws:
        try:
            template = aws.prepare(case.template)
        except Exception as error:  # noqa: BLE001 - ministack raises many types for templates that it cannot read.
            return Failure(case, "the evaluator or the emulator rejects the template's inputs", repr(error))
        sandbox = Sandbox(case.directory / "deploy", binaries, aws)
        stage = "yaml"
        try:
            sandbox.generate(case.pcl)
            sandbox.init(configuration(case.pcl, template))
            stage = "up"
            sandbox.pulumi("up", "--yes", "--skip-preview", "--suppress-progress")
            record = {"ssm": template.ssm, "resources": _created(aws, sandbox, type_names)}
            record_path(case).write_text(json.dumps(record, indent=1))
            stage = "preview"
            sandbox.pulumi("preview", "--expect-no-changes", "--diff")
        except CommandFailed as failure:
            (sandbox.work / "output.log").write_text(str(failure))
            message = first_error(str(failure))
            return Failure(case, f"{stage}: {cause_of(message)}", message)
    record_path(case).write_text(json.dumps(record | {"passed": _digest(case)}, indent=1))
    shutil.rmtree(sandbox.work / ".pulumi")
    return None


def _created(aws: Emulator, sandbox: Sandbox, type_names: Mapping[str, str]) -> list[dict[str, Any]]:
    """Joins each successful CreateResource call with the resource's model and its name in the stack."""
    names = {
        (type_names.get(resource["type"]), resource.get("id")): resource["urn"].split("::", 3)[3]
        for resource in sandbox.resources()
    }
    models = {(stored["type"], stored["identifier"]): stored["model"] for stored in aws.admin("GET", "resources")}
    events = {request["token"]: request["event"] for request in aws.admin("GET", "requests?status=SUCCESS")}
    created = []
    for call in aws.admin("GET", "log?operation=CreateResource"):
        event = events.pop(call["result"].get("RequestToken"), None)
        if event:
            key = (event["TypeName"], event["Identifier"])
            resource = {"name": names.get(key), "type": key[0], "identifier": key[1]}
            created.append(resource | {"desired": call["desiredState"], "model": models.get(key, {})})
    return created


def first_error(output: str) -> str:
    found = re.search(r"(?i)\berror: *(.*(\n.*){0,3})", output)
    return found[1] if found else output or "no output"


def _digest(case: Case) -> str:
    return hashlib.sha256(case.sources().encode()).hexdigest()
