"""Prints each imported resource in other languages, and checks that code and the resource's outputs with generated SDKs."""

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property
from pathlib import Path

import bind
import go_programs
import languages
from corpus import ROOT, Case, Failure
from sandbox import TIMEOUT_SECONDS

from round_trip import oracle
from round_trip.deployment import Json, Outcomes
from round_trip.subjects import Subject


class Project(Case):
    def sources(self) -> str:
        """The SDKs need the service of a resource also if it has no program."""
        return (self.pcl / "resource.json").read_text()


class Programs:
    """One project for each resource, in `work / "cases"`. `package` is the provider's schema."""

    def __init__(self, states: Mapping[Subject, Json], package: Path, work: Path) -> None:
        self.states, self.package, self.work = states, package, work
        shutil.rmtree(work / "cases", ignore_errors=True)
        self.subjects: dict[Case, Subject] = {
            Project(it.name, Path(), work / "cases" / re.sub(r"[^\w.]+", "-", it.name)): it for it in states
        }
        for case, subject in self.subjects.items():
            case.pcl.mkdir(parents=True)
            # The name in a batch would make the errors depend on the sample.
            urn = re.sub(r"\w+$", "imported", states[subject]["urn"])
            (case.pcl / "resource.json").write_text(json.dumps(states[subject] | {"urn": urn}))
        failures = bind.generate(list(self.subjects), package, "import")
        self.import_errors = {self.subjects[it.case]: it.detail for it in failures}
        self.unprinted = self._describe("prints no program", failures)

    def typescript(self) -> Outcomes:
        failures, cases = self._generate("nodejs")
        return failures | self._describe("tsc", languages.compile_typescript(cases, self.work))

    def python(self) -> Outcomes:
        failures, cases = self._generate("python")
        return failures | self._describe("pyright", languages.type_check_python(cases, self.work))

    def go(self) -> Outcomes:
        failures, cases = self._generate("go")
        return failures | self._describe("go", self._type_check_go(cases))

    def decode(self) -> Outcomes:
        states = self.work / "states.json"
        states.write_text(json.dumps({subject.name: state for subject, state in self.states.items()}))
        command = [sys.executable, "-P", str(Path(__file__).with_name("decode.py")), str(states)]
        environment = os.environ | {"PYTHONPATH": str(self._sdk_schema.parent / "sdk/python")}
        result = subprocess.run(command, env=environment, stdout=subprocess.PIPE, check=True, timeout=TIMEOUT_SECONDS)
        errors = json.loads(result.stdout)
        return {it: oracle.summary(errors[it.name]) for it in self.states if it.name in errors}

    @cached_property
    def _sdk_schema(self) -> Path:
        """Generates the Python and Node.js SDKs of the resources' services, and returns their schema."""
        return languages.prepare(list(self.subjects), self.package, self.work)

    def _generate(self, language: str) -> tuple[Outcomes, list[Case]]:
        """Returns the resources without a program, and the projects of the others."""
        printed = [case for case, subject in self.subjects.items() if subject not in self.unprinted]
        failures = self._describe("prints no program", bind.generate(printed, self._sdk_schema, language))
        return self.unprinted | failures, [case for case in printed if self.subjects[case] not in failures]

    def _type_check_go(self, cases: Sequence[Case]) -> list[Failure]:
        """Uses `go/types`, because compiling the SDK would take more than ten minutes."""
        if not cases:
            return []
        module = go_programs.prepare(self._sdk_schema, self.work / "go")
        shutil.copytree(go_programs.MODULE / "typecheck", module / "typecheck")
        by_file = {str(case.directory / "pcl.go/main.go"): case for case in cases}
        command = [str(ROOT / "scripts/go.sh"), "run", "./typecheck", str(module.parent / "sdk"), *by_file]
        result = subprocess.run(command, cwd=module, capture_output=True, text=True, check=False)
        errors = re.findall(r"(?m)^(.+\.go):\d+:\d+: (.*)", result.stderr)
        is_outside = any(file not in by_file or "could not import" in text for file, text in errors)
        if is_outside or (result.returncode and not errors):
            sys.exit(f"import-round-trip: go failed outside the programs:\n{result.stderr[:2000]}")
        return [Failure(by_file[file], "", text) for file, text in errors]

    def _describe(self, stage: str, failures: Iterable[Failure]) -> Outcomes:
        return {self.subjects[it.case]: f"{stage}: {oracle.summary(it.detail)}" for it in failures}
