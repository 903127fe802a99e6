"""Places templates of the corpus on the emulator as running stacks, changes values and plants secrets there, and adopts each stack.

A stack passes if every resource is imported, no run writes, and the second preview is empty. The seed only selects the
templates: the changed values depend on a template's path.
"""

import argparse
import json
import sys
import zlib
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

import corpus
from compare import Facts
from corpus import Case, Failure, cause_of
from deploy import first_error
from expected_failures import ExpectedFailures
from placement import has_tags, is_nested, place, select
from planting import Planted, plant_as_drift
from sample_values import ACCOUNT, REGION
from sandbox import CommandFailed, Emulator, Sandbox, emulator
from takeover import Adoption, Violation, adopt, print_config

# Like AWS, the emulator then fills in defaults, reorders lists and adds `aws:` tags.
EMULATOR_FLAGS = ("--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--system-tags", "on")
# The most values that are changed in one stack.
DRIFT = 8
# See `corpus.in_sample_order`.
POOL = 44


@dataclass
class Result:
    case: Case
    not_placed: Failure | None = None
    failure: Failure | None = None
    resources: int = 0
    indirect: int = 0
    drifted: int = 0
    planted: Planted = field(default_factory=Planted)
    adoption: Adoption = field(default_factory=Adoption)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binaries", type=Path, help="the directory of the plugins and the emulator")
    parser.add_argument("facts", type=Path)
    parser.add_argument("--count", type=int, default=50)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument(
        "--from-rank", type=int, help="draw from the templates with this rank or a higher one, instead of the pool"
    )
    parser.add_argument(
        "--without-seed", type=int, action="append", default=[], help="with --from-rank, omit what this seed selects"
    )
    parser.add_argument("--only", default="", help="a regular expression for template paths")
    arguments = parser.parse_args()
    facts, binaries = Facts(arguments.facts), arguments.binaries.resolve()
    work = binaries.parent / "check-adoption"
    work.mkdir(exist_ok=True)
    cases = corpus.load(arguments.facts, work)
    expected = ExpectedFailures(cases)
    selected = select(cases, arguments, POOL, expected)
    if not selected:
        parser.error("no template is selected")
    results = corpus.in_parallel("adopting", lambda case: check(case, binaries, facts), selected)
    return int(not report(results, expected))


def check(case: Case, binaries: Path, facts: Facts) -> Result:
    with emulator(binaries, *EMULATOR_FLAGS) as aws:
        placed = place(case, binaries, aws, facts)
        if isinstance(placed, Failure):
            return Result(case, not_placed=placed)
        changes = aws.admin("POST", "drift/random", {"count": DRIFT, "seed": zlib.crc32(case.name.encode())})
        # Removing an entry from a shared list deletes its separate resource.
        existing = {stored["identifier"] for stored in aws.admin("GET", "resources")}
        expected = {resource for resource in placed.resources if resource[1] in existing}
        result = Result(case, resources=len(placed.resources), indirect=placed.indirect, drifted=len(changes))
        plant_as_drift(aws, result.planted)
        add_named_zones(aws)
        sandbox = Sandbox(case.directory / "adoption", binaries, aws)
        (sandbox.work / "drift.json").write_text(json.dumps(changes, indent=1))
        try:
            result.adoption = adopt(sandbox, aws, placed.name, placed.secrets)
            if wrong := sorted(expected ^ result.adoption.imported):
                kind = "not imported" if wrong[0] in expected else "imported but not in the stack"
                raise Violation(f"{kind}: {wrong[0][0]}", str(wrong))
        except CommandFailed as failure:
            (sandbox.work / "output.log").write_text(str(failure))
            message = first_error(str(failure))
            result.failure = Failure(case, cause_of(message), message)
        except Violation as violation:
            result.failure = Failure(case, *violation.args)
        (sandbox.work / "calls.json").write_text(json.dumps(aws.admin("GET", "log"), indent=1))
        return result


def add_named_zones(aws: Emulator) -> None:
    """Route 53 finds a record's zone by its name, so that zone exists. The emulator only invents an id for it."""
    records = [it["model"] for it in aws.admin("GET", "resources") if it["type"] == "AWS::Route53::RecordSet"]
    for identifier, name in {
        it["HostedZoneId"]: it["HostedZoneName"] for it in records if "HostedZoneName" in it
    }.items():
        aws.admin("POST", f"resources/{ACCOUNT}/{REGION}/AWS::Route53::HostedZone", {"Id": identifier, "Name": name})


def report(results: list[Result], expected: ExpectedFailures) -> bool:
    """Prints the results, and returns whether they are the expected ones."""
    is_placed = expected.check("place", [it.case for it in results], [it.not_placed for it in results if it.not_placed])
    placed = [result for result in results if not result.not_placed]
    nested = sum(is_nested(result.case) for result in placed)
    tagged = sum(has_tags(result.case) for result in placed)
    print(f"Placed: {len(placed)} stacks ({nested} nested, {tagged} tagged)")
    resources, indirect = sum(result.resources for result in placed), sum(result.indirect for result in placed)
    print(f"Resources: {resources}, of which {indirect} have a physical ID that is not their identifier")
    differences = sum(len(lines) for it in placed for lines in it.adoption.sections.get("Differences", {}).values())
    print(f"Changed in AWS: {sum(result.drifted for result in placed)} values; reported: {differences} differences")
    print(f"Planted secrets: {sum(result.planted.secrets for result in placed)}")
    print_config([result.adoption for result in placed])
    print(f"Omitted: {[name for result in placed for name in result.adoption.sections.get('Omitted', {})]}")
    print(f"Shown as updated: {dict(sum((result.adoption.updates for result in placed), Counter[str]()))}")
    failures = [result.failure for result in placed if result.failure]
    return expected.check("adopt", [result.case for result in placed], failures) and is_placed


if __name__ == "__main__":
    sys.exit(main())
