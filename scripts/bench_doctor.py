"""Measures the CPU time of `doctor` on states of 1,000 and 10,000 resources.

usage: bench_doctor.py PROVIDER

The states repeat the records of the Go provider that the tests of the findings use, under new names and ids. A script
stands in for the Pulumi CLI, whose own time is not the provider's. No region is set, so `doctor` calls no AWS API.
A figure is the median of seven runs. The limit for 10,000 resources is 12 times the CPU time of 1,000.
"""

import json
import resource
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

SIZES = (0, 1000, 10000)
ROUNDS = 7
FIXTURES = Path(__file__).resolve().parents[1] / "tests/states/go-1.84.0-findings"
CLI = '#!/bin/sh\ncase "$1 $2" in "stack export") exec /bin/cat state.json ;; *) echo v3.274.1 ;; esac\n'


def records(name: str) -> list[dict[str, Any]]:
    resources: list[dict[str, Any]] = json.loads((FIXTURES / f"{name}.json").read_text())["deployment"]["resources"]
    return resources


def state(size: int) -> str:
    """Alternates the states before and after the refresh, which have different findings."""
    groups = [[it for it in records(name) if it["type"].startswith("aws-native:")] for name in ("deployed", "state")]
    stack = records("state")[0]
    found: list[dict[str, Any]] = []
    outputs = {}
    while len(found) < size:
        copy = len(found)
        group = groups[copy // len(groups[0]) % 2]
        text = json.dumps([stack["outputs"], group]).replace("::findings::", f"::findings::copy{copy}:a:B$")
        for value in (it for record in group for it in (record["id"], record["outputs"].get("clientSecret")) if it):
            text = text.replace(f'"{value}"', f'"{value}{copy}"')
        outputs[f"copy{copy}"], renamed = json.loads(text)
        found += renamed
    return json.dumps({"version": 3, "deployment": {"resources": [stack | {"outputs": outputs}, *found[:size]]}})


def cpu_seconds(provider: Path, folder: Path, size: int) -> float:
    environment = {"PATH": str(folder), "HOME": str(folder), "AWS_EC2_METADATA_DISABLED": "true"}
    command = [str(provider), "doctor", "--stack", "organization/findings/dev"]
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    result = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if result.stdout.count("\nstep ") != (5 if size else 0):
        sys.exit(f"bench_doctor: unexpected findings for {size} resources:\n{result.stdout}{result.stderr}")
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main() -> None:
    provider = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory() as directory:
        for size in SIZES:
            folder = Path(directory, str(size))
            folder.mkdir()
            (folder / "state.json").write_text(state(size))
            (folder / "pulumi").write_text(CLI)
            (folder / "pulumi").chmod(0o755)
        rounds = [[cpu_seconds(provider, Path(directory, str(size)), size) for size in SIZES] for _ in range(ROUNDS)]

    empty, small, large = (statistics.median(times) for times in zip(*rounds, strict=True))
    print(f"no resources: {empty:.3f} s; {SIZES[1]}: {small:.3f} s; {SIZES[2]}: {large:.3f} s")
    print(f"ratio {large / small:.1f}, or {(large - empty) / (small - empty):.1f} without the time of an empty state")


if __name__ == "__main__":
    main()
