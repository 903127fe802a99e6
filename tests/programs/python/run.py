"""Runs `pulumi up --refresh` on a Python file without a language plugin, and prints the number of steps of each kind."""

import json
import runpy
import sys

from pulumi import automation


def program() -> None:
    runpy.run_path(sys.argv[1])


workspace = automation.LocalWorkspaceOptions(work_dir=".")
stack = automation.select_stack("dev", project_name="python", program=program, opts=workspace)
print(json.dumps(stack.up(refresh=True, on_output=sys.stderr.write).summary.resource_changes))
