"""Edits every recorded resource of an updatable type, and validates the model that the handler would get.

usage: updated_models.py PROVIDER FACTS

The validator is Python's jsonschema, which shares nothing with the provider. A violation counts if the program did not write
the offending value. provider/compat/updated-models.tsv lists those that remain, and the check fails on any other list.
"""

import gzip
import json
import re
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import jsonschema
import live_models

ROOT = Path(__file__).resolve().parents[2]
EXPECTED = ROOT / "provider/compat/updated-models.tsv"

Json = dict[str, Any]
Keyword = Callable[[Any, Any, Any, Json], Iterator[Any]]


def dependent_excluded(_validator: Any, groups: Json, instance: Any, _schema: Json) -> Iterator[Any]:
    for name, others in groups.items():
        for other in others:
            if isinstance(instance, dict) and name in instance and other in instance:
                yield jsonschema.ValidationError("excluded", path=[other])


def required_xor(_validator: Any, names: list[str], instance: Any, _schema: Json) -> Iterator[Any]:
    present = [name for name in names if isinstance(instance, dict) and name in instance]
    if len(present) > 1:
        yield from (jsonschema.ValidationError("excluded", path=[name]) for name in present)


def without_java_patterns(keyword: str) -> Keyword:
    """The standard keyword, except that it passes if Python cannot compile its pattern."""

    def check(validator: Any, value: Any, instance: Any, schema: Json) -> Iterator[Any]:
        try:
            yield from list(jsonschema.Draft7Validator.VALIDATORS[keyword](validator, value, instance, schema))
        except re.error:
            return

    return check


KEYWORDS: dict[str, Keyword] = {"dependentExcluded": dependent_excluded, "requiredXor": required_xor}
KEYWORDS |= {name: without_java_patterns(name) for name in ("pattern", "patternProperties", "additionalProperties")}
Validator = jsonschema.validators.extend(jsonschema.Draft7Validator, KEYWORDS)


def values_at(value: Any, path: list[str]) -> list[Any]:
    """The values at a path in which `*` is any list element."""
    if not path:
        return [value]
    if isinstance(value, list) and path[0] == "*":
        return [found for item in value for found in values_at(item, path[1:])]
    return values_at(value[path[0]], path[1:]) if isinstance(value, dict) and path[0] in value else []


def violations(schema: Json, model: Json, program: Json) -> set[tuple[str, str]]:
    """The keywords and paths that the model violates, although the program's own values do not."""

    def errors(document: Json) -> Iterator[tuple[str, list[str], Any]]:
        for error in Validator(schema).iter_errors(document):
            yield error.validator, ["*" if isinstance(step, int) else step for step in error.absolute_path], error.instance

    own = {(keyword, tuple(path)) for keyword, path, _ in errors(program)}
    found = set()
    for keyword, path, instance in errors(model):
        written = values_at(program, path)
        is_written = bool(written) if keyword in ("dependentExcluded", "requiredXor") else instance in written
        # A missing property is not a value, unless its whole object is one that the program lacks.
        if not (is_written or (keyword, tuple(path)) in own or (keyword == "required" and written)):
            found.add((keyword, "/" + "/".join(path)))
    return found


def edits(recording: Any, schema: Json) -> Iterator[Json]:
    """Edited programs in order of preference: a changed scalar, a new tag, a new value for what AWS filled in."""
    recording.drift = []
    fixed = recording.write_only + recording.create_only
    if scalar := recording.scalar(fixed):
        yield live_models.replaced(recording.declared, scalar[0], scalar[2])
    for name in sorted(schema["properties"], key=lambda name: not name.endswith("Tags")):
        value = recording.live.get(name)
        if live_models.below((name,), fixed):
            continue
        if name.endswith("Tags"):
            yield from (recording.declared | {name: tags} for tags in ([{"Key": "edited", "Value": "1"}], {"edited": "1"}))
        elif isinstance(value, (str, int)):
            yield recording.declared | {name: live_models.another(value)}


def update(provider: Any, recording: Any, schema: Json) -> tuple[Json, Json] | None:
    """Returns the patched model and the program of the first edit that sends a patch."""
    trial = live_models.Trial(provider, recording)
    trial.accepted()
    trial.create()
    for edited in edits(recording, schema):
        try:
            program = trial.program(edited)
        except live_models.Inexpressible:
            continue
        if trial.check(program, trial.created.inputs)[1]:
            continue
        live_models.Aws.live, live_models.Aws.requests = recording.live, {}
        trial.change("Update", trial.created, program)
        if request := live_models.Aws.requests.get("UpdateResource"):
            return live_models.apply_patch(recording.live, json.loads(request["PatchDocument"])), edited
    return None


def main(binary: str, facts: Path) -> int:
    live_models.load_facts(facts)
    schemas = {}
    for file in (ROOT / "cf-schemas/download/resources").glob("*.json"):
        schema = json.loads(file.read_text())
        schemas[schema["typeName"]] = {key: value for key, value in schema.items() if key not in ("$id", "$schema")}
    with gzip.open(facts / "reference/live-models.jsonl.gz") as lines:
        rows = [row for row in map(json.loads, lines) if "update" in schemas[row["type"]].get("handlers", {})]
    found, edited = set(), 0
    with live_models.Provider(str(Path(binary).resolve())) as provider:
        for done, row in enumerate(rows):
            if sys.stderr.isatty():
                print(f"{done} of {len(rows)}", end="\r", file=sys.stderr)
            schema = schemas[row["type"]]
            if result := update(provider, live_models.Recording(row), schema):
                edited += 1
                found |= {(row["id"], *violation) for violation in violations(schema, *result)}
    listed = [line.split("\t") for line in EXPECTED.read_text().splitlines() if not line.startswith("#")]
    expected = {(record, keyword, path) for record, keyword, path, _reason in listed}
    for label, entries in (("not listed", found - expected), ("no longer found", expected - found)):
        for entry in sorted(entries):
            print(label, *entry, sep="\t")
    invalid = len({record for record, _, _ in found})
    print(f"{len(rows)} recordings of updatable types, {edited} edited, {invalid} invalid through a value that no program wrote")
    return int(found != expected or not edited)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    sys.exit(main(sys.argv[1], Path(sys.argv[2])))
