"""Reads the examples of a page of the manual. docs/dev/manual.md describes their format."""

import re
import textwrap
from typing import NamedTuple

BLOCK = re.compile(
    r"^(?P<indent> *)```(?P<kind>\w*)\n(?P<code>.*?)^(?P=indent)```$|^ *<!-- test:\s(?P<hidden>.*?)\s-->$",
    re.MULTILINE | re.DOTALL,
)
FILE_NAME = re.compile(r"# ([\w./-]+\.\w+)\n")
PROGRAM = "__main__.py"
MODULES = {"extras": "aws_native_extras", "pulumi": "pulumi", "aws": "pulumi_aws_native"}
# The suffix of a generated name.
SUFFIX = re.compile(r"-[0-9a-f]{7}\b")


class Write(NamedTuple):
    file: str
    content: str


class Edit(NamedTuple):
    old: str
    new: str


class Run(NamedTuple):
    command: str
    shown: list[str]


def examples(page):
    """Returns the steps of each example, as pairs of a line number and a step."""
    found = [[]]
    for block in BLOCK.finditer(page):
        line = page.count("\n", 0, block.start()) + 1
        if block["hidden"] == "new project":
            found.append([])
        elif block["hidden"]:
            found[-1].append((line, Run(textwrap.dedent(block["hidden"]), [])))
        else:
            code = re.sub(f"(?m)^{block['indent']}", "", block["code"])
            found[-1].extend((line, step) for step in steps(block["kind"], code))
    return [example for example in found if example]


def steps(kind, code):
    if name := FILE_NAME.match(code):
        return [Write(name[1], code)]
    if kind == "python":
        return [Write(PROGRAM, "".join(f"import {module} as {name}\n" for name, module in MODULES.items()) + code)]
    if kind == "diff":
        lines = code.splitlines()
        return [Edit(*("".join(f"{it[1:]}\n" for it in lines if not it.startswith(sign)) for sign in "+-"))]
    if kind == "console":
        commands = (it.splitlines() for it in re.split(r"(?m)^\$ ", code)[1:])
        return [Run(command, shown) for command, *shown in commands]
    return []


def missing_line(shown, output):
    """Returns the first shown line that the output lacks, or has only before the previous one."""

    def normalized(line):
        return SUFFIX.sub("-SUFFIX", " ".join(line.split()))

    remaining = map(normalized, output.splitlines())
    for line in filter(None, map(normalized, shown)):
        pattern = re.compile(".*".join(map(re.escape, line.split("…"))))
        if not any(pattern.fullmatch(it) for it in remaining):
            return line
    return None
