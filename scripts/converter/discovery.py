"""Deploys templates of the corpus on the emulator, forgets their state, and discovers and imports what they created.

The recordings of AWS are then imported in the same way. Each account gets planted secrets before, and an edit of each resource after.

A resource is named with `--resource` only if its type cannot be listed, or if the account lacks its parent.
A reference counts as invented unless the converted template has it, directly or through one other resource.
Each missed or invented reference is a failure. No run may write, the first preview must be empty, and the import must
store every config value that AWS returns. The edit may replace nothing, and a refresh must then leave an empty preview.

The script counts:

- The templates that are imported whole, with no write, no `pulumi config set` and an empty preview.
- Their references that are recovered. Those that are missed are mostly write-only values, and names inside other
  strings.
- Their resources with an edit that replaces nothing and leaves an empty preview.
- The planted secrets that appear in a file or an output.

With --types (COMPILE=1), it type-checks the programs with Pyright and as TypeScript, where config for a write-only list
of enum values needs a cast.
"""

import argparse
import json
import shutil
import subprocess
import sys
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import adopt_recordings
import corpus
import languages
from adoption import EMULATOR_FLAGS
from compare import Facts
from corpus import Case, Failure, cause_of
from deploy import first_error
from expected_failures import ExpectedFailures
from placement import Placed, place, select
from planting import Planted, plant, plant_in_account
from recovery import Key, Recovered, discover, recover
from sandbox import CommandFailed, Emulator, Sandbox, emulator
from takeover import Violation

# See `corpus.in_sample_order`.
POOL = 38
# The share of references that a sample from outside the pool may miss. Many are in write-only values, which no read shows.
MAX_MISSED = 0.1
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
    planted: Planted = field(default_factory=Planted)
    recovered: Recovered | None = None


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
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
    parser.add_argument("--only", default="", help="a regular expression for template paths, without the recordings")
    parser.add_argument("--types", action="store_true", help="also type-check every program as Python and TypeScript")
    arguments = parser.parse_args()
    facts, binaries = Facts(arguments.facts), arguments.binaries.resolve()
    work = binaries.parent / "check-discovery"
    work.mkdir(exist_ok=True)
    cases = corpus.load(arguments.facts, work)
    expected = ExpectedFailures(cases)
    selected = select(cases, arguments, POOL, expected)
    if arguments.only and not selected:
        parser.error("no template is selected")
    results = corpus.in_parallel("discovering", lambda case: check(case, binaries, facts), selected)
    has_passed = report(results, expected, is_from_pool=arguments.from_rank is None)
    if not arguments.only:
        accounts, total = check_recordings(binaries, arguments.facts, work)
        print(
            f"Named with --resource, because their parent was not recorded or they cannot be listed: {sum(len(it.named) for it in accounts)}"
        )
        has_passed &= corpus.all_pass(
            "Recordings imported without a write", sum(it.resources for it in accounts), total
        )
        results += accounts
    report_edits_and_secrets(results)
    if arguments.types:
        has_passed &= check_types([it.case for it in results if it.recovered], binaries, work)
    return int(not has_passed)


def check(case: Case, binaries: Path, facts: Facts) -> Result:
    with emulator(binaries, *EMULATOR_FLAGS) as aws:
        placed = place(case, binaries, aws, facts)
        if isinstance(placed, Failure):
            return Result(case, not_placed=placed)
        aws.admin("PUT", "stacks", {})
        result = Result(case, resources=len(placed.resources), expected=len(placed.references))
        plant_in_account(aws, result.planted)
        models = {(stored["type"], stored["identifier"]): stored["model"] for stored in aws.admin("GET", "resources")}
        sandbox = Sandbox(case.directory / "discovery", binaries, aws)
        (case.directory / "models.json").write_text(json.dumps(list(models.items()), indent=1))
        try:
            identifiers = {identifier for _, identifier in placed.resources}
            result.named, filters = _search(sandbox, aws, models, {key for key in models if key[1] in identifiers})
            recovered = result.recovered = recover(sandbox, aws, models, *filters)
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


def report(results: list[Result], expected: ExpectedFailures, *, is_from_pool: bool) -> bool:
    """Prints the results, and returns whether they are the expected ones."""
    has_passed = expected.check(
        "place", [it.case for it in results], [it.not_placed for it in results if it.not_placed]
    )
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
    if not is_from_pool and len(missed) <= MAX_MISSED * total:
        corpus.print_by_cause(missed)
        missed = [failure for failure in missed if expected.lists("references", failure)]
    return expected.check("references", [it.case for it in imported], missed + invented) and has_passed


