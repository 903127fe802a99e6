"""Imports resources with `pulumi import`, and checks the code that it prints. It has six parts:

recordings  the real CLI imports each resource recorded on AWS from a stub, and the printed YAML deploys without a write
types       the same for one resource of each type, with as many properties as the emulator can generate
typescript, python, go
            the code that Pulumi's libraries print for each recording type-checks against a generated SDK
decode      a generated Python SDK reads each recording's outputs, as a resource and as the result of its `get` function

Each failure must be in provider/compat/import-round-trip.tsv. An entry names one recording or type, and excuses only
its exact write or its first compiler error. To list a failure, copy its `FAILED` line without that word, and add the
cause.

A sample has 100 recordings and 100 types. CI samples the first two parts, and its turn `imports` runs everything.
The printed programs stay in --work, which is target/import-round-trip for `make import-round-trip`.
"""

import argparse
import random
import re
import resource
import shutil
import subprocess
import sys
from collections.abc import Sequence
from functools import cached_property
from pathlib import Path

from round_trip import deployment, oracle, subjects
from round_trip.deployment import Json, Outcomes, Results
from round_trip.sdks import Programs
from round_trip.subjects import Subject

# isort: split
from corpus import ROOT, in_parallel

EXCEPTIONS = ROOT / "provider/compat/import-round-trip.tsv"
PLUGIN = "pulumi-resource-aws-native"
SAMPLE_SIZE = 100
SDK_PARTS = {"typescript": Programs.typescript, "python": Programs.python, "go": Programs.go, "decode": Programs.decode}


class Check:
    def __init__(self, arguments: argparse.Namespace) -> None:
        self.arguments = arguments
        self.work: Path = arguments.work.resolve()
        self.binaries = self.work / "bin"
        shutil.rmtree(self.binaries, ignore_errors=True)
        self.binaries.mkdir(parents=True)
        (self.binaries / PLUGIN).symlink_to((arguments.provider or arguments.binaries / PLUGIN).resolve())
        for name in ("pulumi-language-yaml", "cloudcontrol-emulator"):
            (self.binaries / name).symlink_to((arguments.binaries / name).resolve())
        self.recordings = {it.name: it for it in subjects.recordings(arguments.facts)}
        self.types = subjects.tokens()

    def run(self, part: str) -> dict[str, str]:
        """Returns the outcome of each selected recording or type."""
        if part == "types":
            created, others = subjects.emulated(self._select(list(self.types)), self.binaries)
            outcomes = _by_name(self._deploy(part, created).outcomes)
            return outcomes | dict.fromkeys(others, "the emulator cannot create it")
        recorded = self._recorded
        if part == "recordings" or not recorded.states:
            return _by_name(recorded.outcomes)
        return _by_name(recorded.outcomes | dict.fromkeys(recorded.states, "") | SDK_PARTS[part](self._programs))

    @cached_property
    def _recorded(self) -> Results:
        return self._deploy("recordings", [self.recordings[name] for name in self._select(list(self.recordings))])

    @cached_property
    def _programs(self) -> Programs:
        return Programs(self._recorded.states, self._schema, self.work / "sdks")

    @cached_property
    def _schema(self) -> Path:
        path = self.work / "schema.json"
        path.write_bytes(subprocess.run([self.binaries / PLUGIN, "schema"], stdout=subprocess.PIPE, check=True).stdout)
        return path

    def _select(self, names: Sequence[str]) -> list[str]:
        names = [name for name in names if re.search(self.arguments.only, name)]
        if self.arguments.sample is None:
            return names
        return sorted(random.Random(self.arguments.sample).sample(names, min(SAMPLE_SIZE, len(names))))

    def _deploy(self, part: str, selected: Sequence[Subject]) -> Results:
        schema = self._schema

        def run(numbered: tuple[int, list[Subject]]) -> Results:
            number, batch = numbered
            work = self.work / f"{part}-{number}"

            def printer(states: dict[Subject, Json]) -> Outcomes:
                return Programs(states, schema, work / "printed").import_errors

            return deployment.run(batch, self.binaries, work, printer, deploys=part in self.arguments.parts)

        total = Results()
        for results in in_parallel(part, run, list(enumerate(deployment.batches(selected)))):
            total.outcomes |= results.outcomes
            total.states |= results.states
            total.state_only |= results.state_only
        if total.state_only:
            print(f"{part}: {len(total.state_only)} plan an update that writes nothing, and pass")
        return total


def _by_name(outcomes: Outcomes) -> dict[str, str]:
    return {subject.name: outcome for subject, outcome in outcomes.items()}


def cpu_seconds() -> float:
    usages = map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
    return sum(usage.ru_utime + usage.ru_stime for usage in usages)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binaries", type=Path, help="the directory of the provider, the YAML host and the emulator")
    parser.add_argument("facts", type=Path)
    parser.add_argument("--work", type=Path, required=True, help="a directory for the projects, SDKs and logs")
    parser.add_argument("--provider", type=Path, help="another provider binary")
    parser.add_argument("--parts", type=lambda text: text.split(","), default=oracle.PARTS)
    parser.add_argument(
        "--sample", type=int, metavar="N", help=f"only {SAMPLE_SIZE} recordings and types, which N selects"
    )
    parser.add_argument("--only", default="", help="a regular expression for the names of recordings and types")
    arguments = parser.parse_args()
    if unknown := [part for part in arguments.parts if part not in oracle.PARTS]:
        parser.error(f"unknown part {unknown[0]!r}; expected a list of {', '.join(oracle.PARTS)}")
    return arguments


def main() -> int:
    arguments = parse_arguments()
    check = Check(arguments)
    try:
        entries = oracle.parse(EXCEPTIONS.read_text(encoding="utf-8"), check.recordings, check.types)
    except oracle.TableError as error:
        sys.exit(f"{EXCEPTIONS.name}: {error}")
    problems, total = [], 0
    for part in arguments.parts:
        start = cpu_seconds()
        outcomes = check.run(part)
        found = oracle.problems(entries, part, outcomes)
        passed = sum(not outcome for outcome in outcomes.values())
        score = f"{part}: {passed} of {len(outcomes)} pass ({cpu_seconds() - start:.0f} CPU seconds)"
        print(*found, score, sep="\n", flush=True)
        problems += found
        total += len(outcomes)
    if not total:
        sys.exit("import-round-trip: no recording or type is selected")
    if problems:
        sys.exit(f"import-round-trip: fix each FAILED line or list it in {EXCEPTIONS.name}, and remove each STALE one")
    return 0


if __name__ == "__main__":
    sys.exit(main())
