"""usage: run_mocked.py PROGRAM_DIRECTORY MOCKS INPUTS

Runs a Python program under Pulumi's mocks, and writes the inputs of its resources to INPUTS. See languages.py for MOCKS.
"""

import asyncio
import json
import runpy
import sys
from pathlib import Path
from typing import Any

import pulumi


class Recorder(pulumi.runtime.Mocks):
    def __init__(self, mocks: dict[str, Any]) -> None:
        self.mocks = mocks
        self.inputs: dict[str, Any] = {}

    def new_resource(self, args: pulumi.runtime.MockResourceArgs) -> tuple[str, dict[str, Any]]:
        self.inputs[args.name] = args.inputs
        outputs = json.dumps(self.mocks["outputs"].get(args.typ, {})).replace("RESOURCE_NAME", args.name)
        return self.mocks["id"].replace("RESOURCE_NAME", args.name), json.loads(outputs) | args.inputs

    def call(self, args: pulumi.runtime.MockCallArgs) -> tuple[dict[str, Any], list[tuple[str, str]]]:
        if args.token in self.mocks["named"]:
            return {"value": self.mocks["named"][args.token].get(args.args["name"], args.args["name"])}, []
        return self.mocks["functions"][args.token], []


def main(program: str, mocks: str, inputs: str) -> None:
    recorder = Recorder(json.loads(Path(mocks).read_text()))
    asyncio.set_event_loop(asyncio.new_event_loop())
    pulumi.runtime.set_mocks(recorder, project="project", stack="dev", preview=False)
    pulumi.runtime.set_all_config(recorder.mocks["config"])
    sys.path.insert(0, program)

    def run() -> None:
        runpy.run_path(program)

    # The decorator waits for all registrations, and raises their errors.
    pulumi.runtime.test(run)()  # type: ignore[no-untyped-call]
    Path(inputs).write_text(json.dumps(recorder.inputs))


if __name__ == "__main__":
    main(*sys.argv[1:])
