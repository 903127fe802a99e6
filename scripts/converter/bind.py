"""Converts templates to PCL, and binds the projects or generates programs from them."""

import json
import os
import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path

from corpus import TOOLS, Case, Failure, cause_of, in_parallel

CONVERTER = "pulumi-converter-cloudformation"


def check(cases: Sequence[Case], binaries: Path, schema: Path) -> list[Failure]:
    """Returns a failure for each template that does not convert, does not bind strictly, or has a placeholder."""
    rejections = in_parallel("converting", lambda case: convert(case, binaries), cases)
    converted = [case for case, rejection in zip(cases, rejections, strict=True) if not rejection]
    failures = [rejection for rejection in rejections if rejection] + generate(converted, schema, "pcl")
    failed = {failure.case for failure in failures}
    for case in converted:
        note = case.placeholder()
        if note and case not in failed:
            failures.append(Failure(case, "placeholder", note))
    return failures


def convert(case: Case, binaries: Path) -> Failure | None:
    shutil.rmtree(case.pcl, ignore_errors=True)
    case.directory.mkdir(parents=True, exist_ok=True)
    command = [str(binaries / CONVERTER), "convert", case.template.name, "--name", "project", "--out", str(case.pcl)]
    result = subprocess.run(command, cwd=case.template.parent, capture_output=True, text=True, check=False)
    (case.directory / "convert.log").write_text(result.stderr)
    if result.returncode == 0:
        return None
    errors = [line for line in result.stderr.splitlines() if "error" in line or "panicked" in line]
    message = errors[0] if errors else f"exit status {result.returncode}"
    return Failure(case, f"rejected: {cause_of(message)}", message)


def generate(cases: Sequence[Case], schema: Path, language: str) -> list[Failure]:
    """Binds the projects, and writes each to `pcl.LANGUAGE` beside it unless `language` is `pcl`."""
    by_directory = {str(case.pcl): case for case in cases}
    if not by_directory:
        return []
    command = [str(TOOLS / "bind-pcl"), "--schema", str(schema), "--languages", language, "--json", *by_directory]
    output = subprocess.run(command, env=os.environ | {"GOGC": "400"}, stdout=subprocess.PIPE, check=True).stdout
    failures = []
    for result in map(json.loads, output.splitlines()):
        if errors := result.get("errors"):
            failures.append(Failure(by_directory[result["directory"]], f"{language}: {cause_of(errors[0])}", errors[0]))
    return failures
