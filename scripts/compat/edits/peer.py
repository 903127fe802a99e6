"""Compares the results of the same edits, and the costs of a lifecycle, with those of another provider."""

import json
from collections import Counter, defaultdict

from .documents import differences
from .trials import Trial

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


def report_differences(ours: list[Trial], theirs: list[Trial], verbose: bool) -> None:
    """The peer starts from its own create, whatever the origin of our state."""
    peers = {(trial.record, str(trial.edit)): trial for trial in theirs}
    for origin in sorted({trial.origin for trial in ours}):
        compared = [
            (trial, peers[key]) for trial in ours if trial.origin == origin and (key := (trial.record, str(trial.edit))) in peers
        ]
        examples = defaultdict(list)
        for trial, peer in compared:
            for kind, example in kinds(trial, peer).items():
                examples[kind].append(f"{trial.record}: {trial.edit}: {example}")
        print(
            f"\nState {origin}: {sum(not kinds(trial, peer) for trial, peer in compared)} of {len(compared)} models equal the peer's"
        )
        for kind, found in sorted(examples.items()):
            print(f"{len(found):6}  {kind}", *(found if verbose else []), sep="\n          ")


def report_costs(ours: Counter[str], theirs: Counter[str]) -> bool:
    """Returns whether our state is small enough."""
    print(f"\n{'':22}{'ours':>9}{'peer':>9}")
    for name in sorted(ours):
        print(f"{name:22}{ours[name]:9}{theirs[name]:9}  {ours[name] / max(theirs[name], 1):.3f}")
    return all(ours[name] <= MAX_STATE_RATIO * theirs[name] for name in ours if name.startswith("bytes"))
