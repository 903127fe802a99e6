"""Deploys templates of the corpus on the emulator, forgets their state, and discovers and imports what they created.

The recordings of AWS are then imported in the same way.
"""

import argparse
import json
import re
import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import adopt_recordings
import corpus
from adoption import EMULATOR_FLAGS
from compare import Facts
from corpus import Case, Failure, cause_of
from deploy import first_error
from expected_failures import ExpectedFailures
from placement import Placed, place, sample
from recovery import Key, discover, recover
from sandbox import CommandFailed, Emulator, Sandbox, emulator
from takeover import Violation

# See `corpus.in_sample_order`.
POOL = 38
INCLUDE = "--include=cloudformation"


@dataclass
class Result:
    case: Case
    not_placed: Failure | None = None
    failure: Failure | None = None
    resources: int = 0
    expected: int = 0
    """The number of references in the template."""
    named: list[Key] = field(default_factory=list)
    """The CloudFormation type and identifier of the resources that no search can find."""
    missed: list[Failure] = field(default_factory=list)
    invented: list[Failure] = field(default_factory=list)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binaries", type=Path, help="the directory of the plugins and the emulator")
    parser.add_argument("facts", type=Path)
    parser.add_argument("--count", type=int, default=50)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", default="", help="a regular expression for template paths, without the recordings")
    arguments = parser.parse_args()
    facts, binaries = Facts(arguments.facts), arguments.binaries.resolve()
    work = binaries.parent / "check-discovery"
    work.mkdir(exist_ok=True)
    cases = corpus.load(arguments.facts, work)
    expected = ExpectedFailures(cases)
    ordered = corpus.in_sample_order([case for case in cases if re.search(arguments.only, case.name)], arguments.seed, POOL)
    selected = sample(ordered, arguments.count, expected)
    if arguments.only and not selected:
        parser.error("no template is selected")
    results = corpus.in_parallel("discovering", lambda case: check(case, binaries, facts), selected)
    has_passed = report(results, expected)
    if arguments.only:
        return int(not has_passed)
    return int(not (check_recordings(binaries, arguments.facts) and has_passed))


def check(case: Case, binaries: Path, facts: Facts) -> Result:
    with emulator(binaries, *EMULATOR_FLAGS) as aws:
        placed = place(case, binaries, aws, facts)
        if isinstance(placed, Failure):
            return Result(case, not_placed=placed)
        aws.admin("PUT", "stacks", {})
        models = {(stored["type"], stored["identifier"]): stored["model"] for stored in aws.admin("GET", "resources")}
        result = Result(case, resources=len(placed.resources), expected=len(placed.references))
        sandbox = Sandbox(case.directory / "discovery", binaries, aws)
        (sandbox.work / "models.json").write_text(json.dumps(list(models.items()), indent=1))
        try:
            identifiers = {identifier for _, identifier in placed.resources}
            result.named, filters = _search(sandbox, aws, models, {key for key in models if key[1] in identifiers})
            recovered = recover(sandbox, aws, models, *filters)
            missed = placed.references - recovered.references
            invented = recovered.references - _with_indirect(placed.references)
            result.missed = [_describe(case, placed, "missed", pair) for pair in sorted(missed)]
            result.invented = [_describe(case, placed, "invented", pair) for pair in sorted(invented)]
            if lost := sorted(placed.resources - set(recovered.inputs)):
                raise Violation(f"not imported: {lost[0][0]}", str(lost))
        except CommandFailed as failure:
            (sandbox.work / "output.log").write_text(str(failure))
            message = first_error(str(failure))
            result.failure = Failure(case, cause_of(message), message)
        except Violation as violation:
            result.failure = Failure(case, *violation.args)
        return result


def _search(sandbox: Sandbox, aws: Emulator, models: dict[Key, Any], expected: set[Key]) -> tuple[list[Key], list[str]]:
    """Searches every type. Returns what it cannot find, and the filters that select everything."""
    result = discover(sandbox)
    found = {(it["type"], it["id"]) for it in result["resources"]}
    missing = sorted(expected - found)
    named = [it for it in missing if it[0] in result["notSearched"]["unlisted"] or _lacks_parent(aws, models, it)]
    types = [f"--type={type_name}" for type_name in sorted({type_name for type_name, _ in found})]
    return named, types + [f"--resource={type_name}={identifier}" for type_name, identifier in named]


