"""Runs `pulumi up` for the Python project in the current folder, without Pulumi's language host."""

import runpy

from pulumi import automation


def program() -> None:
    runpy.run_path("__main__.py", run_name="__main__")


workspace = automation.LocalWorkspaceOptions(work_dir=".")
stack = automation.select_stack("dev", project_name="python-function", program=program, opts=workspace)
stack.up(on_output=print)
