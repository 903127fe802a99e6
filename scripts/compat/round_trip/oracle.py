"""Describes what a deployment wrote, and compares the failures of a run with the table of exceptions."""

import json
import re
from collections.abc import Collection, Iterable, Mapping
from typing import Any, NamedTuple

PARTS = ("recordings", "types", "typescript", "python", "go", "decode")
MAX_SUMMARY_LENGTH = 240


class Entry(NamedTuple):
    """An accepted failure. It excuses only this outcome of this recording or type, in this part."""

    name: str
    part: str
    outcome: str
    cause: str


class TableError(Exception):
    """A line of the table is not a valid entry."""


def describe_writes(calls: Iterable[tuple[str, Mapping[str, Any]]]) -> str:
    """Returns every write in these calls to AWS, with its values. It is empty if there is none."""
    writes = []
    for operation, request in calls:
        if operation == "UpdateResource":
            writes += [_describe_operation(it) for it in json.loads(request["PatchDocument"])]
        elif not operation.startswith(("Get", "List", "Describe")):
            writes.append(operation)
    return f"sends {', '.join(writes)}" if writes else ""


def _describe_operation(operation: Mapping[str, Any]) -> str:
    value = f" {json.dumps(operation['value'], sort_keys=True)}" if "value" in operation else ""
    return f"{operation['op']} {operation['path']}{value}"


def summary(error: str) -> str:
    """Shortens an error to one line, without its position and the literal values and types that it quotes at length."""
    error = re.sub(r"^(line \d+|\S+\(\d+,\d+\)|\S+\.pp:[\d,-]+): (error )?", "", error)
    error = re.sub(r"(?s)(?<=^Cannot assign value ).*(?=to attribute of type)", "", error)
    error = re.sub(r'"[^"]*"', lambda quoted: '"..."' if " | " in quoted[0] else quoted[0], error.partition("\n")[0])
    return " ".join(error.split())[:MAX_SUMMARY_LENGTH]


def parse(text: str, recordings: Collection[str], types: Collection[str]) -> list[Entry]:
    """Rejects an entry that could never apply, because a sample would not notice it."""
    entries: dict[tuple[str, str], Entry] = {}
    for number, line in enumerate(text.splitlines(), 1):
        if not line or line.startswith("#"):
            continue
        columns = line.split("\t")
        if len(columns) != len(Entry._fields) or not all(columns):
            raise TableError(f"line {number}: expected a name, a part, an outcome and a cause, separated by tabs")
        entry = Entry(*columns)
        if entry.part not in PARTS:
            raise TableError(f"line {number}: unknown part {entry.part!r}; expected {', '.join(PARTS)}")
        kind, names = ("type", types) if entry.part == "types" else ("recording", recordings)
        if entry.name not in names:
            raise TableError(f"line {number}: there is no {kind} {entry.name}")
        if entries.setdefault((entry.name, entry.part), entry) is not entry:
            raise TableError(f"line {number}: {entry.name} is listed twice for {entry.part}")
    return list(entries.values())


def problems(entries: Iterable[Entry], part: str, outcomes: Mapping[str, str]) -> list[str]:
    """Returns the unlisted failures and the stale entries. `outcomes` has all that ran, with "" for a pass."""
    listed = {entry.name: entry.outcome for entry in entries if entry.part == part}
    found = []
    for name, outcome in sorted(outcomes.items()):
        if outcome and outcome != listed.get(name):
            found.append(f"FAILED\t{name}\t{part}\t{outcome}")
        if name in listed and outcome != listed[name]:
            found.append(f"STALE\t{name}\t{part}\t{listed[name]}")
    return found
