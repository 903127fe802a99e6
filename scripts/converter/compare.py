"""Compares the desired states that the provider sent with the template's properties as ministack resolves them."""

import gzip
import json
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from corpus import Case
from deploy import record_path
from evaluator import UNKNOWN, Template
from sample_values import text

ABSENT = "(absent)"


class Facts:
    """What the Go provider's metadata knows about each type. The converter's own tables play no part."""

    def __init__(self, facts: Path) -> None:
        with gzip.open(facts / "reference/metadata-facts.json.gz") as file:
            self.types = {record["cf"]: record for record in json.load(file)["resources"].values()}

    def physical_id(self, type_name: str, identifier: str, model: Mapping[str, Any]) -> str:
        """Returns the value of `Ref`."""
        if type_name == "AWS::Events::Rule":
            return identifier.partition(":rule/")[2].replace("/", "|")
        if type_name == "AWS::EC2::SecurityGroup" and "VpcId" not in model:
            return str(model.get("GroupName", UNKNOWN))
        if type_name == "AWS::Glue::Table":
            # The metadata names CatalogId, but AWS documents the table's name.
            return str(model.get("TableInput", {}).get("Name", UNKNOWN))
        if "|" not in identifier or type_name == "AWS::ApplicationAutoScaling::ScalableTarget":
            return identifier
        return str(model.get(self.types.get(type_name, {}).get("cfRef", {}).get("property"), UNKNOWN))

    def is_generated_name(self, type_name: str, key: str) -> bool:
        # The Go provider does not name stacks, but ours does.
        if type_name == "AWS::CloudFormation::Stack":
            return key == "StackName"
        return bool(self.types.get(type_name, {}).get("autoNamingSpec", {}).get("sdkName", "").lower() == key.lower())


@dataclass
class Comparison:
    counts: Counter[str] = field(default_factory=Counter)
    """The number of values, by how they compare."""
    differences: list[tuple[str, str]] = field(default_factory=list)
    """The path and description of each difference."""

    def add(self, path: str, expected: Any, sent: Any) -> None:
        if isinstance(expected, str) and UNKNOWN in expected:
            self.counts["not resolved by the evaluator"] += 1
        elif isinstance(expected, dict) and isinstance(sent, dict):
            for key in expected | sent:
                self.add(f"{path}.{key}", expected.get(key, ABSENT), sent.get(key, ABSENT))
        elif isinstance(expected, list) and isinstance(sent, list) and len(expected) == len(sent):
            for index, item in enumerate(expected):
                self.add(f"{path}[{index}]", item, sent[index])
        elif expected == sent and isinstance(expected, bool) == isinstance(sent, bool):
            self.counts["equal"] += 1
        elif _is_converted(expected, sent):
            self.counts["equal after converting between string, number and boolean"] += 1
        elif isinstance(expected, str) != isinstance(sent, str) and _is_document(expected) and _is_document(sent):
            self.counts["JSON documents compared across string and object"] += 1
            self.add(path, _document(expected), _document(sent))
        elif expected is None and sent == ABSENT:
            self.counts["null in the template, omitted"] += 1
        else:
            self.differences.append((path, _describe(expected, sent)))


def check(case: Case, facts: Facts) -> Comparison:
    record = json.loads(record_path(case).read_text())
    template = Template(case.template, record["ssm"])
    template.read_outside()
    for created in record["resources"]:
        # The emulator gives a group without a VPC the default one, and `Ref` depends on what the template set.
        model = {key: value for key, value in created["model"].items() if key != "VpcId" or key in created["desired"]}
        physical_id = facts.physical_id(created["type"], created["identifier"], model)
        template.set_created(created["name"], physical_id, created["model"])
    comparison = Comparison()
    unmatched = [_unwrapped(created) for created in record["resources"]]
    for name, resource in template.active("Resources").items():
        for type_name, properties in _native(resource["Type"], template.properties(resource)):
            candidates = [
                created
                for created in unmatched
                if created["type"] == type_name and (created["name"] == name or type_name != resource["Type"])
            ]
            if not candidates:
                comparison.differences.append((name, f"no {type_name} was created"))
                continue
            results = [_compare(name, properties, created, facts) for created in candidates]
            best = min(range(len(results)), key=lambda index: len(results[index].differences))
            unmatched.remove(candidates[best])
            comparison.counts += results[best].counts
            comparison.differences += results[best].differences
    comparison.differences += [
        (str(created["name"]), f"an extra {created['type']} was created") for created in unmatched
    ]
    return comparison


