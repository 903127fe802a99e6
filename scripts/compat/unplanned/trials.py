"""Selects trials so that every kind of change meets every edit and history, at many different places."""

import random
from collections import defaultdict
from collections.abc import Iterator
from enum import StrEnum
from typing import Any, NamedTuple

from drift.oracle import SHARED

from .paths import entry_of
from .resource import Resource, Site, others

PLACES_PER_GROUP = 10
# After an unconfirmed write, the provider waits and reads again.
PLACES_PER_UNCONFIRMED_GROUP = 3
PLAIN_LIST_EDITS = ["insert", "append", "remove", "neighbor", "reorder"]
LIST_EDITS = [*PLAIN_LIST_EDITS, "insert+sibling", "append+sibling", "remove+sibling"]


class History(StrEnum):
    """The events before the edit."""

    CREATED = "created"  # The provider created the resource.
    SWITCHED = "switched"  # The state lacks this provider's own keys.
    SECRET = "secret"  # The value's top-level property is secret.
    REFRESHED = "refreshed"  # A refresh followed the change of a value that the program omits.
    WRITE_ONLY = "write-only"  # The program also sets a write-only value in the same property.
    DRIFTED = "drifted"  # A value of the program in the same object was changed by hand too.
    UNCONFIRMED = "unconfirmed"  # The read after the create had a third value.
    ASSUMED = "assumed"  # The cases of assumed.py, which cover what the recordings lack.


class Trial(NamedTuple):
    """A change by hand gives `site` the `value`. Then the program gets an edit of the kind `edit`.

    The `kind` of the change is `set` or `deleted` for a value of the program, `filled` for one that AWS filled in,
    and `added` for an absent property that gets an invented value.
    The edit changes an `other` top-level property or a `sibling` of the value, or is one of `LIST_EDITS`,
    where `neighbor` changes a value in another entry of its list.
    """

    resource: Resource
    history: History
    kind: str
    site: Site
    value: Any
    edit: str

    @property
    def place(self) -> str:
        names = (step for step in self.site.path if isinstance(step, str))
        return f"{self.resource.recording.facts['cf'].removeprefix('AWS::')} {'.'.join(names)}"

    @property
    def depth(self) -> str:
        if entry_of(self.site.path):
            return "entry"
        return "nested" if self.site.path[1:] else "top"

    @property
    def label(self) -> str:
        """Also seeds the trial's scenario."""
        return f"{self.history} {self.kind} {self.depth} {self.edit} {self.place}"

    @property
    def name(self) -> str:
        """Unique among all trials."""
        return f"{self.label} ({self.resource.recording.name} {'/'.join(map(str, self.site.path))})"

    @property
    def is_shared(self) -> bool:
        return bool(SHARED.search(self.place))


def select(resources: list[Resource], seed: int) -> list[Trial]:
    """Some places for each history, kind, depth and edit, and one trial for each recording and each of its lists."""
    groups: dict[tuple[str, ...], dict[str, list[Trial]]] = defaultdict(lambda: defaultdict(list))
    by_list: dict[tuple[str, str | int], list[Trial]] = defaultdict(list)
    for resource in resources:
        for trial in candidates(resource):
            top, depth = trial.site.path[0], trial.depth
            groups[trial.history, trial.kind, depth, trial.edit]["Tags" if top == "Tags" else trial.place].append(trial)
            if (trial.history, trial.kind, trial.edit) == (History.CREATED, "set", "other"):
                by_list[resource.recording.name, top if depth == "entry" and top != "Tags" else ""].append(trial)

    pools, rng = [], random.Random(seed)
    for (history, *_), by_place in groups.items():
        size = PLACES_PER_UNCONFIRMED_GROUP if history == History.UNCONFIRMED else PLACES_PER_GROUP
        pools += rng.sample(list(by_place.values()), min(size, len(by_place)))

    chosen = [rng.choice(pool) for pool in [*pools, *by_list.values()]]
    return list({trial.name: trial for trial in chosen}.values())


def candidates(resource: Resource) -> Iterator[Trial]:
    for kind, site, value in resource.changes():
        for history, edits in histories(resource, kind, site):
            yield from (Trial(resource, history, kind, site, value, edit) for edit in edits)


def histories(resource: Resource, kind: str, site: Site) -> Iterator[tuple[History, list[str]]]:
    """The histories that are possible for a change, each with its edits."""
    nearby = ["sibling"] if site.path[1:] else []
    if entry_of(site.path):
        nearby += LIST_EDITS

    yield History.CREATED, ["other", *nearby]
    yield History.SWITCHED, ["other"]
    if site.path[0] in resource.recording.declared:
        yield History.SECRET, ["other"]
    if not site.is_declared:
        yield History.REFRESHED, nearby
    if resource.unset_write_only(site.path):
        yield History.WRITE_ONLY, ["other"]
    if not site.is_declared and entry_of(site.path):
        yield History.DRIFTED, PLAIN_LIST_EDITS
    if kind == "set" and len(others(site.spec, site.live)) > 1:
        yield History.UNCONFIRMED, ["other"]
