"""Finds the values of a recorded resource that a person or a program can change."""

import copy
import re
from collections.abc import Iterator
from typing import Any, NamedTuple

import live_models
from drift import specs
from drift.changes import GONE, has_value, parsed, scalar_changes
from edits.documents import Json, Steps, starts_with

from .paths import at, changed, closest

IDENTIFIER = re.compile(r"(name|identifier|id|arn|key|region|cidr|^type|pattern)$", re.IGNORECASE)


class Site(NamedTuple):
    """One value in the program and in the live model. Either may be `GONE`."""

    spec: Json
    path: Steps
    live_path: Steps
    declared: Any
    live: Any

    @property
    def is_declared(self) -> bool:
        return self.declared is not GONE

    @property
    def is_absent(self) -> bool:
        return self.declared is GONE and self.live is GONE

    @property
    def is_identifier(self) -> bool:
        return bool(IDENTIFIER.search(str(self.path[-1])))


class Entry(NamedTuple):
    declared: Json
    live: Json


class Resource:
    def __init__(self, recording: Any) -> None:
        facts = recording.facts
        fixed = [
            *recording.create_only,
            *map(live_models.steps, facts["primaryIdentifier"] + facts.get("readOnly", [])),
        ]
        found = sites(facts, recording.declared, recording.live)
        writable = [site for site in found if site.path and not live_models.below(site.path, fixed)]

        self.recording = recording
        self.write_only = [site for site in writable if live_models.below(site.path, recording.write_only)]
        self.readable = [site for site in writable if not live_models.below(site.path, recording.write_only)]
        self.scalars = [site for site in self.readable if is_scalar(site.declared) and others(site.spec, site.live)]

    def changes(self) -> Iterator[tuple[str, Site, Any]]:
        """The kind, the site and the new value of each possible change by hand."""
        for site in self.readable:
            if values := others(site.spec, site.live):
                yield "set" if site.is_declared else "filled", site, values[0]
                if site.is_declared and site.live and not site.is_identifier and self.is_optional(site):
                    yield "deleted", site, GONE
            elif site.is_absent and not any(live_models.overlap(site.path, it) for it in self.recording.write_only):
                value = specs.example(site.spec)
                if has_value(value) and "{}" not in str(value):
                    yield "added", site, value

    def is_optional(self, site: Site) -> bool:
        parent = next((it.spec for it in self.readable if it.path == site.path[:-1]), self.recording.facts)
        return site.path[-1] in specs.properties(parent).keys() - specs.required(parent).keys()

    def unset_write_only(self, path: Steps) -> list[Site]:
        """The absent write-only values inside the path's top-level property."""
        return [site for site in self.write_only if site.path[1:] and site.path[0] == path[0] and site.is_absent]

    def twin(self, path: Steps, live_path: Steps) -> Entry | None:
        """A new list entry like the given one, with other identifiers, or else with other values."""
        scalars = [site for site in self.scalars if starts_with(site.path, path)]
        keys = [site for site in scalars if site.path[:-1] == path and site.is_identifier]
        # Cache behaviors often share an origin.
        keys = [site for site in keys if site.path[-1] == "PathPattern"] or keys

        declared, live = self.recording.declared, self.recording.live
        for site in keys if any("enum" not in key.spec for key in keys) else scalars:
            value = others(site.spec, site.declared)[-1]
            declared, live = changed(declared, site.path, value), changed(live, site.live_path, value)

        twin = Entry(at(declared, path), at(live, live_path))
        return None if twin.declared in at(self.recording.declared, path[:-1]) else twin

    def with_first_entry(self, path: Steps, live_path: Steps, entry: Entry) -> Resource:
        """A copy in which the given list starts with another entry."""
        recording = copy.copy(self.recording)
        recording.declared = changed(recording.declared, path, [entry.declared, *at(recording.declared, path)])
        recording.live = changed(recording.live, live_path, [entry.live, *at(recording.live, live_path)])
        return Resource(recording)


def sites(spec: Json, declared: Any, live: Any, path: Steps = (), live_path: Steps = ()) -> Iterator[Site]:
    spec = specs.resolved(spec, None if declared is GONE else declared)
    yield Site(spec, path, live_path, declared, live)

    if isinstance(declared, dict) and isinstance(live, dict):
        known = specs.properties(spec)
        for name in sorted(known or declared):
            if name not in declared and name.lower() in map(str.lower, declared):
                continue  # The program has it in another spelling.
            child = known.get(name) or spec.get("additionalProperties", {})
            yield from sites(child, declared.get(name, GONE), live.get(name, GONE), (*path, name), (*live_path, name))
    elif isinstance(declared, list) and isinstance(live, list):
        for index, entry in enumerate(declared):
            if isinstance(entry, dict) and len(found := closest(entry, live)) == 1:
                yield from sites(spec.get("items", {}), entry, live[found[0]], (*path, index), (*live_path, found[0]))


def is_scalar(value: Any) -> bool:
    return isinstance(parsed(value), (str, int, float))


def others(spec: Json, value: Any) -> list[Any]:
    """Other scalars of the same type. Empty if the value is not a scalar."""
    if not is_scalar(value):
        return []
    if isinstance(value, bool) or value in ("true", "false") or "enum" in spec:
        return [change.value for change in scalar_changes(spec, value, ())]
    if isinstance(value, str) and not value.isdigit():
        return [value + suffix for suffix in "hkm"]
    return [type(value)(int(value) + step) for step in (11, 23, 37)]