def _unwrapped(created: dict[str, Any]) -> dict[str, Any]:
    """Returns the resource inside a stack that stands for a type that Cloud Control lacks, or else `created` itself."""
    if created["type"] != "AWS::CloudFormation::Stack" or "TemplateBody" not in created["desired"]:
        return created
    [resource] = created["desired"]["TemplateBody"]["Resources"].values()
    values = created["desired"].get("Parameters", {})

    def resolve(node: dict[str, Any]) -> Any:
        return values[node["Ref"]] if list(node) == ["Ref"] else node

    return created | {
        "type": resource["Type"],
        "desired": json.loads(json.dumps(resource["Properties"]), object_hook=resolve),
    }


def _compare(name: str, properties: dict[str, Any], created: Mapping[str, Any], facts: Facts) -> Comparison:
    comparison = Comparison(Counter(resources=1))
    desired = dict(created["desired"])
    for key in created["desired"].keys() - properties.keys():
        if facts.is_generated_name(created["type"], key):
            comparison.counts["generated names added"] += 1
            del desired[key]
    comparison.add(name, properties, desired)
    return comparison


def _native(type_name: str, properties: dict[str, Any]) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yields the Cloud Control resources that have the effect of a template's resource."""
    if type_name == "AWS::IAM::Policy":
        policy = {key: properties[key] for key in ("PolicyName", "PolicyDocument") if key in properties}
        for kind in ("Role", "User", "Group"):
            for principal in properties.get(f"{kind}s", []):
                yield f"AWS::IAM::{kind}Policy", policy | {f"{kind}Name": principal}
    elif type_name == "AWS::SQS::QueuePolicy":
        for queue in properties["Queues"]:
            yield "AWS::SQS::QueueInlinePolicy", {"Queue": queue, "PolicyDocument": properties["PolicyDocument"]}
    elif type_name == "AWS::SNS::TopicPolicy":
        for topic in properties["Topics"]:
            yield "AWS::SNS::TopicInlinePolicy", {"TopicArn": topic, "PolicyDocument": properties["PolicyDocument"]}
    elif type_name == "AWS::Route53::RecordSetGroup":
        shared = {key: value for key, value in properties.items() if key != "RecordSets"}
        for record_set in properties.get("RecordSets", []):
            yield "AWS::Route53::RecordSet", shared | record_set
    elif type_name == "AWS::StepFunctions::StateMachine":
        yield (
            type_name,
            {"DefinitionString" if key == "Definition" else key: value for key, value in properties.items()},
        )
    elif type_name != "AWS::CDK::Metadata":
        yield type_name, properties


def _is_converted(expected: Any, sent: Any) -> bool:
    if isinstance(expected, str) and isinstance(sent, bool):
        return expected.lower() == text(sent)
    if isinstance(expected, str) and isinstance(sent, int | float):
        try:
            return float(expected) == sent
        except ValueError:
            return False
    return isinstance(expected, int | float) and text(expected) == sent


def _document(value: Any) -> Any:
    try:
        return json.loads(value, strict=False) if isinstance(value, str) else value
    except ValueError:
        return None


def _is_document(value: Any) -> bool:
    return isinstance(_document(value), dict)


def _describe(expected: Any, sent: Any) -> str:
    left, right = json.dumps(expected), json.dumps(sent)
    first = next((index for index, pair in enumerate(zip(left, right, strict=False)) if pair[0] != pair[1]), 0)
    start = max(0, first - 30)
    return f"expected {left[start : start + 120]}, sent {right[start : start + 120]}"
