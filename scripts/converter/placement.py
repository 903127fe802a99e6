"""Puts a template on the emulator as a running CloudFormation stack: its resources, and what CloudFormation reports."""

import hashlib
import json
import re
from argparse import Namespace
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import bind
import yaml
from compare import Facts
from corpus import Case, Failure, cause_of, from_rank, in_sample_order
from deploy import first_error, has_custom_resources
from evaluator import STACK_NAME, UNKNOWN, Template
from expected_failures import ExpectedFailures
from physical_ids import opaque_id, physical_id
from sample_values import text
from sandbox import CommandFailed, Emulator, Sandbox, configuration
from yaml_nodes import compose, field, mappings, node

PARENT_NAME = "parent"
TAGS = {"team": "payments", "cost-center": "42"}


@dataclass(frozen=True)
class Placed:
    name: str
    """The root stack."""
    secrets: dict[str, str]
    """The values that only the user knows, such as NoEcho parameters, by config key in lowercase."""
    resources: set[tuple[str, str]]
    """The token and identifier of each resource."""
    indirect: int
    """The number of resources whose identifier is not a physical ID of the stack."""
    references: set[tuple[tuple[str, str], tuple[str, str]]]
    """Each resource with each one that its properties refer to."""
    names: dict[tuple[str, str], str]
    """The logical name of each resource."""


def select(cases: Sequence[Case], arguments: Namespace, pool: int, expected: ExpectedFailures) -> list[Case]:
    """Applies the arguments `only`, `seed`, `from_rank`, `without_seed` and `count`."""
    cases = [case for case in cases if re.search(arguments.only, case.name)]
    if arguments.from_rank is None:
        return sample(in_sample_order(cases, arguments.seed, pool), arguments.count, expected)
    deployable = [case for case in cases if not expected.has("deploy", case)]
    for seed in arguments.without_seed:
        earlier = sample(from_rank(deployable, seed, arguments.from_rank), arguments.count, expected)
        deployable = [case for case in deployable if case not in earlier]
    return sample(from_rank(deployable, arguments.seed, arguments.from_rank), arguments.count, expected)


def sample(cases: Sequence[Case], count: int, expected: ExpectedFailures) -> list[Case]:
    """Takes templates in order until `count` can be placed. Those among them that are listed as unplaceable are tried too."""
    selected: list[Case] = []
    for case in cases:
        if count > 0 and not expected.has("bind", case) and not has_custom_resources(case):
            selected.append(case)
            count -= not expected.has("place", case)
    return selected


def is_nested(case: Case) -> bool:
    """The corpus lacks the children of its nested stacks, so one template in five runs as the child of a generated parent."""
    return hashlib.sha256(f"nested {case.name}".encode()).digest()[0] % 5 == 0


def has_tags(case: Case) -> bool:
    return hashlib.sha256(f"tags {case.name}".encode()).digest()[0] % 3 == 0


