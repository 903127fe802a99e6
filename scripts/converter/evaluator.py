"""Evaluates a template with ministack's CloudFormation engine, which shares no code with the converter."""

import json
import re
import threading
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

import sample_values
import yaml
from ministack.core import responses
from ministack.services import cloudformation
from ministack.services.cloudformation import engine, language_extensions
from sample_values import ACCOUNT, REGION, text

STACK_NAME = "corpus"
STACK_ID = f"arn:aws:cloudformation:{REGION}:{ACCOUNT}:stack/{STACK_NAME}/11111111-2222-4333-8444-555555555555"
UNKNOWN = "\0unknown\0"
"""Stands for a value that cannot be resolved, also inside a string."""

# ministack looks up exports in a module variable.
_ENGINE_LOCK = threading.Lock()
# ministack lacks the short tags of the functions in `Rules`, which do not affect any property.
engine.CfnLoader.add_multi_constructor("!", lambda *_: UNKNOWN)


def load(path: Path) -> dict[str, Any]:
    """Parses a template. Functions get their long form."""
    source = path.read_text()
    body: dict[str, Any] = json.loads(source) if source.lstrip()[:1] == "{" else yaml.load(source, engine.CfnLoader)
    return body


class Outside(dict[str, str]):
    """Exports or SSM parameters. Each gets a value when it is first read, so the keys are what the template needs."""

    def __missing__(self, name: str) -> str:
        if UNKNOWN in name:
            return UNKNOWN
        return self.setdefault(name, sample_values.for_name(name))


class Attributes:
    """The attributes of a resource, by dotted path in its model."""

    def __init__(self, model: Mapping[str, Any]) -> None:
        self.model = model

    def __contains__(self, path: str) -> bool:
        return True

    def __getitem__(self, path: str) -> Any:
        value: Any = self.model
        for key in path.split("."):
            value = value.get(key, UNKNOWN) if isinstance(value, dict) else UNKNOWN
        return value


