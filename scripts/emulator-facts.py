#!/usr/bin/env python3
"""Derives emulator/data/recorded-facts.tsv from recordings of real AWS.

RECORDINGS is a gzipped JSON Lines file. Each line has `id`, `type`, `declared` (a desired state that AWS accepted), `live`
(what GetResource then returned) and `drift` (properties changed in between). Needs the schemas that `make generate` downloads.
Only behavior of the service is written: values that belong to the recorded account become templates or are omitted.
emulator/docs/realistic-models.md describes the output.
"""

import argparse
import gzip
import json
import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

ROOT = Path(__file__).resolve().parent.parent
HEADER = """\
# Written by scripts/emulator-facts.py. Columns: type, path, kind, value (JSON), condition (JSON).
# Derived from recordings of real AWS in the test corpus of https://github.com/go-to-k/cdk-real-drift, commit c00ed98,
# licensed under the Apache License 2.0 (https://www.apache.org/licenses/LICENSE-2.0).
"""
REGION = r"\b[a-z]{2}-(?:north|south|east|west|central)+-\d"
PLACEHOLDERS = {
    r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}": "{uuid}",
    # Resources that name no VPC share the default one.
    r"(?<=^vpc-)[0-9a-f]{17}$": "{shared:hex:17}",
    r"(?<=-)[0-9a-f]{17}\b": "{hex:17}",
    r"\b\d{12}\b": "{account}",
    REGION: "{region}",
    r"(?<=^arn:)aws\b": "{partition}",
    r"^10\.\d+\.\d+\.\d+$": "10.0.{byte}.{byte}",
}
# The recorder's names, redactions, timestamps, addresses, encoded data and random suffixes.
RECORDING_SPECIFIC = re.compile(
    r"(?i:cdk|hunt|example)|\d{4}-\d\d-\d\d[T ]|\d{10}|[0-9a-f]::/|^(?!0\.)\d+(\.\d+){3}|=$"
    r"|\d[A-Za-z]+\d[A-Za-z0-9]|^[a-z]*\d+[a-z]+\d$|[a-z][0-9A-F]{8}$|-(?=\w*(?:\d|[A-Z]\w*[A-Z]))[A-Za-z0-9]{12,}\b"
)
# Properties that select a variant of a type, on which defaults may depend.
DISCRIMINATOR = re.compile(r"(Type|Engine|Protocol|Mode)$|^Fifo")
# Fields that identify an entry of a list of settings.
ENTRY_KEYS = ("Key", "Name", "Namespace", "OptionName", "ParameterName")


class Fact(NamedTuple):
    kind: str
    value: str = ""


class Observation(NamedTuple):
    declared: dict[str, Any]
    fact: Fact


# What is observed: a path, and an aspect of it ("value", "order", "rewrite" or "entries").
Subject = tuple[str, str]
ABSENT = Fact("absent")


def dump(value: Any) -> str:
    return json.dumps(value, sort_keys=True, separators=(",", ":"))


def leaves(value: Any, path: str = "") -> Iterator[tuple[str, Any]]:
    if isinstance(value, dict) and value:
        for key, child in value.items():
            yield from leaves(child, f"{path}/{key}")
    elif isinstance(value, list) and value:
        for child in value:
            yield from leaves(child, f"{path}/*")
    else:
        yield path, value


def match_elements(declared: list[Any], live: list[Any]) -> list[int]:
    """For each declared element, the index of the most similar live element that is still unmatched."""

    def content(element: Any) -> set[tuple[str, str]]:
        return {(path, str(leaf).lower()) for path, leaf in leaves(element)}

    unmatched, matches = dict(enumerate(map(content, live))), []
    for wanted in map(content, declared[: len(live)]):
        _, index = min((-len(wanted & found), index) for index, found in unmatched.items())
        del unmatched[index]
        matches.append(index)
    return matches


def generalize(value: Any) -> Any:
    """Replaces account-specific parts with placeholders. None if the value is meaningless outside the recording."""
    if isinstance(value, dict):
        return {key: general for key, child in value.items() if (general := generalize(child)) is not None}
    if isinstance(value, list):
        # A list that names the recorder's other resources was filled by them, not by the service.
        return [generalize(item) for item in value if all(generalize(leaf) is not None for _, leaf in leaves(item))]
    if isinstance(value, str):
        for pattern, placeholder in PLACEHOLDERS.items():
            value = re.sub(pattern, placeholder, value)
    return None if RECORDING_SPECIFIC.search(str(value)) else value


