"""Selects trials so that every kind of change occurs in every history, at many different places."""

import gzip
import json
import random
import re
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import live_models

from . import assumed
from .changes import changes
from .oracle import History, Trial

PLACES_PER_GROUP = 25
# Elsewhere, another case or an ARN may mean the same.
FREE_TEXT = re.compile(r"(Description|Comment|\bTags\.\w+|Variables\.\w+|Parameter Value)$")


class Group(NamedTuple):
    kind: str
    is_near_allowance: bool
    is_create_only: bool

    def size(self, history: History) -> int:
        size = PLACES_PER_GROUP if history in (History.CREATED, History.PROGRAM) else PLACES_PER_GROUP // 5
        return size // 10 if self.is_create_only else size


def select(facts: Path, seed: int) -> list[Trial]:
    groups: dict[Group, dict[str, list[Trial]]] = defaultdict(lambda: defaultdict(list))
    for trial in candidates(facts):
        groups[Group(trial.change.kind, is_near_allowance(trial), trial.is_create_only)][trial.place].append(trial)

    chosen, rng = list(assumed.trials()), random.Random(seed)
    for group, by_place in groups.items():
        for history in History:
            places = rng.sample(list(by_place.values()), min(group.size(history), len(by_place)))
            chosen += [rng.choice(trials)._replace(history=history) for trials in places]
    return [trial for trial in chosen if is_possible(trial)]


def recordings(facts: Path) -> list[Any]:
    """The recorded resources, without the changes by hand that some were recorded with."""
    with gzip.open(facts / "reference/live-models.jsonl.gz") as lines:
        found = [live_models.Recording(json.loads(line)) for line in lines]

    for recording in found:
        recording.live, recording.drift = recording.live | recording.before_drift, []
    return found


def candidates(facts: Path) -> Iterator[Trial]:
    for recording in recordings(facts):
        unchangeable = recording.facts["primaryIdentifier"] + recording.facts.get("readOnly", [])
        excluded = recording.write_only + [live_models.steps(path) for path in unchangeable]
        for change in changes(recording.facts, recording.declared, recording.live):
            trial = Trial(recording, History.CREATED, change)
            if change.kind in ("case", "name-arn") and not FREE_TEXT.search(trial.place):
                continue
            if not live_models.below(change.path, excluded) and change.apply(recording.live) != recording.live:
                yield trial


def is_near_allowance(trial: Trial) -> bool:
    """Whether AWS rewrote the property, or it has an empty object or a wildcard. Comparisons are lenient there."""
    top = trial.change.path[0]
    return (trial.is_rewritten and top != "Tags") or bool(re.search(r"\{\}|\*'", str(trial.recording.declared[top])))


def is_possible(trial: Trial) -> bool:
    """An edit of the program needs an updatable property that AWS returned as written."""
    if trial.history != History.PROGRAM:
        return True
    return not (trial.is_create_only or trial.change.keeps_meaning or trial.is_rewritten)
