"""Adopts a stack on the emulator with the manual's commands, and checks that nothing is written."""

import json
import re
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from sample_values import for_secret
from sandbox import Emulator, Sandbox

WRITES = ("CreateResource", "UpdateResource", "DeleteResource")
CONFIG_HINT = re.compile(r"pulumi config set (--secret )?(\w+)")
PLACE = re.compile(r"AWS has as the input `([^`]+)` of `([^`]+)`")
SECRET = re.compile(r"(?:the key (\S+) of )?the Secrets Manager secret")
STEP = re.compile(r'\[(\d+)\]|\["((?:[^"\\]|\\.)*)"\]|\.?([^.\[]+)')
SIGNATURE = "4dabf18193072939515e22adb298388d"


class Violation(Exception):
    """Adoption did something that it must not do. The arguments are the kind and the details."""


@dataclass
class Adoption:
    imported: set[tuple[str, str]] = field(default_factory=set)
    """The token and identifier of each resource."""
    updates: Counter[str] = field(default_factory=Counter)
    """The types that the first `up` showed as updated, although it sent nothing."""
    sections: dict[str, dict[str, list[str]]] = field(default_factory=dict)
    """The lines of the report, by the first word of their section and by resource."""


def adopt(sandbox: Sandbox, aws: Emulator, stack: str, known: Mapping[str, str]) -> Adoption:
    """`known` has the values that only the user knows, by config key in lowercase."""
    aws.admin("DELETE", "log")
    source = ("--", "--stack", stack)
    target = ("--language", "yaml", "--generate-only", "--out", str(sandbox.project))
    warnings = sandbox.pulumi("convert", "--from", "cloudformation", *target, *source, with_stderr=True)
    (sandbox.work / "convert.log").write_text(warnings)
    sandbox.init({})
    sandbox.pulumi("import", "--from", "cloudformation", "--yes", "--skip-preview", "--generate-code=false", *source)
    secrets = _configure(sandbox, warnings, known)
    texts = [warnings, *(path.read_text() for path in sandbox.project.rglob("*") if path.suffix in (".yaml", ".txt", ".sh"))]
    release = "".join(path.read_text() for path in sandbox.project.glob("release/**/*.json"))
    for key, value in secrets.items():
        # A short value, or one that the template has too, is there by chance.
        if len(value) > 8 and value not in release and any(value in text for text in texts):
            raise Violation("a secret is in the project or the warnings", key)
    result = Adoption(sections=_read_report((sandbox.project / "adoption.txt").read_text()))
    result.imported = {(it["type"], it["id"]) for it in sandbox.resources() if it["type"].startswith("aws-native:")}
    result.updates = up_without_writes(sandbox, aws)
    sandbox.pulumi("preview", "--expect-no-changes", "--diff")
    up_without_writes(sandbox, aws, "--refresh")
    return result


def _configure(sandbox: Sandbox, warnings: str, known: Mapping[str, str]) -> dict[str, str]:
    """Follows each warning that asks for config, and returns the secrets."""
    secrets: dict[str, str] = {}
    inputs: dict[str, Any] = {}
    settings = []
    for warning in re.split(r"(?i)\bwarning: ", " ".join(warnings.split())):
        hint, place = CONFIG_HINT.search(warning), PLACE.search(warning)
        if not hint:
            continue
        if place and not inputs:
            inputs = stored_inputs(sandbox)
        value = (find_input(inputs[place[2]], place[1]) if place else None) or known.get(hint[2].lower())
        if value is None and (secret := SECRET.search(warning)):
            value = for_secret(secret[1] or "")
        if value is None:
            raise Violation("asks for config that the user cannot know", warning)
        settings += ["--secret" if hint[1] else "--plaintext", f"{hint[2]}={value}"]
        secrets |= {hint[2]: value} if hint[1] else {}
    if settings:
        sandbox.pulumi("config", "set-all", *settings)
    return secrets


def stored_inputs(sandbox: Sandbox) -> dict[str, Any]:
    """Returns the inputs in the state by logical name, with their secrets."""
    state = json.loads(sandbox.pulumi("stack", "export", "--show-secrets"))["deployment"]["resources"]
    return {resource["urn"].split("::", 3)[3]: resource.get("inputs", {}) for resource in state}


def find_input(value: Any, path: str) -> str | None:
    for index, quoted, name in STEP.findall(path):
        value = value[int(index)] if index else value.get(json.loads(f'"{quoted}"') if quoted else name)
        while isinstance(value, dict) and SIGNATURE in value:
            value = json.loads(value["plaintext"])
        if value is None:
            return None
    return value if isinstance(value, str) else json.dumps(value)


def up_without_writes(sandbox: Sandbox, aws: Emulator, *flags: str) -> Counter[str]:
    log = sandbox.work / "events.jsonl"
    sandbox.environment["PULUMI_DEBUG_COMMANDS"] = "true"
    try:
        sandbox.pulumi("up", "--yes", "--skip-preview", "--suppress-progress", "--event-log", str(log), *flags)
    finally:
        # A forbidden step explains a failed `up` better than the error that it leads to.
        events = map(json.loads, log.read_text().splitlines() if log.exists() else [])
        steps = [event["resourcePreEvent"]["metadata"] for event in events if "resourcePreEvent" in event]
        steps = [step for step in steps if not step["type"].startswith("pulumi:") and step["op"] != "refresh"]
        for step in steps:
            if step["op"] not in ("same", "update"):
                raise Violation(f"{step['op']}: {step['type']}", f"{step['urn']} {step.get('keys') or ''} {flags}")
        for call in aws.admin("GET", "log"):
            if call["operation"] in WRITES:
                raise Violation(f"{call['operation']}: {call['typeName']}", f"{call.get('patchDocument')} {flags}")
    if not steps:
        raise Violation("the engine reported no steps")
    return Counter(step["type"] for step in steps if step["op"] == "update")


def _read_report(text: str) -> dict[str, dict[str, list[str]]]:
    sections: dict[str, dict[str, list[str]]] = {}
    for section in text.split("\n\n")[1:]:
        title, *lines = section.splitlines()
        entries = sections[re.split(r"\W", title)[0]] = {}
        details: list[str] = []
        for line in lines:
            if line.startswith("    "):
                details.append(line.strip())
            elif line != "  none":
                details = entries[line.strip()] = []
    return sections
