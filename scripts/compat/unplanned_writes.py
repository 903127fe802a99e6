"""Changes one value of a recorded resource by hand, and checks that an edit of something else preserves it.

Each trial calls Create, changes the live model, and then calls Check, Diff and Update. The value must stay on its
entry, unless the plan shows its path, or the run stops. A warning is no excuse. unplanned/oracle.py has the rules.

For example, a lifecycle rule's expiration is raised in the console, and the program then adds a tag. The expiration
must stay. The oracle skips a trial in which a second value of the edited list item also changes, if no key identifies
that item with certainty or the list is shared. There is no table of exceptions.

A trial's name, which --only matches, starts with its history, change, depth, edit and path, as in
`created set entry append S3::Bucket LifecycleConfiguration.Rules.ExpirationInDays`.

A provider that always stops would pass, so compare the outcomes before and after a change:

  make drift MODE=unplanned-writes FACTS=DIR SAVE=target/before.jsonl
  make drift MODE=unplanned-writes FACTS=DIR BASELINE=target/before.jsonl

SAVE writes one line of JSON for each trial, with its models, plan, patch and messages. BASELINE lists each changed
outcome, and also fails if a value is no longer kept. This mode takes no PEER, and the default mode of `make drift`
takes neither of these two. To run another binary, pass it to this script.
"""

import argparse
import contextlib
import random
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import engine
import live_models
import wire
from drift import selection, specs
from drift.deployment import NotApplicable
from unplanned import assumed, oracle, results, trials
from unplanned.deployment import TrialDeployment
from unplanned.resource import Resource
from unplanned.scenario import Scenario, build

SAMPLE_TRIALS = 200

Case = tuple[trials.Trial, Scenario]


def recorded_cases(session: Any, facts: Path, seed: int) -> Iterator[Case]:
    recordings = selection.recordings(facts)
    for recording in recordings:
        engine.Driver(session, recording).pin_name()

    for trial in trials.select([Resource(recording) for recording in recordings], seed):
        with contextlib.suppress(NotApplicable):
            yield trial, build(trial, seed)


def run(session: Any, cases: list[Case]) -> Iterator[results.Row]:
    for trial, scenario in cases:
        try:
            edit = TrialDeployment(session, trial, scenario).deploy_edit()
        except NotApplicable:
            pass
        except (wire.Failure, live_models.Inexpressible) as error:
            # An invented value can make the first program invalid.
            print(results.SKIPPED, trial.name, str(error)[:200], sep="\t")
        else:
            outcome = oracle.outcome(trial, scenario, edit)
            yield results.Row(trial, scenario, edit, oracle.rule(trial, scenario), outcome)

        if not session.alive():
            raise SystemExit(f"the provider exited during the trial {trial.name}")


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("provider", type=Path)
    parser.add_argument("facts", type=Path)
    parser.add_argument("--seed", type=int, default=1, help="selects the trials")
    parser.add_argument("--sample", type=int, metavar="N", help=f"only {SAMPLE_TRIALS} of those, which N selects")
    parser.add_argument("--only", default="", metavar="REGEX", help="only trials whose name matches")
    parser.add_argument("--save", type=Path, metavar="FILE", help="write each trial's result, plan and patch to FILE")
    parser.add_argument("--baseline", type=Path, metavar="FILE", help="also require each value that is kept in FILE")
    parser.add_argument("--verbose", action="store_true", help="count the outcomes by history, edit and rule")
    return parser.parse_args()


def main() -> int:
    args = parse_arguments()
    baseline = results.load_outcomes(args.baseline, args.seed) if args.baseline else None
    specs.load(args.facts)

    with engine.start(args.provider) as session:
        cases = list(recorded_cases(session, args.facts, args.seed))
        if args.sample is not None:
            cases = random.Random(args.sample).sample(cases, min(SAMPLE_TRIALS, len(cases)))
        cases = [(trial, it) for trial, it in [*assumed.cases(), *cases] if re.search(args.only, trial.name)]
        rows = list(run(session, cases))

    if args.save:
        results.save(args.save, rows, args.seed)
    if args.verbose:
        results.report_counts(rows)

    is_still_kept = baseline is None or results.report_changes([trial for trial, _ in cases], rows, baseline)
    return 0 if results.report_faults(rows) and is_still_kept else 1


if __name__ == "__main__":
    sys.exit(main())
