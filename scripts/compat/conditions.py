"""The conditions that a rule in provider/compat/differences.tsv can name.

A pattern cannot relate a difference to its request or its type. For example, `replaces: (absent) => "bucketName"` is right
only if the request changes `bucketName` and the schema makes it create-only.
"""

import json
import re
from collections.abc import Callable
from functools import cache
from typing import Any

import yaml
from resource_types import ROOT, ResourceType, names
from rules import ABSENT, Condition, Difference, Json

SIGNATURE = "4dabf18193072939515e22adb298388d"
# The part of a field that precedes the property's path.
CONTAINER = re.compile(
    r"(inputs|properties\.__inputs\.value|properties|return|detailedDiff|\w+Resource\.(DesiredState|PatchDocument))\."
)

Check = Callable[[Difference, ResourceType], bool]
CHECKS: dict[str, Check] = {}


def conditions(types: dict[str, ResourceType]) -> dict[str, Condition]:
    """Returns the conditions by name. A record's type is the second part of its ID."""
    unknown = ResourceType({}, {})

    def bind(check: Check) -> Condition:
        return lambda it: check(it, types.get(it.record["id"].split("/")[1], unknown))

    return {name: bind(check) for name, check in CHECKS.items()}


def condition(check: Check) -> Check:
    CHECKS[check.__name__.replace("_", "-")] = check
    return check


def is_secret(value: Any) -> bool:
    return isinstance(value, dict) and SIGNATURE in value and "value" in value


def revealed(value: Any) -> Any:
    """Removes the secret wrappers at every depth."""
    if isinstance(value, dict):
        return revealed(value["value"]) if is_secret(value) else {key: revealed(it) for key, it in value.items()}
    return [revealed(it) for it in value] if isinstance(value, list) else value


def value_at(value: Any, path: str) -> Any:
    """Follows a path, whether or not it has the `value` step of the secrets on the way."""
    for step in re.findall(r'[^./\[\]"]+', path):
        if is_secret(value) and step != "value":
            value = value["value"]
        if isinstance(value, list) and step.isdigit() and int(step) < len(value):
            value = value[int(step)]
        else:
            value = value.get(step, ABSENT) if isinstance(value, dict) else ABSENT
    return value


def subject(it: Difference) -> str:
    """Returns the path of the property that a difference is about."""
    return str(it.ours) if it.field in ("replaces", "diffs", "stables") else CONTAINER.sub("", it.field, count=1)


def is_edited(it: Difference, path: str) -> bool:
    # The elements of an unordered list are paired by content, so an index may refer to either side.
    outer = path.partition("[")[0]
    old, new = it.record["req"]["old_inputs"], it.record["req"]["news"]
    exists = (value_at(old, path), value_at(new, path)) != (ABSENT, ABSENT)
    return exists and bool(value_at(old, outer) != value_at(new, outer))


# --- The property, according to its type ---


@condition
def own_name(it: Difference, type_: ResourceType) -> bool:
    """The type's name property, which the request omits."""
    name = type_.metadata.get("autoNamingSpec", {}).get("sdkName")
    return subject(it) == name and name not in it.record["req"]["news"]


@condition
def own_tags(it: Difference, type_: ResourceType) -> bool:
    return names(subject(it))[:1] == names(type_.metadata.get("tagsProperty", ""))


@condition
def read_only(it: Difference, type_: ResourceType) -> bool:
    """A read-only property, or an object that has one."""
    return type_.overlaps("readOnlyProperties", subject(it).replace(".value.", ".").replace(".value[", "["))


@condition
def write_only(it: Difference, type_: ResourceType) -> bool:
    return type_.covers("writeOnlyProperties", subject(it))


@condition
def immutable(it: Difference, type_: ResourceType) -> bool:
    """A create-only property, an object that has one, or any property of a type without an update handler."""
    return type_.overlaps("createOnlyProperties", subject(it)) or no_update_handler(it, type_)


@condition
def mutable(it: Difference, type_: ResourceType) -> bool:
    return not type_.covers("createOnlyProperties", subject(it)) and not no_update_handler(it, type_)


@condition
def stable(it: Difference, type_: ResourceType) -> bool:
    """An output that is create-only, in the identifier, named after the type, or listed in stable-outputs.yaml."""
    path, table, type_name = subject(it), stable_outputs(), type_.metadata.get("cf", "")
    listed = [*table["always"], *table["fixed"].get(type_name, [])]
    listed += table["dependent"].get(type_name, {}).get("outputs", [])
    own = [type_name.rpartition(":")[2].lower() + suffix for suffix in ("name", "id", "arn")]
    is_fixed = type_.covers("createOnlyProperties", path) or type_.covers("primaryIdentifier", path)
    return is_fixed or path in listed or names(path)[-1] in own


