"""Runs a Python file on the engine's mocks, and prints the number of resources that it declares."""

import asyncio
import runpy
import sys
from typing import Any

import pulumi

names: list[str] = []


class Counter(pulumi.runtime.Mocks):
    def new_resource(self, args: pulumi.runtime.MockResourceArgs) -> tuple[str, dict[str, Any]]:
        names.append(args.name)
        return "id", {}

    def call(self, args: pulumi.runtime.MockCallArgs) -> tuple[dict[str, Any], None]:
        return {}, None


@pulumi.runtime.test
def program() -> None:
    runpy.run_path(sys.argv[1])


asyncio.set_event_loop(asyncio.new_event_loop())
pulumi.runtime.set_mocks(Counter())
program()
print(len(names))
