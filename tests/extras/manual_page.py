"""Reads the examples of a page of the manual. manual/README.md describes their format."""

import re
import textwrap
from typing import NamedTuple

BLOCK = re.compile(
    r"^(?P<indent> *)```(?P<kind>\w*)\n(?P<code>.*?)^(?P=indent)```$|^ *<!-- test:\s(?P<hidden>.*?)\s-->$",
    re.MULTILINE | re.DOTALL,
)
FILE_NAME = re.compile(r"(?:#|//) ([\w./-]+\.\w+)\n")
PYTHON_PROGRAM = "__main__.py"
TYPESCRIPT_PROGRAM = "index.ts"
MODULES = {"extras": "aws_native_extras", "pulumi": "pulumi", "aws": "pulumi_aws_native"}
# The suffix of a generated name.
SUFFIX = re.compile(r"-[0-9a-f]{7}\b")


class Write(NamedTuple):
    file: str
    content: str


class Edit(NamedTuple):
    old: str
    new: str

    def apply(self, program: str) -> str | None:
        """Returns the edited program, or None unless the old lines match exactly one place."""
        return program.replace(self.old, self.new) if program.count(self.old) == 1 else None


class Run(NamedTuple):
    command: str
    shown: list[str]


Example = list[tuple[int, Write | Edit | Run]]


def examples(page: str) -> list[Example]:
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
        imports = "".join(f"import {module} as {name}\n" for name, module in MODULES.items())
        return [Write(PYTHON_PROGRAM, imports + code)]
    if kind == "typescript":
        return [Write(TYPESCRIPT_PROGRAM, code)]
    if kind == "diff":
        lines = code.splitlines()
        return [Edit(*("".join(f"{it[1:]}\n" for it in lines if not it.startswith(sign)) for sign in "+-"))]
    if kind == "console":
        commands = (it.splitlines() for it in re.split(r"(?m)^\$ ", code)[1:])
        return [Run(command, shown) for command, *shown in commands]
    return []


def is_typescript(example: Example) -> bool:
    return any(isinstance(step, Write) and step.file == TYPESCRIPT_PROGRAM for _, step in example)


def typescript_sources(page: str) -> dict[int, str]:
    """Returns each TypeScript file that the page writes or edits, by the line of its block."""
    sources = {}
    for example in examples(page):
        program = None
        for line, step in example:
            match step:
                case Write(file, content) if file.endswith(".ts"):
                    sources[line] = content
                    program = content if file == TYPESCRIPT_PROGRAM else program
                case Edit() if program is not None:
                    program = step.apply(program)
                    if program is None:
                        raise ValueError(f"the diff in line {line} does not match exactly one place in the program")
                    sources[line] = program
    return sources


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