def _describe(case: Case, placed: Placed, kind: str, pair: tuple[Key, Key]) -> Failure:
    types = " -> ".join(token.removeprefix("aws-native:") for token, _ in pair)
    identifiers = " -> ".join(identifier for _, identifier in pair)
    names = " -> ".join(placed.names.get(key, key[1]) for key in pair)
    return Failure(case, f"{kind}: {types}", identifiers, names)


def report_edits_and_secrets(results: list[Result]) -> None:
    done = [(it.planted, it.recovered) for it in results if it.recovered]
    print(
        f"Edited without a replacement: {sum(it.edited for _, it in done)} of {sum(len(it.inputs) for _, it in done)} resources"
    )
    undone = Counter(type_name for _, it in done for type_name in it.undone)
    print(f"Edits undone because the emulator rejects the patched model: {undone.total()} {dict(undone)}")
    print(f"Planted secrets, none of them in clear: {sum(planted.secrets for planted, _ in done)}")
    others = sum(planted.others for planted, _ in done)
    print(
        f"Other values that became config: {sum(it.withheld for _, it in done)}; the planted collections had {others}"
    )
    print(f"Config that AWS does not return, set by hand: {sum(it.asked for _, it in done)}")


def check_types(cases: list[Case], binaries: Path, work: Path) -> bool:
    for case in cases:
        shutil.copytree(case.directory / "discovery/pcl", case.pcl, dirs_exist_ok=True)
    schema = work / "schema.json"
    command = [str(binaries / "pulumi-gen-aws-native"), "export", "schema", "--without-docs", "-o", str(schema)]
    subprocess.run(command, cwd=corpus.ROOT, check=True)
    failures = languages.compile_all(cases, schema, work)
    corpus.print_by_cause(failures)
    return corpus.all_pass("Programs that type-check", len(set(cases) - {it.case for it in failures}), len(cases))


def check_recordings(binaries: Path, facts: Path, work: Path) -> tuple[list[Result], int]:
    """Returns the result of each account, and the number of recordings."""
    with emulator(binaries) as aws:
        recordings = adopt_recordings.load(facts, aws)
    accounts = [
        (corpus.case(f"recordings-{number}", Path("recordings"), work), account)
        for number, account in enumerate(adopt_recordings.divide(recordings))
    ]
    return corpus.in_parallel("discovering", lambda account: check_account(*account, binaries), accounts), len(
        recordings
    )


def check_account(case: Case, recordings: list[adopt_recordings.Recording], binaries: Path) -> Result:
    result = Result(case)
    for recording in recordings:
        plant(recording.type_name, recording.live, result.planted)
    with emulator(binaries, account=adopt_recordings.PLACE["account"]) as aws:
        adopt_recordings.place(recordings, aws)
        aws.admin("PUT", "stacks", {})
        sandbox = Sandbox(case.directory / "discovery", binaries, aws)
        models = {(it.type_name, it.identifier): _merged(it.declared, it.live) for it in recordings}
        # Some recordings have the tags of the stack that created them.
        filters = [f"--type={type_name}" for type_name in sorted({it.type_name for it in recordings})] + [INCLUDE]
        try:
            found = {(it["type"], it["id"]) for it in discover(sandbox, INCLUDE)["resources"]}
            result.named = sorted(set(models) - found)
            named = [f"--resource={type_name}={identifier}" for type_name, identifier in result.named]
            result.recovered = recover(sandbox, aws, models, *filters, *named)
        except (CommandFailed, Violation) as failure:
            (sandbox.work / "output.log").write_text(str(failure))
            print(f"{sandbox.work}: {str(failure)[-2000:]}")
            return result
        identifiers = {identifier for _, identifier in result.recovered.inputs}
        result.resources = sum(it.identifier in identifiers for it in recordings)
        return result


def _merged(declared: Any, live: Any) -> Any:
    """Returns the live value with the write-only parts of the declared one."""
    if isinstance(declared, dict) and isinstance(live, dict):
        return declared | {key: _merged(declared.get(key), value) for key, value in live.items()}
    if isinstance(declared, list) and isinstance(live, list) and len(declared) == len(live):
        return [_merged(*pair) for pair in zip(declared, live, strict=True)]
    return live


if __name__ == "__main__":
    sys.exit(main())
