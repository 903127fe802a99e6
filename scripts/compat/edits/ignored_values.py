"""Scenarios in which the program edits a resource under `ignoreChanges`, and something else may change the ignored value."""

import json
from collections.abc import Iterator
from itertools import product
from typing import Any, NamedTuple

from . import semantics
from .documents import Json, Steps, get, locate, nodes, pointer, put, starts_with
from .oracle import Finding
from .programs import ADD_ENTRY, CHANGE, KEY_NAME, REMOVE_ENTRY, Edit, is_valid, others
from .resource import Outcome, Resource
from .results import Trial, false_warnings, trial
from .sampling import shuffled
from .schema import Schema, covers

# An entry is added in front, so that the engine copies every ignored value to the wrong entry.
INSERT_ENTRY = "insert entry"


class Ignored(NamedTuple):
    """One of the values that a path with `*` for each index ignores."""

    path: Steps
    other: Any  # Another valid value for it.

    def paths(self, document: Json) -> list[Steps]:
        return [path for path, _ in nodes(document) if pointer(path) == pointer(self.path)]

    def removed_from(self, document: Json) -> Json:
        for path in self.paths(document):
            document = put(document, path, None)
        return document

    def find(self, program: Json, model: Json, path: Steps) -> Steps | None:
        """Translates an ignored path of the program to the model. The ignored values do not take part in the pairing."""
        parent = locate(self.removed_from(program), self.removed_from(model), path[:-1])
        return (*parent, path[-1]) if len(parent) == len(path) - 1 else None


def trials(resource: Resource, schema: Schema, edits: list[Edit]) -> Iterator[Trial]:
    edits = [
        edit for edit in shuffled(resource.recording.name, edits) if edit.path[0] not in resource.recording.before_drift
    ]
    for is_in_list in (False, True):
        candidates = (one for one in ignorable(resource, schema) if is_in_list == (outer_list(one.path) is not None))
        with_edits = ((one, found) for one in candidates if (found := edits_around(resource, one, edits)))
        if chosen := next(with_edits, None):
            for edit, has_drift in product(chosen[1], (False, True)):
                where = "inside a list" if is_in_list else "outside lists"
                scenario = f"ignored path {where}, {'changed' if has_drift else 'unchanged'} in AWS"
                yield from run(resource, scenario, chosen[0], edit, has_drift)


def outer_list(path: Steps) -> Steps | None:
    return next((path[:at] for at, step in enumerate(path) if isinstance(step, int)), None)


def ignorable(resource: Resource, schema: Schema) -> Iterator[Ignored]:
    """The scalars that read as they were written, and that do not identify an entry."""
    program = resource.program
    for path in shuffled(resource.recording.name, (path for path, _ in nodes(program) if path)):
        name = path[-1]
        if not isinstance(name, str) or KEY_NAME.search(name) or covers(schema.write_only + schema.fixed, path):
            continue
        if any(name in (semantics.shared_list(schema, path[:at]) or {}).get("key", ()) for at in range(1, len(path))):
            continue
        for other in others(schema, path, get(program, path)):
            ignored = Ignored(path, other)
            found = ((one, ignored.find(program, resource.live, one)) for one in ignored.paths(program))
            if all(live and get(resource.live, live) == get(program, one) for one, live in found) and is_valid(
                schema, program, Edit(CHANGE, path, other)
            ):
                yield ignored
                break


def edits_around(resource: Resource, ignored: Ignored, edits: list[Edit]) -> list[Edit]:
    """Outside lists one edit, if possible of the same property. Inside a list, one of each kind that sends the list."""
    program, outer = resource.program, outer_list(ignored.path)
    edits = [edit for edit in edits if pointer(edit.path) != pointer(ignored.path[: len(edit.path)]) or is_entry(edit)]
    if outer is None:
        return sorted(edits, key=lambda edit: edit.path[0] != ignored.path[0])[:1]
    by_kind = {
        edit.kind: edit for edit in edits if starts_with(edit.path, outer) and is_distinct(program, ignored, edit)
    }
    added = by_kind.get(ADD_ENTRY)
    return [*by_kind.values(), *([Edit(INSERT_ENTRY, (*added.path[:-1], 0), added.value)] if added else [])]


def is_entry(edit: Edit) -> bool:
    return isinstance(edit.path[-1], int)


def is_distinct(program: Json, ignored: Ignored, edit: Edit) -> bool:
    """Whether the entries around the ignored values differ in something else, before and after the edit."""
    documents = (ignored.removed_from(document) for document in (program, edit.applied(program)))
    lists = (
        value
        for document in documents
        for _, value in nodes(get(document, ignored.path[:1]))
        if isinstance(value, list)
    )
    return all(entries.count(entry) == 1 for entries in lists for entry in entries)


