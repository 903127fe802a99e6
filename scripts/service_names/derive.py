r"""Derives cf-schemas/semantics/service-names.tsv from botocore's service models.

Schemas often omit a limit on names, or have a pattern without anchors that the service matches against the whole name.
For each type with a generated name, this script writes the limits of the API's name member that the schema lacks.
A name in a program is never checked against them. The script needs the schemas that `make generate` downloads.

  Operation  Among the create handler's permissions, CreateRESOURCE and PutRESOURCE: the one named after the type, or
             else the most similar one.
  Member     The one with the property's name, or else Name or RESOURCEName, also inside a structure that describes
             the resource.
  Lengths    Written if they are stricter than the schema's.
  Pattern    The member's, or else the schema's. Written if, matched against the whole name, it rejects a sample name
             that the schema accepts.

Doubled escapes, as in `.*\\S.*`, are repaired. A pattern of a single character, such as `\S`, is meant as a search and
is ignored. If a service accepts a name that its row rejects, add the right pattern and the evidence to CORRECTIONS.

`lowering` adds the lengths, the letter case and the separator to the metadata, and the provider's build script compiles
the patterns into a static table. Limits that only AWS's documentation states belong in two other files, which
cf-schemas/semantics/README.md describes under "Names and creates".
"""

import argparse
import difflib
import gzip
import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from operations import Json, Models, key
from patterns import allows_length, compile_java, is_stricter, repair

ROOT = Path(__file__).resolve().parents[2]
OUTPUT = ROOT / "cf-schemas/semantics/service-names.tsv"
HEADER = """\
# Written by `make service-names` from the service models of botocore (Apache License 2.0);
# see docs/dev/refreshing-schemas.md.
# Columns: type, property, minimum length, maximum length, Java pattern for the whole name, source.
"""
# The maximum that some models state for any string.
UNLIMITED = 2**31 - 1
# The Lightsail user guide allows periods in resource names, as the schemas of Disk and Instance do.
LIGHTSAIL = r"\w[\w.-]*\w"
# Names with dashes are in use, although the schemas and the API reference exclude them.
READINESS = r"[\w-]+"
# Replacements for patterns that reject names that the service accepts.
CORRECTIONS = {
    "AWS::Lightsail::Alarm": LIGHTSAIL,
    "AWS::Lightsail::Disk": LIGHTSAIL,
    "AWS::Lightsail::Distribution": LIGHTSAIL,
    "AWS::Lightsail::Instance": LIGHTSAIL,
    "AWS::Lightsail::LoadBalancer": LIGHTSAIL,
    "AWS::Route53RecoveryReadiness::Cell": READINESS,
    "AWS::Route53RecoveryReadiness::ReadinessCheck": READINESS,
    "AWS::Route53RecoveryReadiness::RecoveryGroup": READINESS,
}


class Row(NamedTuple):
    """Limits that a schema lacks. Zero and the empty string mean none."""

    type: str
    property: str
    min: int
    max: int
    pattern: str
    source: str

    def accepts(self, name: str) -> bool:
        pattern = compile_java(self.pattern or "(?s).*")
        return self.min <= len(name) <= (self.max or len(name)) and bool(pattern and pattern.fullmatch(name))


def string_inputs() -> dict[str, list[str]]:
    """Reads the SDK names of each type's string inputs from the inventory."""
    types: dict[str, list[str]] = {}
    for file in sorted((ROOT / "cf-schemas/inventory").glob("[a-z]*.tsv")):
        inputs: list[str] = []
        for line in file.read_text(encoding="utf-8").splitlines():
            kind, name, detail, flags, *_ = *line.split("\t"), "", "", ""
            if kind:
                inputs = types.setdefault(detail, []) if kind == "resource" else []
            elif detail == "string" and "output" not in flags.split(","):
                inputs.append(name)
    return types


def auto_named(type_name: str, inputs: list[str]) -> str | None:
    """Mirrors `find` in crates/lowering/src/lower/autoname.rs. A test of the provider checks each row's property."""
    resource, by_key = key(type_name.split("::")[2]), {key(name): name for name in inputs}
    suffixed = [by_key[name] for start in range(len(resource)) if (name := resource[start:] + "name") in by_key]
    return by_key.get("name") or by_key.get(resource + "name") or (suffixed[0] if len(suffixed) == 1 else None)