class Template:
    """A template with values for all of its parameters. `ssm` has the SSM parameters whose values are given."""

    def __init__(self, path: Path, ssm: Mapping[str, str] | None = None) -> None:
        self.body = load(path)
        self.exports = Outside()
        self.ssm = Outside(ssm or {})
        self.secret_keys: set[str] = set()
        """The JSON keys that references to secrets have selected so far."""
        self.supplied: dict[str, str] = {}
        """The values of the parameters that have no default."""
        self.parameters = {name: self._parameter(name, value) for name, value in self.section("Parameters").items()}
        if language_extensions.TRANSFORM in engine.declared_transforms(self.body):
            values = {name: parameter["Value"] for name, parameter in self.parameters.items()}
            self.body = self._in_engine(lambda: language_extensions.apply(self.body, values))
        self._created = {
            name: {"PhysicalResourceId": UNKNOWN, "Attributes": Attributes({})} for name in self.section("Resources")
        }
        self.conditions: dict[str, bool] = {}
        operands_resolved = {"Conditions": self._with_text_operands(self.section("Conditions"))}
        self.conditions = engine._evaluate_conditions(operands_resolved, self.parameters)

    def section(self, name: str) -> dict[str, Any]:
        return self.body.get(name) or {}

    def active(self, section: str) -> dict[str, Any]:
        """Returns the resources or outputs whose condition holds."""
        members = self.section(section).items()
        return {name: value for name, value in members if self.conditions.get(value.get("Condition"), True)}

    def set_created(self, name: str, physical_id: str, model: Mapping[str, Any]) -> None:
        """Defines what `Ref` and `Fn::GetAtt` return for a resource."""
        self._created[name] = {"PhysicalResourceId": physical_id, "Attributes": Attributes(model)}

    def read_outside(self) -> None:
        """Fills `exports` and `ssm` with what the active resources and outputs read, and nothing else."""
        for resource in self.active("Resources").values():
            self.properties(resource)
        for output in self.active("Outputs").values():
            self.resolve(output.get("Value"))

    def secret(self) -> str:
        """Returns the value of every Secrets Manager secret. It is complete after `read_outside`."""
        fields = {key: sample_values.for_secret(key) for key in sorted(self.secret_keys)}
        return json.dumps(fields) if fields else sample_values.for_secret("")

    def properties(self, resource: Mapping[str, Any]) -> dict[str, Any]:
        resolved = {key: self.resolve(value) for key, value in (resource.get("Properties") or {}).items()}
        return {key: value for key, value in resolved.items() if value is not None}

    def resolve(self, node: Any) -> Any:
        """Returns the value of `node`: `None` for `AWS::NoValue`, and `UNKNOWN` if ministack rejects it."""
        arguments = (self._created, self.parameters, self.conditions, self.section("Mappings"), STACK_NAME, STACK_ID)
        try:
            value = self._in_engine(lambda: engine._resolve_refs(node, *arguments))
        except ValueError, TypeError, LookupError, AttributeError:
            return UNKNOWN
        return None if value is engine._NO_VALUE else self._dereference(value)

    def _in_engine(self, function: Callable[[], Any]) -> Any:
        with _ENGINE_LOCK:
            responses.set_request_account_id(ACCOUNT)
            cloudformation._exports = _Exports(self.exports)
            return function()

    def _parameter(self, name: str, declaration: Mapping[str, Any]) -> dict[str, str]:
        kind = str(declaration.get("Type", "String"))
        if declaration.get("Default") is None:
            key = next(self._mapping_keys(name, self.body), None)
            self.supplied[name] = key or sample_values.for_parameter(name, declaration)
        default = declaration.get("Default")
        value = self.supplied.get(name, ",".join(map(text, default)) if isinstance(default, list) else text(default))
        if stored := re.fullmatch(r"AWS::SSM::Parameter::Value<(.*)>", kind):
            value = self.ssm.setdefault(value, sample_values.for_parameter(name, {"Type": stored[1]}))
        return {"Value": value, "Type": kind}

    def _mapping_keys(self, parameter: str, node: Any) -> Iterator[str]:
        """Yields a valid key for each `Fn::FindInMap` that has `parameter` as an argument."""
        arguments = node.get("Fn::FindInMap") if isinstance(node, dict) else None
        if isinstance(arguments, list):
            table = self.section("Mappings")
            for argument in arguments[:3]:
                is_literal = isinstance(argument, str) and argument in table
                key = argument if is_literal else next(iter(table), "")
                if argument == {"Ref": parameter}:
                    yield text(key)
                table = table.get(key, {})
        for child in node.values() if isinstance(node, dict) else node if isinstance(node, list) else []:
            yield from self._mapping_keys(parameter, child)

    def _with_text_operands(self, node: Any) -> Any:
        """ministack's conditions resolve neither pseudo parameters nor mappings, and spell `true` as Python does."""
        if isinstance(node, list):
            return [self._with_text_operands(item) for item in node]
        if not isinstance(node, dict):
            return node
        if "Fn::Equals" in node:
            return {"Fn::Equals": [text(self.resolve(operand)) for operand in node["Fn::Equals"]]}
        return {key: self._with_text_operands(value) for key, value in node.items()}

    def _dereference(self, value: Any) -> Any:
        if isinstance(value, list):
            return [self._dereference(item) for item in value]
        if isinstance(value, dict):
            return {text(key): self._dereference(item) for key, item in value.items()}
        if isinstance(value, str):
            return engine._DYNAMIC_REFERENCE.sub(self._dynamic_reference, value)
        return value

    def _dynamic_reference(self, match: re.Match[str]) -> str:
        service, parts = match[1], match[2].split(":")
        if service != "secretsmanager":
            return self.ssm[parts[0]]
        # The id is a name or an ARN, and `SecretString` and the JSON key may follow it.
        selector = parts[7 if parts[0] == "arn" else 1 :]
        if len(selector) < 2 or not selector[1]:
            return self.secret()
        self.secret_keys.add(selector[1])
        return sample_values.for_secret(selector[1])


class _Exports:
    def __init__(self, exports: Outside) -> None:
        self.exports = exports

    def get(self, name: str) -> dict[str, str]:
        return {"Value": self.exports[name]}
