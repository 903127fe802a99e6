"""Edits every recorded resource of an updatable type, and judges the model that the handler would get.

The model must be valid, have the program's values, and lose only what the rules of an update allow; see edits/oracle.py.
Further scenarios alter the reads, add tags and list entries in AWS, edit under `ignoreChanges`, and change create-only
values before a refresh.
provider/compat/updated-models.tsv lists the exceptions. Any other fault fails the check, and so does an unused entry.

Any change to a model other than the program's values needs a rule of the merge
(docs/decisions/0004-patches-use-the-live-model.md) or a row in cf-schemas/semantics/.

With --peer, edits/peer.py also compares the two providers. The check then fails if our state is more than 15% larger,
or if the Go provider sends a value of the program that ours omits without a rule.
"""

import argparse
import contextlib
import functools
import gzip
import json
import re
import sys
from collections import Counter, defaultdict
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from itertools import chain
from pathlib import Path

import live_models
import wire
from edits import create_only, peer
from edits.documents import Json
from edits.programs import REMOVE_OBJECT
from edits.resource import CREATED, Resource
from edits.results import RECORDED, Trial
from edits.schema import Schema
from edits.trials import costs, trials

ROOT = Path(__file__).resolve().parents[2]
EXCEPTIONS = ROOT / "provider/compat/updated-models.tsv"

WORKERS = 2
# The metadata in FACTS takes this table's local key schema for an object, so a Go provider built with it rejects the program.
PEER_REJECTS = "DynamoDB.Table.Classic397C6F85"


def load(facts: Path, only: str) -> list[tuple[Json, Schema]]:
    live_models.load_facts(facts)
    with gzip.open(facts / "reference/live-models.jsonl.gz") as lines:
        rows = [row for row in map(json.loads, lines) if re.search(only, row["id"])]
    types = {row["type"] for row in rows}
    documents = (json.loads(file.read_text()) for file in (ROOT / "cf-schemas/download/resources").glob("*.json"))
    schemas = {document["typeName"]: Schema(document) for document in documents if document["typeName"] in types}
    return [(row, schemas[row["type"]]) for row in rows]


def run[Result](task: Callable[[Resource, Schema], Result], binary: Path, facts: Path, only: str) -> list[Result]:
    """Runs a task on every recording, with one provider process per worker."""
    with ProcessPoolExecutor(WORKERS) as pool:
        shares = pool.map(functools.partial(run_share, task, binary, facts, only), range(WORKERS))
        return [result for share in shares for result in share]


def run_share[Result](
    task: Callable[[Resource, Schema], Result], binary: Path, facts: Path, only: str, worker: int
) -> list[Result]:
    recordings, results = load(facts, only)[worker::WORKERS], []
    # The printed setting lets an edit reach the patch that removes a value which AWS keeps.
    config = {"ignoreRules": '["kept-value"]'}
    with contextlib.closing(wire.Session(str(binary.resolve()), wire.Cloud(), wire.Engine(), config)) as session:
        for done, (row, schema) in enumerate(recordings):
            if worker == 0 and sys.stderr.isatty():
                print(f"{100 * done // len(recordings)}%", end="\r", file=sys.stderr)
            results.append(task(Resource(session, row), schema))
    return results


def all_trials(resource: Resource, schema: Schema) -> list[Trial]:
    return [*trials(resource, schema), *create_only.trials(resource, schema)]


def report_counts(results: list[Trial], verbose: bool) -> None:
    groups: dict[tuple[str, str], list[Trial]] = defaultdict(list)
    for trial in results:
        groups[trial.scenario, trial.origin].append(trial)
    for (scenario, origin), group in sorted(groups.items(), key=lambda item: (item[0][0] != RECORDED, item[0])):
        if scenario == RECORDED:
            report_remainders(group)
        else:
            faulty = sum(not all(finding.is_allowed for finding in trial.findings) for trial in group)
            recordings = len({trial.record for trial in group})
            print(
                f"State {origin}, {scenario}: {len(group)} edits of {recordings} recordings, {faulty} with a fault or an exception"
            )
        kinds = Counter(kind for trial in group for kind in {finding.kind for finding in trial.findings})
        for kind, count in sorted(kinds.items()) if verbose else []:
            print(f"{count:6}  {kind}")


def report_faults(results: list[Trial], only: str, verbose: bool) -> bool:
    """Returns whether the faults are exactly the listed ones."""
    faults: dict[tuple[str, str, str], str] = {}
    for trial in results:
        for finding in trial.findings:
            if not finding.is_allowed:
                example = f"{trial.edit}, on state {trial.origin}, {trial.scenario}: {json.dumps(finding.value)[:200]}"
                faults.setdefault((trial.record, finding.kind, finding.path), example)
    lines = [line.split("\t") for line in EXCEPTIONS.read_text().splitlines() if not line.startswith("#")]
    listed = {(record, kind, path) for record, kind, path, _reason in lines if re.search(only, record)}
    for fault in sorted(faults.keys() - listed):
        print("not listed", *fault, faults[fault], sep="\t")
    for fault in sorted(listed - faults.keys()):
        print("no longer found", *fault, sep="\t")
    report_counts(results, verbose)
    print(f"{len(faults.keys() & listed)} listed exceptions, {len(faults.keys() - listed)} other faults")
    return faults.keys() == listed


def report_remainders(results: list[Trial]) -> None:
    """Counts the removed objects in which AWS had added properties, and what is left of them."""
    removals = [trial for trial in results if trial.edit.kind == REMOVE_OBJECT]
    extended = sum(trial.is_extended for trial in removals)
    remainders = Counter(
        finding.kind for trial in removals for finding in trial.findings if finding.kind.startswith("remainder")
    )
    left = "; ".join(f"{count} {kind}" for kind, count in sorted(remainders.items())) or "no remainder"
    print(
        f"State {results[0].origin}: {len(results)} edits, of which {extended} remove an object that AWS extended: {left}"
    )


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("provider", type=Path)
    parser.add_argument("facts", type=Path)
    parser.add_argument("--only", default="", metavar="REGEX", help="only the recordings whose id matches")
    parser.add_argument(
        "--peer", type=Path, metavar="DIR", help="also compare with the pulumi-resource-aws-native in DIR"
    )
    parser.add_argument(
        "--verbose", action="store_true", help="count the allowed findings, and list every difference from the peer"
    )
    args = parser.parse_args()
    results = list(chain.from_iterable(run(all_trials, args.provider, args.facts, args.only)))
    edited = [trial for trial in results if (trial.scenario, trial.origin) == (RECORDED, CREATED)]
    kinds = Counter(trial.edit.kind for trial in edited)
    print(f"{len({trial.record for trial in edited})} recordings have edits: {dict(sorted(kinds.items()))}")
    passed = report_faults(results, args.only, args.verbose) and bool(results)
    if args.peer:
        binary = args.peer / "pulumi-resource-aws-native"
        only = f"^(?!{PEER_REJECTS}$).*(?:{args.only})"
        theirs = list(chain.from_iterable(run(functools.partial(trials, origins=[CREATED]), binary, args.facts, only)))
        peer.report_differences(results, theirs, args.verbose)
        schemas = {row["id"]: schema for row, schema in load(args.facts, only)}
        passed &= peer.report_lacking_values(results, theirs, schemas, args.verbose)
        totals = [sum(run(costs, one, args.facts, only), Counter[str]()) for one in (args.provider, binary)]
        passed &= peer.report_costs(*totals)
    return int(not passed)


if __name__ == "__main__":
    sys.exit(main())