def rewrite_format(declared: Any, live: Any) -> Any:
    """The emulator's name for the rewrite from `declared` to `live`, if it has one."""
    if isinstance(declared, str) and isinstance(live, dict):
        return "json-object"
    if isinstance(declared, dict) and isinstance(live, str):
        return "json-text"
    if not isinstance(declared, str) or not isinstance(live, str):
        return None
    simple = {declared.lower(): "lower", declared.upper(): "upper", declared + ".": "trailing-dot"}
    if live in simple:
        return simple[live]
    if live.endswith("\n") and not declared.endswith("\n"):
        return "trailing-newline"
    if declared.startswith("{") and json.loads(declared) == json.loads(live):
        return "reformatted-json"
    if declared.startswith("arn:") and declared.endswith(live):
        return "name-of-arn"
    if live.startswith("arn:") and live.endswith(declared):
        return {"arn": generalize(live.removesuffix(declared)) + "{value}"}
    return {"alias": {"from": declared, "to": live}} if generalize(declared) == declared else None


class Recording:
    """Compares the declared and the live model of one resource."""

    def __init__(self, row: dict[str, Any], schema: dict[str, Any]) -> None:
        self.schema, self.declared, self.live = schema, row["declared"], row["live"]
        self.ignored = {"/" + re.split(r"\W", path)[0] for path in row["drift"]}
        self.ignored |= {path.removeprefix("/properties") for path in schema.get("writeOnlyProperties", [])}
        self.read_only = {path.removeprefix("/properties") for path in schema.get("readOnlyProperties", [])}

    def resolve(self, node: dict[str, Any]) -> dict[str, Any]:
        while "$ref" in node:
            _, section, name = node["$ref"].split("/")
            node = self.schema[section][name]
        return node

    def compare(self, declared: Any, live: Any, node: dict[str, Any], path: str) -> Iterator[tuple[Subject, Fact]]:
        node = self.resolve(node)
        if isinstance(declared, dict) and isinstance(live, dict):
            properties = node.get("properties", {})
            for key in sorted(live.keys() | properties.keys()):
                child, child_node = f"{path}/{key}", self.resolve(properties.get(key, {}))
                if child in self.ignored or not re.fullmatch(r"[\w-]+", key):
                    continue
                if key not in declared:
                    if fact := self.filled_in(live.get(key), child_node, child, declared):
                        yield (child, "value"), fact
                elif key in live and not key.endswith("Tags"):
                    yield from self.compare(declared[key], live[key], child_node, child)
        elif isinstance(declared, list) and isinstance(live, list):
            matches = match_elements(declared, live)
            if matches != sorted(matches) and node.get("insertionOrder", True):
                yield (path, "order"), Fact("unordered")
            added = [generalize(item) for index, item in enumerate(live) if index not in matches]
            if added and isinstance(added[0], dict):
                key = [field for field in ENTRY_KEYS if field in added[0]]
                entries = {"key": key} if key else {"min-length": len(live)}
                yield (path, "entries"), Fact("entries", dump(entries | {"add": sorted(added, key=dump)}))
            for item, index in zip(declared, matches):
                yield from self.compare(item, live[index], node.get("items", {}), path + "/*")
        elif declared != live and (rewrite := rewrite_format(declared, live)):
            yield (path, "rewrite"), Fact("rewrite", dump(rewrite))

    def filled_in(self, value: Any, node: dict[str, Any], path: str, siblings: dict[str, Any]) -> Fact | None:
        """The fact behind the value of an undeclared property, if there is one."""
        is_nested = path.count("/") > 1
        if path in self.read_only and (is_nested or node.get("type") not in ("array", "object")):
            return None  # the emulator generates these in every profile
        if value is None:
            return ABSENT
        if path.endswith("Tags"):
            return Fact("default", dump(type(value)()))
        copies = [leaf for _, leaf in leaves(siblings) if leaf and not isinstance(leaf, bool)]
        if is_nested and any(leaf is not True and leaf in copies for _, leaf in leaves(value)):
            return ABSENT  # derived from a declared sibling, so not a constant
        general = value if "enum" in node else generalize(value)
        if general is not None:
            return Fact("default", dump(general))
        if source := next((at for at, leaf in leaves(self.declared) if leaf == value and "*" not in at), None):
            return Fact("default", dump(f"{{ref:{source[1:]}}}"))
        return Fact("name") if not is_nested and path.endswith(("Name", "Identifier")) else ABSENT


