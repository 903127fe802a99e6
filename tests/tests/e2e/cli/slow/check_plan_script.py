"""Fails if `pulumi up` would delete data without consent, which a preview does not show.

Run it after preview.sh, which verifies and installs the binary of RUST_PROVIDER.
"""

import argparse
import functools
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
from collections import defaultdict
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]

PREFIX = "aws-native:"
SECRET = "[secret]"
UNKNOWN = "unknown"
KEEP = "To keep the data, restore each declaration, with `aliases` for a rename. After a failed run, see `doctor`."
# With this input, a resource holds nothing of its own.
STATELESS_WITH = {
    "aws-native:docdb:DbInstance": "dbClusterIdentifier",
    "aws-native:ec2:KeyPair": "publicKeyMaterial",
    "aws-native:neptune:DbInstance": "dbClusterIdentifier",
    "aws-native:rds:DbInstance": "dbClusterIdentifier",
}


def pulumi(stack: str, *arguments: str) -> Any:
    command = ["pulumi", *arguments, "--non-interactive", "--stack", stack]
    result = subprocess.run(command, capture_output=True, encoding="utf-8", check=False)
    if result.returncode != 0:
        sys.exit(result.stdout + result.stderr)
    return json.loads(result.stdout)


def digest(*parts: str) -> str:
    return hashlib.sha256("\0".join(parts).encode()).hexdigest()[:16]


def name_of(urn: str) -> str:
    return urn.split("::", 3)[3]


def provider_of(record: Json) -> str:
    return str(record.get("provider", "")).rpartition("::")[0]


def is_default(provider: str) -> bool:
    return re.search(r"::default(_\d.*)?$", provider) is not None


def strings(setting: Any) -> set[str]:
    """Returns the values in a list, a map or a list of maps, which the config passes as JSON."""
    if isinstance(setting, str):
        setting = None if setting == SECRET else json.loads(setting or "null")
    items = setting if isinstance(setting, list) else [setting]
    values = (value for item in items for value in (item.values() if isinstance(item, dict) else [item]))
    return {value if isinstance(value, str) else json.dumps(value) for value in values if value is not None}


@dataclass(frozen=True)
class Settings:
    protects_data: bool | None
    exemptions: set[str]
    consents: set[str]
    # False if the program passes `protectData` to the provider, which then ignores the config's exemptions.
    follows_stack: bool

    @staticmethod
    def of(provider: str, inputs: Json, config: Json) -> "Settings":
        in_code, deployed = ({}, inputs) if is_default(provider) else (inputs, inputs.get("__stackProtection", {}))
        follows_stack = in_code.get("protectData") is None
        of_stack = config if config.keys() & {"protectData", "allowDataLoss"} else deployed
        flags = [source.get("protectData") for source in (in_code, config, deployed)]
        flag = next((str(it).strip().lower() not in ("0", "f", "false") for it in flags if it is not None), None)
        exemptions = strings(in_code.get("allowDataLoss"))
        if follows_stack:
            exemptions |= strings(of_stack.get("allowDataLoss"))
        values = strings(inputs.get("allowDataLossOnce")) | strings(config.get("allowDataLossOnce"))
        consents = {part for value in values for part in value.rpartition("@")[2].strip().strip("'\"").split(".")}
        return Settings(flag, exemptions, consents, follows_stack)


@functools.cache
def class_of_type(name: str) -> str | None:
    provider = os.environ["RUST_PROVIDER"] + "/pulumi-resource-aws-native"
    about = subprocess.run([provider, "explain", name], capture_output=True, encoding="utf-8", check=False)
    if about.returncode != 0:
        # Only an extension resource, which has CloudFormation's name, can have a type that the provider lacks.
        return UNKNOWN if "::" in name else sys.exit(about.stderr)
    found = re.search(r"Data\s+class:\s+(store|identity|machine)\.", about.stdout)
    return found[1] if found else None


def class_of(record: Json) -> str | None:
    """Returns the record's data class, UNKNOWN if the provider does not guard its type, or None if it holds nothing."""
    token, inputs = record["type"], record.get("inputs", {})
    if not record.get("custom") or token.startswith("pulumi:providers:") or inputs.get(STATELESS_WITH.get(token)):
        return None
    if not token.startswith(PREFIX) or token.endswith((":CustomResourceEmulator", ":BucketObject")):
        return UNKNOWN
    if token.endswith(":ExtensionResource"):
        return class_of_type(inputs["type"]) if "::" in inputs.get("type", "") else UNKNOWN
    return class_of_type(token)


