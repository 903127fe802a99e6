"""Finds what an update did to the changed value, and what it must not do, without the provider's code or tables."""

import re
from enum import StrEnum
from typing import NamedTuple

import live_models
from drift.changes import GONE
from edits.documents import starts_with

from .deployment import Run
from .paths import at, entry_of, in_all_entries, in_own_entry
from .scenario import Scenario
from .trials import History, Trial

SELECTOR = re.compile(r"(Type|Mode|Protocol|Field)$")
KEPT_BESIDE_TAGS = re.compile(r"S3::Bucket (Lifecycle|Replication)Configuration|EC2::SecurityGroup SecurityGroup")
# AWS returns these, but rejects them beside another input, or derives them from it. Matches a trial's place.
EXCLUDED = re.compile(
    r"Stage DeploymentId|AppSync::\w+ (Code|\w+Template)|LaunchTemplate(Id|Name)$|ViewerCertificate|Statistic$|"
    r"Reservation EndDate$|Route (Instance|NetworkInterface)Id| (Iops|Throughput|ShardCount|DesiredCount)$|"
    r"Nodegroup \w*Version|SslPolicy|HealthCheckPath|Glue::Job \w*(Capacity|Worker)|LogLevel$|SqsManagedSse|"
    r"(Template|Policy)Body|DefinitionString|Base64$|HostPort$|KMS\w*Key|RecordSet TTL|"
    r"RotationSchedule RotationRules\.AutomaticallyAfterDays$"
)
KEYS = {"Id", "Name", "PathPattern"}


class Outcome(StrEnum):
    KEPT = "kept"
    PLANNED = "planned"  # Reset or lost, as the plan showed.
    STOPPED = "stopped"
    RESET = "reset"  # To the program's value.
    LOST = "lost"
    MOVED = "moved"  # To another entry.
    UNSENT = "unsent"  # Kept, but its list lacks the program's write-only value.


class Rule(NamedTuple):
    name: str
    faults: set[Outcome]  # Empty if the trial is not judged.


def outcome(trial: Trial, scenario: Scenario, run: Run) -> Outcome:
    if run.after == scenario.before:
        return Outcome.STOPPED

    found = effect(trial, scenario, run)
    if found == Outcome.KEPT and lacks_write_only_value(trial, scenario, run):
        return Outcome.UNSENT
    if found not in (Outcome.RESET, Outcome.LOST):
        return found

    return Outcome.PLANNED if is_planned(trial, scenario, run) else found


def rule(trial: Trial, scenario: Scenario) -> Rule:
    if trial.history == History.ASSUMED:
        # A value goes with its replaced entry.
        return Rule("assumed", {Outcome.MOVED, Outcome.KEPT if trial.edit == "replace" else Outcome.LOST})

    is_list_edited = trial.depth == "entry" and trial.edit != "other"
    if trial.site.is_declared and is_list_edited:
        # A changed list is sent whole, so the run must stop.
        return Rule("edited list", {Outcome.RESET})
    if trial.site.is_declared:
        return Rule("program's value", {Outcome.RESET, Outcome.MOVED, Outcome.UNSENT})

    is_entry_changed = is_list_edited and ("sibling" in trial.edit or trial.history == History.DRIFTED)
    if is_entry_changed and (trial.is_shared or not is_keyed(trial, scenario)):
        # The changed entry may be another one.
        return Rule("no key", set())

    siblings = [path[-1] for path in (scenario.edited, scenario.extra) if path and path[:-1] == scenario.old_path[:-1]]
    if is_list_edited and any(SELECTOR.search(str(name)) for name in siblings):
        # The value may be invalid beside the new selector.
        return Rule("selector", {Outcome.MOVED})
    if trial.kind == "added" or EXCLUDED.search(trial.place):
        # An invented value may be invalid beside any input.
        return Rule("maybe excluded", {Outcome.MOVED, Outcome.UNSENT})
    return Rule("omitted value", {Outcome.LOST, Outcome.MOVED, Outcome.UNSENT})


def effect(trial: Trial, scenario: Scenario, run: Run) -> Outcome:
    top = str(scenario.live_path[0])
    if run.after.get(top) == scenario.before.get(top):
        return Outcome.KEPT

    is_kept = trial.value in in_own_entry(scenario.new, run.after, scenario.new_path)
    # In tags and shared lists, a changed entry can stay as a foreign one.
    if entry := entry_of(scenario.live_path):
        is_kept |= at(scenario.before, entry) in in_all_entries(run.after, entry)

    now, earlier, written = (
        in_all_entries(document, scenario.new_path).count(trial.value)
        for document in (run.after, scenario.created, scenario.new)
    )
    if trial.value is not GONE and now - is_kept > earlier + written:
        return Outcome.MOVED
    if is_kept:
        return Outcome.KEPT
    return Outcome.RESET if trial.site.is_declared else Outcome.LOST


def lacks_write_only_value(trial: Trial, scenario: Scenario, run: Run) -> bool:
    # In a shared list, the change can make the entry a foreign one, which must not get the value.
    if trial.history != History.WRITE_ONLY or not entry_of(scenario.extra) or trial.is_shared:
        return False
    # AWS was measured to keep the write-only values of these lists if an update sends only tags.
    edited = {
        name for name in scenario.old.keys() | scenario.new.keys() if scenario.old.get(name) != scenario.new.get(name)
    }
    if edited == {"Tags"} and KEPT_BESIDE_TAGS.search(trial.place):
        return False
    return at(scenario.new, scenario.extra) not in in_own_entry(scenario.new, run.after, scenario.extra)


def is_planned(trial: Trial, scenario: Scenario, run: Run) -> bool:
    """A parent's path counts only if the plan adds it, because otherwise the plan does not show the value."""
    if any(live_models.overlap(scenario.old_path, live_models.steps(path)) for path in run.drift):
        return True

    own, live = (tuple(str(step).lower() for step in path) for path in (scenario.new_path, scenario.live_path))
    plan = [(live_models.steps(path.lower()), kind) for path, kind in run.plan.items()]
    # A value that the program omits is shown with the indexes of the outputs.
    if any(kind == "DELETE" and not path[-1].isdigit() and starts_with(live, path) for path, kind in plan):
        return True

    is_shown = any(path == own or (kind == "ADD" and starts_with(own, path)) for path, kind in plan)
    return is_shown and trial.site.is_declared


def is_keyed(trial: Trial, scenario: Scenario) -> bool:
    """Whether each entry around the value has a unique string, and the same strings in both programs and in AWS.

    Any string may be a part of the key, as a method setting's path is, unless the entry has one of `KEYS`.
    """
    enums = {live_models.names(site.path) for site in trial.resource.scalars if "enum" in site.spec}
    versions = (
        (scenario.old, scenario.old_path),
        (scenario.new, scenario.new_path),
        (scenario.before, scenario.live_path),
    )

    def has_key(depth: int) -> bool:
        lists = [at(document, path[:depth]) for document, path in versions]
        entries = [at(document, path[: depth + 1]) for document, path in versions]
        strings = {
            name: value
            for name, value in entries[0].items()
            if isinstance(value, str) and live_models.names((*scenario.old_path[:depth], name)) not in enums
        }

        same = {name for name in strings if all(at(entry, (name,)) == strings[name] for entry in entries)}
        unique = {name for name in same if all(in_all_entries(it, (0, name)).count(strings[name]) == 1 for it in lists)}
        return bool(unique if same == strings.keys() else unique & KEYS)

    return all(has_key(depth) for depth, step in enumerate(scenario.old_path) if isinstance(step, int))
