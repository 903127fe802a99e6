"""Derives cf-schemas/semantics/credentials.tsv, the outputs that the provider marks as secret.

Needs the schemas that `make generate` downloads. The last column of the table gives the source of each row:

  sensitive  A read-only string is named like a member that botocore marks as sensitive, in the response of an
             operation of the create or read handler.
  name       The name of a read-only string ends like a credential's, as BillingToken does.
  review     credentials-review.tsv adds it, such as an input that AWS generates if the program omits it.
  input      A user supplies it, and a read returns it: an input with such a name, or a key of a map from the review.

Write-only properties and parts of the primary identifier are never listed. botocore also marks names, addresses and
prompts. credentials-review.tsv excludes those, each line with a reason; its decisions are model-labelled.

crates/lifecycle/src/state/credentials.rs marks the values in checked inputs, stored state, previews and the results of
getters, and the RPC log redacts them. The package schema only names them in the resource's description. If it set
their `secret` flag, generated SDKs would mark stored values without a write, and differ from the published ones.
"""

import argparse
import difflib
import json
import re
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import NamedTuple

from operations import Json, Models, key, load

ROOT = Path(__file__).resolve().parents[2]
OUTPUT = ROOT / "cf-schemas/semantics/credentials.tsv"
REVIEW = ROOT / "cf-schemas/semantics/credentials-review.tsv"
HEADER = """\
# Written by `make credentials` from the schemas, the service models of botocore (Apache License 2.0) and
# credentials-review.tsv; see docs/dev/refreshing-schemas.md. Columns: type, path, source.
"""
# Many models have no `sensitive` marks at all, so an output with such a name is a candidate too.
CREDENTIAL_NAME = re.compile(
    r"(password|passphrase|secret|token|credentials?"
    r"|(access|api|auth|private|secret|shared|solution|^ssh|static|stream|^token|vsan)key"
    r"|(app|nwk)s?(enc|int)?key)(value)?$"  # LoRaWAN's root and session keys
)

Segments = tuple[str, ...]


class Row(NamedTuple):
    type: str
    path: str
    source: str


class Decision(NamedTuple):
    """A line of the review. `pattern` is a regular expression for the whole of `TYPE PATH`."""

    line: int
    is_secret: bool
    pattern: re.Pattern[str]
    map_key: Row | None  # No schema names the keys of a map, so the line is the row.


def origin() -> str:
    """Returns the line of the table that names the pinned schemas."""
    lock = json.loads((ROOT / "cf-schemas/lock.json").read_bytes())
    return f"# Schemas: {lock['package']} {lock['version']}"


def read_review() -> list[Decision]:
    decisions = []
    for number, line in enumerate(REVIEW.read_text(encoding="utf-8-sig").splitlines(), 1):
        if line.startswith("#") or not line:
            continue
        cells = line.split("\t")
        if len(cells) != 4 or cells[0] not in ("secret", "plain", "key") or not all(cells):
            sys.exit(
                f"{REVIEW.name}:{number}: expected `secret`, `plain` or `key`, a type, a path and a reason, between tabs"
            )
        try:
            pattern = re.compile(f"(?:{cells[1]}) (?:{cells[2]})")
            map_key = Row(cells[1], cells[2], "input") if cells[0] == "key" else None
            decisions.append(Decision(number, cells[0] != "plain", pattern, map_key))
        except re.error as error:
            sys.exit(f"{REVIEW.name}:{number}: invalid regular expression: {error}")
    return decisions


def strings(schema: Json, node: Json, path: Segments = (), entered: Segments = ()) -> Iterator[Segments]:
    """Yields the paths of the strings that are not enums. A recursive definition is entered once."""
    if "$ref" in node:
        name = node["$ref"].rpartition("/")[2]
        if name not in entered:
            yield from strings(schema, schema.get("definitions", {}).get(name, {}), path, (*entered, name))
        return
    if node.get("type") == "string" and "enum" not in node:
        yield path
    for name, child in node.get("properties", {}).items():
        yield from strings(schema, child, (*path, name), entered)
    if isinstance(node.get("items"), dict):
        yield from strings(schema, node["items"], (*path, "*"), entered)
    for arm in (arm for keyword in ("allOf", "anyOf", "oneOf") for arm in node.get(keyword, [])):
        yield from strings(schema, arm, path, entered)


def names(path: Segments) -> Segments:
    """Drops the wildcards, which schemas often omit in their lists of paths."""
    return tuple(segment for segment in path if segment != "*")


def listed(schema: Json, keyword: str) -> set[Segments]:
    return {names(tuple(pointer.split("/")[2:])) for pointer in schema.get(keyword, [])}


def is_within(path: Segments, outers: set[Segments]) -> bool:
    return any(path[:length] in outers for length in range(1, len(path) + 1))


