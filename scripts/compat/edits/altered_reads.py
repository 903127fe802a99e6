"""Scenarios in which every read, from the create on, masks a value of the program, omits it or returns another one."""

import functools
from collections.abc import Iterator, Sequence
from itertools import chain, product
from typing import Any

import wire
from engine import State, as_go_state

from . import semantics
from .documents import (
    Json,
    Steps,
    get,
    locate,
    nodes,
    pointer,
    put,
    starts_with,
    substitute,
)
from .oracle import Finding, Update
from .programs import CHANGE, KEY_NAME, Edit, is_valid, others
from .resource import CREATED, GO_STATE, Outcome, Resource
from .results import Trial, false_warnings, judge
from .sampling import shuffled
from .schema import Schema, covers
from .unconfirmed import RESPELLED, is_mask, is_other_choice, is_scalar, lacking

MASKED, ROTATED, OMITTED, IGNORED = "masked value", "rotated masked value", "omitted value", "ignored value"


def trials(resource: Resource, schema: Schema, edits: list[Edit], origins: Sequence[str]) -> Iterator[Trial]:
    """One masked value, and one that the create handler skips."""
    paths = candidates(resource, schema) if edits else []
    for path in paths:
        if can_be_masked(resource, schema, path) and (edit := unrelated_edit(resource, schema, edits, path)):
            yield from masked(resource, schema, path, edit, origins)
            break
    readable = [path for path in paths if not covers(schema.write_only, path)]
    omissions = ((path, None) for path in readable)
    choices = ((path, other) for path in readable for other in other_choices(resource, schema, path))
    # Fewer recordings have a boolean, a number or an enum, so two thirds try those first.
    prefers_omission = shuffled(resource.recording.name, range(3))[0] == 0
    for path, other in chain(omissions, choices) if prefers_omission else chain(choices, omissions):
        if is_valid_read(resource, schema, path, other) and (edit := unrelated_edit(resource, schema, edits, path)):
            yield unconfirmed(resource, schema, path, edit, other)
            break


def candidates(resource: Resource, schema: Schema) -> list[Steps]:
    """The typed scalars of the program that are write-only, or that the recorded read confirms with their whole property."""
    differing = dict(lacking(schema, resource.program, resource.live))
    unsettled = {
        path[0] for path, kind in differing.items() if kind != RESPELLED and not covers(schema.write_only, path)
    }

    def is_candidate(path: Steps) -> bool:
        if path[0] in unsettled or path[0] in resource.recording.before_drift or isinstance(path[-1], int):
            return False
        if covers(schema.pointers("primaryIdentifier"), path) or any(str(step).endswith("Tags") for step in path):
            return False
        is_returned = path not in differing or (covers(schema.write_only, path) and has_parent(resource, path))
        return is_returned and bool(schema.at(path)) and not is_key(resource, schema, path)

    paths = (path for path, value in nodes(resource.program) if is_scalar(value) and is_candidate(path))
    return shuffled(resource.recording.name, paths)


def has_parent(resource: Resource, path: Steps) -> bool:
    return len(locate(resource.program, resource.live, path[:-1])) == len(path) - 1


def is_key(resource: Resource, schema: Schema, path: Steps) -> bool:
    """Whether the value may be needed to recognize a list entry around it."""
    for at, step in enumerate(path):
        if isinstance(step, int):
            shared = semantics.shared_list(schema, path[:at]) or {}
            is_listed = pointer(path[at + 1 :])[1:] in (
                *shared.get("key", []),
                shared.get("filled-in"),
                shared.get("alias"),
            )
            is_only = sum(is_scalar(part) for _, part in nodes(get(resource.program, path[: at + 1]))) == 1
            if is_listed or is_only or KEY_NAME.search(str(path[-1])):
                return True
    return False


def unrelated_edit(resource: Resource, schema: Schema, edits: list[Edit], path: Steps) -> Edit | None:
    """An edit that needs a patch and leaves the value at its path. It may change a sibling."""
    for edit in shuffled(f"{resource.recording.name} {path}", edits):
        is_moved = isinstance(edit.path[-1], int) and edit.value is None and starts_with(path, edit.path[:-1])
        if not (is_moved or starts_with(path, edit.path) or covers(schema.write_only, edit.path)):
            return edit
    return None


def read_with(program: Json, path: Steps, value: Any, model: Json) -> Json:
    """The model with another value at a path of the program."""
    parent = locate(program, model, path[:-1])
    altered: Json = put(model, (*parent, path[-1]), value) if len(parent) == len(path) - 1 else model
    return altered


