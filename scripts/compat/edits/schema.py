"""A CloudFormation resource schema. The validator is Python's jsonschema, which shares nothing with the provider."""

import functools
import json
import re
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import jsonschema

from .documents import Json, Steps, nodes, pointer

Keyword = Callable[[Any, Any, Any, Json], Iterator[Any]]


class Violation(NamedTuple):
    keyword: str
    path: str
    detail: str  # The missing property, for the keywords that name one.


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


def reference_with_cache() -> Keyword:
    """`$ref` for one schema. It validates a valid value only once, because an edit leaves most values as they are."""
    valid: set[tuple[str, str]] = set()

    def check(validator: Any, target: str, instance: Any, schema: Json) -> Iterator[Any]:
        key = target, json.dumps(instance)
        if key not in valid:
            errors = list(jsonschema.Draft7Validator.VALIDATORS["$ref"](validator, target, instance, schema))
            if not errors:
                valid.add(key)
            yield from errors

    return check


KEYWORDS: dict[str, Keyword] = {"dependentExcluded": dependent_excluded, "requiredXor": required_xor}
KEYWORDS |= {name: without_java_patterns(name) for name in ("pattern", "patternProperties", "additionalProperties")}


class Schema:
    def __init__(self, document: Json) -> None:
        self.name: str = document["typeName"]
        self.document = {key: value for key, value in document.items() if key not in ("$id", "$schema")}
        self.create_only, self.read_only, self.write_only = (
            self.pointers(f"{mark}Properties") for mark in ("createOnly", "readOnly", "writeOnly")
        )
        self.fixed = self.create_only + self.read_only + self.pointers("primaryIdentifier")
        self.is_updatable = "update" in document.get("handlers", {})
        self.tags: Steps = tuple(document.get("tagging", {}).get("tagProperty", "/properties/Tags").split("/")[2:])
        self.root = self.document | {"properties": dict.fromkeys(document["properties"], True)}
        self.cache: dict[tuple[str, str], list[Any]] = {}
        self.known_subschemas: dict[Steps, list[Json]] = {}
        self.known_violations: dict[str, dict[Violation, Any]] = {}

    @functools.cached_property
    def validator(self) -> Any:
        return jsonschema.validators.extend(jsonschema.Draft7Validator, KEYWORDS | {"$ref": reference_with_cache()})(
            self.document
        )

    def pointers(self, keyword: str) -> list[str]:
        return [path.removeprefix("/properties") for path in self.document.get(keyword, [])]

    def errors(self, model: Json) -> Iterator[Any]:
        """Validates each value of a top-level property once, because an edit leaves most of them as they are."""
        yield from self.validator.descend(model, self.root)
        for name in model.keys() & self.document["properties"].keys():
            key = name, json.dumps(model[name], sort_keys=True)
            if key not in self.cache:
                self.cache[key] = list(
                    self.validator.descend(model[name], self.document["properties"][name], path=name)
                )
            yield from self.cache[key]

    def violations(self, model: Json) -> dict[Violation, Any]:
        """The violations, each with an offending value."""
        key = json.dumps(model)
        if key not in self.known_violations:
            self.known_violations[key] = {
                Violation(
                    error.validator,
                    pointer(tuple(error.path)),
                    error.message * (error.validator in ("required", "dependencies")),
                ): error.instance
                for error in self.errors(model)
            }
        return self.known_violations[key]

    def at(self, path: Steps) -> list[Json]:
        """The subschemas that describe a path, with references and alternatives expanded."""
        if path not in self.known_subschemas:
            children = (
                [child for rule in self.at(path[:-1]) for child in subschemas(rule, path[-1])]
                if path
                else [self.document]
            )
            self.known_subschemas[path] = [
                rule for child in children if isinstance(child, dict) for rule in self.expand(child)
            ]
        return self.known_subschemas[path]

    def expand(self, rule: Json) -> Iterator[Json]:
        yield rule
        if str(rule.get("$ref")).startswith("#/"):
            target = self.document
            for name in rule["$ref"].split("/")[1:]:
                target = target[name]
            yield from self.expand(target)
        for keyword in ("allOf", "anyOf", "oneOf"):
            for arm in rule.get(keyword, []):
                yield from self.expand(arm)

    def declares(self, path: Steps) -> bool:
        """Whether the value is an object with declared properties, rather than a map or a free-form document."""
        return any(rule.get("properties") for rule in self.at(path))


def subschemas(rule: Json, step: str | int) -> list[Any]:
    if isinstance(step, int):
        return [rule.get("items")]
    if step in rule.get("properties", {}):
        return [rule["properties"][step]]
    return [rule.get("additionalProperties"), *rule.get("patternProperties", {}).values()]


def covers(pointers: list[str], path: Steps) -> bool:
    """Whether the path is at or below one of the pointers. Schemas sometimes omit the `*` of a list."""
    here = pointer(path).replace("/*", "") + "/"
    return any(here.startswith(marked.replace("/*", "") + "/") for marked in pointers)


def touches(pointers: list[str], path: Steps, value: Any) -> bool:
    """Whether the value at the path, or a part of it, is covered by one of the pointers."""
    return any(covers(pointers, below) for below, _ in nodes(value, path))
