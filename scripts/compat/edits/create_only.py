"""Changes the create-only values of a recorded model in AWS. A refresh must warn, and must never lead to a replacement."""

from collections.abc import Iterator
from typing import Any

from engine import State, as_go_state

from . import semantics
from .documents import Json, Steps, locate, nodes, pointer, put
from .oracle import Finding
from .programs import ADD_ENTRY, CHANGE, REMOVE_ENTRY, Edit, new_entries, others
from .resource import GO_STATE, Outcome, Resource
from .results import Trial, trial
from .sampling import shuffled
from .schema import Schema, covers, touches

SCENARIO = "create-only value changed in AWS"
REMOVE, CHANGE_OTHERS = "remove", "change all other values of"
REPEATED = "refreshed"
WARNING = "changed in AWS"


def trials(recorded: Resource, schema: Schema) -> Iterator[Trial]:
    """One refresh for each change of a create-only value that the program wrote, and one for all other values."""
    resource = recorded.changed_to(recorded.first_read)
    written = written_paths(resource, schema)
    changes = list(changes_of_written(resource, schema, written))
    rest = with_others_changed(resource, schema, written)
    if not changes and rest == resource.live:
        return
    state = recorded.created
    for change, must_warn in changes:
        yield refresh(resource, state, change, must_warn)
    if rest != resource.live:
        yield refresh(resource, state, Edit(CHANGE_OTHERS, (), rest), False)
    for change, must_warn in shuffled(resource.recording.name, changes)[:1]:
        yield variant(resource, state, change, must_warn)


def variant(resource: Resource, state: State, change: Edit, must_warn: bool) -> Trial:
    """One of three variants of a change: the value vanishes, the refresh is the second one, or the state is the Go provider's."""
    choice = shuffled(resource.recording.name, (REMOVE, REPEATED, GO_STATE))[0]
    if choice == REMOVE and isinstance(change.path[-1], str):
        return refresh(resource, state, Edit(REMOVE, change.path, None), must_warn)
    if choice == REPEATED:
        refreshed = resource.changed_to(change.applied(resource.live)).refresh(state)
        return refresh(resource, refreshed, change, must_warn)._replace(origin=REPEATED)
    return refresh(resource, as_go_state(state), change, must_warn)._replace(origin=GO_STATE)


def is_immutable(schema: Schema, path: Steps) -> bool:
    is_marked = covers(schema.create_only + schema.pointers("primaryIdentifier"), path)
    return is_marked or not schema.is_updatable or semantics.is_nested_name(schema, path)


def written_paths(resource: Resource, schema: Schema) -> set[Steps]:
    """The paths in the read at which the program has a value."""
    located = ((path, locate(resource.program, resource.live, path)) for path, _ in nodes(resource.program))
    return {
        found
        for path, found in located
        if len(found) == len(path) and not covers(schema.write_only + schema.read_only, path)
    }


def changes_of_written(resource: Resource, schema: Schema, written: set[Steps]) -> Iterator[tuple[Edit, bool]]:
    """Each change, and whether it needs the warning. A list that merely contains create-only values can be updated."""
    for path, value in nodes(resource.live):
        if not path or path not in written:
            continue
        is_fixed = is_immutable(schema, path)
        if isinstance(value, list) and value and (is_fixed or touches(schema.create_only, path, value)):
            if (entry := other_entry(schema, path, value)) is not None:
                yield Edit(ADD_ENTRY, (*path, len(value)), entry), is_fixed and not semantics.shared_list(schema, path)
            for index in [index for index in range(len(value)) if (*path, index) in written][:1]:
                yield Edit(REMOVE_ENTRY, (*path, index), None), is_fixed
        elif is_fixed and (other := other_scalar(schema, path, value)) is not None:
            yield Edit(CHANGE, path, other), True


def with_others_changed(resource: Resource, schema: Schema, written: set[Steps]) -> Json:
    """Changes every other scalar and extends every other list, also mutable ones, which must not replace either."""
    model = resource.live
    for path, value in nodes(resource.live):
        if path in written and is_immutable(schema, path):
            continue
        if (other := other_scalar(schema, path, value)) is not None:
            model = put(model, path, other)
        elif isinstance(value, list) and value and (entry := other_entry(schema, path, value)) is not None:
            model = put(model, (*path, len(value)), entry)
    return model


def other_scalar(schema: Schema, path: Steps, value: Any) -> Any:
    is_document = isinstance(value, str) and value.lstrip().startswith(("{", "["))
    return '{"changed": true}' if is_document else next(others(schema, path, value), None)


def other_entry(schema: Schema, path: Steps, entries: list[Any]) -> Any:
    return next((entry for entry in new_entries(schema, path, entries) if entry not in entries), None)


def refresh(created: Resource, state: State, change: Edit, must_warn: bool) -> Trial:
    resource = created.changed_to(change.applied(created.live))
    refreshed = resource.refresh(state)
    outcome, where, findings = Outcome(resource.live, warnings=resource.warnings()), pointer(change.path), []
    if replaced := resource.plan(refreshed, resource.program).replaced:
        findings.append(Finding(False, "a refresh plans a replacement", where, sorted(replaced)))
    is_warned = any(WARNING in warning for warning in outcome.warnings)
    if must_warn or is_warned:
        findings.append(
            Finding(is_warned, "a refresh warns" if is_warned else "a refresh does not warn", where, change.value)
        )
    return trial(resource, SCENARIO, change, outcome, findings)