def declared(schema: Json, name: str) -> Json:
    """Returns the keywords of a property and of the definition that it refers to."""
    node: Json = next((node for other, node in schema["properties"].items() if key(other) == key(name)), {})
    return {**schema.get("definitions", {}).get(node.get("$ref", "").rpartition("/")[2], {}), **node}


def derive(schema: Json, name: str, models: Models) -> Row:
    node, member = declared(schema, name), models.name_member(schema, name)
    shape, searched = member.shape if member else {}, node.get("pattern")
    low, high = shape.get("min", 0), shape.get("max", 0)
    has_min = low > max(1, node.get("minLength", 0)) and allows_length(searched, low - 1)
    has_max = 0 < high < node.get("maxLength", UNLIMITED) and allows_length(searched, high + 1)
    # Cloud Control only searches for a schema's pattern, but the service matches it against the whole name.
    stated = "|".join(map(re.escape, shape.get("enum", []))) or shape.get("pattern") or searched or ""
    # A pattern that only excludes a prefix would match no whole name, and the type would get no generated one.
    if re.fullmatch(r"\^\(\?![^()]*\)", stated):
        stated += ".*"
    pattern = CORRECTIONS.get(schema["typeName"]) or repair(stated)
    has_pattern = pattern and is_stricter(stated, searched) and is_stricter(pattern, searched)
    source = member.source if member and (has_min or has_max or "pattern" in shape) else "schema"
    source += ", corrected" if pattern != stated and has_pattern else ""
    return Row(schema["typeName"], name, low * has_min, high * has_max, pattern if has_pattern else "", source)


def rows(models: Models) -> Iterator[Row]:
    files = (ROOT / "cf-schemas/download/resources").glob("*.json")
    schemas = {schema["typeName"]: schema for schema in (json.loads(file.read_bytes()) for file in files)}
    if not schemas:
        sys.exit("service-names: no schemas in cf-schemas/download; run `make generate`")
    for type_name, inputs in sorted(string_inputs().items()):
        if type_name in schemas and (name := auto_named(type_name, inputs)):
            row = derive(schemas[type_name], name, models)
            if row.min or row.max or row.pattern:
                yield row


def contradictions(table: list[Row], recordings: Path) -> list[str]:
    """Lists the names that AWS accepted although their row does not."""
    by_type, names = {row.type: row for row in table}, []
    with gzip.open(recordings, "rt", encoding="utf-8") as lines:
        for recording in map(json.loads, lines):
            if row := by_type.get(recording["type"]):
                properties = [*recording["declared"].items(), *recording["live"].items()]
                names += [(row, name) for other, name in properties if key(other) == key(row.property)]
    print(f"service-names: {len(set(names))} recorded names of {len({row for row, _ in names})} types checked")
    return [f"AWS accepted {name!r} for {row.type}" for row, name in sorted(set(names)) if not row.accepts(name)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("models", type=Path, help="the `data` folder of botocore")
    parser.add_argument("--check", action="store_true", help="fail if the file is out of date, instead of writing it")
    parser.add_argument("--recordings", type=Path, help="live-models.jsonl.gz, whose names every row must accept")
    arguments = parser.parse_args()
    if not any(arguments.models.glob("*/*/service-2.json.gz")):
        parser.error(f"no service models in {arguments.models}")
    table = list(rows(Models(arguments.models)))
    if arguments.recordings and (found := contradictions(table, arguments.recordings)):
        sys.exit("\n".join([*found, "service-names: correct these rows in scripts/service_names/derive.py"]))
    content = HEADER + "".join("\t".join(str(cell or "") for cell in row) + "\n" for row in table)
    if not arguments.check:
        OUTPUT.write_text(content, encoding="utf-8")
    elif (committed := OUTPUT.read_text(encoding="utf-8")) != content:
        sys.stderr.writelines(difflib.unified_diff(committed.splitlines(True), content.splitlines(True), n=0))
        sys.exit(f"service-names: {OUTPUT.name} is out of date; run `make service-names`")
    print(f"service-names: {len(table)} rows")


if __name__ == "__main__":
    main()
