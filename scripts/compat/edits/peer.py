"""Compares the results of the same edits, and the costs of a lifecycle, with those of another provider."""

import json
from collections import Counter, defaultdict
from collections.abc import Iterator

from .documents import Steps, differences, pointer
from .oracle import Update
from .resource import GO_STATE, IMPORTED
from .results import RECORDED, Trial
from .schema import Schema
from .unconfirmed import IGNORED, RESPELLED, exemption, lacking

MAX_STATE_RATIO = 1.15


def kinds(ours: Trial, theirs: Trial) -> dict[str, str]:
    """The kinds of difference between two results, each with an example: the findings that only one of them has."""
    if theirs.outcome.error:
        return {"peer: fails": theirs.outcome.error[:200]}
    if ours.outcome.model == theirs.outcome.model:
        return {}
    found = {}
    for side, one, other in (("ours", ours, theirs), ("peer", theirs, ours)):
        others = other.findings
        for finding in one.findings:
            if finding not in others:
                found[f"{side}: {finding.kind}"] = f"{finding.path} {json.dumps(finding.value)[:200]}"
    is_reordered = not any(differences(ours.outcome.model, theirs.outcome.model, None))
    return found or {"the order of a list" if is_reordered else "unclassified": ""}


def paired(ours: list[Trial], theirs: list[Trial]) -> list[tuple[Trial, Trial]]:
    """The peer starts from its own create, whatever the origin of our state."""
    peers = {(trial.record, trial.scenario, str(trial.edit)): trial for trial in theirs}
    return [(trial, peers[key]) for trial in ours if (key := (trial.record, trial.scenario, str(trial.edit))) in peers]


def report_differences(ours: list[Trial], theirs: list[Trial], verbose: bool) -> None:
    for origin in sorted({trial.origin for trial in ours if trial.scenario == RECORDED}):
        compared = paired([trial for trial in ours if (trial.scenario, trial.origin) == (RECORDED, origin)], theirs)
        examples = defaultdict(list)
        for trial, peer in compared:
            for kind, example in kinds(trial, peer).items():
                examples[kind].append(f"{trial.record}: {trial.edit}: {example}")
        print(
            f"\nState {origin}: {sum(not kinds(trial, peer) for trial, peer in compared)} of {len(compared)} models equal the peer's"
        )
        for kind, found in sorted(examples.items()):
            print(f"{len(found):6}  {kind}", *(found if verbose else []), sep="\n          ")


def lacking_values(schema: Schema, ours: Trial, theirs: Trial) -> Iterator[tuple[Steps, str | None]]:
    """The values of the program that only the peer's model has, each with the rule that explains it."""
    if theirs.outcome.error or ours.outcome.model == theirs.outcome.model:
        return
    update = Update(schema, ours.program, ours.edit, ours.live, ours.first_read)
    in_ours, in_theirs, in_read = (
        dict(lacking(schema, update.new, model))
        for model in (ours.outcome.model, theirs.outcome.model, update.reference)
    )
    for path in in_ours.keys() - in_theirs.keys():
        if ours.outcome.patch is None and "--refresh" in ours.outcome.error:
            yield path, "the update stops at an entry that it would remove unseen"
        elif path not in in_read:
            yield path, None
        elif in_read[path] == RESPELLED:
            yield path, "AWS's spelling of an unchanged value stays"
        elif rule := exemption(schema, path, in_ours[path]):
            yield path, f"an unchanged value is not resent: {rule}"
        elif path not in update.unconfirmed:
            yield path, "drift stays until a refresh"
        elif in_read[path] == IGNORED and ours.origin in (GO_STATE, IMPORTED):
            yield path, "without a record of the last write, another value counts as drift"
        else:
            yield path, None


def report_lacking_values(ours: list[Trial], theirs: list[Trial], schemas: dict[str, Schema], verbose: bool) -> bool:
    """Returns whether a rule explains every value of the program that the peer's model has and ours lacks."""
    compared = paired(ours, theirs)
    examples: dict[str | None, list[str]] = defaultdict(list)
    for trial, peer in compared:
        paths = defaultdict(set)
        for path, rule in lacking_values(schemas[trial.record], trial, peer):
            paths[rule].add(pointer(path))
        for rule, found in paths.items():
            examples[rule].append(
                f"{trial.record}: {trial.edit}, on state {trial.origin}, {trial.scenario}: {' '.join(sorted(found))}"
            )
    unexplained = examples.pop(None, [])
    print(f"\nOf {len(compared)} edits, those in which only the peer's model has a value of the program:")
    for rule, found_by_rule in sorted(examples.items()):
        print(f"{len(found_by_rule):6}  {rule}", *(found_by_rule if verbose else []), sep="\n          ")
    print(f"{len(unexplained):6}  without a rule", *unexplained, sep="\n          ")
    return not unexplained


def report_costs(ours: Counter[str], theirs: Counter[str]) -> bool:
    """Returns whether our state is small enough."""
    print(f"\n{'':22}{'ours':>9}{'peer':>9}")
    for name in sorted(ours):
        print(f"{name:22}{ours[name]:9}{theirs[name]:9}  {ours[name] / max(theirs[name], 1):.3f}")
    return all(ours[name] <= MAX_STATE_RATIO * theirs[name] for name in ours if name.startswith("bytes"))