@cache
def sensitive_members(file: Path, operation: str) -> frozenset[str]:
    """Returns the names of the sensitive strings, and lists of them, at any depth of an operation's response."""
    model = load(file)
    shapes, output = model["shapes"], model["operations"].get(operation, {}).get("output")
    pending = [output["shape"]] if output else []
    seen, found = set(pending), set()
    while pending:
        shape = shapes[pending.pop()]
        children = {**shape.get("members", {}), **{part: shape[part] for part in ("member", "value") if part in shape}}
        for name, child in children.items():
            inner = shapes[child["shape"]]
            element = shapes[inner["member"]["shape"]] if inner["type"] == "list" else inner
            if element["type"] == "string" and (inner.get("sensitive") or element.get("sensitive")):
                found.add(key(name))
            if child["shape"] not in seen:
                seen.add(child["shape"])
                pending.append(child["shape"])
    return frozenset(found)


def sensitive_names(schema: Json, models: Models) -> set[str]:
    """Collects the sensitive members of the operations that the create and read handlers call in the type's service."""
    service, handlers = key(schema["typeName"].split("::")[1]), schema.get("handlers", {})
    permissions = [it for handler in ("read", "create") for it in handlers.get(handler, {}).get("permissions", [])]
    calls = [(key(prefix), action) for prefix, _, action in (it.partition(":") for it in permissions)]
    # The IAM prefix may differ from the type's service, as `cognito-idp` does. It then usually comes first.
    own = service if any(prefix == service for prefix, _ in calls) else next((prefix for prefix, _ in calls), "")
    files = [*models.by_name.get(own, []), *models.by_name.get(service, [])]
    return {name for prefix, action in calls if prefix == own for it in files for name in sensitive_members(it, action)}


def rows(schema: Json, models: Models, review: list[Decision], used: set[int]) -> Iterator[Row]:
    """Yields the credentials of a type, and adds the lines of the review that had an effect to `used`."""
    type_name = schema["typeName"]
    read_only, write_only = listed(schema, "readOnlyProperties"), listed(schema, "writeOnlyProperties")
    identifier, sensitive = listed(schema, "primaryIdentifier"), sensitive_names(schema, models)
    for it in review:
        if it.map_key and it.map_key.type == type_name and it.map_key.path.split("/")[0] in schema["properties"]:
            used.add(it.line)
            yield it.map_key
    # Most inputs are not searched, which spares the walk through huge ones, such as dashboards.
    adds = any(it.is_secret and type_name in it.pattern.pattern for it in review) or any(
        CREDENTIAL_NAME.search(key(name)) for name in re.findall(r'"(\w+)": \{', json.dumps(schema))
    )
    outputs = {path[0] for path in read_only if path}
    tops = {name: node for name, node in schema.get("properties", {}).items() if adds or name in outputs}
    for path in sorted(set(strings(schema, {"properties": tops}))):
        plain = names(path)
        if is_within(plain, write_only) or is_within(plain, identifier):
            continue
        name, source = key(plain[-1]), ""
        if is_within(plain, read_only):
            source = "sensitive" if name in sensitive else "name" if CREDENTIAL_NAME.search(name) else ""
        elif CREDENTIAL_NAME.search(name):
            source = "input"
        subject = f"{type_name} {'/'.join(path)}"
        changes = (it for it in review if (source in ("", "input") if it.is_secret else source))
        decision = next((it for it in changes if it.pattern.fullmatch(subject)), None)
        if decision:
            used.add(decision.line)
            source = "review" if decision.is_secret else ""
        if source:
            yield Row(type_name, "/".join(path), source)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("models", type=Path, help="the `data` folder of botocore")
    parser.add_argument("--check", action="store_true", help="fail if the file is out of date, instead of writing it")
    arguments = parser.parse_args()
    if not any(arguments.models.glob("*/*/service-2.json.gz")):
        parser.error(f"no service models in {arguments.models}")
    files = sorted((ROOT / "cf-schemas/download/resources").glob("*.json"))
    if not files:
        sys.exit("credentials: no schemas in cf-schemas/download; run `make generate`")
    models, review = Models(arguments.models), read_review()
    used: set[int] = set()
    table = sorted({row for file in files for row in rows(json.loads(file.read_bytes()), models, review, used)})
    content = f"{HEADER}{origin()}\n" + "".join("\t".join(row) + "\n" for row in table)
    unused = [f"{REVIEW.name}:{it.line}: no effect; fix or remove the line" for it in review if it.line not in used]
    sys.stderr.writelines(f"{line}\n" for line in unused)
    if not arguments.check:
        OUTPUT.write_text(content, encoding="utf-8")
    elif (committed := OUTPUT.read_text(encoding="utf-8")) != content:
        sys.stderr.writelines(difflib.unified_diff(committed.splitlines(True), content.splitlines(True), n=0))
        sys.exit(f"credentials: {OUTPUT.name} is out of date; run `make credentials`")
    elif unused:
        sys.exit(1)
    print(f"credentials: {len(table)} rows")


if __name__ == "__main__":
    main()
