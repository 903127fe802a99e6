import functools
import json
from collections.abc import Sequence
from typing import Any

import pulumi


def resource(token: str, name: str, inputs: dict[str, Any], outputs: Sequence[str] = (), **options: Any) -> Any:
    """Registers a resource or provider. The SDK exposes only the outputs that are listed as properties."""
    properties = dict.fromkeys(outputs) | inputs
    package = token.removeprefix("pulumi:providers:")
    if package != token:
        return pulumi.ProviderResource(package, name, properties, pulumi.ResourceOptions(**options))
    return pulumi.CustomResource(token, name, properties, pulumi.ResourceOptions(**options))


def attribute(source: pulumi.Resource, name: str, *path: str | int) -> Any:
    """Reads a path in an output of a resource. A missing key is None."""

    def step(value: Any, key: str | int) -> Any:
        return value.get(key) if isinstance(key, str) else value[key]

    return getattr(source, name).apply(lambda value: functools.reduce(step, path, value))


def format_scalar(value: Any) -> pulumi.Output[str]:
    """Formats a number or boolean as in JSON. Integers arrive from the engine as floats."""
    output = pulumi.Output.from_input(value)
    return output.apply(lambda scalar: json.dumps(scalar).removesuffix(".0"))
