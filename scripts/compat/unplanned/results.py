"""Reports the results of trials, stores them as JSON lines, and compares them with those of another provider."""

import json
from collections import Counter, defaultdict
from pathlib import Path
from typing import NamedTuple

from drift.changes import GONE

from .deployment import Run
from .oracle import Outcome, Rule
from .scenario import Scenario
from .trials import Trial

SKIPPED = "skipped"


class Row(NamedTuple):
    trial: Trial
    scenario: Scenario
    run: Run
    rule: Rule
    outcome: Outcome

    @property
    def is_fault(self) -> bool:
        return self.outcome in self.rule.faults


def save(file: Path, rows: list[Row], seed: int) -> None:
    with file.open("w") as lines:
        for row in rows:
            trial, scenario, run, rule, outcome = row
            documents = {"old": scenario.old, "new": scenario.new, "before": scenario.before, "after": run.after}
            record = {
                "trial": trial.name,
                "seed": seed,
                "rule": rule.name,
                "outcome": outcome,
                "pass": not row.is_fault if rule.faults else None,
                "path": scenario.live_path,
                "value": None if trial.value is GONE else trial.value,
                "edited": scenario.edited,
                "extra": scenario.extra,
                **{name: document.get(str(scenario.live_path[0])) for name, document in documents.items()},
                "plan": run.plan,
                "patch": run.patch,
                "error": run.error,
                "warnings": run.warnings,
            }
            print(json.dumps(record), file=lines)


def load_outcomes(file: Path, seed: int) -> dict[str, str]:
    records = [json.loads(line) for line in file.read_text().splitlines()]
    if {record["seed"] for record in records} != {seed}:
        raise SystemExit(f"{file} does not have the results of seed {seed}")
    return {record["trial"]: record["outcome"] for record in records}


def report_counts(rows: list[Row]) -> None:
    groups: dict[str, Counter[Outcome]] = defaultdict(Counter)
    for row in rows:
        for name in (f"history {row.trial.history}", f"edit {row.trial.edit}", f"rule {row.rule.name}"):
            groups[name][row.outcome] += 1

    for name, counts in sorted(groups.items()):
        print(f"{name:22}{'; '.join(f'{count} {outcome}' for outcome, count in counts.most_common())}")


def report_changes(selected: list[Trial], rows: list[Row], baseline: dict[str, str]) -> bool:
    """Returns whether every selected trial that kept its value in the baseline still does."""
    outcomes = {row.trial.name: row.outcome for row in rows}
    changes: Counter[tuple[str, str]] = Counter()
    for trial in selected:
        old, new = baseline.get(trial.name, SKIPPED), outcomes.get(trial.name, SKIPPED)
        if old != new:
            changes[old, new] += 1
            print("changed", f"{old} -> {new}", trial.name, sep="\t")

    for (old, new), count in changes.most_common():
        print(f"{count} {old} -> {new}")

    no_longer_kept = sum(count for (old, _), count in changes.items() if old == Outcome.KEPT)
    print(f"{changes.total()} outcomes differ from the baseline; {no_longer_kept} values are no longer kept")
    return not no_longer_kept


def report_faults(rows: list[Row]) -> bool:
    """Returns whether some trials were judged, and all of them pass."""
    faults = [row for row in rows if row.is_fault]
    for row in faults:
        print("fault", row.outcome, row.trial.name, f"rule: {row.rule.name}", sep="\t")

    judged = sum(bool(row.rule.faults) for row in rows)
    print(f"{judged - len(faults)} of {judged} trials pass; {len(rows) - judged} more have no single right outcome")
    return judged > 0 and not faults
