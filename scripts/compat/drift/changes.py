"""Derives the changes that someone could make by hand to the values that a program declares."""

import contextlib
import json
from collections.abc import Iterator
from typing import Any, NamedTuple

import live_models
from edits.documents import Json, Steps

from . import specs

# The value of a change that removes its path.
GONE = object()
BUCKET = "arn:aws:s3:::reports"


class Change(NamedTuple):
    kind: str
    path: Steps  # In the live model.
    value: Any

    @property
    def keeps_meaning(self) -> bool:
        return self.kind.startswith("same-")

    def apply(self, document: Any) -> Any:
        if not self.path:
            return self.value
        parent = live_models.value_at(document, self.path[:-1]).copy()
        if self.value is GONE:
            del parent[self.path[-1]]
        else:
            parent[self.path[-1]] = self.value
        return live_models.replaced(document, self.path[:-1], parent)


def changes(spec: Json, declared: Any, live: Any, path: Steps = ()) -> Iterator[Change]:
    spec, declared, document = specs.resolved(spec, declared), parsed(declared), parsed(live)
    if document is not live:
        yield from json_string_changes(declared, document, path)
    elif isinstance(live, dict) and "Effect" in listed(live.get("Statement") or {})[0]:
        for change in policy_changes(live):
            # A resource whose own property is `Statement` has exactly one.
            if len(change.path) > 1 or "inputs" not in spec:
                yield change._replace(path=path + change.path)
    elif isinstance(live, (dict, list)) and type(declared) is type(live):
        if path and has_value(declared) and not spec.get("required"):
            yield Change("empty", path, type(live)())
        yield from container_changes(spec, declared, live, path)
    elif isinstance(live, (str, int, float)):
        yield from scalar_changes(spec, live, path)


def container_changes(spec: Json, declared: Any, live: Any, path: Steps) -> Iterator[Change]:
    if isinstance(live, dict):
        return object_changes(spec, declared, live, path)
    return list_changes(spec.get("items", {}), declared, live, path)


def json_string_changes(declared: Any, document: Any, path: Steps) -> Iterator[Change]:
    yield Change("same-json", path, json.dumps(document, indent=3, sort_keys=True))
    for change in changes({}, declared, document):
        new = change.apply(document)
        if new != document and change.kind not in ("reorder", "case", "name-arn"):
            yield Change(change.kind if "policy" in change.kind else "json-string", path, json.dumps(new))


def scalar_changes(spec: Json, live: Any, path: Steps) -> Iterator[Change]:
    if isinstance(live, bool) or live in ("true", "false"):
        yield Change("flip", path, {True: False, False: True, "true": "false", "false": "true"}[live])
    elif "enum" in spec:
        others = [other for other in spec["enum"] if str(other).lower() != str(live).lower()]
        yield from (Change("enum", path, other) for other in others[:2])
    else:
        yield Change("scalar", path, live_models.another(live) or "by-hand")
        yield Change("empty", path, type(live)())
        if isinstance(live, str) and not live.startswith("arn:"):
            yield Change("case", path, live.swapcase())
            yield Change("append", path, live + "2")
            yield Change("name-arn", path, f"arn:aws:s3:::{live}")


def policy_changes(live: Json) -> Iterator[Change]:
    statements = listed(live["Statement"])
    allow_all = {"Sid": "ByHand", "Effect": "Allow", "Action": "*", "Resource": "*"}
    yield Change("policy-statement", ("Statement",), [*statements, allow_all])
    reordered = [it | {"Action": listed(it["Action"])[::-1]} if "Action" in it else it for it in statements[::-1]]
    yield Change("same-policy", ("Statement",), reordered)

    for index, statement in enumerate(statements):
        at: Steps = ("Statement", index) if isinstance(live["Statement"], list) else ("Statement",)
        yield Change("policy-effect", (*at, "Effect"), "Deny" if statement["Effect"] == "Allow" else "Allow")
        condition = GONE if "Condition" in statement else {"Bool": {"aws:ViaAWSService": "true"}}
        yield Change("policy-condition", (*at, "Condition"), condition)
        if "Action" in statement:
            yield Change("policy-action", (*at, "Action"), [*listed(statement["Action"]), "iam:PassRole"])
        if "Principal" in statement:
            yield Change("policy-principal", (*at, "Principal"), {"AWS": "arn:aws:iam::999999999999:root"})

        scope = {name: value for name, value in statement.items() if name not in ("Sid", "Effect")}
        for path, leaf in live_models.leaves(scope, at):
            yield Change("policy-wildcard", path, f"{BUCKET}/*" if leaf == "*" and "Resource" in path else "*")


def object_changes(spec: Json, declared: Json, live: Json, path: Steps) -> Iterator[Change]:
    known, required = specs.properties(spec), specs.required(spec)
    for name in sorted(declared.keys() & live.keys()):
        # The absence of an empty property is an equivalent or an impossible read. `swap` covers those that select.
        if name not in required and has_value(declared[name]):
            kind = "remove-object" if isinstance(live[name], (dict, list)) else "remove-value"
            yield Change(kind if known else "remove-key", (*path, name), GONE)
        child = known.get(name) or spec.get("additionalProperties", {})
        yield from changes(child, declared[name], live[name], (*path, name))

    if not known and live:
        yield Change("add-key", (*path, "ByHand"), next(iter(live.values())))
    elif path:
        others = sorted(known.keys() - live.keys() - declared.keys())[:4]
        yield from (Change("add-member", (*path, name), specs.example(known[name])) for name in others)
        if len(live) == 1 and declared.keys() == live.keys() and not required:
            yield from (Change("swap", path, {name: specs.example(known[name])}) for name in others)


def list_changes(item: Json, declared: list[Any], live: list[Any], path: Steps) -> Iterator[Change]:
    candidates = (
        specs.resolved(item).get("enum")
        or [live_models.another(entry) for entry in live if not isinstance(entry, list)]
        or [specs.example(item)]
    )
    yield from [Change("add-entry", path, [*live, entry]) for entry in candidates if entry not in live][:1]
    if not live:
        return

    yield Change("same-tags" if path == ("Tags",) else "reorder", path, live[::-1])
    for entry in declared:
        scores = [len(live_models.contents(entry) & live_models.contents(other)) + (entry == other) for other in live]
        index = scores.index(max(scores))
        if len(live) > 1:
            yield Change("remove-entry", (*path, index), GONE)
        yield from changes(item, entry, live[index], (*path, index))


def parsed(value: Any) -> Any:
    """The document in a JSON string, or else the value itself."""
    if isinstance(value, str) and value.lstrip().startswith(("{", "[")):
        with contextlib.suppress(ValueError):
            return json.loads(value)
    return value


def listed(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value]


def has_value(value: Any) -> bool:
    return any(leaf != "" for _, leaf in live_models.leaves(value))
