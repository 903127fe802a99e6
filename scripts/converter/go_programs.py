"""Compiles the Go that Pulumi's generator writes, against an SDK from our schema."""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import bind
from corpus import ROOT, TOOLS, Case, Failure, cause_of
from languages import VERSION, slim_schema

MODULE = ROOT / "tools/check-sdk/go"
CALL_WITHOUT_INPUTS = "(ctx, map[string]interface{}{}, nil)"
# Optimizing the SDK would take minutes.
BUILD = ("go", "build", "-trimpath", "-gcflags=github.com/pulumi/pulumi-aws-native/...=-N -l")


def check(cases: Sequence[Case], count: int, package_schema: Path, work: Path) -> tuple[int, list[Failure]]:
    """Tries `cases` in order until `count` programs compile. Returns their number, and the failures before that."""
    directory, schema = work / "go", slim_schema(cases, package_schema, work)
    shutil.rmtree(directory / "programs", ignore_errors=True)
    (directory / "programs").mkdir(parents=True)
    (directory / "programs/go.mod").write_text((MODULE / "go.mod").read_text().replace("../../../sdk", "../sdk"))
    shutil.copy(MODULE / "go.sum", directory / "programs")
    command = [
        str(TOOLS / "gen-sdk"),
        "go",
        "--schema",
        str(schema),
        "--out",
        str(directory / "sdk"),
        "--version",
        VERSION,
    ]
    subprocess.run(command, env=os.environ | {"GOGC": "400"}, stdout=subprocess.DEVNULL, check=True)
    not_generated = {failure.case: failure for failure in bind.generate(cases, schema, "go")}
    compiled, failures = 0, []
    for case in cases:
        if compiled == count:
            break
        if failure := not_generated.get(case) or _compile(case, directory / "programs"):
            failures.append(failure)
        else:
            compiled += 1
    return compiled, failures


def _compile(case: Case, module: Path) -> Failure | None:
    # No such program compiles, so the packages that it imports need not be built.
    if CALL_WITHOUT_INPUTS in (case.directory / "pcl.go/main.go").read_text():
        return Failure(case, "go: the generator passes a map to a function without inputs")
    shutil.copytree(case.directory / "pcl.go", module / case.directory.name, ignore=shutil.ignore_patterns("go.mod"))
    # A pattern with several packages is compiled but not linked.
    command = [*BUILD, f"./{case.directory.name}", "fmt"]
    environment = os.environ | {"CGO_ENABLED": "0", "GOGC": "400"}
    result = subprocess.run(command, cwd=module, env=environment, capture_output=True, text=True, check=False)
    if result.returncode == 0:
        return None
    errors = re.findall(r"(?m)^\S+\.go:\d+:\d+: .*", result.stderr)
    if not errors or not errors[0].startswith(case.directory.name):
        sys.exit(f"check-converter: go failed outside the programs:\n{result.stderr[:2000]}")
    return Failure(case, f"go: {' '.join(cause_of(errors[0]).split()[:2])}", errors[0])
