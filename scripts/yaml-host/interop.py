"""Deploys each program with one YAML host and requires an empty preview under the other, in both directions."""

import argparse
import json
import shutil
import tempfile
from pathlib import Path

from harness import HOST, REFERENCE, Stack, emulator


def hand_over(program: Path, binaries: Path, first: Path, second: Path) -> None:
    with tempfile.TemporaryDirectory() as work, emulator(binaries) as endpoint:
        shutil.copytree(program, Path(work, "project"))
        stack = Stack(Path(work), endpoint, first, binaries)
        if (program / "config.json").exists():
            stack.configure(json.loads((program / "config.json").read_text()))
        stack.pulumi("up", "--yes", "--skip-preview")
        stack.use(HOST, second)
        stack.pulumi("preview", "--expect-no-changes", "--diff")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binaries", type=Path, help="the directory with our host, provider and emulator")
    parser.add_argument("programs", type=Path, nargs="+", help="project directories, each with an optional config.json")
    arguments = parser.parse_args()
    ours = arguments.binaries.resolve()
    for program in arguments.programs:
        hand_over(program, ours, REFERENCE, ours)
        hand_over(program, ours, ours, REFERENCE)
        print(f"{program.name}: no changes in either direction", flush=True)


if __name__ == "__main__":
    main()
