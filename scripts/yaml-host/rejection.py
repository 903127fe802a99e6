"""Requires that another YAML host rejects each extension before it registers a resource, and that ours runs it."""

import argparse
import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from harness import HOST, REFERENCE, ROOT, TOOLS, Stack, emulator, progress

ARGUMENTS: dict[str, object] = {
    **dict.fromkeys(["add", "subtract", "multiply", "divide", "modulo", "min", "max", "range"], (1, 2)),
    **dict.fromkeys(["equals", "notEquals", "lessThan", "lessOrEqual", "greaterThan", "greaterOrEqual"], (1, 2)),
    **dict.fromkeys(["and", "or", "try", "entries"], (True, False)),
    **dict.fromkeys(["not", "can", "toString"], True),
    "if": [True, 1, 2],
    "index": [[1], 0],
    "lookup": [{}, "a", 1],
    # The body does not use the local, so an unknown name cannot be the reason for the rejection.
    "for": {"in": [1], "as": "item", "value": 1},
}


def stash(value: object = 1, **options: object) -> dict[str, object]:
    return {"type": "pulumi:index:Stash", "properties": {"input": value}, "options": options}


def choose(value: object) -> dict[str, object]:
    return {"fn::pulumi:if": [True, value, value]}


def forms() -> Iterator[tuple[str, dict[str, dict[str, object]]]]:
    """Yields each function in a free-form property, and one function in each other place."""
    for name, argument in ARGUMENTS.items():
        yield name, {"resources": {"user": stash({"deep": [{f"fn::pulumi:{name}": argument}]})}}
    yield "unused variable", {"variables": {"unused": choose(1)}}
    yield "output", {"outputs": {"value": choose(1)}}
    yield "argument", {"outputs": {"value": {"fn::toJSON": choose(1)}}}
    yield "asset", {"outputs": {"value": {"fn::stringAsset": choose("a")}}}
    yield "config default", {"configuration": {"key": {"type": "string", "default": choose("a")}}}
    yield "requiredVersion", {"pulumi": {"requiredVersion": choose(">=3.0.0")}}
    options: dict[str, object] = {
        "aliases": choose([]),
        "customTimeouts": {"create": choose("1m")},
        "dependsOn": choose([]),
        "ignoreChanges": choose([]),
        "protect": choose(False),
        "replacementTrigger": choose(1),
        "retainOnDelete": choose(False),
    }
    for option, value in options.items():
        yield option, {"resources": {"user": stash(**{option: value})}}


def resource_forms() -> Iterator[tuple[str, dict[str, dict[str, object]]]]:
    """Yields the extensions for resources. None uses a name that the other host would miss."""
    yield "repeated", {"resources": {"user": {"fn::pulumi:for": {"in": 2, "as": "item", "resource": stash()}}}}
    yield "conditional", {"resources": {"user": {"fn::pulumi:if": [False, stash()]}}}
    yield "include", {"resources": {"fn::pulumi:include": "included.yaml"}}
    yield "includes", {"resources": {"fn::pulumi:include": ["included.yaml"]}}
    yield "component", {"components": {"Unused": {"resources": {"child": stash()}}}}
    # The receiver is untyped and unknown, so that our host accepts the call without a package that has methods.
    call = {"fn::pulumi:call": {"self": {"fn::fromBase64": "${first.id}"}, "function": "method"}}
    yield "call", {"resources": {"user": stash(call)}}


def write_plugin(project: Path) -> None:
    """Writes the package `plugin`, whose components each have a loop or a condition."""
    forms = dict(resource_forms())
    components = {name.title(): forms[name] for name in ("repeated", "conditional")}
    (project / "plugin").mkdir()
    (project / "plugin/PulumiPlugin.yaml").write_text(
        json.dumps({"name": "plugin", "runtime": "yaml", "components": components})
    )


def manual_examples() -> list[str]:
    section = (ROOT / "crates/yaml/README.md").read_text().split("\n## Extensions\n")[1].split("\n## ")[0]
    operators = (ROOT / "crates/yaml/tests/operators.md").read_text()
    examples = re.findall(r"```yaml\n(.*?)```", section + operators, re.DOTALL)
    # An included file is not a program.
    return [example for example in examples if "fn::pulumi:" in example]


def preview(stack: Stack, program: str) -> tuple[bool, bool]:
    """Returns whether the preview succeeded, and whether it planned a resource other than the stack."""
    (stack.project / "Main.yaml").write_text(program)
    command = [str(TOOLS / "pulumi"), "--non-interactive", "preview", "--diff"]
    result = subprocess.run(
        command, cwd=stack.project, env=stack.environment, capture_output=True, text=True, check=False
    )
    return result.returncode == 0, re.search(r"(?<!pulumi:pulumi:Stack): \(create\)", result.stdout) is not None


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binaries", type=Path, help="the directory with our host, provider and emulator")
    parser.add_argument("--host", type=Path, default=REFERENCE, help="the directory with the other host")
    arguments = parser.parse_args()
    ours = arguments.binaries.resolve()
    failures = []
    with tempfile.TemporaryDirectory() as work, emulator(ours) as endpoint:
        Path(work, "project").mkdir()
        Path(work, "project/Pulumi.yaml").write_text(
            "name: rejection\nruntime: yaml\nplugins: {providers: [{name: plugin, path: ./plugin}]}\n"
        )
        write_plugin(Path(work, "project"))
        Path(work, "project/included.yaml").write_text(json.dumps({"resources": {"included": stash()}}))
        stack = Stack(Path(work), endpoint, ours, ours)
        programs = {}
        for name, program in [*forms(), *resource_forms()]:
            programs[name] = json.dumps(program | {"resources": {"first": stash(), **program.get("resources", {})}})
            progress(f"ours: {name}")
            if preview(stack, programs[name]) != (True, True):
                failures.append(f"{name}: our host does not run it")
        in_plugin = [
            json.dumps({"resources": {"user": {"type": f"plugin:{it}"}}}) for it in ("Repeated", "Conditional")
        ]
        if not all(preview(stack, text)[0] for text in in_plugin):
            failures.append("our host does not run the plugin's components")
        programs |= {f"example {index + 1} of the manual": text for index, text in enumerate(manual_examples())}
        stack.use(HOST, arguments.host)
        if preview(stack, json.dumps({"resources": {"first": stash()}})) != (True, True):
            failures.append("the other host does not run a program without extensions")
        for name, text in programs.items():
            progress(f"other: {name}")
            if preview(stack, text) != (False, False):
                failures.append(f"{name}: the other host does not fail before the first resource")
        if any(preview(stack, text)[0] for text in in_plugin):
            failures.append("the other host runs a component with a loop or condition")
        stack.environment["PULUMI_DEBUG_YAML_DISABLE_TYPE_CHECKING"] = "true"
        for name, _ in resource_forms():
            progress(f"other, without type checks: {name}")
            if preview(stack, programs[name]) != (False, False):
                failures.append(f"{name}: without type checks, the other host does not fail before the first resource")
    if failures:
        sys.exit("\n".join(failures))
    print(f"the other host rejects all {len(programs)} extended programs")


if __name__ == "__main__":
    main()
