"""Reads and changes documents by path. An absent value is `GONE`, because a model can contain null."""

from typing import Any

import live_models
from drift.changes import GONE, Change, listed
from edits.documents import Steps


def at(document: Any, path: Steps) -> Any:
    try:
        return live_models.value_at(document, path)
    except LookupError, TypeError:
        return GONE


def changed(document: Any, path: Steps, value: Any) -> Any:
    return Change("set", path, value).apply(document)


def entry_of(path: Steps) -> Steps:
    """The path of the innermost list entry around a path. Empty outside lists."""
    return path[: max((depth + 1 for depth, step in enumerate(path) if isinstance(step, int)), default=0)]


def with_index(path: Steps, index: int) -> Steps:
    """The same path in another entry of its innermost list."""
    entry = entry_of(path)
    return (*entry[:-1], index, *path[len(entry) :])


def closest(entry: Any, candidates: list[Any]) -> list[int]:
    """The indexes of the candidates that share the most scalars with the entry."""

    def scalars(value: Any) -> set[tuple[Steps, str]]:
        return {(path, str(leaf).lower()) for path, leaf in live_models.contents(value)}

    wanted = scalars(entry)
    scores = [len(wanted & scalars(candidate)) for candidate in candidates]
    return [index for index, score in enumerate(scores) if score == max(scores)]


def in_own_entry(program: Any, model: Any, path: Steps) -> list[Any]:
    """The model's value at a path of the program. Entries are matched by their other values; a tie gives several."""
    if not path or model is GONE:
        return [model]
    if isinstance(path[0], str):
        return in_own_entry(at(program, path[:1]), at(model, path[:1]), path[1:])

    entry, entries = program[path[0]], listed(model)
    rest = entry if at(entry, path[1:]) is GONE else changed(entry, path[1:], GONE)
    return [value for index in closest(rest, entries) for value in in_own_entry(entry, entries[index], path[1:])]


def in_all_entries(model: Any, path: Steps) -> list[Any]:
    """The values at a path, with any list indexes."""
    if not path or model is GONE:
        return [model]

    children = listed(model) if isinstance(path[0], int) else [at(model, path[:1])]
    return [value for child in children for value in in_all_entries(child, path[1:])]
