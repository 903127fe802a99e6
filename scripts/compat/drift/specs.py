"""Looks up property types in the Go provider's metadata and schema."""

import contextlib
import gzip
import json
from pathlib import Path
from typing import Any

import live_models
from edits.documents import Json

ENUMS: dict[str, list[Any]] = {}
SCALARS = {"string": "by-hand", "boolean": True, "integer": 7, "number": 7}
# Some types are recursive.
MAX_DEPTH = 5


def load(facts: Path) -> None:
    live_models.load_facts(facts)
    with gzip.open(facts / "reference/schema-facts.json.gz") as file:
        for token, spec in json.load(file)["types"].items():
            if "enum" in spec:
                ENUMS[token] = [member["value"] for member in spec["enum"]]


def resolved(spec: Json, value: Any = None) -> Json:
    """Follows a reference. Of a union, takes the first alternative that fits the value."""
    for alternative in spec.get("oneOf", []):
        with contextlib.suppress(live_models.Inexpressible):
            if value is None or live_models.convert(alternative, value, False) == value:
                return resolved(alternative, value)

    token = spec.get("$ref", "").removeprefix("#/types/")
    return {"enum": ENUMS[token]} if token in ENUMS else live_models.FACTS["types"].get(token, spec)


def properties(spec: Json) -> Json:
    """The declared properties, by CloudFormation name."""
    declared = spec.get("inputs") or spec.get("properties", {})
    return {live_models.cfn_name(name, spec): child for name, child in declared.items()}


def required(spec: Json) -> Json:
    names = {live_models.cfn_name(name, spec) for name in spec.get("required", [])}
    return {name: child for name, child in properties(spec).items() if name in names}


def example(spec: Json, depth: int = 0) -> Any:
    """A small value of a type."""
    spec = resolved(spec)
    if "enum" in spec:
        return spec["enum"][-1]
    if spec.get("type") == "array":
        return [example(spec["items"], depth + 1)]
    if spec.get("type") in SCALARS:
        return SCALARS[spec["type"]]
    return {name: example(child, depth + 1) for name, child in required(spec).items() if depth < MAX_DEPTH}
