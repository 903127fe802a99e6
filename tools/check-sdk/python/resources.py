"""Constructs every resource of a package schema through the installed Python SDK, on the engine's mocks.

Each resource gets a value for every input. The mocks return the inputs as outputs.
Each getter function is called too, and returns a value for every output. No enum has the value that it gets.
Usage: python resources.py SCHEMA
"""

import asyncio
import inspect
import json
import logging
import sys
from pathlib import Path
from typing import Any

import pulumi
import pulumi_aws_native

Json = dict[str, Any]
ANY = "pulumi.json#/Any"
PRIMITIVES = {"string": "text", "integer": 1, "number": 1.5, "boolean": True}


class Echo(pulumi.runtime.Mocks):
    """Records the inputs of each resource by its name. Every function returns `result`."""

    def __init__(self) -> None:
        self.inputs: dict[str, Json] = {}
        self.result: Json = {}

    def new_resource(self, args: pulumi.runtime.MockResourceArgs) -> tuple[str, Json]:
        self.inputs[args.name] = args.inputs
        return "id", args.inputs

    def call(self, args: pulumi.runtime.MockCallArgs) -> tuple[Json, list[tuple[str, str]]]:
        return self.result, []


class Sampler:
    """Builds a value with every property. A type that occurs again gets only its required ones."""

    def __init__(self, types: Json) -> None:
        self.types = types
        self.seen: set[str] = set()

    def properties(self, specs: Json) -> Json:
        return {name: self.value(spec) for name, spec in specs.items()}

    def value(self, spec: Json) -> Any:
        match spec:
            case {"oneOf": arms}:
                # Python's runtime treats a list differently from every other arm.
                arm = next((arm for arm in arms if "items" in arm), arms[0])
                # An untyped arm stands for a free-form object.
                return {"some_key": "text"} if arm.get("$ref") == ANY else self.value(arm)
            case {"items": item}:
                return [self.value(item)]
            case {"additionalProperties": entry}:
                return {"some_key": self.value(entry)}
            case {"$ref": reference} if (token := reference.removeprefix("#/types/")) in self.types:
                return self.named(token)
            case {"$ref": reference} if reference == ANY:
                return [{"some_key": "text"}]
        return PRIMITIVES.get(spec.get("type", ""), "text")

    def named(self, token: str) -> Any:
        definition = self.types[token]
        if "enum" in definition:
            return PRIMITIVES[definition["type"]]
        specs = definition.get("properties", {})
        if token in self.seen:
            specs = {name: specs[name] for name in definition.get("required", [])}
        self.seen.add(token)
        return self.properties(specs)


def module_of(token: str) -> Any:
    module = token.split(":")[1]
    scope = pulumi_aws_native if module == "index" else getattr(pulumi_aws_native, module, None)
    return scope or getattr(pulumi_aws_native, f"{module}_")


async def construct(mocks: Echo, token: str, inputs: Json) -> None:
    cls = getattr(module_of(token), token.split(":")[2])
    parameters = list(inspect.signature(cls._internal_init).parameters)[3:-1]
    keywords = {parameter.replace("_", ""): parameter for parameter in parameters}
    resource = cls(token, **{keywords[key.lower().replace("_", "")]: value for key, value in inputs.items()})
    outputs = [value for value in vars(resource).values() if isinstance(value, pulumi.Output)]
    await asyncio.gather(*(output.future() for output in outputs))
    if mocks.inputs[token] != inputs:
        raise ValueError(f"sent {mocks.inputs[token]} for {inputs}")


def call(mocks: Echo, token: str, result: Json) -> None:
    module = module_of(token)
    names = {name.replace("_", ""): name for name in dir(module) if inspect.isfunction(getattr(module, name))}
    mocks.result = result
    getattr(module, names[token.split(":")[2].lower()])()


async def check(schema: Json) -> int:
    mocks = Echo()
    logging.disable(logging.WARNING)  # Retired resources log their deprecation.
    pulumi.runtime.set_mocks(mocks, project="check", stack="sdk")
    resources = {token: spec for token, spec in schema["resources"].items() if not spec.get("isOverlay")}
    failures = 0
    for token, spec in resources.items():
        inputs = Sampler(schema["types"]).properties(spec.get("inputProperties", {}))
        try:
            await construct(mocks, token, inputs)
            getter = ":get".join(token.rsplit(":", 1))
            if function := schema["functions"].get(getter):
                call(mocks, getter, Sampler(schema["types"]).properties(function["outputs"]["properties"]))
        except (AssertionError, AttributeError, KeyError, TypeError, ValueError) as error:
            failures += 1
            print(f"{token}: {type(error).__name__}: {str(error)[-300:]}")
    print(f"{len(resources)} resources constructed, {failures} failures")
    return 1 if failures or not resources else 0


if __name__ == "__main__":
    sys.exit(asyncio.run(check(json.loads(Path(sys.argv[1]).read_bytes()))))
