"""Checks that editing a list deletes none of the separate resources that it also shows, on public templates.

A template is selected if a resource has inline entries in a list to which another resource adds. It is deployed, every such
list gets one more entry, and a refresh and another `up` follow. Each step must leave the separate resources as they were.
"""

import argparse
import itertools
import json
import re
import sys
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import bind
import corpus
import sample_values
import yaml
from adoption import EMULATOR_FLAGS
from corpus import Case, Failure, cause_of
from deploy import first_error
from evaluator import Template, load
from expected_failures import ExpectedFailures
from sandbox import CommandFailed, Emulator, Sandbox, configuration, emulator
from takeover import Violation
from yaml_nodes import compose, field, mappings, node

MARKER = "added-by-the-edit"
UP = ("up", "--yes", "--skip-preview", "--suppress-progress")
# For the responses of custom resources.
FLAGS = (*EMULATOR_FLAGS, "--s3-auto-bucket", "on")

Models = dict[tuple[str, str], dict[str, Any]]
"""By type and identifier."""


@dataclass(frozen=True)
class SharedList:
    parent: str
    name: str
    child: str
    reference: str
    """The child's property that has the parent's identifier."""
    entry: Mapping[str, Any]
    """The entry to add, with SDK names."""
    attached_by: str = ""
    """The property with which an `AWS::IAM::Policy` names such parents. The converter replaces it with children."""

    @property
    def token(self) -> str:
        _, service, kind = self.parent.split("::")
        return f"aws-native:{service.lower()}:{kind}"


STATEMENT = {"Effect": "Allow", "Action": "sts:GetCallerIdentity", "Resource": "*"}
POLICY = {"policyName": MARKER, "policyDocument": {"Version": "2012-10-17", "Statement": [STATEMENT]}}
RULE = {"ipProtocol": "tcp", "fromPort": 4711, "toPort": 4711, "cidrIp": "192.0.2.0/24", "description": MARKER}
SUBSCRIPTION = {"protocol": "email", "endpoint": f"{MARKER}@example.com"}
SHARED_LISTS = [
    SharedList("AWS::IAM::Role", "Policies", "AWS::IAM::RolePolicy", "RoleName", POLICY, "Roles"),
    SharedList("AWS::IAM::User", "Policies", "AWS::IAM::UserPolicy", "UserName", POLICY, "Users"),
    SharedList("AWS::IAM::Group", "Policies", "AWS::IAM::GroupPolicy", "GroupName", POLICY, "Groups"),
    SharedList("AWS::EC2::SecurityGroup", "SecurityGroupIngress", "AWS::EC2::SecurityGroupIngress", "GroupId", RULE),
    SharedList("AWS::EC2::SecurityGroup", "SecurityGroupEgress", "AWS::EC2::SecurityGroupEgress", "GroupId", RULE),
    SharedList("AWS::SNS::Topic", "Subscription", "AWS::SNS::Subscription", "TopicArn", SUBSCRIPTION),
]


@dataclass
class Result:
    failure: Failure | None = None
    children: int = 0
    """The separate resources whose parent's list was edited."""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binaries", type=Path, help="the directory of the plugins and the emulator")
    parser.add_argument("facts", type=Path)
    parser.add_argument("--count", type=int, help="the size of the sample; default: all")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", default="", help="a regular expression for template paths")
    arguments = parser.parse_args()
    binaries = arguments.binaries.resolve()
    work = binaries.parent / "check-shared-lists"
    work.mkdir(exist_ok=True)
    cases = corpus.load(arguments.facts, work)
    expected = ExpectedFailures(cases)
    cases = [case for case in cases if re.search(arguments.only, case.name) and not expected.has("bind", case)]
    # Parsing dominates the selection, so a sample stops early.
    ordered = corpus.in_sample_order(cases, arguments.seed)
    selected = list(itertools.islice(filter(has_shared_list, ordered), arguments.count))
    if not selected:
        parser.error("no template is selected")
    results = corpus.in_parallel("editing", lambda case: check(case, binaries), selected)
    children = [result.children for result in results if result.children]
    print(f"Separate resources in edited lists: {sum(children)}, in {len(children)} templates")
    return int(not expected.check("shared-lists", selected, [result.failure for result in results if result.failure]))


