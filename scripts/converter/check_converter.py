"""Checks the CloudFormation converter against a corpus of public templates. See docs/dev/testing.md."""

import argparse
import json
import math
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Sequence
from pathlib import Path

import bind
import compare
import corpus
import deploy
import free_form
import go_programs
import languages
from corpus import ROOT, Case, Failure, in_parallel, meets_floor, print_by_cause
from evaluator import Template

STEPS = ("bind", "deploy", "compare", "types", "strings", "names", "inputs", "go")
STRINGS = "converter/tests/strings.yaml"
NAMES = "converter/tests/names.yaml"
KNOWN_DIFFERENCES = Path(__file__).with_name("differences.tsv")
TYPE_CHECKED_TEMPLATES = 50
GO_TEMPLATES = 50
# In percent.
BIND_FLOOR = 97
DEPLOY_FLOOR = 85
COMPILE_FLOOR = 100
RUN_FLOOR = 100


class Check:
    def __init__(self, arguments: argparse.Namespace) -> None:
        self.arguments = arguments
        self.binaries: Path = arguments.binaries.resolve()
        self.work: Path = self.binaries.parent / "check-converter"
        self.work.mkdir(exist_ok=True)
        cases = [case for case in corpus.load(arguments.facts, self.work) if self._is_selected(case)]
        self.cases = corpus.sample(cases, self._share(len(cases)), arguments.seed)
        # Every step needs the PCL, so `bind` only reports.
        self.strings_case = corpus.case(STRINGS, ROOT / STRINGS, self.work)
        self.unbound = bind.check(self.cases, self.binaries, self._export("schema"))
        failed = {failure.case for failure in self.unbound}
        self.bound = [case for case in self.cases if case not in failed]

    def bind(self) -> bool:
        print_by_cause(self.unbound)
        return meets_floor("convert and bind with no placeholder", len(self.bound), len(self.cases), BIND_FLOOR)

    def deploy(self) -> bool:
        eligible = [case for case in self.cases if not deploy.has_custom_resources(case)]
        failures = [Failure(case, "does not convert and bind") for case in eligible if case not in self.bound]
        pending = [case for case in eligible if case in self.bound]
        failures += self._deploy([case for case in pending if not (self.arguments.resume and deploy.has_passed(case))])
        print_by_cause(failures)
        passed = len(eligible) - len(failures)
        return meets_floor("deploy and then preview no change", passed, len(eligible), DEPLOY_FLOOR)

    def compare(self) -> bool:
        return self._compare([case for case in self.bound if deploy.record_path(case).exists()])

    def types(self) -> bool:
        cases = corpus.sample(self.bound, self._share(TYPE_CHECKED_TEMPLATES), self.arguments.seed)
        return self._check_languages(cases)

    def strings(self) -> bool:
        """Checks that YAML, Python and TypeScript send exactly the strings of the repository's own template."""
        case = self.strings_case
        failures = bind.check([case], self.binaries, self._export("schema")) or self._deploy([case])
        print_by_cause(failures)
        if failures or not all([self._compare([case]), self._check_languages([case])]):
            return False
        template = Template(case.template)
        for name in template.active("Resources"):
            template.set_created(name, languages.ID.replace("RESOURCE_NAME", name), {})
        expected = {name: template.properties(body)["Value"] for name, body in template.active("Resources").items()}
        comparison = compare.Comparison()
        for language in languages.LANGUAGES:
            sent = {name: inputs.get("value") for name, inputs in languages.registered(case, language).items()}
            comparison.add(language, expected, sent)
        for path, description in comparison.differences:
            print(f"  {path}: {description}")
        equal = comparison.counts["equal"]
        return meets_floor("exact strings in Python and TypeScript", equal, 2 * len(expected), 100)

    def names(self) -> bool:
        """Checks that Python and TypeScript agree on a template whose names mean something else in PCL or in a language."""
        case = corpus.case(NAMES, ROOT / NAMES, self.work)
        failures = bind.check([case], self.binaries, self._export("schema"))
        print_by_cause(failures)
        return not failures and self._check_languages([case])

    def inputs(self) -> bool:
        cases, types = free_form.cases(self.work)
        failures = [it for it in in_parallel("converting", lambda case: bind.convert(case, self.binaries), cases) if it]
        converted = [case for case in cases if all(failure.case != case for failure in failures)]
        schema = self._export("schema")
        for found in in_parallel("generating", lambda it: bind.generate(converted, schema, it), languages.LANGUAGES):
            failures += found
        print_by_cause(failures)
        label = f"services whose {types} types with free-form inputs generate Python and TypeScript"
        return meets_floor(label, len(set(cases) - {failure.case for failure in failures}), len(cases), 100)

    def go(self) -> bool:
        cases, count = corpus.shuffled(self.bound, self.arguments.seed), self._share(GO_TEMPLATES)
        compiled, failures = go_programs.check(cases, count, self.binaries, self.work)
        print_by_cause(failures)
        print(f"Go compiles for {compiled} of the first {compiled + len(failures)} templates")
        return meets_floor("compiled Go programs", compiled, count, 100)

    def _deploy(self, cases: Sequence[Case]) -> list[Failure]:
        metadata = json.loads(self._export("metadata").read_text())
        type_names = {token: record["cf"] for token, record in metadata["resources"].items()}
        results = in_parallel("deploying", lambda case: deploy.check(case, self.binaries, type_names), cases)
        return [failure for failure in results if failure]

    def _compare(self, cases: Sequence[Case]) -> bool:
        facts = compare.Facts(self.arguments.facts)
        rows = [line.split("\t") for line in KNOWN_DIFFERENCES.read_text().splitlines() if not line.startswith("#")]
        names = {case.name for case in cases}
        known = {(name, path): kind for name, path, kind in rows if name in names}
        counts: Counter[str] = Counter()
        unexplained = []
        for case in cases:
            comparison = compare.check(case, facts)
            counts += comparison.counts
            for path, description in comparison.differences:
                if kind := known.pop((case.name, path), None):
                    counts[f"known difference: {kind}"] += 1
                else:
                    unexplained.append(f"{case.name} [{case.directory.name}] {path}: {description}")
        unexplained += [f"{name} {path}: no longer differs; remove it from {KNOWN_DIFFERENCES.name}" for name, path in known]
        for line in [*unexplained, *(f"{count} {kind}" for kind, count in counts.most_common())]:
            print(f"  {line}")
        print(f"desired states of {len(cases)} templates: {len(unexplained)} unexplained differences", flush=True)
        return counts["equal"] > 0 and not unexplained

    def _check_languages(self, cases: Sequence[Case]) -> bool:
        not_compiled, not_run = languages.check(cases, self.binaries, self.work)
        print_by_cause(not_compiled)
        passed = len(set(cases) - {failure.case for failure in not_compiled})
        compiles = meets_floor("TypeScript type-checks and Python compiles", passed, len(cases), COMPILE_FLOOR)
        print_by_cause(not_run)
        runnable = set(filter(languages.is_runnable, cases))
        passed = len(runnable - {failure.case for failure in not_run})
        label = "of those that import no export, both run under mocks and send the same inputs"
        return meets_floor(label, passed, len(runnable), RUN_FLOOR) and compiles

    def _export(self, document: str) -> Path:
        """Returns the file with the package's schema or metadata."""
        generator, path = self.binaries / "pulumi-gen-aws-native", self.work / f"{document}.json"
        provider = self.binaries / "pulumi-resource-aws-native"
        if not path.exists() or path.stat().st_mtime < max(generator.stat().st_mtime, provider.stat().st_mtime):
            subprocess.run([generator, "export", document, "--without-docs", "-o", path], cwd=ROOT, check=True)
        return path

    def _is_selected(self, case: Case) -> bool:
        return any(re.search(self.arguments.only, name) for name in (case.name, case.directory.name))

    def _share(self, count: int) -> int:
        return math.ceil(count * float(self.arguments.percent) / 100)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binaries", type=Path, help="the directory with the built binaries")
    parser.add_argument("facts", type=Path, help="the directory that has reference/templates.tar.gz")
    parser.add_argument("--percent", type=float, default=100, help="the size of the sample")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", default="", metavar="REGEX", help="select templates by path or work directory")
    parser.add_argument("--steps", default=",".join(STEPS), help="default: %(default)s")
    parser.add_argument("--resume", action="store_true", help="skip deployments that have passed with the same PCL")
    arguments = parser.parse_args()
    steps = arguments.steps.split(",")
    if unknown := set(steps) - set(STEPS):
        parser.error(f"unknown step {min(unknown)!r}; expected {', '.join(STEPS)}")
    if not (arguments.facts / "reference/templates.tar.gz").is_file():
        parser.error(f"{arguments.facts} has no reference/templates.tar.gz; see docs/dev/testing.md")
    check = Check(arguments)
    if not check.cases:
        parser.error("no template is selected")
    failed = [step for step in STEPS if step in steps and not getattr(check, step)()]
    if failed:
        print(f"check-converter: failed: {', '.join(failed)}; the projects are in {check.work}/cases", file=sys.stderr)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
