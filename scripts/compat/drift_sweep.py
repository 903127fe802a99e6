"""Changes recorded resources by hand, and checks that `up --refresh` shows and repairs each change.

Each trial changes the live model at one path that the program declares, then calls Read, Diff, Check, Diff and Update.
drift/oracle.py has the right outcomes. provider/compat/drift.tsv lists the repairs that are known to fail. Any other
fault fails the check, and so does an entry whose trial ran without that fault.

The oracle counts three kinds of change without judging them: an added property, a minor engine version, and the order
of a list that is not known to be ordered. The removal of a `false`, a zero or a default may go unseen.

drift.tsv can list only a failed repair, never an unseen change or a dropped edit. It lists every failure of the default
seed. --sample takes a part of the same trials, so a commit fails only for its own faults. Run other seeds to find new
ones. To repeat a failure, pass its history, kind of change, type and path to --only, as in
`created swap WAFv2::WebACL DefaultAction`.
"""

import argparse
import contextlib
import json
import random
import re
import sys
from collections import Counter, defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import engine
from drift import assumed, selection, specs
from drift.changes import GONE
from drift.deployment import Deployment, Result
from drift.oracle import FAILED_REPAIRS, History, Outcome, Trial

EXCEPTIONS = Path(__file__).resolve().parents[2] / "provider/compat/drift.tsv"
SAMPLE_RECORDINGS = 100


class TrialId(NamedTuple):
    recording: str
    history: str
    kind: str
    path: str

    @staticmethod
    def of(trial: Trial) -> TrialId:
        return TrialId(trial.recording.name, trial.history, trial.change.kind, "/".join(map(str, trial.change.path)))


class Row(NamedTuple):
    trial: Trial
    result: Result
    peer: Result | None

    @property
    def is_fault(self) -> bool:
        accepted = self.trial.accepted()
        return bool(accepted) and self.result.outcome not in accepted


def parse_exceptions(table: str) -> dict[TrialId, Outcome]:
    listed = {}
    for line in table.splitlines():
        if line.startswith("#"):
            continue
        recording, history, kind, path, outcome, _reason = line.split("\t")
        if outcome not in FAILED_REPAIRS or history == History.PROGRAM:
            raise SystemExit(f"{EXCEPTIONS.name}: only the repair of a change by hand can be an exception: {line}")
        listed[TrialId(recording, history, kind, path)] = Outcome(outcome)
    return listed


def sample(trials: list[Trial], seed: int) -> list[Trial]:
    """The assumed trials and those of some recordings, whose trials share their deployments."""
    names = sorted({trial.recording.name for trial in trials})
    chosen = {assumed.NAME, *random.Random(seed).sample(names, min(SAMPLE_RECORDINGS, len(names)))}
    return [trial for trial in trials if trial.recording.name in chosen]


def run(trials: list[Trial], provider: Path, peer_folder: Path | None) -> Iterator[Row]:
    by_recording: dict[Any, list[Trial]] = defaultdict(list)
    for trial in trials:
        by_recording[trial.recording].append(trial)

    with contextlib.ExitStack() as stack:
        session = stack.enter_context(engine.start(provider))
        peer_session = stack.enter_context(engine.start(peer_folder / engine.PLUGIN)) if peer_folder else None
        for recording, group in by_recording.items():
            peer = Deployment(peer_session, recording) if peer_session else None
            ours = Deployment(session, recording, peer)
            ours.pin_name()
            for trial in group:
                if result := ours.run(trial):
                    yield Row(trial, result, peer.run(trial) if peer else None)


def report_counts(rows: list[Row]) -> None:
    def summary(results: Iterator[Result | None]) -> str:
        counts = Counter(result.outcome for result in results if result)
        return "; ".join(f"{count} {outcome}" for outcome, count in counts.most_common())

    groups: dict[str, list[Row]] = defaultdict(list)
    for row in rows:
        groups[f"kind {row.trial.change.kind}"].append(row)
        groups[f"history {row.trial.history}"].append(row)
    for name, group in sorted(groups.items()):
        print(f"{name:22}{summary(row.result for row in group)}")
        if theirs := summary(row.peer for row in group):
            print(f"{'  peer':22}{theirs}")


def report_faults(rows: list[Row], listed: dict[TrialId, Outcome]) -> bool:
    """Returns whether the faults are exactly those that are listed for the trials that ran."""
    faults = [row for row in rows if row.is_fault]
    unlisted = [row for row in faults if listed.get(TrialId.of(row.trial)) != row.result.outcome]
    for trial, result, peer in unlisted:
        value = "removed" if trial.change.value is GONE else json.dumps(trial.change.value)[:200]
        notes = (trial.place, value, result.error[:300], f"peer: {peer.outcome}" if peer else "")
        print("not listed", *TrialId.of(trial), result.outcome, "; ".join(filter(None, notes)), sep="\t")

    stale = listed.keys() & {TrialId.of(row.trial) for row in rows if not row.is_fault}
    for trial_id in sorted(stale):
        print("no longer found", *trial_id, sep="\t")

    judged = sum(bool(row.trial.accepted()) for row in rows)
    print(
        f"{judged - len(faults)} of {judged} trials pass, with {len(faults) - len(unlisted)} listed exceptions and "
        f"{len(unlisted)} other faults; {len(rows) - judged} more have no single right outcome"
    )
    return judged > 0 and not unlisted and not stale


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("provider", type=Path)
    parser.add_argument("facts", type=Path)
    parser.add_argument("--seed", type=int, default=1, help="selects the trials; the exceptions are complete for 1")
    parser.add_argument("--sample", type=int, metavar="N", help=f"only {SAMPLE_RECORDINGS} recordings, which N selects")
    parser.add_argument(
        "--only", default="", metavar="REGEX", help="only trials whose `HISTORY KIND TYPE PATH` matches"
    )
    parser.add_argument("--peer", type=Path, metavar="DIR", help="also run the Go provider in DIR, without judging it")
    parser.add_argument("--verbose", action="store_true", help="count the outcomes by history and kind")
    args = parser.parse_args()

    listed = parse_exceptions(EXCEPTIONS.read_text())
    specs.load(args.facts)
    trials = selection.select(args.facts, args.seed)
    trials = [trial for trial in trials if re.search(args.only, f"{trial.history} {trial.change.kind} {trial.place}")]
    if args.sample is not None:
        trials = sample(trials, args.sample)

    rows = list(run(trials, args.provider, args.peer))
    if args.verbose or args.peer:
        report_counts(rows)
    return 0 if report_faults(rows, listed) else 1


if __name__ == "__main__":
    sys.exit(main())