@cache
def stable_outputs() -> Json:
    return dict(yaml.safe_load((ROOT / "cf-schemas/semantics/stable-outputs.yaml").read_text(encoding="utf-8")))


@condition
def no_update_handler(_: Difference, type_: ResourceType) -> bool:
    return bool(type_.schema) and "update" not in type_.schema.get("handlers", {})


@condition
def short_id(it: Difference, type_: ResourceType) -> bool:
    """The request's ID has fewer parts than the type's identifier."""
    return len(it.record["req"]["id"].split("|")) < len(type_.paths("primaryIdentifier"))


@condition
def other_identifier(it: Difference, type_: ResourceType) -> bool:
    """A replacement would get another identifier, because AWS assigns a part of it or the request edits one."""
    parts = type_.metadata.get("primaryIdentifier", [])
    inputs = it.record["req"]["news"]
    return any(value_at(inputs, part) == ABSENT or is_edited(it, part) for part in parts)


# --- The request ---


@condition
def edited(it: Difference, _: ResourceType) -> bool:
    return is_edited(it, subject(it))


@condition
def not_edited(it: Difference, _: ResourceType) -> bool:
    return not is_edited(it, subject(it))


@condition
def inputs_equal(it: Difference, _: ResourceType) -> bool:
    return bool(it.record["req"]["old_inputs"] == it.record["req"]["news"])


@condition
def inputs_differ(it: Difference, type_: ResourceType) -> bool:
    return not inputs_equal(it, type_)


@condition
def only_secrecy_differs(it: Difference, type_: ResourceType) -> bool:
    request = it.record["req"]
    return inputs_differ(it, type_) and bool(revealed(request["old_inputs"]) == revealed(request["news"]))


@condition
def only_order_differs(it: Difference, _: ResourceType) -> bool:
    def unordered(value: Any) -> Any:
        if isinstance(value, list):
            return sorted(json.dumps(unordered(item), sort_keys=True) for item in value)
        return {key: unordered(item) for key, item in value.items()} if isinstance(value, dict) else value

    return bool(unordered(it.record["req"]["old_inputs"]) == unordered(it.record["req"]["news"]))


# --- Our value ---


@condition
def no_diff(it: Difference, _: ResourceType) -> bool:
    return bool(it.got["res"]["ok"]["changes"] == "DIFF_NONE")


@condition
def old_input(it: Difference, _: ResourceType) -> bool:
    """The value is the one in the inputs of a Read."""
    return bool(it.ours == value_at(it.record["req"]["inputs"], subject(it)))


@condition
def old_output(it: Difference, _: ResourceType) -> bool:
    """The value is the one in the state before an Update."""
    return bool(it.ours == value_at(it.record["req"]["olds"], subject(it)))


@condition
def echoes_secret(it: Difference, _: ResourceType) -> bool:
    """The value is theirs as a secret, and the request's input for it is secret."""
    inputs = it.record["req"].get("news") or it.record["req"]["properties"]
    is_same = is_secret(it.ours) and revealed(it.ours) == revealed(it.theirs)
    return is_same and is_secret(value_at(inputs, subject(it)))


@condition
def credential(it: Difference, type_: ResourceType) -> bool:
    """A property that credentials.tsv lists. Its value is secret, and otherwise theirs or, in a preview, the stored one."""
    if not is_secret(it.ours) or (type_.metadata.get("cf"), tuple(names(subject(it)))) not in credentials():
        return False
    stored = value_at(it.record["req"].get("olds", {}), subject(it)) if it.record["req"].get("preview") else ABSENT
    return revealed(it.ours) in (it.theirs, stored)


@condition
def only_marked(it: Difference, _: ResourceType) -> bool:
    """Our value is theirs, as a secret."""
    return is_secret(it.ours) and bool(revealed(it.ours) == it.theirs)


@condition
def omitted_credential(it: Difference, type_: ResourceType) -> bool:
    """A property that credentials.tsv lists, and that we omit."""
    return it.ours == ABSENT and (type_.metadata.get("cf"), tuple(names(subject(it)))) in credentials()