def edited(program: Json, edit: Edit) -> Json:
    if edit.kind != INSERT_ENTRY:
        return edit.applied(program)
    result: Json = put(program, edit.path[:-1], [edit.value, *get(program, edit.path[:-1])])
    return result


def moved(path: Steps, edit: Edit) -> Steps | None:
    """The path of an old value after the edit, unless its entry is removed."""
    at = len(edit.path) - 1
    if edit.kind not in (INSERT_ENTRY, REMOVE_ENTRY) or not is_entry(edit) or not starts_with(path, edit.path[:at]):
        return path
    index = int(path[at]) + (1 if edit.kind == INSERT_ENTRY else -1)
    return (*path[:at], index, *path[at + 1 :]) if index >= 0 else None


def reset(path: Steps, old: Any, new: Any) -> bool:
    """The engine's `PropertyPath.Reset`, for a path that ends in a key and has `*` for each index. It changes `new`."""
    step, rest = path[0], path[1:]
    if isinstance(step, int):
        are_lists = isinstance(old, list) and isinstance(new, list)
        return (
            are_lists
            and all(reset(rest, one, other) for one, other in zip(old, new, strict=False))
            and len(old) == len(new)
        )
    if not rest:
        has_old = isinstance(old, dict) and step in old
        if not isinstance(new, dict):
            return not has_old
        new.pop(step, None)
        new.update({step: old[step]} if has_old else {})
        return True
    if not (isinstance(old, dict) and isinstance(new, dict)):
        return not isinstance(old, dict) and not isinstance(new, dict)
    return reset(rest, old.get(step), new[step]) if step in new else step not in old


def passed(ignored: Ignored, old: Json, new: Json) -> Json:
    """The program as the engine passes it."""
    # Unlike a deep copy, this separates the parts that an added entry shares with its original.
    result: Json = json.loads(json.dumps(new))
    reset(ignored.path, old, result)
    return result


def run(recorded: Resource, scenario: str, ignored: Ignored, edit: Edit, has_drift: bool) -> Iterator[Trial]:
    state, live = recorded.created, recorded.live
    old: Any = recorded.program
    # The old program with AWS's values.
    actual = put(old, ignored.path, ignored.other) if has_drift else old
    if has_drift:
        live = put(live, ignored.find(old, live, ignored.path) or (), ignored.other)
    resource = recorded.changed_to(live).ignoring(ignored.path)
    # Without a change in AWS, the program edits the ignored value instead.
    program = edited(old if has_drift else put(old, ignored.path, ignored.other), edit)
    new = passed(ignored, old, program)
    if not resource.accepts(new):
        return
    outcome, findings = resource.update(state, new), []
    if has_drift and outcome.patch is None and "--refresh" in outcome.error:
        # Adding an entry beside it leaves the entry with the changed value recognizable.
        is_added = edit.kind in (ADD_ENTRY, INSERT_ENTRY) and starts_with(ignored.path, edit.path[:-1])
        findings.append(Finding(not is_added, "stops at an ignored value", pointer(ignored.path), outcome.error))
        # A refresh may reorder the inputs, so it is unknown what the engine then copies, and whether that needs a warning.
        old, new = None, passed(ignored, actual, program)
        outcome = resource.update(resource.refresh(state), new)
    if edit.kind == INSERT_ENTRY and outcome.error == "the plan is a replacement":
        return
    if outcome.error:
        findings.append(Finding(False, "fails", pointer(edit.path), outcome.error))
    else:
        findings.extend(judge(ignored, edit, (old, actual, new), outcome))
    yield trial(resource, scenario, edit, outcome, findings)


def judge(
    ignored: Ignored, edit: Edit, programs: tuple[Json | None, Json, Json], outcome: Outcome
) -> Iterator[Finding]:
    """An entry that stays must have AWS's ignored value, and a new one the value that the engine passed."""
    old, actual, new = programs
    where = pointer(ignored.path)
    origins = {moved(path, edit): path for path in ignored.paths(actual)}
    for path in ignored.paths(new):
        origin = origins.get(path)
        expected = get(actual, origin) if origin else get(new, path)
        found = ignored.find(new, outcome.model, path)
        if not found or get(outcome.model, found) != expected:
            yield Finding(
                False,
                "changes an ignored value" if origin else "lacks a new value that the plan shows",
                where,
                expected,
            )
        elif old and origin and get(new, path) not in (expected, get(old, origin)):
            is_warned = any("the plan showed another" in warning for warning in outcome.warnings)
            yield Finding(
                is_warned,
                f"sends another value than the plan shows, {'with' if is_warned else 'without'} a warning",
                where,
            )
    yield from false_warnings(outcome.warnings, ignored.path)