def can_be_masked(resource: Resource, schema: Schema, path: Steps) -> bool:
    """The string must be unique, so that it can be marked as secret and found in the outputs."""
    value = get(resource.program, path)
    if (
        not isinstance(value, str)
        or value.lstrip().startswith(("{", "["))
        or any("enum" in rule for rule in schema.at(path))
    ):
        return False
    elsewhere = (put(resource.program, path, None), read_with(resource.program, path, None, resource.live))
    return not any(value in str(document) for document in elsewhere)


def masked(recorded: Resource, schema: Schema, path: Steps, edit: Edit, origins: Sequence[str]) -> Iterator[Trial]:
    """Creates the resource, makes an unrelated edit, and rotates the value. Half of the programs mark the value as secret."""
    name, program, value = recorded.recording.name, recorded.program, get(recorded.program, path)
    rotations = (Edit(CHANGE, path, other) for other in others(schema, path, value))
    rotation = next(
        (one for one in rotations if is_valid(schema, program, one) and recorded.accepts(one.applied(program))), None
    )
    mask, is_secret, is_go_state = shuffled(name, product(("****", "REDACTED"), (True, False), (True, False)))[0]
    secrets = (value, *([rotation.value] if rotation else [])) if is_secret else ()
    resource = recorded.reading(functools.partial(read_with, program, path, mask), secrets)
    state = resource.create(resource.first_read)
    after_create = [*false_warnings(resource.warnings(), path), *wrong_outputs(resource, state, path)]
    if not rotation:
        after_create += false_drift(resource, state, program, path)
    # The Go provider stores the mask in the outputs.
    origin = GO_STATE if is_go_state and GO_STATE in origins else CREATED
    start = as_go_state(State(state.inputs, substitute(state.outputs, value, mask))) if origin == GO_STATE else state
    update = Update(schema, program, edit, resource.live, resource.first_read, origin != GO_STATE)
    result = judge(resource, update, resource.update(start, update.new), origin, MASKED)
    yield result._replace(findings=[*result.findings, *after_create, *false_warnings(result.outcome.warnings, path)])
    if rotation:
        update = Update(schema, program, rotation, resource.live, resource.first_read)
        outcome = resource.update(state, update.new)
        result = judge(resource, update, outcome, CREATED, ROTATED)
        if resource.updated:
            result.findings.extend(
                [*false_warnings(outcome.warnings, path), *wrong_outputs(resource, resource.updated, path)]
            )
            result.findings.extend(false_drift(after(resource, outcome), resource.updated, update.new, path))
        yield result


def after(resource: Resource, outcome: Outcome) -> Resource:
    return resource.changed_to(resource.read_back(outcome.model))


def wrong_outputs(resource: Resource, state: State, path: Steps) -> Iterator[Finding]:
    """The program's value takes the place of the mask in the outputs, where a secret must stay marked."""
    secrets = [below for below, part in nodes(state.outputs) if wire.is_secret(part)]
    for below, part in nodes(state.outputs):
        if part in resource.secrets and not any(starts_with(below, secret) for secret in secrets):
            yield Finding(False, "stores a masked secret in clear", pointer(path), pointer(below))
        if is_mask(part) and not str(below[0]).startswith("__"):
            yield Finding(False, "has a mask in the outputs", pointer(path), pointer(below))


def false_drift(resource: Resource, state: State, program: Json, path: Steps) -> Iterator[Finding]:
    refreshed = resource.refresh(state)
    yield from wrong_outputs(resource, refreshed, path)
    if path[0] in resource.plan(refreshed, program).changed:
        yield Finding(False, "a refresh takes a mask for drift", pointer(path))


def other_choices(resource: Resource, schema: Schema, path: Steps) -> Iterator[Any]:
    value = get(resource.program, path)
    return (other for other in others(schema, path, value) if is_other_choice(schema, path, value, other))


def is_valid_read(resource: Resource, schema: Schema, path: Steps, value: Any) -> bool:
    altered = read_with(resource.program, path, value, resource.live)
    return schema.violations(altered).keys() <= schema.violations(resource.live).keys()


def unconfirmed(recorded: Resource, schema: Schema, path: Steps, edit: Edit, other: Any) -> Trial:
    """The create handler skips a value, which the update handler applies."""
    resource = recorded.reading(functools.partial(read_with, recorded.program, path, other))
    resource.read_back = recorded.read_back
    state = resource.create(resource.first_read)
    update = Update(schema, resource.program, edit, resource.live, resource.first_read)
    result = judge(resource, update, resource.update(state, update.new), CREATED, OMITTED if other is None else IGNORED)
    if resource.plan(state, resource.program).changed:
        result.findings.append(Finding(False, "an unconfirmed value causes an update by itself", pointer(path)))
    return result