def place(case: Case, binaries: Path, aws: Emulator, facts: Facts) -> Placed | Failure:
    """A failure is the reason why the template cannot serve as a running stack."""
    if rejection := bind.convert(case, binaries):
        return rejection
    if case.placeholder():
        return Failure(case, "has a placeholder")
    try:
        template = aws.prepare(case.template)
    except Exception as error:  # noqa: BLE001 - ministack raises many types for templates that it cannot read.
        return Failure(case, "the evaluator or the emulator rejects the template's inputs", repr(error))
    tags = TAGS if has_tags(case) else {}
    try:
        created = _deploy(case, binaries, aws, template, tags)
    except CommandFailed as failure:
        return Failure(case, f"does not deploy: {cause_of(first_error(str(failure)))}", first_error(str(failure)))
    if not created:
        return Failure(case, "has no resources")
    if any(resource["Type"] == "AWS::CloudFormation::Stack" for resource in template.active("Resources").values()):
        return Failure(case, "has a nested stack, whose template the corpus lacks")
    for type_name in sorted({stored["type"] for stored in aws.admin("GET", "resources")}):
        if "read" not in aws.admin("GET", f"schemas/{type_name}")["schema"]["handlers"]:
            return Failure(case, f"{type_name} has no read handler, so it cannot be imported")
    stack: dict[str, Any] = {
        "template": case.template.read_text(),
        "parameters": {name: _parameter(template, name) for name in template.parameters},
        "resources": _resources(aws, template, created, facts),
        "outputs": _outputs(template),
        "tags": tags,
    }
    values = {name: parameter["value"] for name, parameter in stack["parameters"].items()}
    secrets = {key.lower(): value for key, value in (values | configuration(case.pcl, template)).items()}
    stacks = {STACK_NAME: stack} | ({PARENT_NAME: _parent(stack)} if is_nested(case) else {})
    aws.admin("PUT", "stacks", stacks)
    (case.directory / "stacks.json").write_text(json.dumps(stacks, indent=1))
    own = [resource for resource in created.values() if not _is_wrapper(resource)]
    names = {(resource["type"], resource["id"]): resource["urn"].split("::", 3)[3] for resource in own}
    listed = {resource["physicalId"] for resource in stack["resources"].values()}
    indirect = sum(identifier not in listed for _, identifier in names)
    return Placed(PARENT_NAME if is_nested(case) else STACK_NAME, secrets, set(names), indirect, references(own), names)


def cloud_resources(sandbox: Sandbox) -> dict[str, dict[str, Any]]:
    """Returns the AWS resources in a stack's state, by URN."""
    return {resource["urn"]: resource for resource in sandbox.resources() if resource["type"].startswith("aws-native:")}


def references(resources: Iterable[dict[str, Any]]) -> set[tuple[tuple[str, str], tuple[str, str]]]:
    """Returns the references between the properties of these entries of a state."""
    by_urn = {resource["urn"]: resource for resource in resources}
    return {
        ((source["type"], source["id"]), (by_urn[urn]["type"], by_urn[urn]["id"]))
        for source in by_urn.values()
        for urns in source.get("propertyDependencies", {}).values()
        for urn in urns or []
        if urn in by_urn
    }


def _is_wrapper(resource: dict[str, Any]) -> bool:
    """A stack that stands for a type that Cloud Control lacks is no resource of the template."""
    return resource["type"] == "aws-native:cloudformation:Stack" and "templateBody" in resource["inputs"]


def _deploy(
    case: Case, binaries: Path, aws: Emulator, template: Template, tags: dict[str, str]
) -> dict[str, dict[str, Any]]:
    """Creates the resources from a throwaway Pulumi stack, and returns them by URN."""
    sandbox = Sandbox(case.directory / "placement", binaries, aws)
    sandbox.generate(case.pcl)
    _order_twins(sandbox.project / "Main.yaml")
    path = sandbox.project / "Pulumi.yaml"
    project = yaml.safe_load(path.read_text())
    config = project["config"] = project.get("config") or {}
    # As under CloudFormation, the service generates the names that the template omits.
    config.pop("aws-native:autoNaming", None)
    # Cloud Control generates no name for a stack, such as one that wraps a type which it lacks.
    stacks = {"aws-native": {"resources": {"aws-native:cloudformation:Stack": {"mode": "default"}}}}
    config["pulumi:autonaming"] = {"value": {"mode": "disabled", "providers": stacks}}
    if tags:
        config["aws-native:defaultTags"] = {"value": {"tags": tags}}
    path.write_text(yaml.safe_dump(project))
    values = configuration(case.pcl, template)
    if "stackId" in values:
        values["stackId"] = aws.admin("PUT", "stacks", {STACK_NAME: {"template": ""}})["stacks"][STACK_NAME]
    sandbox.init(values)
    sandbox.pulumi("up", "--yes", "--skip-preview", "--suppress-progress")
    return cloud_resources(sandbox)


