"""Scenarios in which someone adds a tag or a list entry after the last read, and the program then edits that list."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from engine import State

from . import semantics
from .documents import (
    Json,
    Steps,
    differences,
    get,
    is_empty,
    locate,
    nodes,
    pointer,
    put,
    starts_with,
)
from .oracle import Finding, Update
from .programs import KEY_NAME, Edit, new_entries, others
from .resource import Resource
from .results import Trial, false_warnings, judge, trial
from .sampling import shuffled
from .schema import Schema, covers

ADDED_TAG, ADDED_ENTRY = "added tag", "added entry"
TAG_KEY = "added-outside"
# The results that an update can have for the added entry.
CARRIED, WARNED, DROPPED, STOPPED = "carries", "warns about and carries", "drops", "stops at"


class Addition(NamedTuple):
    collection: Steps  # In the program.
    path: Steps  # Of the entry, in the live model.
    entry: Any
    kind: str
    expected: tuple[str, ...]
    is_drift: bool  # The next refresh shows the entry, if it was carried.


def trials(resource: Resource, schema: Schema, edits: list[Edit]) -> Iterator[Trial]:
    edits = [
        edit for edit in shuffled(resource.recording.name, edits) if edit.path[0] not in resource.recording.before_drift
    ]
    for scenario, additions in ((ADDED_TAG, tags), (ADDED_ENTRY, entries)):
        if found := next(((edit, one) for edit in edits for one in additions(resource, schema, edit)), None):
            yield run(resource, schema, scenario, *found)


def tags(resource: Resource, schema: Schema, edit: Edit) -> Iterator[Addition]:
    """A tag in the shape of the program's, if the edit changes the tags."""
    path = schema.tags
    if not (starts_with(edit.path, path) or starts_with(path, edit.path)) or covers(schema.write_only, path):
        return
    live, written = get(resource.live, path), get(resource.program, path) or get(edit.applied(resource.program), path)
    if len(locate(resource.live, resource.live, path[:-1])) < len(path) - 1:
        return
    if isinstance(written, dict) and isinstance(live or {}, dict):
        yield Addition(path, (*path, TAG_KEY), "1", "a tag", (CARRIED,), True)
    elif isinstance(written, list) and isinstance(live or [], list) and isinstance(last := (live or written)[-1], dict):
        tag = last | {name: TAG_KEY for name in last if name in ("Key", "TagKey", "key")}
        if tag != last:
            yield Addition(path, (*path, len(live or [])), tag, "a tag", (CARRIED,), True)


def entries(resource: Resource, schema: Schema, edit: Edit) -> Iterator[Addition]:
    """Valid entries for the lists around the edit that are in neither program."""
    old, new = resource.program, edit.applied(resource.program)
    prefixes = (edit.path[: length + 1] for length in range(len(edit.path)))
    for path in shuffled(resource.recording.name, prefixes):
        found = locate(old, resource.live, path)
        live = get(resource.live, found)
        if not (isinstance(get(old, path), list) and len(found) == len(path) and isinstance(live, list) and live):
            continue
        if starts_with(path, schema.tags) or covers(schema.write_only + schema.fixed, path):
            continue
        known = [*live, *get(old, path), *(get(new, path) or [])]
        for entry in foreign_entries(schema, path, live):
            if not any(is_part(other, entry) for other in known) and fits(
                resource, schema, edit, (*found, len(live)), entry
            ):
                yield Addition(
                    path, (*found, len(live)), entry, *expectation(schema, path, live, get(new, path) is None)
                )
                break


def foreign_entries(schema: Schema, path: Steps, live: list[Any]) -> Iterator[Any]:
    """Variants of the last entry, preferably with all keys changed. Two changes give other values than the edits use."""
    last = renamed = live[-1]
    for name in filter(KEY_NAME.search, last) if isinstance(last, dict) else ():
        if isinstance(last[name], str) and last[name]:
            once = next(others(schema, (*path, 0, name), last[name]), last[name])
            renamed = renamed | {name: next(others(schema, (*path, 0, name), once), once)}
    yield renamed
    for first in new_entries(schema, path, live):
        yield from new_entries(schema, path, [first])
        yield first


def is_part(part: Any, whole: Any) -> bool:
    return all(difference.left is None for difference in differences(part, whole, None))


