"""Plants secrets under ordinary names in the places that hold free values, independently of the converter's rules."""

import copy
import json
import re
from dataclasses import dataclass
from typing import Any

from sandbox import Emulator

MARKER = "Zk3Jq8Lm2Xv9"
WORD = "quokkaberry"
"""A password that only the argument before it reveals."""
COLLECTION = re.compile(
    r"(Variables|Environment|Headers|DockerLabels|Arguments|Parameters|ConnectionProperties|OptionSettings)$"
)
"""The maps of strings, and the lists of names with values."""
SCALARS = {"AWS::SSM::Parameter": "Value", "AWS::ApiGateway::ApiKey": "Value", "AWS::EC2::Instance": "UserData"}
DESTINATIONS = {"AWS::SNS::Subscription": "Endpoint", "AWS::Events::ApiDestination": "InvocationEndpoint"}


@dataclass
class Planted:
    secrets: int = 0
    others: int = 0
    """The number of strings that were in those collections before."""


def has_secret(text: str) -> bool:
    return MARKER in text or WORD in text


def plant(type_name: str, model: dict[str, Any], counts: Planted) -> None:
    """Replaces the free scalar, the delivery URL and the description of a type, and adds to its code and to each collection."""
    if model.get(SCALARS.get(type_name, "")):
        model[SCALARS[type_name]] = MARKER * 2
        counts.secrets += 1
    if str(model.get(DESTINATIONS.get(type_name, ""))).startswith("http"):
        model[DESTINATIONS[type_name]] = f"https://alerts.example.com/in/{MARKER}"
        counts.secrets += 1
    if model.get("FunctionCode"):
        model["FunctionCode"] += f'\nvar expected = "Bearer {MARKER}";\n'
        counts.secrets += 1
    if " " in str(model.get("Description", "")):
        model["Description"] = f"Uses {MARKER}"
        counts.secrets += 1
    _extend(model, counts)


def plant_in_account(aws: Emulator, counts: Planted) -> None:
    """Only adds entries, because a scalar may be one of the references that the check expects."""
    snapshot = aws.admin("GET", "snapshot")
    for entry in snapshot["resources"]:
        model = json.loads(entry["resource"]["model"])
        _extend(model, counts)
        entry["resource"]["model"] = json.dumps(model)
    aws.admin("PUT", "snapshot", snapshot)


def plant_as_drift(aws: Emulator, counts: Planted) -> None:
    """Like `plant_in_account`, but keeps the account's stacks, which a snapshot lacks."""
    for stored in aws.admin("GET", "resources"):
        model = copy.deepcopy(stored["model"])
        _extend(model, counts)
        patch = [
            {"op": "add", "path": f"/{key}", "value": it} for key, it in model.items() if it != stored["model"][key]
        ]
        if patch:
            aws.admin("POST", "drift", {"type": stored["type"], "identifier": stored["identifier"], "patch": patch})


def _extend(value: Any, counts: Planted) -> None:
    for key, member in (
        value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    ):
        if COLLECTION.search(str(key)) and member and _add(member):
            counts.secrets += 1
            counts.others += len(member) - 1
        elif key == "Command" and isinstance(member, list) and member:
            counts.secrets += 1
            counts.others += len(member)
            member += ["--requirepass", WORD]
        elif key == "Condition" and isinstance(member, dict) and "Effect" in value:
            counts.secrets += 1
            member.setdefault("StringEquals", {})["aws:PrincipalTag/vendor"] = MARKER
        else:
            _extend(member, counts)


def _add(collection: Any) -> bool:
    if isinstance(collection, dict):
        # The keys of a typed object are in Pascal case.
        is_typed = all(re.fullmatch(r"([A-Z]+[a-z\d]+)+[A-Z]*", key) for key in collection)
        if is_typed or not all(isinstance(it, str) for it in collection.values()):
            return False
        collection["vendor"] = MARKER
        return True
    first = collection[0] if isinstance(collection, list) and isinstance(collection[0], dict) else {}
    names = [key for key in first if key.endswith(("Name", "Key"))]
    values = [key for key in first if key.endswith("Value") and isinstance(first[key], str)]
    if names and values:
        collection.append(first | {names[0]: "vendor", values[0]: MARKER})
    return bool(names and values)
