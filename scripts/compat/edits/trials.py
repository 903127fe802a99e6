"""Runs every edit of a recording on every kind of state, and judges the results."""

import json
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from engine import State, as_go_state

from . import added_entries, altered_reads, ignored_values
from .documents import Json, differences, get, pointer, put
from .oracle import Finding, Update
from .programs import SET, Edit, edits
from .resource import CHANGED_OUTSIDE, CREATED, GO_STATE, IMPORTED, ORIGINS, Outcome, Resource
from .results import RECORDED, Trial, judge, trial
from .schema import Schema, touches

OVERWRITE = "would overwrite changes that were made outside the program"


def trials(resource: Resource, schema: Schema, origins: Sequence[str] = ORIGINS) -> list[Trial]:
    programs, results = list(expressible_edits(resource, schema)), []
    for origin in origins:
        first_read = without_defaults(resource, schema) if origin == CHANGED_OUTSIDE else resource.first_read
        relevant = [edit for edit in programs if is_relevant(resource, origin, first_read, edit)]
        state = initial_state(resource, origin, first_read) if relevant else None
        if state is None:
            continue
        for edit in relevant:
            update = Update(
                schema, resource.program, edit, resource.live, first_read, origin not in (GO_STATE, IMPORTED)
            )
            outcome = resource.update(as_go_state(state) if origin == GO_STATE else state, update.new)
            is_changed = get(first_read, edit.path[:1]) != get(resource.live, edit.path[:1])
            if is_changed and outcome.patch is None and OVERWRITE in outcome.error:
                results.append(stopped(resource, state, edit, outcome)._replace(origin=origin))
            else:
                results.append(judge(resource, update, outcome, origin))
    return [
        *results,
        *added_entries.trials(resource, schema, programs),
        *ignored_values.trials(resource, schema, programs),
        *altered_reads.trials(resource, schema, programs, origins),
    ]


def stopped(resource: Resource, state: State, edit: Edit, outcome: Outcome) -> Trial:
    """An edit may stop at a change in AWS, if the advised refresh lets it through."""
    error = resource.update(resource.refresh(state), edit.applied(resource.program)).error
    kind = "the advised refresh does not help" if error else "stops at a change in AWS"
    return trial(resource, RECORDED, edit, outcome, [Finding(not error, kind, pointer(edit.path), error)])


def initial_state(resource: Resource, origin: str, first_read: Json) -> State | None:
    if origin == IMPORTED:
        return resource.adopt()
    return resource.create(first_read) if origin == CHANGED_OUTSIDE else resource.created


def is_relevant(resource: Resource, origin: str, first_read: Json, edit: Edit) -> bool:
    """To save time, edits are repeated on other state only where the origin of a value can matter."""
    top = edit.path[:1]
    if origin == CHANGED_OUTSIDE:
        return bool(get(first_read, top) != get(resource.first_read, top))
    # After an import, a removal must also be told from a value that no program wrote.
    is_removal = origin == IMPORTED and edit.value is None and len(edit.path) == 1
    return origin == CREATED or is_removal or get(resource.program, top) != get(resource.live, top) and edit.kind != SET


def expressible_edits(resource: Resource, schema: Schema) -> Iterator[Edit]:
    candidates = edits(schema, resource.program, resource.live) if schema.is_updatable else ()
    return (edit for edit in candidates if resource.accepts(edit.applied(resource.program)))


def without_defaults(resource: Resource, schema: Schema) -> Json:
    """A read that lacks the properties that AWS added to the program's objects, as if a user set them later."""
    model = resource.first_read
    for path, value, written, _ in differences(model, resource.program, None):
        if written is None and len(path) > 1 and isinstance(path[-1], str) and not touches(schema.fixed, path, value):
            model = put(model, path, None)
    return model


def costs(resource: Resource, schema: Schema) -> Counter[str]:
    """The bytes of state and the requests of a healthy lifecycle."""
    counts: Counter[str] = Counter()
    if not schema.is_updatable:
        return counts

    def count(step: str, stored: Any = None) -> None:
        counts[f"calls of {step}"] += 1
        counts[f"requests of {step}"] += len(resource.driver.cloud.calls)
        if stored:
            counts[f"bytes after {step}"] += len(json.dumps(stored, separators=(",", ":")))

    created = resource.create(resource.first_read)
    count("create", created)
    count("refresh", resource.refresh(created))
    if edit := next(expressible_edits(resource, schema), None):
        resource.update(created, edit.applied(resource.program))
        count("update")
    resource.driver.delete(created, resource.live)
    count("delete")
    return counts