def fits(resource: Resource, schema: Schema, edit: Edit, path: Steps, entry: Any) -> bool:
    """Whether the model stays as valid as it is with the entry, before and after the edit."""
    with_entry = put(resource.live, path, entry)
    edited = (Update(schema, resource.program, edit, live, live).reference for live in (resource.live, with_entry))
    return all(
        schema.violations(b).keys() <= schema.violations(a).keys()
        for a, b in ((resource.live, with_entry), tuple(edited))
    )


def expectation(schema: Schema, path: Steps, live: list[Any], is_removed: bool) -> tuple[str, tuple[str, ...], bool]:
    if semantics.shared_list(schema, path):
        return "an entry of a shared list", (CARRIED, WARNED), False
    if not any("items" in rule for rule in schema.at(path)):
        # The plan shows the removal of the whole list.
        return "an entry in free-form JSON", (STOPPED, DROPPED) if is_removed else (STOPPED,), True
    if semantics.are_attributes(schema, path, live):
        return "an attribute that AWS has added", (DROPPED,), False
    if is_removed:
        return "an entry of a removed list", (STOPPED,), True
    if semantics.is_unordered(schema, path, live):
        return "an entry of an unordered list", (STOPPED,), True
    return "an entry of an ordered list", (STOPPED,), True


def run(recorded: Resource, schema: Schema, scenario: str, edit: Edit, addition: Addition) -> Trial:
    state, live, collection = recorded.created, recorded.live, addition.path[:-1]
    if get(live, collection) is None:
        live = put(live, collection, [] if isinstance(addition.path[-1], int) else {})
    resource = recorded.changed_to(put(live, addition.path, addition.entry))
    update = Update(schema, recorded.program, edit, recorded.live, recorded.first_read)
    outcome = resource.update(state, update.new)
    where = pointer(addition.collection)

    def finding(result: str) -> Finding:
        return Finding(result in addition.expected, f"{result} {addition.kind}", where, addition.entry)

    if outcome.patch is None and "--refresh" in outcome.error:
        return trial(
            resource, scenario, edit, outcome, [finding(STOPPED), *failed_advice(resource, state, update.new, addition)]
        )
    carried = find(resource.live, outcome.model, addition)
    # The rest of the model must be what the edit gives without the entry.
    rest = without(outcome.model, carried, update.reference) if carried else outcome.model
    result = judge(resource, update, outcome._replace(model=rest), scenario=scenario)._replace(outcome=outcome)
    if outcome.error:
        return result
    names = [str(step).lower() for step in addition.collection if isinstance(step, str)]
    is_warned = any(names[0] in warning.lower() or names[-1] in warning.lower() for warning in outcome.warnings)
    result.findings.append(finding(DROPPED if not carried else WARNED if is_warned else CARRIED))
    result.findings.extend(false_warnings(outcome.warnings, addition.collection))
    # A list that the program no longer sets is not the program's, so nothing in it is drift.
    if carried and resource.updated and get(update.new, addition.collection):
        later = resource.changed_to(outcome.model)
        is_drift = addition.collection[0] in later.plan(later.refresh(resource.updated), update.new).changed
        if is_drift != addition.is_drift:
            result.findings.append(
                Finding(False, f"the next refresh {'shows' if is_drift else 'hides'} {addition.kind}", where)
            )
    return result


def find(live: Json, model: Json, addition: Addition) -> Steps | None:
    """The path of the added entry in a model. An entry around its list may have changed too much to be located."""
    collection = locate(live, model, addition.path[:-1])
    for path, value in nodes(model):
        is_in_collection = path[:-1] == collection or len(collection) < len(addition.path) - 1
        if value == addition.entry and pointer(path) == pointer(addition.path) and is_in_collection:
            return path
    return None


def without(model: Json, path: Steps, reference: Json) -> Json:
    """Removes the entry, and the parents that exist only for it."""
    rest: Json = put(model, path, None)
    for length in range(len(path) - 1, 0, -1):
        parent = path[:length]
        if is_empty(get(rest, parent)) and len(locate(rest, reference, parent)) < length:
            rest = put(rest, parent, None)
    return rest


def failed_advice(resource: Resource, state: State, program: Json, addition: Addition) -> Iterator[Finding]:
    """After a refresh the plan shows the entry, so the update must remove it."""
    outcome = resource.update(resource.refresh(state), program)
    if outcome.error or find(resource.live, outcome.model, addition):
        yield Finding(
            False, "the advised refresh does not help", pointer(addition.collection), outcome.error or outcome.patch
        )
