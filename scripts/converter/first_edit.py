"""Edits one updatable input of each resource of a discovered YAML program, deploys, and refreshes."""

import json
from typing import Any

import yaml
from sandbox import CommandFailed, Emulator, Sandbox
from takeover import Violation

FIXED = ("createOnlyProperties", "conditionalCreateOnlyProperties", "readOnlyProperties", "writeOnlyProperties")
STRING, MAP, LIST = (f"tag:yaml.org,2002:{name}" for name in ("str", "map", "seq"))


def edit_each(sandbox: Sandbox, aws: Emulator) -> tuple[int, list[str]]:
    """Returns the number of edited resources, and the types of those whose edit was undone.

    None may be replaced, and a refresh must then find nothing to do. An edit is undone only if the emulator's validation
    rejects the patched model, as it does for a recorded read that breaks its own schema.
    """
    path = sandbox.project / "Main.yaml"
    original = path.read_text()
    types = {it["name"]: it["type"] for it in json.loads((sandbox.project / "discovery.json").read_text())["resources"]}
    schemas = {it: aws.admin("GET", f"schemas/{it}")["schema"] for it in set(types.values())}
    undone: set[str] = set()
    updated: set[str] = set()
    while True:
        # Nodes keep the style of each scalar, which YAML 1.1 and 1.2 would read differently.
        document = yaml.compose(original)
        assert document is not None
        edited = set()
        for key, declaration in _members(_members(document)["resources"]).items():
            members = _members(declaration)
            name = members["name"].value if "name" in members else key
            is_editable = name in types.keys() - undone and "update" in schemas[types[name]]["handlers"]
            if is_editable and "properties" in members and _edit(members["properties"], schemas[types[name]]):
                edited.add(name)
        path.write_text(yaml.serialize(document, width=1 << 20, allow_unicode=True))
        rejected = _deploy(sandbox, updated, edited)
        if not rejected:
            break
        undone |= rejected
    if ignored := sorted(edited - updated):
        raise Violation(f"an edit causes no update: {types[ignored[0]]}")
    sandbox.pulumi("preview", "--refresh", "--expect-no-changes", "--diff")
    return len(edited), sorted(types[name] for name in undone)


def _deploy(sandbox: Sandbox, updated: set[str], edited: set[str]) -> set[str]:
    """Adds the names of the updated resources to `updated`, and returns those of `edited` whose model was rejected."""
    log = sandbox.work / "edits.jsonl"
    failure = None
    try:
        sandbox.pulumi(
            "up", "--yes", "--skip-preview", "--suppress-progress", "--continue-on-error", "--event-log", str(log)
        )
    except CommandFailed as error:
        failure = error
    events = [json.loads(line) for line in log.read_text().splitlines()]
    steps = [event["resourcePreEvent"]["metadata"] for event in events if "resourcePreEvent" in event]
    if wrong := [step for step in steps if step["op"] not in ("same", "update")]:
        raise Violation(f"{wrong[0]['op']} after an edit: {wrong[0]['type']}", wrong[0]["urn"])
    updated |= {step["urn"].rsplit("::", 1)[1] for step in steps if step["op"] == "update"}
    errors = [it for event in events if (it := event.get("diagnosticEvent")) and it["severity"] == "error"]
    rejected = edited & {it["urn"].rsplit("::", 1)[1] for it in errors if "Model validation failed" in it["message"]}
    if failure and not rejected:
        raise failure
    return rejected


def _members(node: Any) -> dict[str, Any]:
    return {key.value: value for key, value in node.value}


def _edit(properties: Any, schema: dict[str, Any]) -> bool:
    """Edits the description, or else adds a tag, or else changes a boolean or a number."""
    fixed = {pointer.split("/")[2].lower() for keyword in FIXED for pointer in schema.get(keyword, [])}
    specs = {
        name.lower(): _resolve(spec, schema) for name, spec in schema["properties"].items() if name.lower() not in fixed
    }
    declared = _members(properties)
    if specs.get("description", {}).get("type") == "string":
        return _set(properties, "description", _string("edited"))
    if (
        "tags" in specs
        and schema.get("tagging", {}).get("tagUpdatable", True)
        and _add_tag(properties, specs["tags"], schema)
    ):
        return True
    for name, node in declared.items():
        spec = specs.get(name.lower(), {})
        if spec.get("type") == "boolean" and node.value in ("true", "false"):
            node.value = "false" if node.value == "true" else "true"
            return True
        is_integer = spec.get("type") == "integer" and "enum" not in spec and str(node.value).isdigit()
        if is_integer and int(node.value) < spec.get("maximum", 1 << 30):
            node.value = str(int(node.value) + 1)
            return True
    return False


def _add_tag(properties: Any, spec: dict[str, Any], schema: dict[str, Any]) -> bool:
    tags = _members(properties).get("tags")
    if spec.get("type") == "object" and "properties" not in spec:
        entry = (_string("edited"), _string("yes"))
        return _set(properties, "tags", yaml.MappingNode(MAP, [*(tags.value if tags else []), entry]))
    if set(_resolve(spec.get("items", {}), schema).get("properties", {})) == {"Key", "Value"}:
        item = yaml.MappingNode(MAP, [(_string("key"), _string("edited")), (_string("value"), _string("yes"))])
        return _set(properties, "tags", yaml.SequenceNode(LIST, [*(tags.value if tags else []), item]))
    return False


def _resolve(spec: dict[str, Any], schema: dict[str, Any]) -> dict[str, Any]:
    return _resolve(schema["definitions"][spec["$ref"].split("/")[-1]], schema) if "$ref" in spec else spec


def _set(mapping: Any, key: str, value: Any) -> bool:
    mapping.value = [pair for pair in mapping.value if pair[0].value != key] + [(_string(key), value)]
    return True


def _string(text: str) -> Any:
    return yaml.ScalarNode(STRING, text, style='"')
