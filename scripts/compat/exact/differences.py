"""Finds every difference between two recordings. Nothing here accepts one."""

import difflib
import itertools
import json
from collections.abc import Iterator, Sequence
from enum import StrEnum
from typing import Any, NamedTuple

import wire
from edits.documents import Json, Steps

from .calls import Call, Recording
from .normalize import Normalizer


class Change(StrEnum):
    ADDED = "added"
    REMOVED = "removed"
    CHANGED = "changed"
    REORDERED = "reordered"
    REFORMATTED = "reformatted"  # The same JSON document, in another spelling or order of keys.
    MADE_SECRET = "made secret"
    MADE_PLAIN = "made plain"


class Difference(NamedTuple):
    path: Steps
    change: Change
    old: Any = None
    new: Any = None


class Finding(NamedTuple):
    case: str
    method: str
    # The call's position in its case, from 1.
    step: int
    difference: Difference


def findings(baseline: Recording, provider: Recording) -> Iterator[Finding]:
    """Requests are not compared: they differ only after a response has, because a sweep passes the state on."""
    sides = Normalizer(baseline.context), Normalizer(provider.context)
    for case in baseline.cases | provider.cases:
        olds, news = baseline.cases.get(case, []), provider.cases.get(case, [])
        for old, new in aligned([call.method for call in olds], [call.method for call in news]):
            if old is not None and new is not None and olds[old].method == news[new].method:
                for difference in between_calls(olds[old], news[new], *sides):
                    yield Finding(case, news[new].method, new + 1, difference)
                continue
            if old is not None:
                method, whole = olds[old].method, sides[0].effects(olds[old]) | sides[0].responses(olds[old])
                yield Finding(case, method, old + 1, Difference(("call", method), Change.REMOVED, old=whole))
            if new is not None:
                method, whole = news[new].method, sides[1].effects(news[new]) | sides[1].responses(news[new])
                yield Finding(case, method, new + 1, Difference(("call", method), Change.ADDED, new=whole))


def between_calls(old: Call, new: Call, old_side: Normalizer, new_side: Normalizer) -> Iterator[Difference]:
    yield from differences(old_side.effects(old), new_side.effects(new))
    # Decoding takes most of the time.
    if old.responses != new.responses:
        yield from differences(old_side.responses(old), new_side.responses(new))


def differences(old: Any, new: Any, path: Steps = ()) -> Iterator[Difference]:
    """Unlike `==`, distinguishes `true`, `1` and `1.0`. A path does not show secrets and embedded documents."""
    if wire.is_secret(old) != wire.is_secret(new):
        yield Difference(path, Change.MADE_SECRET if wire.is_secret(new) else Change.MADE_PLAIN, old, new)
        old, new = (it.get("value") if wire.is_secret(it) else it for it in (old, new))
        yield from differences(old, new, path)
    elif wire.is_secret(old) and old.keys() == new.keys() == {wire.SIG, "value"}:
        yield from differences(old["value"], new["value"], path)
    elif isinstance(old, dict) and isinstance(new, dict):
        yield from between_objects(old, new, path)
    elif isinstance(old, list) and isinstance(new, list):
        yield from between_lists(old, new, path)
    elif isinstance(old, str) and isinstance(new, str):
        if old != new:
            yield from between_strings(old, new, path)
    elif repr(old) != repr(new):
        yield Difference(path, Change.CHANGED, old, new)


def between_objects(old: Json, new: Json, path: Steps) -> Iterator[Difference]:
    for name in sorted(old.keys() | new.keys()):
        if name not in old:
            yield Difference((*path, name), Change.ADDED, new=new[name])
        elif name not in new:
            yield Difference((*path, name), Change.REMOVED, old=old[name])
        else:
            yield from differences(old[name], new[name], (*path, name))


def between_lists(old: list[Any], new: list[Any], path: Steps) -> Iterator[Difference]:
    olds, news = ([json.dumps(item, sort_keys=True) for item in items] for items in (old, new))
    if olds == news:
        return
    if sorted(olds) == sorted(news):
        yield Difference(path, Change.REORDERED, old, new)
        return
    for left, right in aligned(olds, news):
        if left is not None and right is not None:
            yield from differences(old[left], new[right], (*path, right))
        elif left is not None:
            yield Difference((*path, left), Change.REMOVED, old=old[left])
        elif right is not None:
            yield Difference((*path, right), Change.ADDED, new=new[right])


def between_strings(old: str, new: str, path: Steps) -> Iterator[Difference]:
    try:
        documents = [json.loads(text) for text in (old, new)]
    except ValueError, RecursionError:
        documents = []
    if documents and all(isinstance(document, dict | list) for document in documents):
        yield from list(differences(documents[0], documents[1], path)) or [
            Difference(path, Change.REFORMATTED, old, new)
        ]
    else:
        yield Difference(path, Change.CHANGED, old, new)


def aligned(old: Sequence[str], new: Sequence[str]) -> Iterator[tuple[int | None, int | None]]:
    """Pairs the indexes of equal items, and those between them in order. Each index occurs once."""
    if old == new:
        yield from enumerate(range(len(new)))
        return
    for _, *bounds in difflib.SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        yield from itertools.zip_longest(range(*bounds[:2]), range(*bounds[2:]))
