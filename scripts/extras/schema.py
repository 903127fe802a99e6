"""Selects the parts of the package schema that the companion packages have."""

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
SOURCES = ROOT / "tools/extras"
BUCKET = "aws-native:s3:Bucket"
RESOURCES = ["aws-native:s3:BucketObject"]
FUNCTIONS = [
    "aws-native:cloudcontrol:findResources",
    "aws-native:cloudcontrol:getPermissions",
    "aws-native:ec2:getAmi",
    "aws-native:ec2:getDefaultVpc",
    "aws-native:ecr:getAuthorizationToken",
    "aws-native:index:listFiles",
    "aws-native:secretsmanager:getSecretVersion",
]
ANY = "pulumi.json#/Any"
ASSET = "pulumi.json#/Asset"

Spec = dict[str, Any]


@dataclass(frozen=True)
class Property:
    name: str
    description: str
    spec: Spec
    is_required: bool


@dataclass(frozen=True)
class Member:
    """A resource or a function."""

    token: str
    description: str
    inputs: list[Property]
    outputs: list[Property]

    @property
    def name(self) -> str:
        return local_name(self.token)

    @property
    def type_name(self) -> str:
        return self.name[0].upper() + self.name[1:]

    @property
    def returns_secret(self) -> bool:
        """Such a function gets only its output form, because the direct form returns secrets as plain strings."""
        return any(output.spec.get("secret") for output in self.outputs)


@dataclass(frozen=True)
class ObjectType:
    name: str
    description: str
    properties: list[Property]
    is_input: bool


@dataclass(frozen=True)
class Selection:
    version: str
    resources: list[Member]
    functions: list[Member]
    objects: list[ObjectType]
    bucket_inputs: list[Property]
    """The inputs of a bucket that the published SDK has."""
    published_enums: set[str]
    """The references to enums that the published SDK has."""
    missing: set[str]
    """The references to types that the published SDK lacks."""


def local_name(token: str) -> str:
    return token.rpartition(":")[2]


def element(spec: Spec) -> Spec | None:
    """Returns the type of a list's items or of a map's values."""
    return spec.get("items") or spec.get("additionalProperties")


def properties(owner: Spec, key: str = "properties", required_key: str = "required") -> list[Property]:
    """Returns the required properties, then the others."""
    required = owner.get(required_key, [])
    found = [
        Property(name, spec.get("description", ""), spec, name in required) for name, spec in owner.get(key, {}).items()
    ]
    return sorted(found, key=lambda each: (not each.is_required, each.name))


def entry(schema: Spec, section: str, token: str) -> Spec:
    try:
        found: Spec = schema[section][token]
    except KeyError, TypeError:
        raise ValueError(f"the schema lacks {token}; pass the whole schema of this provider") from None
    return found


def referenced_objects(schema: Spec, owned: list[Property], is_input: bool) -> list[ObjectType]:
    """Returns the object types that the properties use, each after those that it uses itself."""
    objects = []
    for each in owned:
        spec = each.spec
        while inner := element(spec):
            spec = inner
        if spec.get("$ref", "").startswith("#/types/"):
            definition = entry(schema, "types", spec["$ref"].removeprefix("#/types/"))
            members = properties(definition)
            objects += referenced_objects(schema, members, is_input)
            objects.append(ObjectType(local_name(spec["$ref"]), definition["description"], members, is_input))
    return objects


def select(schema_json: bytes, version: str) -> Selection:
    schema = json.loads(schema_json)
    resources = []
    for token in RESOURCES:
        spec = entry(schema, "resources", token)
        # Examples follow the first paragraph.
        summary = spec["description"].partition("\n\n")[0]
        resources.append(
            Member(token, summary, properties(spec, "inputProperties", "requiredInputs"), properties(spec))
        )
    functions = []
    for token in FUNCTIONS:
        spec = entry(schema, "functions", token)
        summary = spec["description"].partition("\n\n")[0]
        functions.append(Member(token, summary, properties(spec.get("inputs", {})), properties(spec["outputs"])))
    objects = {}
    for member in resources + functions:
        for found in referenced_objects(schema, member.inputs, True) + referenced_objects(
            schema, member.outputs, False
        ):
            objects[found.name] = found

    table = (ROOT / "provider/compat/missing-from-published-sdk.tsv").read_text(encoding="utf-8")
    lacking = {"aws-native:" + line.partition("\t")[0] for line in table.splitlines()}
    bucket = properties(entry(schema, "resources", BUCKET), "inputProperties", "requiredInputs")
    return Selection(
        version=version,
        resources=resources,
        functions=functions,
        objects=list(objects.values()),
        bucket_inputs=[each for each in bucket if f"{BUCKET}.{each.name}" not in lacking],
        published_enums={
            f"#/types/{token}" for token, spec in schema["types"].items() if "enum" in spec and token not in lacking
        },
        missing={f"#/types/{token}" for token in lacking},
    )
