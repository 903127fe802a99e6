"""Adopts a stack on the emulator with the manual's commands, and checks that nothing is written."""

import json
import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from planting import has_secret
from sample_values import for_secret
from sandbox import Emulator, Sandbox

WRITES = ("CreateResource", "UpdateResource", "DeleteResource")
CONFIG_HINT = re.compile(r"pulumi config set (--secret )?(\w+)")
STORED = "import with `--config-stack`"
"""Part of the next step of a warning about config that needs no command."""
WITHHELD = re.compile(r"may be secrets from config: ((?:`\w+`(?:, )?)+)")
RETURNED = re.compile(r"needs the value that AWS has as|may be a secret")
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
    stored: int = 0
    asked: int = 0
    """The number of config keys that were set by hand, because AWS does not return their values."""


def adopt(sandbox: Sandbox, aws: Emulator, stack: str, known: Mapping[str, str]) -> Adoption:
    """`known` has the values that only the user knows, by config key in lowercase."""
    aws.admin("DELETE", "log")
    source = ("--", "--stack", stack)
    target = ("--language", "yaml", "--generate-only", "--out", str(sandbox.project))
    warnings = sandbox.pulumi("convert", "--from", "cloudformation", *target, *source, with_stderr=True)
    (sandbox.work / "convert.log").write_text(warnings)
    sandbox.init({})
    output, stored = import_and_store(sandbox, warnings, *source[1:])
    asked, secrets = _configure(sandbox, warnings, known)
    texts = [
        warnings,
        output,
        *(path.read_text() for path in sandbox.project.rglob("*") if path.suffix in (".yaml", ".txt", ".sh")),
    ]
    release = "".join(path.read_text() for path in sandbox.project.glob("release/**/*.json"))
    for key, value in (stored | secrets).items():
        # A short value, or one that the template has too, is there by chance.
        if len(value) > 8 and value not in release and any(value in text for text in texts):
            raise Violation("a secret is in the project or the warnings", key)
    result = Adoption(
        sections=_read_report((sandbox.project / "adoption.txt").read_text()), stored=len(stored), asked=asked
    )
    native = [it for it in sandbox.resources() if it["type"].startswith("aws-native:")]
    result.imported = {(it["type"], it["id"]) for it in native if it["id"] != "import-guard"}
    result.updates = up_without_writes(sandbox, aws)
    output += sandbox.pulumi("preview", "--expect-no-changes", "--diff", with_stderr=True)
    up_without_writes(sandbox, aws, "--refresh")
    require_no_planted_secret(sandbox, warnings + output)
    return result


def import_and_store(sandbox: Sandbox, warnings: str, *source: str) -> tuple[str, dict[str, str]]:
    """Returns the output of the import, and the config that it has stored: exactly the keys that `warnings` promise."""
    flags = ("--stack", "dev", "--from", "cloudformation", "--yes", "--skip-preview", "--generate-code=false")
    output = sandbox.pulumi("import", *flags, "--", "--config-stack", "dev", *source, with_stderr=True)
    promised = {
        hint[2] for warning in split_warnings(warnings) if STORED in warning and (hint := CONFIG_HINT.search(warning))
    }
    promised |= {key for keys in WITHHELD.findall(warnings) for key in re.findall(r"\w+", keys)}
    config = json.loads(sandbox.pulumi("config", "--json", "--show-secrets")) if promised else {}
    stored = {key.partition(":")[2]: entry["value"] for key, entry in config.items() if entry["secret"]}
    if wrong := sorted(promised ^ stored.keys()):
        raise Violation("the import does not store the config that the conversion promised", f"{wrong} {output}")
    return output, stored


def split_warnings(output: str) -> list[str]:
    return re.split(r"(?i)\bwarning: ", " ".join(output.split()))


def requests_for_config(output: str) -> list[tuple[str, re.Match[str]]]:
    """Returns each warning that asks for config which the import does not store, with its command."""
    requests = [(it, hint) for it in split_warnings(output) if STORED not in it and (hint := CONFIG_HINT.search(it))]
    for warning, _ in requests:
        if RETURNED.search(warning):
            raise Violation("asks for a value that AWS returns", warning)
    return requests


def require_no_planted_secret(sandbox: Sandbox, output: str) -> None:
    files = [path for path in sandbox.work.rglob("*") if path.is_file()]
    leaks = [str(path) for path in files if has_secret(path.read_text(errors="replace"))] + ["the output"] * has_secret(
        output
    )
    if leaks:
        raise Violation("a planted secret is in clear", leaks[0])


def print_config(adoptions: Sequence[Adoption]) -> None:
    print(
        f"Config stored by the import: {sum(it.stored for it in adoptions)}; not returned, and set by hand: {sum(it.asked for it in adoptions)}"
    )


def _configure(sandbox: Sandbox, warnings: str, known: Mapping[str, str]) -> tuple[int, dict[str, str]]:
    """Follows each warning that asks for config, and returns their number and the secrets."""
    secrets: dict[str, str] = {}
    inputs: dict[str, Any] = {}
    settings = []
    requests = requests_for_config(warnings)
    for warning, hint in requests:
        place = PLACE.search(warning)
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
    return len(requests), secrets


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