def _lacks_parent(aws: Emulator, models: dict[Key, Any], key: Key) -> bool:
    """Whether a list needs the key of a parent that the template takes as a parameter, and that the emulator lacks."""
    handler = aws.admin("GET", f"schemas/{key[0]}")["schema"]["handlers"].get("list", {}).get("handlerSchema", {})
    values = [models[key][name] for name in handler.get("properties", {}) if isinstance(models[key].get(name), str)]
    others = [model for other, model in models.items() if other[0] != key[0]]
    return bool(values) and not any(value in model.values() for value in values for model in others)


def _with_indirect(references: set[tuple[Key, Key]]) -> set[tuple[Key, Key]]:
    """AWS can return a value that the template derives in two steps, such as the service of a scaling policy."""
    return references | {(source, end) for source, middle in references for start, end in references if start == middle}


def report(results: list[Result], expected: ExpectedFailures) -> bool:
    """Prints the results, and returns whether they are the expected ones."""
    has_passed = expected.check("place", [it.case for it in results], [it.not_placed for it in results if it.not_placed])
    placed = [result for result in results if not result.not_placed]
    has_passed &= expected.check("discover", [it.case for it in placed], [it.failure for it in placed if it.failure])
    imported = [result for result in placed if not result.failure]
    print(f"Imported: {sum(it.resources for it in imported)} resources")
    print(f"Found whole by the search alone: {sum(not it.named for it in imported)}; named by id:")
    corpus.print_by_cause(Failure(it.case, type_name) for it in imported for type_name, _ in it.named)
    missed = [failure for it in imported for failure in it.missed]
    invented = [failure for it in imported for failure in it.invented]
    total = sum(it.expected for it in imported)
    print(f"Recovered: {total - len(missed)} of {total} references; invented: {len(invented)}")
    return expected.check("references", [it.case for it in imported], missed + invented) and has_passed


def _describe(case: Case, placed: Placed, kind: str, pair: tuple[Key, Key]) -> Failure:
    types = " -> ".join(token.removeprefix("aws-native:") for token, _ in pair)
    identifiers = " -> ".join(identifier for _, identifier in pair)
    names = " -> ".join(placed.names.get(key, key[1]) for key in pair)
    return Failure(case, f"{kind}: {types}", identifiers, names)


def check_recordings(binaries: Path, facts: Path) -> bool:
    with emulator(binaries) as aws:
        recordings = adopt_recordings.load(facts, aws)
    accounts = list(enumerate(adopt_recordings.divide(recordings)))
    counts = corpus.in_parallel("discovering", lambda account: check_account(*account, binaries), accounts)
    imported, named = (sum(column) for column in zip(*counts, strict=True))
    print(f"Named with --resource, because their parent was not recorded or they cannot be listed: {named}")
    return corpus.all_pass("Recordings imported without a write", imported, len(recordings))


def check_account(number: int, recordings: list[adopt_recordings.Recording], binaries: Path) -> tuple[int, int]:
    """Returns the number of imported recordings, and of those that the search alone does not return."""
    with emulator(binaries, account=adopt_recordings.PLACE["account"]) as aws:
        adopt_recordings.place(recordings, aws)
        aws.admin("PUT", "stacks", {})
        sandbox = Sandbox(binaries.parent / f"check-discovery/recordings-{number}", binaries, aws)
        models = {(it.type_name, it.identifier): _merged(it.declared, it.live) for it in recordings}
        # Some recordings have the tags of the stack that created them.
        filters = [f"--type={type_name}" for type_name in sorted({it.type_name for it in recordings})] + [INCLUDE]
        try:
            found = {(it["type"], it["id"]) for it in discover(sandbox, INCLUDE)["resources"]}
            named = [f"--resource={type_name}={identifier}" for type_name, identifier in sorted(set(models) - found)]
            identifiers = {identifier for _, identifier in recover(sandbox, aws, models, *filters, *named).inputs}
        except (CommandFailed, Violation) as failure:
            (sandbox.work / "output.log").write_text(str(failure))
            print(f"{sandbox.work}: {str(failure)[-2000:]}")
            return 0, 0
        return sum(it.identifier in identifiers for it in recordings), len(named)


def _merged(declared: Any, live: Any) -> Any:
    """Returns the live value with the write-only parts of the declared one."""
    if isinstance(declared, dict) and isinstance(live, dict):
        return declared | {key: _merged(declared.get(key), value) for key, value in live.items()}
    if isinstance(declared, list) and isinstance(live, list) and len(declared) == len(live):
        return [_merged(*pair) for pair in zip(declared, live, strict=True)]
    return live


if __name__ == "__main__":
    sys.exit(main())
