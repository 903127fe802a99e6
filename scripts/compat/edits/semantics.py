"""Looks up the rows of cf-schemas/semantics/, which state facts about AWS that no schema has."""

from pathlib import Path
from typing import Any

import yaml

from .documents import Json, Steps, pointer
from .schema import Schema


def load(name: str) -> Any:
    return yaml.safe_load((Path(__file__).resolve().parents[3] / "cf-schemas/semantics" / name).read_text())


UPDATES: dict[str, list[Any]] = load("updates.yaml")
SHARED_LISTS: dict[tuple[str, str], Json] = {(row["type"], row["path"]): row for row in load("shared-lists.yaml")}
SETS: set[str] = {name for rule in load("sets.yaml")["rules"] for name in rule["names"]}
ORDERED: set[tuple[str, str]] = {(row["type"], row["path"]) for row in load("sets.yaml")["exceptions"]}
NAMES: dict[str, Json] = load("names.yaml")
ADJUSTED: dict[str, list[str]] = load("writes.yaml")["adjusted"]
EXTENDED: dict[str, list[str]] = load("writes.yaml")["extended"]


def rows(schema: Schema, section: str, path: Steps) -> list[Json]:
    """The rows of a section of updates.yaml for exactly this path."""
    return [row for row in UPDATES.get(section, []) if row["type"] == schema.name and pointer(path)[1:] in row["paths"]]


def enclosing_rows(schema: Schema, section: str, path: Steps) -> list[Json]:
    """The rows for this path and its parents."""
    return [row for length in range(len(path)) for row in rows(schema, section, path[: length + 1])]


def shared_list(schema: Schema, path: Steps) -> Json | None:
    return SHARED_LISTS.get((schema.name, pointer(path)[1:]))


def default_entries(shared: Json) -> list[Json]:
    """The entries of a shared list that AWS creates itself."""
    default = shared.get("default", [])
    return default if isinstance(default, list) else [default]


def is_nested_name(schema: Schema, path: Steps) -> bool:
    """Whether the path repeats the resource's name, which makes it part of the identifier."""
    return str(NAMES.get(schema.name, {}).get("nested")).lower() == pointer(path)[1:].lower()


def is_adjusted(schema: Schema, path: Steps) -> bool:
    """Whether AWS is known to store another number, boolean or enum member than it was given."""
    return str(path[-1]).lower() in (name.lower() for name in ADJUSTED.get(schema.name, []))


def are_attributes(schema: Schema, path: Steps, entries: list[Any]) -> bool:
    """Whether the list has keys and values, to which AWS adds its own."""
    is_extended = str(path[0]).lower() in (name.lower() for name in EXTENDED.get(schema.name, []))
    return is_extended and all(isinstance(entry, dict) and "Key" in entry for entry in entries)


def is_unordered(schema: Schema, path: Steps, entries: list[Any]) -> bool:
    is_listed = f"{schema.name}/{path[-1]}" in SETS or (
        path[-1] in SETS and all(isinstance(entry, str) for entry in entries)
    )
    return is_listed or not has_insertion_order(schema, path)


def has_insertion_order(schema: Schema, path: Steps) -> bool:
    """The schema's keyword, which an exception in sets.yaml overrides."""
    is_exception = (schema.name, pointer(path)[1:]) in ORDERED
    return is_exception or all(rule.get("insertionOrder", True) for rule in schema.at(path))
