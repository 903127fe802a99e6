"""Type-checks the TypeScript programs of the manual. NODE_MODULES is the folder with their packages."""

import json
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

from manual_page import typescript_sources

NODE_MODULES = Path(os.environ["NODE_MODULES"])
TSCONFIG = Path(__file__).resolve().parent / "manual/tsconfig.json"
# An error in a file `PAGE/LINE.ts`, with its indented details. PAGE is an index, and LINE the line of the block.
ERROR = re.compile(r"^(?P<page>\d+)/(?P<block>\d+)\.ts\((?P<line>\d+),\d+\): (?P<message>.*(?:\n .*)*)\n", re.MULTILINE)


def package_version(name: str) -> str:
    return json.loads((NODE_MODULES / name / "package.json").read_text())["version"]


def errors(pages: list[Path]) -> dict[Path, list[str]]:
    """Returns the type errors of each page that has TypeScript, from one run of the compiler."""
    found: dict[Path, list[str]] = {}
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        (folder / "node_modules").symlink_to(NODE_MODULES)
        shutil.copy(TSCONFIG, folder)
        for index, page in enumerate(pages):
            (folder / str(index)).mkdir()
            for line, source in typescript_sources(page.read_text()).items():
                (folder / f"{index}/{line}.ts").write_text(source)
                found[page] = []
        command = [NODE_MODULES / ".bin/tsc", "--noEmit", "--pretty", "false"]
        result = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=600, check=False)

    # After a syntax error (TS1xxx), the compiler checks no types in any file.
    is_incomplete = re.search(r"error TS1\d{3}:", result.stdout) or ERROR.sub("", result.stdout)
    matches = list(ERROR.finditer(result.stdout))
    messages = []
    for error in matches:
        page = pages[int(error["page"])]
        messages.append(f"{page.name}:{error['block']}: in line {error['line']} of the program: {error['message']}")
        found[page].append(messages[-1])
    if is_incomplete or bool(result.returncode) != bool(matches):
        report = "\n".join([*messages, ERROR.sub("", result.stdout), result.stderr])
        raise AssertionError(f"tsc exited with {result.returncode} before it had checked every program:\n{report}")
    return found
