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
from languages import VERSION, export_schema

MODULE = ROOT / "tools/check-sdk/go"
# Optimizing the SDK would take minutes.
BUILD = ("go", "build", "-trimpath", "-gcflags=github.com/pulumi/pulumi-aws-native/...=-N -l")


def check(cases: Sequence[Case], binaries: Path, work: Path) -> list[Failure]:
    """Returns the programs that are not generated or do not compile."""
    directory, schema = work / "go", export_schema(cases, binaries, work)
    shutil.rmtree(directory / "programs", ignore_errors=True)
    command = [str(TOOLS / "gen-sdk"), "go", "--schema", str(schema), "--out", str(directory / "sdk"), "--version", VERSION]
    subprocess.run(command, env=os.environ | {"GOGC": "400"}, stdout=subprocess.DEVNULL, check=True)
    failures = bind.generate(cases, schema, "go")
    generated = [case for case in cases if all(failure.case != case for failure in failures)]
    for case in generated:
        target = directory / "programs" / case.directory.name
        shutil.copytree(case.directory / "pcl.go", target, ignore=shutil.ignore_patterns("go.mod"))
    (directory / "programs/go.mod").write_text((MODULE / "go.mod").read_text().replace("../../../sdk", "../sdk"))
    shutil.copy(MODULE / "go.sum", directory / "programs")
    for case in generated:
        environment = os.environ | {"CGO_ENABLED": "0"}
        # A pattern with several packages is compiled but not linked.
        command = [*BUILD, f"./{case.directory.name}", "fmt"]
        result = subprocess.run(command, cwd=directory / "programs", env=environment, capture_output=True, text=True, check=False)
        if result.returncode:
            errors = re.findall(r"(?m)^\S+\.go:\d+:\d+: .*", result.stderr)
            if not errors or errors[0].startswith("../sdk"):
                sys.exit(f"check-converter: go failed outside the programs:\n{result.stderr[:2000]}")
            failures.append(Failure(case, f"go: {cause_of(errors[0]).split(' (')[0][:30]}", errors[0]))
    return failures