def _order_twins(program: Path) -> None:
    """Makes resources with equal properties wait for each other, because the emulator assigns their ids in order of arrival."""
    root = compose(program.read_text())
    resources = field(root, "resources")
    twins: dict[str, list[str]] = defaultdict(list)
    for name, declaration in resources.value if resources else []:
        resource = next(it for it in mappings(declaration) if field(it, "type"))
        earlier = twins[
            "".join(yaml.serialize(value) for key, value in resource.value if key.value in ("type", "properties"))
        ]
        if earlier:
            dependencies = _ensure_field(_ensure_field(resource, "options", {}), "dependsOn", [])
            dependencies.value += [node(f"${{{twin}}}") for twin in earlier]
        earlier.append(name.value)
    program.write_text(yaml.serialize(root))


def _ensure_field(mapping: yaml.Node, name: str, default: object) -> yaml.Node:
    if (value := field(mapping, name)) is None:
        value = node(default)
        mapping.value.append((node(name), value))
    return value


def _parameter(template: Template, name: str) -> dict[str, Any]:
    declaration = template.section("Parameters")[name]
    parameter = {
        "value": template.parameters[name]["Value"],
        "noEcho": text(declaration.get("NoEcho")).lower() == "true",
    }
    if template.parameters[name]["Type"].startswith("AWS::SSM::Parameter::Value"):
        return parameter | {
            "value": template.supplied.get(name, declaration.get("Default")),
            "resolvedValue": parameter["value"],
        }
    return parameter


def _resources(aws: Emulator, template: Template, created: dict[str, dict[str, Any]], facts: Facts) -> dict[str, Any]:
    identifiers = {urn.split("::", 3)[3]: resource["id"] for urn, resource in created.items()}
    models = {(stored["type"], stored["identifier"]): stored["model"] for stored in aws.admin("GET", "resources")}
    resources = {}
    for name, resource in template.active("Resources").items():
        model = models.get((resource["Type"], identifiers.get(name)))
        if model is None:
            # The template's type, such as IAM::Policy, was deployed as its native equivalents.
            identity = opaque_id(STACK_NAME, name)
        else:
            identity = physical_id(facts, resource["Type"], identifiers[name], model, template.properties(resource))
        template.set_created(name, identity, model or {})
        resources[name] = {"type": resource["Type"], "physicalId": identity}
    return resources


def _outputs(template: Template) -> dict[str, Any]:
    outputs = {}
    for name, output in template.active("Outputs").items():
        outputs[name] = {"value": text(template.resolve(output.get("Value"))).replace(UNKNOWN, "unknown")}
        if "Export" in output:
            outputs[name]["exportName"] = text(template.resolve(output["Export"]["Name"])).replace(UNKNOWN, "unknown")
    return outputs


def _parent(child: dict[str, Any]) -> dict[str, Any]:
    """Returns a stack that contains `child`. It passes secrets from its own parameters, and other values literally."""
    secrets = {name: parameter for name, parameter in child["parameters"].items() if parameter["noEcho"]}
    passed = {
        name: {"Ref": name} if name in secrets else parameter["value"]
        for name, parameter in child["parameters"].items()
    }
    properties = {"TemplateURL": "https://templates.s3.amazonaws.com/child.yaml", "Parameters": passed}
    template = {
        "Parameters": {name: {"Type": "String", "NoEcho": True} for name in secrets},
        "Resources": {"Child": {"Type": "AWS::CloudFormation::Stack", "Properties": properties}},
        "Outputs": {name: {"Value": {"Fn::GetAtt": ["Child", f"Outputs.{name}"]}} for name in child["outputs"]},
    }
    resources = {"Child": {"type": "AWS::CloudFormation::Stack", "physicalId": STACK_NAME}}
    return {
        "template": json.dumps(template, indent=1),
        "parameters": secrets,
        "resources": resources,
        "tags": child["tags"],
    }