@cache
def credentials() -> set[tuple[str, tuple[str, ...]]]:
    lines = (ROOT / "cf-schemas/semantics/credentials.tsv").read_text(encoding="utf-8").splitlines()
    rows = [line.split("\t") for line in lines if not line.startswith("#")]
    return {(cfn_type, tuple(names(path))) for cfn_type, path, _ in rows}


@condition
def recased(it: Difference, _: ResourceType) -> bool:
    """The other side has the same value under the same key, if the case of keys is ignored."""

    def lowered(value: Any) -> Any:
        if isinstance(value, dict):
            return {key.lower(): lowered(item) for key, item in value.items()}
        return [lowered(item) for item in value] if isinstance(value, list) else value

    def document(side: Json) -> Any:
        return {call["op"]: call for call in side.get("aws", [])} | side["res"]["ok"]

    value, other = (it.ours, it.record) if it.theirs == ABSENT else (it.theirs, it.got)
    parent, _dot, key = it.field.rpartition(".")
    return bool(value_at(lowered(value_at(document(other), parent)), key.lower()) == lowered(value))


@condition
def same_failure(it: Difference, _: ResourceType) -> bool:
    """The other side has this check failure too, with the other separator in its path."""
    reason, other = (it.ours, it.record) if it.theirs == ABSENT else (it.theirs, it.got)
    failures = other["res"]["ok"].get("failures", [])
    return any(text == reason and path.replace("/", ".") == it.field.replace("/", ".") for path, text in failures)


@condition
def unknown_to_both(it: Difference, _: ResourceType) -> bool:
    """The Go provider reports this field as an unknown input, and our failure starts with its message."""
    return bool(it.theirs == f"unknown property {it.field}" and it.ours.startswith(f"{it.theirs} "))


# --- Our message ---


@condition
def lists_edits(it: Difference, _: ResourceType) -> bool:
    """The request edits each input that the message lists."""
    listed = re.search(r"(?:value for|change of) ([^:;]+?)(?: and \d+ more)?(?:[:;]|\.\n)", it.ours)
    return bool(listed and all(is_edited(it, re.split(r"[.\[]", path)[0]) for path in listed[1].split(", ")))


@condition
def lists_replacing_edits(it: Difference, _: ResourceType) -> bool:
    """The response plans a replacement, and the request edits each input that the message lists."""
    listed = re.match(r"if you did not edit (.+?)(?: and \d+ more)?, this replacement", it.ours)
    is_replacement = bool(it.got["res"]["ok"].get("replaces"))
    return bool(is_replacement and listed and all(is_edited(it, path) for path in listed[1].split(", ")))


@condition
def lists_unconfirmed(it: Difference, _: ResourceType) -> bool:
    """Each listed path is an input for which the Go provider's outputs have another value, or none."""
    outputs = revealed(it.record["res"]["ok"]["properties"])
    return all(value_at(outputs["__inputs"], path) not in (ABSENT, value_at(outputs, path)) for path in it.ours)


@condition
def describes_input(it: Difference, _: ResourceType) -> bool:
    """The message starts with the path of an input, and any value or size that it quotes is that input's."""
    path, _colon, text = it.ours.partition(": ")
    value = revealed(value_at(it.got["res"]["ok"].get("inputs") or it.record["req"]["news"], path))
    if value == ABSENT:
        return False
    if size := re.match(r"has (\d+) ", text):
        return len(value) == int(size[1])
    quoted = re.match(r'"([^"…]*)|([\d.]+) ', text)
    return not quoted or str(value).startswith(quoted[1] or quoted[2] or "")


@condition
def quotes_schema(it: Difference, type_: ResourceType) -> bool:
    """The type's schema has the pattern, or each limit, value or property, that the message quotes."""
    if pattern := re.search(r"match the pattern (.*?)(…| or |; alternatively, |$)", it.ours, re.DOTALL):
        return json.dumps(pattern[1], ensure_ascii=False)[1:-1] in type_.schema_text
    quoted = re.search(
        r"(?:allows|value must be|allowed values:|(?:exactly|at least) one of) (.*?)(, but |; alternatively, |$)",
        it.ours,
    )
    filler = {
        "to",
        "at",
        "least",
        "most",
        "more",
        "less",
        "than",
        "and",
        "exactly",
        "characters",
        "with",
        "must",
        "be",
        "set",
    }
    words = set(re.findall(r"\w+", quoted[1].lower())) - filler if quoted else set()
    return bool(words) and all(word in type_.schema_text.lower() for word in words)
