"""Discovers and imports the resources on the emulator with the manual's commands, and checks that nothing is written."""

import json
import re
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from first_edit import edit_each
from placement import cloud_resources, references
from planting import has_secret
from sandbox import CommandFailed, Emulator, Sandbox
from takeover import (
    STEP,
    Violation,
    import_and_store,
    requests_for_config,
    require_no_planted_secret,
    up_without_writes,
)

Key = tuple[str, str]
"""The token and identifier of a resource."""

PLACE = re.compile(r"`([^`]+)` of `([^`]+)`")
CREDENTIAL = re.compile(r"(?i)password|secret$|token$|apikey")
ACRONYM = re.compile(r"[A-Z]+(?=s\b|[A-Z][a-z]|\d|\b)")


@dataclass
class Recovered:
    inputs: dict[Key, dict[str, Any]]
    references: set[tuple[Key, Key]]
    withheld: int
    """The number of values that AWS returns, that are not planted, and that became config."""
    asked: int
    """The number of config keys that were set by hand, because AWS does not return their values."""
    edited: int
    undone: list[str]
    """The types of the edits that the emulator's validation rejected."""


def _run(sandbox: Sandbox, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = ["pulumi-converter-cloudformation", *arguments]
    return subprocess.run(command, env=sandbox.environment, capture_output=True, text=True, check=False)


def discover(sandbox: Sandbox, *filters: str) -> dict[str, Any]:
    result = _run(sandbox, "discover", "--json", *filters)
    (sandbox.work / "discover.json").write_text(result.stdout)
    if result.returncode:
        raise CommandFailed(f"error: {result.stderr or json.loads(result.stdout)['problems'][0]}")
    return dict(json.loads(result.stdout))


def recover(sandbox: Sandbox, aws: Emulator, models: Mapping[Key, Any], *filters: str) -> Recovered:
    """Also writes the PCL to `sandbox.work / "pcl"`, and edits each resource. `models` has the values that only the user knows, by CloudFormation type and identifier."""
    aws.admin("DELETE", "log")
    source = ("--", "--discover", *filters)
    target = ("--language", "yaml", "--generate-only", "--out", str(sandbox.project))
    warnings = sandbox.pulumi("convert", "--from", "cloudformation", *target, *source, with_stderr=True)
    (sandbox.work / "convert.log").write_text(warnings)
    _run(sandbox, "convert", "--name", "project", "--out", str(sandbox.work / "pcl"), *source[1:]).check_returncode()
    sandbox.init({})
    output, stored = import_and_store(sandbox, warnings, *source[1:])
    output += warnings
    public = output + "".join(path.read_text() for path in sandbox.project.glob("*.yaml"))
    for key, value in stored.items():
        # A short value is there by chance, and a free value may repeat a typed one, such as a name.
        if CREDENTIAL.search(key) and len(value) > 12 and value in public:
            raise Violation("a secret is in the project or the warnings", key)
    withheld = sum(not has_secret(value) for value in stored.values())
    asked = _configure(sandbox, warnings, models)
    output += sandbox.pulumi("preview", "--expect-no-changes", "--diff", with_stderr=True)
    if updated := up_without_writes(sandbox, aws, "--refresh"):
        raise Violation(f"update: {next(iter(updated))}", str(updated))
    entries = cloud_resources(sandbox).values()
    state = [it for it in entries if it.get("inputs", {}).get("resourceType") != "Custom::ImportGuard"]
    edited, undone = edit_each(sandbox, aws)
    require_no_planted_secret(sandbox, output)
    inputs = {(it["type"], it["id"]): it.get("inputs", {}) for it in state}
    return Recovered(inputs, references(state), withheld, asked, edited, undone)


def _configure(sandbox: Sandbox, warnings: str, models: Mapping[Key, Any]) -> int:
    """Sets the values that AWS does not return, and returns their number."""
    manifest = json.loads((sandbox.project / "discovery.json").read_text())
    keys = {entry["name"]: (entry["type"], entry["id"]) for entry in manifest["resources"]}
    settings = []
    requests = requests_for_config(warnings)
    for warning, hint in requests:
        place = PLACE.search(warning)
        value = _find(models[keys[place[2]]], place[1]) if place else None
        if value is None:
            raise Violation("asks for config that the user cannot know", warning)
        settings += ["--secret" if hint[1] else "--plaintext", f"{hint[2]}={value}"]
    if settings:
        sandbox.pulumi("config", "set-all", *settings)
    return len(requests)


def _find(value: Any, path: str) -> str | None:
    """`path` has SDK names, which differ from those of a model only in case."""
    for index, quoted, name in STEP.findall(path):
        if isinstance(value, str):
            value = json.loads(value)
        key = (json.loads(f'"{quoted}"') if quoted else name).lower()
        value = value[int(index)] if index else next((it for own, it in value.items() if own.lower() == key), None)
        if value is None:
            return None
    return value if isinstance(value, str) else json.dumps(_with_sdk_names(value))


def _with_sdk_names(value: Any) -> Any:
    """`EBSOptimized` becomes `ebsOptimized`, and `ARNs` becomes `arns`."""
    if isinstance(value, list):
        return [_with_sdk_names(item) for item in value]
    if not isinstance(value, dict):
        return value
    names = {key: ACRONYM.sub(lambda run: run[0].capitalize(), key) for key in value}
    return {name[:1].lower() + name[1:]: _with_sdk_names(value[key]) for key, name in names.items()}
