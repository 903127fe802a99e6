"""Builds the two programs and the two live models of a trial."""

import random
from typing import NamedTuple

from drift import specs
from drift.deployment import NotApplicable
from edits.documents import Json, Steps, starts_with

from .paths import at, changed, entry_of, with_index
from .resource import Entry, Resource, Site, others
from .trials import LIST_EDITS, History, Trial

# By type, for the tags or the description of a program that has nothing else to edit.
FIRST_VALUES: Json = {"array": [{"Key": "team", "Value": "a"}], "string": "edited"}


class Scenario(NamedTuple):
    old: Json  # The program before the edit.
    new: Json
    created: Json  # The model after the create.
    before: Json  # The model after the change by hand, and before the update.
    old_path: Steps  # The changed value in `old`, `new` and `before`.
    new_path: Steps
    live_path: Steps
    edited: Steps = ()  # The scalar that the edit changes, if any.
    extra: Steps = ()  # The second value of the histories `write-only` and `drifted`.


def build(trial: Trial, seed: int) -> Scenario:
    """Raises `NotApplicable` if the recording has nothing to make the edit with."""
    rng = random.Random(f"{seed} {trial.label}")
    resource, path, live_path = trial.resource, trial.site.path, trial.site.live_path
    entry, live_entry = entry_of(path), entry_of(live_path)
    twin = resource.twin(entry, live_entry) if trial.edit in LIST_EDITS else None
    edits = trial.edit.split("+")

    # These edits need a second entry.
    if edits[0] in ("remove", "neighbor", "reorder") and len(at(resource.recording.declared, entry[:-1])) == 1:
        if not twin:
            raise NotApplicable
        resource = resource.with_first_entry(entry[:-1], live_entry[:-1], twin)
        path, live_path = with_index(path, 1), with_index(live_path, int(live_entry[-1]) + 1)

    program, live = resource.recording.declared, resource.recording.live
    scenario = Scenario(program, program, live, changed(live, live_path, trial.value), path, path, live_path)
    scenario = add_history(scenario, trial, resource, rng)

    # The scalar comes first, because its path refers to the old positions.
    for edit in reversed(edits):
        if edit in ("other", "sibling", "neighbor"):
            scenario = edit_value(scenario, choose(editable(resource, path, edit), rng))
        else:
            scenario = edit_list(scenario, edit, twin)
    return scenario


def add_history(scenario: Scenario, trial: Trial, resource: Resource, rng: random.Random) -> Scenario:
    if trial.history == History.WRITE_ONLY:
        site = choose(resource.unset_write_only(scenario.old_path), rng)
        program = changed(scenario.old, site.path, specs.example(site.spec))
        return scenario._replace(old=program, new=program, extra=site.path)

    if trial.history == History.DRIFTED:
        site = choose(editable(resource, scenario.old_path, "sibling"), rng)
        before = changed(scenario.before, site.live_path, others(site.spec, site.live)[0])
        return scenario._replace(before=before, extra=site.path)

    if trial.history == History.UNCONFIRMED:
        third = others(trial.site.spec, trial.site.live)[1]
        return scenario._replace(created=changed(scenario.created, scenario.live_path, third))
    return scenario


def editable(resource: Resource, path: Steps, edit: str) -> list[Site]:
    """The values that an edit of this kind can change, after a change by hand at the path."""
    entry = entry_of(path)
    if edit == "sibling":
        siblings = [site for site in resource.scalars if site.path[:-1] == path[:-1] and site.path != path]
        return [site for site in siblings if not (entry and site.is_identifier)]

    if edit == "neighbor":
        in_list = [site for site in resource.scalars if starts_with(site.path, entry[:-1])]
        return [site for site in in_list if not starts_with(site.path, entry)]

    elsewhere = [site for site in resource.scalars if site.path[0] != path[0]]
    unset = [site for site in resource.readable if not site.is_declared and site.path != path]
    return elsewhere or [site for site in unset if site.path in (("Tags",), ("Description",))]


def choose(sites: list[Site], rng: random.Random) -> Site:
    if not sites:
        raise NotApplicable
    return rng.choice(sites)


def edit_value(scenario: Scenario, site: Site) -> Scenario:
    if site.is_declared:
        value = others(site.spec, site.declared)[0]
    else:
        value = FIRST_VALUES.get(site.spec.get("type", ""), {"team": "a"})
    return scenario._replace(new=changed(scenario.new, site.path, value), edited=site.path)


def edit_list(scenario: Scenario, edit: str, twin: Entry | None) -> Scenario:
    entry = entry_of(scenario.old_path)
    entries, index = list(at(scenario.new, entry[:-1])), int(entry[-1])
    own = entries[index]

    if edit == "remove":
        del entries[index - 1]
    elif edit == "reorder":
        entries.append(entries.pop(0))
    elif twin:
        entries.insert(index if edit == "insert" else len(entries), twin.declared)
    else:
        raise NotApplicable

    new = changed(scenario.new, entry[:-1], entries)
    return scenario._replace(new=new, new_path=with_index(scenario.old_path, entries.index(own)))
