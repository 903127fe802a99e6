"""Runs one sweep and records it. Its verdicts are ignored, but an exception fails the process.

This is a program because `Capture` changes wire.py for its whole process.
"""

import argparse
import gzip
import json
import random
import re
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

import drift_sweep
import engine
import real_edits
import replay
import unplanned_writes
import wire
from drift.deployment import Deployment
from unplanned.deployment import TrialDeployment

from . import calls, lists
from .capture import Capture, before

# A subject is a record's id without its last part, such as `check/aws-native:s3:Bucket`.
SAMPLE_SUBJECTS = 300
SAMPLE_LIST_TRIALS = 100


class Selection(NamedTuple):
    facts: Path
    sample: int | None
    only: str

    def arguments(self) -> list[str]:
        sample = [] if self.sample is None else [f"--sample={self.sample}"]
        return [str(self.facts), f"--only={self.only}", *sample]


def run_replay(capture: Capture, provider: Path, selection: Selection) -> None:
    capture.name_cases(replay.record.Runner, "send", lambda _, record: str(record["id"]))
    before(replay.record.Provider, "close", lambda process: capture.note_exit(process.err))

    only = selection.only
    if selection.sample is not None:
        with gzip.open(selection.facts / "reference/recorded.jsonl.gz") as lines:
            ids = [json.loads(line).get("id", "") for line in lines]
        subjects = sorted({it.rpartition("/")[0] for it in ids if it and re.search(only, it)})
        chosen = random.Random(selection.sample).sample(subjects, min(SAMPLE_SUBJECTS, len(subjects)))
        only = f"^(?=(?:{'|'.join(map(re.escape, chosen))})/).*?(?:{only})"
    for _ in replay.answers(provider, selection.facts, replay.GROUPS, only):
        pass


def run_real_edits(capture: Capture, provider: Path, selection: Selection) -> None:
    capture.name_cases(real_edits.Trial, "run", lambda trial: f"{trial.pair['type']} {trial.pair['id']}")
    run_main(real_edits.main, provider, selection)


def run_drift(capture: Capture, provider: Path, selection: Selection) -> None:
    def name(_: Deployment, trial: Any) -> str:
        recording, history, kind, path = drift_sweep.TrialId.of(trial)
        return f"{history} {kind} {trial.place} ({recording} {path})"

    capture.name_cases(Deployment, "run", name)
    capture.name_cases(engine.Driver, "pin_name", setup_name)
    run_main(drift_sweep.main, provider, selection)


def run_unplanned_writes(capture: Capture, provider: Path, selection: Selection) -> None:
    # A deployment does not keep its trial, and each runs before the next is created.
    names: list[str] = []
    before(TrialDeployment, "__init__", lambda _self, _session, trial, _scenario: names.append(trial.name))
    capture.name_cases(TrialDeployment, "deploy_edit", lambda _: names.pop())
    capture.name_cases(engine.Driver, "pin_name", setup_name)
    run_main(unplanned_writes.main, provider, selection)


def run_lists(capture: Capture, provider: Path, selection: Selection) -> None:
    capture.name_cases(lists.Trial, "run", lambda trial, _: str(trial.name))
    trials = [trial for trial in lists.trials(selection.facts) if re.search(selection.only, trial.name)]
    if selection.sample is not None:
        trials = random.Random(selection.sample).sample(trials, min(SAMPLE_LIST_TRIALS, len(trials)))
    with engine.start(provider) as session:
        for trial in trials:
            trial.run(session)


def run_schema(capture: Capture, provider: Path, _selection: Selection) -> None:
    """No sweep requests the package schema, which has the descriptions."""
    with engine.start(provider) as session:
        capture.case = "package"
        session.rpc("GetSchema", wire.P.GetSchemaRequest(), 120)


def setup_name(driver: engine.Driver) -> str:
    return f"{calls.SETUP} {driver.recording.name}"


def run_main(main: Callable[[], int], provider: Path, selection: Selection) -> None:
    sys.argv[1:] = [str(provider), *selection.arguments()]
    main()


SWEEPS = {
    "replay": run_replay,
    "real-edits": run_real_edits,
    "drift": run_drift,
    "unplanned-writes": run_unplanned_writes,
    "lists": run_lists,
    "schema": run_schema,
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("sweep", choices=SWEEPS)
    parser.add_argument("out", type=Path)
    parser.add_argument("provider", type=Path)
    parser.add_argument("facts", type=Path)
    parser.add_argument("--sample", type=int)
    parser.add_argument("--only", default="")
    args = parser.parse_args()

    with calls.writer(args.out) as write:
        capture = Capture(args.provider, write)
        capture.install()
        SWEEPS[args.sweep](capture, args.provider, Selection(args.facts, args.sample, args.only))
        write(capture.context)


if __name__ == "__main__":
    main()
