"""Writes templates that put an object into every free-form input of every type, from AWS's schemas."""

import json
from collections import defaultdict
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import corpus
from corpus import ROOT, Case

SCHEMAS = ROOT / "cf-schemas/download/resources"
DOCUMENT = {"StartAt": "Done", "States": {"Done": {"Type": "Succeed"}}}


def cases(work: Path) -> tuple[list[Case], int]:
    """Returns one template per service, and the number of types in all."""
    services: dict[str, dict[str, Any]] = defaultdict(dict)
    types = set()
    for file in sorted(SCHEMAS.glob("*.json")):
        schema = json.loads(file.read_bytes())
        if not {"create", "read", "delete"} <= schema.get("handlers", {}).keys():
            continue
        _, service, name = schema["typeName"].split("::")
        outputs = {pointer.removeprefix("/properties/") for pointer in schema.get("readOnlyProperties", [])}
        inputs = {"properties": {key: it for key, it in schema["properties"].items() if key not in outputs}}
        for index, properties in enumerate(_values(inputs, schema.get("definitions", {}), set())):
            services[service][f"{name}Input{index}"] = {"Type": schema["typeName"], "Properties": properties}
            types.add(schema["typeName"])
    directory = work / "free-form"
    directory.mkdir(exist_ok=True)
    for service, resources in services.items():
        (directory / f"{service}.json").write_text(json.dumps({"Resources": resources}, indent=1))
    return [corpus.case(f"free-form/{service}", directory / f"{service}.json", work) for service in services], len(
        types
    )


def _values(node: Mapping[str, Any], definitions: Mapping[str, Any], seen: set[str]) -> Iterator[Any]:
    """Yields a value for each free-form place, with nothing but the path to it. A definition is followed once."""
    if reference := node.get("$ref"):
        if reference not in seen:
            seen.add(reference)
            yield from _values(definitions.get(reference.rsplit("/", 1)[1], {}), definitions, seen)
        return
    arms = [arm for keyword in ("oneOf", "anyOf", "allOf") for arm in node.get(keyword, [])]
    for arm in arms:
        yield from _values(arm, definitions, seen)
    for name, member in node.get("properties", {}).items():
        yield from ({name: value} for value in _values(member, definitions, seen))
    for member in node.get("patternProperties", {}).values():
        yield from ({"key": value} for value in _values(member, definitions, seen))
    if isinstance(node.get("items"), dict):
        yield from ([value] for value in _values(node["items"], definitions, seen))
    if "object" in node.get("type", "") and not (arms or node.get("properties") or node.get("patternProperties")):
        yield DOCUMENT
