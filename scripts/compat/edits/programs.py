"""Derives edited programs from a recorded one. Each edit is as valid under the schema as the recorded program."""

import functools
import re
from collections.abc import Iterator
from typing import Any, NamedTuple

from .documents import Json, Steps, get, nodes, pointer, put
from .schema import Schema, covers, touches

REMOVE_OBJECT, CHANGE, SET, ADD_ENTRY, REMOVE_ENTRY = "remove object", "change", "set", "add entry", "remove entry"
# The endings of the properties that usually identify a list entry.
KEY_NAME = re.compile(r"(Key|Name|Id|Sid|Arn|Endpoint|Region)$")


class Edit(NamedTuple):
    kind: str
    path: Steps
    value: Any  # `None` removes the value.

    def __str__(self) -> str:
        return f"{self.kind} /{'/'.join(map(str, self.path))}"

    def applied(self, program: Json) -> Json:
        edited: Json = put(program, self.path, self.value)
        return edited


def edits(schema: Schema, program: Json, live: Json) -> Iterator[Edit]:
    """For each object one removal and one change, for each list one more entry and one less, and one new input."""
    is_allowed = functools.partial(is_valid, schema, program)
    for path, value in nodes(program):
        for candidates in alternatives(schema, path, value):
            if edit := next(filter(is_allowed, candidates), None):
                yield edit
    if edit := next(filter(is_allowed, new_inputs(schema, program, live)), None):
        yield edit


def is_valid(schema: Schema, program: Json, edit: Edit) -> bool:
    values = (get(program, edit.path), edit.value)
    # A list entry may come and go with its create-only properties.
    is_fixed = covers(schema.fixed, edit.path) or (
        isinstance(edit.path[-1], str) and any(touches(schema.fixed, edit.path, value) for value in values)
    )
    return not is_fixed and schema.violations(edit.applied(program)).keys() <= schema.violations(program).keys()


def new_inputs(schema: Schema, program: Json, live: Json) -> Iterator[Edit]:
    """A first tag, or else another value for a property that AWS filled in."""
    for name in sorted(
        schema.document["properties"].keys() - program.keys(), key=lambda name: (not name.endswith("Tags"), name)
    ):
        if name.endswith("Tags"):
            yield from (Edit(SET, (name,), tags) for tags in ([{"Key": "edited", "Value": "1"}], {"edited": "1"}))
        yield from (Edit(SET, (name,), other) for other in others(schema, (name,), live.get(name)))


def alternatives(schema: Schema, path: Steps, value: Any) -> Iterator[Iterator[Edit]]:
    """The candidates for each edit of one value, in order of preference."""
    if isinstance(value, dict):
        if path and isinstance(path[-1], str):
            yield iter([Edit(REMOVE_OBJECT, path, None)])
        # A new key would make a list entry another entry.
        names = sorted(value, key=lambda name: bool(KEY_NAME.search(name)))
        yield (
            Edit(CHANGE, (*path, name), other) for name in names for other in others(schema, (*path, name), value[name])
        )
    elif isinstance(value, list) and value:
        yield (
            Edit(ADD_ENTRY, (*path, len(value)), entry)
            for entry in new_entries(schema, path, value)
            if entry not in value
        )
        # Programs usually drop a list with its last entry.
        yield iter([Edit(REMOVE_ENTRY, path, None)] * (len(value) == 1) + [Edit(REMOVE_ENTRY, (*path, 0), None)])


def others(schema: Schema, path: Steps, value: Any) -> Iterator[Any]:
    """Other values for a scalar. A string that holds a JSON document has none."""
    if isinstance(value, bool):
        yield not value
    elif isinstance(value, (str, int, float)):
        allowed = [other for rule in schema.at(path) for other in rule.get("enum", [])]
        yield from (
            other for other in allowed if str(other).lower() != str(value).lower() and type(other) is type(value)
        )
        if not isinstance(value, str):
            yield from (value + 1, value - 1)
        elif value in ("true", "false"):
            yield "false" if value == "true" else "true"
        elif not value.lstrip().startswith(("{", "[")):
            changed = re.sub(
                r"[^\W_](?=[\W_]*$)", lambda last: ("78" if last[0].isdigit() else "qz")[last[0].lower() in "7q"], value
            )
            yield changed if changed != value else value + "q"


def new_entries(schema: Schema, path: Steps, entries: list[Any]) -> Iterator[Any]:
    """Copies of the last entry that differ in one scalar, if possible in the key."""
    last = entries[-1]
    for below, value in sorted(nodes(last), key=lambda node: (len(node[0]), not KEY_NAME.search(pointer(node[0])))):
        yield from (put(last, below, other) for other in others(schema, (*path, 0, *below), value))
