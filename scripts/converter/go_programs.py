"""Compiles the Go that Pulumi's generator writes, against an SDK from our schema.

`make check-converter STEPS=go SEED=8306` runs `go build` on a sample of 100, drawn from the templates that bind.
Nothing was tuned on it, and no program is run. To avoid compiling the whole SDK, use `go/types` instead, on all files
of each program and without the SDK's function bodies.

Many programs do not type-check, because of faults in Pulumi's generator. Most fail on a value of the wrong type, such
as an output where a string is expected, or on a missing import of `strings`.
"""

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
# The command that crates/converter/README.md gives for the output of `pulumi convert`.
REMOVE_EMPTY_INPUTS = ("gofmt", "-w", "-r", "f(ctx, map[string]interface{}{}, o) -> f(ctx, o)", ".")
# Optimizing the SDK would take minutes.
BUILD = (str(ROOT / "scripts/go.sh"), "build", "-gcflags=github.com/pulumi/pulumi-aws-native/...=-N -l -dwarf=false")


def check(cases: Sequence[Case], package_schema: Path, work: Path) -> list[Failure]:
    """Returns the programs that are not generated or do not compile."""
    schema = slim_schema(cases, package_schema, work)
    module = prepare(schema, work / "go")
    not_generated = {failure.case: failure for failure in bind.generate(cases, schema, "go")}
    return [failure for case in cases if (failure := not_generated.get(case) or _compile(case, module))]


def prepare(schema: Path, directory: Path) -> Path:
    """Generates the SDK, and returns an empty module that depends on it."""
    sdk, module = directory / "sdk", directory / "programs"
    command = [str(TOOLS / "gen-sdk"), "go", "--schema", str(schema), "--out", str(sdk), "--version", VERSION]
    subprocess.run(command, env=os.environ | {"GOGC": "400"}, stdout=subprocess.DEVNULL, check=True)

    shutil.rmtree(module, ignore_errors=True)
    module.mkdir()
    (module / "go.mod").write_text((MODULE / "go.mod").read_text().replace("../../../sdk", "../sdk"))
    shutil.copy(MODULE / "go.sum", module)
    return module


def _compile(case: Case, module: Path) -> Failure | None:
    program = module / case.directory.name
    shutil.copytree(case.directory / "pcl.go", program, ignore=shutil.ignore_patterns("go.mod"))
    result = subprocess.run(REMOVE_EMPTY_INPUTS, cwd=program, capture_output=True, text=True, check=False)
    if result.returncode:
        return Failure(case, "go: syntax error", result.stderr)

    # A pattern with several packages is compiled but not linked.
    command = [*BUILD, f"./{program.name}", "fmt"]
    result = subprocess.run(command, cwd=module, capture_output=True, text=True, check=False)
    if result.returncode == 0:
        return None

    errors = re.findall(r"(?m)^\S+\.go:\d+:\d+: .*", result.stderr)
    if not errors or not errors[0].startswith(case.directory.name):
        sys.exit(f"check-converter: go failed outside the programs:\n{result.stderr[:2000]}")
    return Failure(case, f"go: {' '.join(cause_of(errors[0]).split()[:2])}", errors[0])
