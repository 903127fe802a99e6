"""Compares JSON documents whose lists may be reordered and whose entries may have extra properties."""

import copy
import functools
import json
from collections.abc import Iterator
from typing import Any, NamedTuple

Json = dict[str, Any]
Steps = tuple[str | int, ...]


class Difference(NamedTuple):
    """A value that two models disagree on. `None` stands for an absent value, as it does for a handler."""

    path: Steps  # With the list indexes of the left model.
    left: Any
    right: Any
    written: Any  # The program's value at this path.


@functools.cache
def pointer(path: Steps) -> str:
    """The path as resource schemas write it, with `*` for a list index."""
    return "/" + "/".join("*" if isinstance(step, int) else step for step in path)


def starts_with(path: Steps, prefix: Steps) -> bool:
    return path[: len(prefix)] == prefix


def nodes(value: Any, path: Steps = ()) -> Iterator[tuple[Steps, Any]]:
    """The value and everything in it, parents first."""
    yield path, value
    if isinstance(value, (dict, list)):
        for step, child in value.items() if isinstance(value, dict) else enumerate(value):
            yield from nodes(child, (*path, step))


def get(value: Any, path: Steps) -> Any:
    for step in path:
        if isinstance(step, int):
            value = value[step] if isinstance(value, list) and step < len(value) else None
        else:
            value = value.get(step) if isinstance(value, dict) else None
    return value


def put(document: Any, path: Steps, value: Any) -> Any:
    """A copy with the value at the path. `None` removes it, and the index after the last entry appends it."""
    if not path:
        return value
    result, step = copy.copy(document), path[0]
    child = put(get(document, (step,)), path[1:], value)
    if isinstance(step, int):
        result[step : step + 1] = [] if child is None else [child]
    elif child is None:
        result.pop(step, None)
    else:
        result[step] = child
    return result


def substitute(document: Any, old: str, new: Any) -> Any:
    """A copy in which every string that equals `old` is replaced."""
    for path, value in nodes(document):
        if value == old:
            document = put(document, path, new)
    return document


def is_empty(value: Any) -> bool:
    return all(isinstance(part, (dict, list)) or part in (None, "") for _, part in nodes(value))


def pairs(left: list[Any], right: list[Any]) -> dict[int, int]:
    """Matches the entries that share the most scalars. An entry that shares none has no partner."""
    if left == right:
        return {index: index for index in range(len(left))}

    def scalars(entry: Any) -> set[tuple[str, str]]:
        found = {
            (pointer(path), str(part).lower()) for path, part in nodes(entry) if not isinstance(part, (dict, list))
        }
        return found or {("", json.dumps(entry))}

    ours, theirs = [scalars(entry) for entry in left], [scalars(entry) for entry in right]
    candidates = [
        (-len(a & b), len(a ^ b), abs(i - j), i, j) for i, a in enumerate(ours) for j, b in enumerate(theirs) if a & b
    ]
    matched: dict[int, int] = {}
    for *_, i, j in sorted(candidates):
        if i not in matched and j not in matched.values():
            matched[i] = j
    return matched


def locate(program: Any, model: Any, path: Steps) -> Steps:
    """Translates a path of the program to the model, as far as the model has it."""
    if path and isinstance(program, list) and isinstance(model, list) and isinstance(path[0], int):
        index = pairs(program, model).get(path[0])
        return () if index is None else (index, *locate(program[path[0]], model[index], path[1:]))
    if path and isinstance(program, dict) and isinstance(model, dict) and model.get(path[0]) is not None:
        return (path[0], *locate(program.get(path[0]), model[path[0]], path[1:]))
    return ()


def differences(left: Any, right: Any, program: Any, path: Steps = ()) -> Iterator[Difference]:
    """The outermost values that differ. The order of a list is ignored."""
    if left == right:
        return
    if isinstance(left, dict) and isinstance(right, dict):
        for name in left | right:
            yield from differences(left.get(name), right.get(name), get(program, (name,)), (*path, name))
    elif isinstance(left, list) and isinstance(right, list):
        written = program if isinstance(program, list) else []
        partners = pairs(left, right)
        left_owners, right_owners = ({j: written[i] for i, j in pairs(written, side).items()} for side in (left, right))
        for i, entry in enumerate(left):
            if i in partners:
                yield from differences(
                    entry, right[partners[i]], right_owners.get(partners[i], left_owners.get(i)), (*path, i)
                )
            else:
                yield Difference((*path, i), entry, None, left_owners.get(i))
        for j in sorted(set(range(len(right))) - set(partners.values())):
            yield Difference((*path, len(left) + j), None, right[j], right_owners.get(j))
    else:
        yield Difference(path, left, right, program)