def without_secrets(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: without_secrets(item) for key, item in value.items()}
    if isinstance(value, list):
        return [without_secrets(item) for item in value]
    return None if value == SECRET else value


def stack_and_project(record: Json) -> list[str]:
    return str(record["urn"]).removeprefix("urn:pulumi:").split("::")[:2]


def record_digest(record: Json) -> str:
    created = record.get("outputs", {}).get("__created")
    time = f"{created:.0f}" if isinstance(created, int | float) else ""
    return digest(stack_and_project(record)[0], record["type"], record["id"], time)


def inputs_digest(record: Json) -> str:
    inputs = {key: value for key, value in record.get("inputs", {}).items() if not key.startswith("__")}
    if record["type"] == "aws-native:s3:Bucket":
        inputs.pop("forceDestroy", None)
    text = json.dumps(without_secrets(inputs), sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    return "i" + digest(stack_and_project(record)[0], record["type"], name_of(record["urn"]), text)


class Plan:
    def __init__(self, stack: str) -> None:
        preview = pulumi(stack, "preview", "--json", "--show-sames", "--show-replacement-steps")
        entries = pulumi(stack, "config", "--json", "--show-secrets").items()
        self.config = {key.removeprefix(PREFIX): it.get("value") for key, it in entries if key.startswith(PREFIX)}
        steps: list[Json] = preview.get("steps", [])
        self.notes = [(note.get("urn"), note["message"]) for note in preview.get("diagnostics", [])]
        self.deleted = [step["oldState"] for step in steps if step["op"] in ("delete", "delete-replaced")]
        self.deleted_urns = {record["urn"] for record in self.deleted}
        self.declared = {step["urn"]: step["newState"] for step in steps if "newState" in step}
        self.declared_names = {name_of(urn) for urn, it in self.declared.items() if it["type"].startswith(PREFIX)}
        self.replaced = {
            (step["urn"], step["oldState"].get("id")) for step in steps if step["op"] == "create-replacement"
        }

        # A provider that the program no longer uses runs with the inputs in the state.
        stored = pulumi(stack, "stack", "export")["deployment"].get("resources") or []
        self.inputs = {it["urn"]: it.get("inputs", {}) for it in [*stored, *self.declared.values()]}
        self.inputs |= {urn: {} for urn in map(provider_of, self.declared.values()) if is_default(urn)}

        # The regions of each resource that stays in the stack, where None stands for any.
        self.kept: dict[tuple[str, str], set[str | None]] = defaultdict(set)
        for step in steps:
            # The new state of a `replace` has an id only if it is imported.
            side = {"same": "oldState", "update": "oldState", "import": "newState", "replace": "newState"}
            if record := step.get(side.get(step["op"], "")):
                identifier = record.get("id") or record.get("importID")
                self.kept[record["type"], identifier].add(record.get("outputs", {}).get("__region"))
        self.taken_back = {
            (urn, found[1]) for urn, message in self.notes if (found := re.search(r": (\S+) is taken back", message))
        }

    def settings(self, record: Json) -> Settings:
        provider = provider_of(record)
        is_ours = record["type"].startswith(PREFIX)
        return Settings.of(provider, self.inputs.get(provider, {}) if is_ours else {}, self.config)

    def is_guarded(self, record: Json) -> bool:
        settings = self.settings(record)
        is_exempt = settings.protects_data is False or settings.exemptions & {record["urn"], name_of(record["urn"])}
        return not is_exempt and class_of(record) is not None

    def loses(self, record: Json) -> bool:
        """Returns whether the delete of a record would remove a finished resource from AWS."""
        outputs = record.get("outputs", {})
        pending = outputs.get("__pending")
        is_unfinished = isinstance(pending, dict) and "create" in pending
        regions = self.kept.get((record["type"], record.get("id", "")), set())
        is_kept = regions & {None, outputs.get("__region")} or (record["urn"], record.get("id")) in self.taken_back
        return not (is_unfinished or is_kept or record.get("retainOnDelete") or record.get("pendingReplacement"))

    def judge(self) -> tuple[list[Json], list[str]]:
        """Returns the records whose delete needs a consent, and the risks on which the provider may not stop."""
        missing, risks = [], []
        for record in filter(self.is_guarded, filter(self.loses, self.deleted)):
            urn, outputs, settings = record["urn"], record.get("outputs", {}), self.settings(record)
            kind = class_of(record)
            if kind == UNKNOWN:
                risks.append(f"{urn} is deleted or replaced, and no setting guards its type")
                continue

            has_inputs = inputs_digest(record) in settings.consents
            is_spent = inputs_digest(record) in outputs.get("__spent", [])
            if record_digest(record) in settings.consents or (has_inputs and not is_spent):
                continue
            owner = digest(*reversed(stack_and_project(record)))
            is_identity_guarded = kind == "identity" and (has_inputs or outputs.get("__stack", owner) != owner)
            if not (settings.protects_data or kind == "store" or is_identity_guarded):
                continue

            if record.get("deletedWith") in self.deleted_urns:
                risks.append(f"{urn} goes with the resource in its `deletedWith`, without a call to the provider")
            elif (urn, record["id"]) in self.replaced and not has_inputs:
                # The preview would have failed if the provider were certain.
                risks.append(f"{urn} may be replaced, and the deployment then stops")
            else:
                missing.append(record)

        doubted = {urn for urn, message in self.notes if "AWS may reject the change" in message}
        updated = (self.declared[urn] for urn in doubted & self.declared.keys())
        risks += [f"{it['urn']} has an update that may need a replacement" for it in updated if self.is_guarded(it)]
        return missing, sorted(set(risks))

    def step(self, missing: list[Json], stack: str) -> str:
        """Returns the step that allows these losses."""
        names: set[str] = set()
        commands: dict[str, str] = {}
        for record in missing:
            urn, settings = record["urn"], self.settings(record)
            # A name would also exempt any resource that still has it.
            if settings.follows_stack and name_of(urn) not in self.declared_names:
                names.add(name_of(urn))
                continue
            digests = [record_digest(record), *({inputs_digest(record)} & settings.consents)]
            # An id can be made of a secret input, and only the digests are compared.
            label = "old" if SECRET in record.get("inputs", {}).values() else record["id"].lstrip("-")
            key = f"{PREFIX}allowDataLossOnce.urn{digest(urn)[:8]}"
            # The old records of one URN share its key.
            earlier = commands.get(key, f"{label}@")
            commands[key] = earlier + ("." if key in commands else "") + ".".join(digests)

        lines = [KEEP]
        if names:
            listed = json.dumps(sorted(names | strings(self.config.get("allowDataLoss"))), ensure_ascii=False)
            lines += [
                "If you accept the loss, put this under `config` in Pulumi.yaml until every stack has deployed it:",
                f"  {PREFIX}allowDataLoss: {{value: {listed}}}",
                "A stack's own `allowDataLoss` hides that list, so add the names there too.",
            ]
        if commands:
            lines.append(f"{'Also' if names else 'If you accept the loss,'} run this, and commit the stack's file:")
            for key, value in sorted(commands.items()):
                lines.append("  " + shlex.join(["pulumi", "config", "set", "--path", key, value, "--stack", stack]))
        return "\n".join(lines)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("stack")
    parser.add_argument("--strict", action="store_true", help="also fail on a warning")
    arguments = parser.parse_args()
    if not os.environ.get("RUST_PROVIDER"):
        parser.error("set RUST_PROVIDER to the folder that has pulumi-resource-aws-native, as for preview.sh")

    plan = Plan(arguments.stack)
    missing, risks = plan.judge()
    lines = [f"{'error' if arguments.strict else 'warning'}: {risk}" for risk in risks]
    if arguments.strict and risks:
        lines.append("To accept such a risk, list the resource's logical name in `aws-native:allowDataLoss`.")
    if missing:
        lines += sorted({f"error: data at risk in {record['urn']}" for record in missing})
        lines.append(plan.step(missing, arguments.stack))
    sys.stderr.writelines(f"{line}\n" for line in lines)
    return 1 if missing or (arguments.strict and risks) else 0


if __name__ == "__main__":
    sys.exit(main())