def majority(observations: list[Observation]) -> Fact:
    """The most common fact; ABSENT only if the property is missing more often than not. Ties go to the simpler value."""
    present = Counter(fact for _, fact in observations if fact != ABSENT)
    if present.total() * 2 < len(observations):
        return ABSENT
    return min(present, key=lambda fact: (-present[fact], len(fact.value), fact))


def conclude(observations: list[Observation]) -> list[tuple[Fact, str]]:
    """Facts with their conditions, most specific first: split by the discriminator that explains most disagreement."""

    def errors(group: list[Observation]) -> int:
        expected = majority(group)
        return sum(fact != expected for _, fact in group)

    best = {"null": observations}, ""
    for name in sorted({name for declared, _ in observations for name in declared if DISCRIMINATOR.search(name)}):
        groups = defaultdict(list)
        for observation in observations:
            groups[dump(observation.declared.get(name))].append(observation)
        if sum(map(errors, groups.values())) < sum(map(errors, best[0].values())):
            best = groups, name
    variants, name = best
    fallback = majority(variants.get("null", observations))
    return [
        (majority(group), dump({"path": f"/properties/{name}", "is": json.loads(value)}))
        for value, group in sorted(variants.items())
        if majority(group) != fallback
    ] + [(fallback, "")]


def derive(rows: list[dict[str, Any]], schemas: dict[str, Any]) -> Iterator[tuple[str, ...]]:
    observed: dict[tuple[str, Subject], list[Observation]] = defaultdict(list)
    for row in rows:
        recording = Recording(row, schemas[row["type"]])
        for subject, fact in recording.compare(row["declared"], row["live"], recording.schema, ""):
            observed[row["type"], subject].append(Observation(row["declared"], fact))
    by_property: dict[str, list[Fact]] = defaultdict(list)
    omitted: dict[str, list[str]] = defaultdict(list)
    for (type_name, (path, aspect)), observations in sorted(observed.items()):
        facts = [(majority(observations), "")] if aspect == "rewrite" else conclude(observations)
        is_top_level = aspect == "value" and path.count("/") == 1
        if is_top_level:
            by_property[path].append(facts[-1][0])
        if is_top_level and facts == [(ABSENT, "")]:
            omitted[type_name].append(path[1:])
        yield from ((type_name, path, *fact, when) for fact, when in facts if when or fact != ABSENT)
    yield from ((type_name, "/", "omits", dump(names)) for type_name, names in omitted.items())
    for path, of_types in sorted(by_property.items()):
        # A default that most types with this property share probably holds for unrecorded types too.
        [(fact, count)] = Counter(of_types).most_common(1)
        is_constant = fact.kind == "default" and not re.search(r"\{\w", fact.value)
        if is_constant and count >= 2 and count * 2 > len(of_types) and fact.value not in ("[]", "false"):
            yield ("*", path, *fact)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("recordings", type=Path, metavar="RECORDINGS")
    parser.add_argument("--output", type=Path, default=ROOT / "emulator/data/recorded-facts.tsv")
    arguments = parser.parse_args()
    files = (ROOT / "cf-schemas/download/resources").glob("*.json")
    schemas = {schema["typeName"]: schema for schema in (json.loads(file.read_text()) for file in files)}
    try:
        with gzip.open(arguments.recordings) as lines:
            rows = [json.loads(line) for line in lines]
    except (OSError, ValueError) as error:
        parser.error(f"cannot read {arguments.recordings} as gzipped JSON Lines: {error}")
    if unknown := {row["type"] for row in rows} - schemas.keys():
        parser.error(f"no schema for {min(unknown)}; run `make generate`, or remove the recordings of this type")
    facts = sorted(derive(rows, schemas), key=lambda cells: cells[0])
    arguments.output.write_text(HEADER + "".join("\t".join(cells).rstrip("\t") + "\n" for cells in facts))
    print(f"{len(facts)} facts from {len(rows)} recordings")


if __name__ == "__main__":
    main()
