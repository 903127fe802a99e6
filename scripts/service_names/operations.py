"""Finds the API member that receives a resource's name, in botocore's service models."""

import gzip
import json
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

Json = dict[str, Any]

CREATING = re.compile(r"(?:Add|AdminCreate|Associate|Create|Import|Put|Register|Start|Upload)([A-Z]\w*)")
SERVICE_NAME = re.compile(r'"(?:endpointPrefix|signingName|serviceId)": ?"([^"]+)"')
METADATA_CHARACTERS = 2000
# `wisdom` is an outdated copy of `qconnect`, with lower limits than the service has.
OUTDATED = ("wisdom",)


class Member(NamedTuple):
    """A member of an operation's input, or of a structure in it."""

    path: tuple[str, ...]
    shape: Json


class Match(NamedTuple):
    """The member that takes a name. Of several, the one with the highest rank is right."""

    rank: tuple[bool, bool, bool, int]
    # For example, `eks CreateCluster.name`.
    source: str
    shape: Json


def key(name: str) -> str:
    """Normalizes a name, because IAM, CloudFormation and the APIs differ in case and punctuation."""
    return re.sub(r"[^a-z0-9]", "", name.lower())


@cache
def load(file: Path) -> Json:
    model: Json = json.loads(gzip.decompress(file.read_bytes()))
    return model


class Models:
    """The models in botocore's `data` folder. Only those that a type refers to are parsed."""

    def __init__(self, folder: Path) -> None:
        self.by_name: dict[str, list[Path]] = {}
        newest = {service_of(file): file for file in sorted(folder.glob("*/*/service-2.json.gz"))}
        for service, file in newest.items():
            if service in OUTDATED:
                continue
            with gzip.open(file, "rt", encoding="utf-8") as stream:
                names = [service, *SERVICE_NAME.findall(stream.read(METADATA_CHARACTERS))]
            for name in {key(name) for name in names}:
                self.by_name.setdefault(name, []).append(file)

    def name_member(self, schema: Json, name_property: str) -> Match | None:
        """Returns the member for `name_property` in the operation that creates the resource."""
        matches = (match(schema, name_property, *candidate) for candidate in self.candidates(schema))
        return max(filter(None, matches), key=lambda found: found.rank, default=None)

    def candidates(self, schema: Json) -> Iterator[tuple[Path, str, bool]]:
        """Yields the operations that the create handler may call, then those named after the type."""
        _, service, resource = schema["typeName"].split("::")
        for permission in schema.get("handlers", {}).get("create", {}).get("permissions", []):
            prefix, _, action = permission.partition(":")
            if CREATING.fullmatch(action):
                yield from ((file, action, True) for file in self.by_name.get(key(prefix), []))
        for file in self.by_name.get(key(service), []):
            yield from ((file, verb + resource, False) for verb in ("Create", "Put"))


def service_of(file: Path) -> str:
    return file.parent.parent.name


def match(schema: Json, name_property: str, file: Path, operation: str, is_permitted: bool) -> Match | None:
    """Returns the name member of an operation that resembles the type in its name or in its members."""
    model, verb = load(file), CREATING.fullmatch(operation)
    if not verb or "input" not in model["operations"].get(operation, {}):
        return None
    _, service, resource = map(key, schema["typeName"].split("::"))
    noun, structure = key(verb[1]), model["operations"][operation]["input"]["shape"]
    members = list(members_of(model, structure))
    shared = len({key(name) for name in schema["properties"]} & {key(member.path[-1]) for member in members})
    is_same = noun in (resource, service + resource)
    # A handler also creates other things, such as a role or a log group, and their operations have a `Name` too.
    is_similar = resource in noun or resource.endswith(noun) or 2 * shared >= len(model["shapes"][structure]["members"])
    member = find_name(members, key(name_property), noun)
    if not member or not (is_same or is_similar):
        return None
    # RDS, DocumentDB and Neptune share one IAM prefix.
    rank = (is_same, is_permitted, key(service_of(file)) == service, shared)
    return Match(rank, f"{service_of(file)} {'.'.join((operation, *member.path))}", member.shape)


def members_of(model: Json, structure: str, parents: tuple[str, ...] = ()) -> Iterator[Member]:
    """Yields the members of a structure, and those of the structures and lists of structures directly in it."""
    shapes = model["shapes"]
    for name, member in shapes[structure]["members"].items():
        shape = shapes[member["shape"]]
        yield Member((*parents, name), shape)
        inner = shape["member"]["shape"] if shape["type"] == "list" else member["shape"]
        if shapes[inner]["type"] == "structure" and not parents:
            yield from members_of(model, inner, (name,))


def find_name(members: list[Member], name: str, noun: str) -> Member | None:
    """For the noun `UserPool`, tries the property's own name, `Name`, `UserPoolName`, `PoolName` and `UserPool`."""
    names = [name, noun + "name", "name", *(noun[start:] + "name" for start in range(1, len(noun))), noun]
    strings = [member for member in members if member.shape["type"] == "string" and key(member.path[-1]) in names]
    # A structure counts only if it describes the resource itself, as `DatabaseInput` does in `CreateDatabase`.
    own = [m for m in strings if len(m.path) == 1 or noun in key(m.path[0]) or noun.endswith(key(m.path[0]))]
    return min(own, key=lambda member: (len(member.path), names.index(key(member.path[-1]))), default=None)
