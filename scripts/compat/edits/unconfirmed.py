"""Finds the values of a program that a read does not confirm, and decides which of them an update must send again."""

import re
from collections.abc import Iterator
from typing import Any

from . import semantics
from .documents import Json, Steps, differences, is_empty, nodes
from .schema import Schema, covers

MASKED, OMITTED, IGNORED, RESPELLED = "masked", "omitted", "ignored", "respelled"
MASK = re.compile(r"\*{4,}|REDACTED")


def is_mask(value: Any) -> bool:
    return isinstance(value, str) and bool(MASK.fullmatch(value))


def lacking(schema: Schema, program: Json, model: Json) -> Iterator[tuple[Steps, str]]:
    """The path of each scalar of the program that the model does not have, and how the model differs there."""
    for path, written, found, _ in differences(program, model, None):
        if is_mask(found):
            kind = MASKED
        elif found is None:
            # An entry without a partner cannot be told from one that AWS spells differently.
            kind = RESPELLED if isinstance(path[-1], int) else OMITTED
        else:
            kind = IGNORED if is_other_choice(schema, path, written, found) else RESPELLED
        yield from ((below, kind) for below, part in nodes(written, path) if is_scalar(part))


def is_scalar(value: Any) -> bool:
    return not isinstance(value, (dict, list)) and not is_empty(value)


def is_other_choice(schema: Schema, path: Steps, written: Any, found: Any) -> bool:
    """Whether AWS returned another boolean, number or enum member, which no respelling explains."""
    if str(written).lower() == str(found).lower() or semantics.is_adjusted(schema, path):
        return False
    if isinstance(written, (int, float)):
        return isinstance(found, (int, float))
    return any(written in rule.get("enum", []) and found in rule["enum"] for rule in schema.at(path))


def exemption(schema: Schema, path: Steps, kind: str) -> str | None:
    """The name of the rule by which an unchanged value is not sent again. A mask may stay only where no patch is allowed."""
    if covers(schema.fixed, path):
        return "create-only or read-only"
    if kind == MASKED:
        return None
    if covers(schema.pointers("conditionalCreateOnlyProperties"), path) and not semantics.enclosing_rows(
        schema, "resent", path
    ):
        return "conditionally create-only"
    for section in ("actions", "not-resent", "unchangeable", "conditional", "formats"):
        rows = semantics.enclosing_rows(schema, section, path)
        if any(not row.keys() & {"if-ignored", "tags-only", "beside"} for row in rows):
            return f"listed under {section}"
    return None
