"""Places templates of the corpus on the emulator as running stacks, and adopts each as a user would.

A stack passes if every resource is imported, the first `up` creates, replaces and deletes nothing, and the next preview is
empty. Templates are taken in seeded order until COUNT are placed. Whether one can be placed is decided before adoption is tried.
"""

import argparse
import json
import re
import sys
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

import corpus
from compare import Facts
from corpus import Case, Failure, cause_of
from deploy import first_error, has_custom_resources
from placement import Placed, cloud_resources, has_tags, is_nested, place
from sandbox import CommandFailed, Emulator, Sandbox, emulator

# Like AWS, the emulator then fills in defaults, reorders lists and adds `aws:` tags.
EMULATOR_FLAGS = ("--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--system-tags", "on")
SECRET_HINT = re.compile(r"pulumi config set --secret (\w+)")


class Violation(Exception):
    """Adoption did something that it must not do. The arguments are the kind and the details."""


@dataclass
class Result:
    case: Case
    skipped: Failure | None = None
    failure: Failure | None = None
    resources: int = 0
    indirect: int = 0
    updates: int = 0
    """The engine's update steps in the first `up`. Most of them only change the state."""
    patches: list[str] = field(default_factory=list)
    """The type, operations and paths of each patch that the first `up` sent."""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binaries", type=Path, help="the directory of the plugins and the emulator")
    parser.add_argument("facts", type=Path)
    parser.add_argument("--count", type=int, default=50)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", default="", help="a regular expression for template paths; COUNT is then only a limit")
    arguments = parser.parse_args()
    facts, binaries = Facts(arguments.facts), arguments.binaries.resolve()
    work = binaries.parent / "check-adoption"
    work.mkdir(exist_ok=True)
    cases = corpus.load(arguments.facts, work)
    remaining = [case for case in cases if re.search(arguments.only, case.name) and not has_custom_resources(case)]
    results: list[Result] = []
    missing = arguments.count
    while remaining and missing > 0:
        batch = corpus.sample(remaining, missing, arguments.seed)
        remaining = [case for case in remaining if case not in batch]
        results += corpus.in_parallel("adopting", lambda case: check(case, binaries, facts), batch)
        missing = arguments.count - sum(not result.skipped for result in results)
    has_passed = report(results)
    if missing > 0 and not arguments.only:
        print(f"FAILED: expected {arguments.count} stacks, but too few templates could be placed")
        return 1
    return int(not has_passed)


def check(case: Case, binaries: Path, facts: Facts) -> Result:
    with emulator(binaries, *EMULATOR_FLAGS) as aws:
        placed = place(case, binaries, aws, facts)
        if isinstance(placed, Failure):
            return Result(case, skipped=placed)
        result = Result(case, resources=len(placed.resources), indirect=placed.indirect)
        sandbox = Sandbox(case.directory / "adoption", binaries, aws)
        aws.admin("DELETE", "log")
        try:
            convert_and_import(sandbox, aws, placed)
            result.updates = first_up(sandbox, aws)
            result.patches = patches(aws)
            sandbox.pulumi("preview", "--expect-no-changes", "--diff")
        except CommandFailed as failure:
            (sandbox.work / "output.log").write_text(str(failure))
            message = first_error(str(failure))
            result.failure = Failure(case, cause_of(message), message)
        except Violation as violation:
            result.failure = Failure(case, *violation.args)
        (sandbox.work / "calls.json").write_text(json.dumps(aws.admin("GET", "log"), indent=1))
        return result


def convert_and_import(sandbox: Sandbox, aws: Emulator, placed: Placed) -> None:
    source = ("--", "--stack", placed.name)
    target = ("--language", "yaml", "--generate-only", "--out", str(sandbox.project))
    output = sandbox.pulumi("convert", "--from", "cloudformation", *target, *source, with_stderr=True)
    sandbox.pulumi("stack", "init", "dev")
    for key in sorted(set(SECRET_HINT.findall(output))):
        if key.lower() not in placed.secrets:
            raise Violation("asks for a secret that the stack does not use", key)
        sandbox.pulumi("config", "set", "--secret", key, "--", placed.secrets[key.lower()])
    flags = ("--yes", "--skip-preview", "--generate-code=false")
    output += sandbox.pulumi("import", "--from", "cloudformation", *flags, *source, with_stderr=True)
    (sandbox.work / "import.log").write_text(output)
    forbid_calls(aws, "CreateResource", "UpdateResource", "DeleteResource")
    imported = {(resource["type"], resource["id"]) for resource in cloud_resources(sandbox).values()}
    if wrong := sorted(placed.resources ^ imported):
        kind = "not imported" if wrong[0] in placed.resources else "imported but not in the stack"
        raise Violation(f"{kind}: {wrong[0][0]}", str(wrong))


def first_up(sandbox: Sandbox, aws: Emulator) -> int:
    """Returns the number of resources that the engine updated."""
    log = sandbox.work / "events.jsonl"
    sandbox.environment["PULUMI_DEBUG_COMMANDS"] = "true"
    try:
        sandbox.pulumi("up", "--yes", "--skip-preview", "--suppress-progress", "--event-log", str(log))
    finally:
        # A forbidden step explains a failed `up` better than the error that it leads to.
        events = map(json.loads, log.read_text().splitlines() if log.exists() else [])
        steps = [event["resourcePreEvent"]["metadata"] for event in events if "resourcePreEvent" in event]
        steps = [step for step in steps if not step["type"].startswith("pulumi:")]
        for step in steps:
            if step["op"] not in ("same", "update"):
                raise Violation(f"{step['op']}: {step['type']}", f"{step['urn']} {step.get('keys') or ''}")
    if not steps:
        raise Violation("the engine reported no steps")
    forbid_calls(aws, "CreateResource", "DeleteResource")
    return sum(step["op"] == "update" for step in steps)


def forbid_calls(aws: Emulator, *operations: str) -> None:
    for call in aws.admin("GET", "log"):
        if call["operation"] in operations:
            raise Violation(f"{call['operation']}: {call['typeName']}", call.get("identifier", ""))


def patches(aws: Emulator) -> list[str]:
    kinds = []
    for call in aws.admin("GET", "log?operation=UpdateResource"):
        changes = {f"{change['op']} /{change['path'].split('/')[1]}" for change in call["patchDocument"]}
        kinds.append(f"{call['typeName']}: {', '.join(sorted(changes))}")
    return kinds


def report(results: list[Result]) -> bool:
    """Prints the results, and returns whether every placed stack was adopted."""
    placed = [result for result in results if not result.skipped]
    nested, tagged = sum(is_nested(result.case) for result in placed), sum(has_tags(result.case) for result in placed)
    print(f"Not placed: {len(results) - len(placed)} templates")
    corpus.print_by_cause(result.skipped for result in results if result.skipped)
    print(f"Placed: {len(placed)} stacks ({nested} nested, {tagged} tagged)")
    resources, indirect = sum(result.resources for result in placed), sum(result.indirect for result in placed)
    print(f"Resources: {resources}, of which {indirect} have a physical ID that is not their identifier")
    kinds = Counter(kind for result in placed for kind in result.patches)
    print(f"First up: {sum(result.updates for result in placed)} update steps, of which {kinds.total()} sent a patch")
    for kind, count in kinds.most_common():
        print(f"  {count} {kind}")
    failures = [result.failure for result in placed if result.failure]
    has_passed = corpus.meets_floor("Adopted", len(placed) - len(failures), len(placed), 100)
    corpus.print_by_cause(failures)
    return has_passed


if __name__ == "__main__":
    sys.exit(main())