def has_shared_list(case: Case) -> bool:
    resources = {
        name: body for name, body in load(case.template).get("Resources", {}).items() if isinstance(body, dict)
    }

    def values(type_name: str, name: str) -> dict[str, Any]:
        properties = {
            key: body.get("Properties") or {} for key, body in resources.items() if body.get("Type") == type_name
        }
        return {key: found[name] for key, found in properties.items() if name in found}

    for shared in SHARED_LISTS:
        references = [
            *values(shared.child, shared.reference).values(),
            *values("AWS::IAM::Policy", shared.attached_by).values(),
        ]
        if set(values(shared.parent, shared.name)) & set(re.findall(r'"(\w+)[".]', json.dumps(references))):
            return True
    return False


def check(case: Case, binaries: Path) -> Result:
    if rejection := bind.convert(case, binaries):
        return Result(rejection)
    with emulator(binaries, *FLAGS) as aws:
        sandbox = Sandbox(case.directory / "deploy", binaries, aws)
        result = Result()
        try:
            template = aws.prepare(case.template)
            answer_custom_resources(aws, template)
            sandbox.generate(case.pcl)
            sandbox.init(configuration(case.pcl, template))
            sandbox.pulumi(*UP)
            before = models(aws)
            result.children = sum(1 for _ in families(before))
            edit_program(sandbox.project)
            for step, command in [("the edit", UP), ("the refresh", (*UP, "--refresh"))]:
                sandbox.pulumi(*command)
                verify(before, models(aws), step)
            if not result.children:
                raise Violation("no separate resource adds to a list")
        except CommandFailed as error:
            (sandbox.work / "output.log").write_text(str(error))
            message = first_error(str(error))
            result.failure = Failure(case, cause_of(message), message)
        except Violation as violation:
            result.failure = Failure(case, *violation.args)
        return result


def answer_custom_resources(aws: Emulator, template: Template) -> None:
    """Makes every function succeed as a custom resource handler, with all attributes that the template reads."""
    attributes = re.findall(r'"Fn::GetAtt": \["\w+", "(\w+)"\]', json.dumps(template.body, default=str))
    data = {name: sample_values.for_name(name) for name in attributes}
    aws.admin("PUT", "functions", [{"name": "*", "then": {"cfn-response": {"data": data}}}])


def models(aws: Emulator) -> Models:
    return {(stored["type"], stored["identifier"]): stored["model"] for stored in aws.admin("GET", "resources")}


def families(resources: Models) -> Iterator[tuple[SharedList, tuple[str, str], tuple[str, str]]]:
    """Yields each separate resource whose parent exists: the list, the parent and the child."""
    for shared in SHARED_LISTS:
        for child, model in resources.items():
            parent = (shared.parent, model.get(shared.reference, ""))
            if child[0] == shared.child and parent in resources:
                yield shared, parent, child


def verify(before: Models, after: Models, step: str) -> None:
    for shared, parent, child in families(before):
        if after.get(child) != before[child]:
            raise Violation(f"{step} {'changed' if child in after else 'deleted'} an {child[0]}", child[1])
        old, new = before[parent].get(shared.name, []), after.get(parent, {}).get(shared.name, [])
        if len(new) != len(old) + 1 or MARKER not in json.dumps(new):
            raise Violation(f"after {step}, {shared.name} does not have exactly one more entry", f"{parent[1]}: {new}")


def edit_program(project: Path) -> None:
    """Adds an entry to every shared list."""
    for path in project.rglob("*.yaml"):
        root = compose(path.read_text())
        for resource in list(mappings(root)):
            kind, properties = field(resource, "type"), field(resource, "properties")
            for shared in SHARED_LISTS:
                if kind is not None and kind.value == shared.token and properties is not None:
                    name = shared.name[0].lower() + shared.name[1:]
                    extended = with_entry(field(properties, name), shared.entry)
                    properties.value = [pair for pair in properties.value if pair[0].value != name] + [
                        (node(name), extended)
                    ]
        path.write_text(yaml.serialize(root))


def with_entry(old: yaml.Node | None, entry: Mapping[str, Any]) -> yaml.Node:
    """Extends a list, which may be omitted, null or conditional. `verify` reports any other expression."""
    if old is None or old.tag.endswith(":null"):
        return node([entry])
    if isinstance(old, yaml.SequenceNode):
        old.value.append(node(entry))
    elif (conditional := field(old, "fn::pulumi:if")) is not None:
        conditional.value[1:] = [with_entry(branch, entry) for branch in conditional.value[1:]]
    return old


if __name__ == "__main__":
    sys.exit(main())
