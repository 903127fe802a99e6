"""usage: decode.py STATES

Passes the outputs of imported resources to the Python SDK on the path, as the engine would, and prints each error as JSON.
STATES is a file with each resource's token, id and outputs by name. A resource's `get` function gets the same outputs.
"""

import asyncio
import importlib
import inspect
import json
import keyword
import logging
import sys
import warnings
from pathlib import Path
from typing import Any

import pulumi


class Read(pulumi.runtime.Mocks):
    def __init__(self) -> None:
        self.outputs: dict[str, Any] = {}

    def new_resource(self, args: pulumi.runtime.MockResourceArgs) -> tuple[str | None, dict[str, Any]]:
        return args.resource_id, self.outputs

    def call(self, args: pulumi.runtime.MockCallArgs) -> tuple[dict[str, Any], list[tuple[str, str]]]:
        return self.outputs, []


def decode(name: str, state: dict[str, Any]) -> None:
    _, service, class_name = state["type"].split(":")
    module = importlib.import_module(f"pulumi_aws_native.{service}{'_' * keyword.iskeyword(service)}")
    getattr(module, class_name).get(name, state["id"])
    for function_name, function in vars(module).items():
        if inspect.isfunction(function) and function_name.replace("_", "") == f"get{class_name.lower()}":
            function()


def main(states: dict[str, Any]) -> None:
    mocks, errors = Read(), {}
    asyncio.set_event_loop(asyncio.new_event_loop())
    pulumi.runtime.set_mocks(mocks, project="project", stack="dev", preview=False)
    for name, state in states.items():
        mocks.outputs = state["outputs"]
        try:
            # The outputs of a failed read never resolve. The decorator waits for the read instead, and raises its error.
            pulumi.runtime.test(decode)(name, state)  # type: ignore[no-untyped-call]
        except Exception as error:  # noqa: BLE001 - the runtime and the SDK raise many types.
            errors[name] = f"{type(error).__name__}: {error}"
    print(json.dumps(errors))


if __name__ == "__main__":
    # Retired resources and properties report their deprecation, and asyncio the outputs of a failed read.
    logging.disable(logging.ERROR)
    warnings.simplefilter("ignore")
    main(json.loads(Path(sys.argv[1]).read_bytes()))
