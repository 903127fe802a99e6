"""Checks the CloudFormation converter against a corpus of public templates.

It counts the templates that convert and bind with no placeholder, and, of those without custom resources, the ones that
deploy on the emulator and then preview empty. It also compares their values with those that ministack, an independent
evaluator, resolves, and compiles a sample of them in Python and TypeScript.

The step `go` runs `go build` on a sample; see go_programs.py. CI omits it, because its SDK takes more than ten minutes.
The projects and logs stay in target/check-converter/cases. README.md describes the expected failures.
"""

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
from corpus import ROOT, Case, Failure, all_pass, in_parallel, print_by_cause
from evaluator import Template
from expected_failures import ExpectedFailures

# bind     the PCL has no placeholder, and binds as under `pulumi convert --language pcl --strict`
# deploy   without custom resources, it deploys through the YAML host on the emulator and previews empty
# compare  each desired state equals the template's properties as ministack resolves them, apart from scalar types and
#          generated names
# types    strict `tsc` passes, and the Python compiles; unless they import an export, both register the same inputs
#          under mocks
# strings  YAML, Python and TypeScript send exactly the strings of crates/converter/tests/strings.yaml
# names    `types` passes for crates/converter/tests/names.yaml, whose names are keywords or attributes
# inputs   Python and TypeScript are generated for an object in every free-form input of AWS's schemas
# go       after the manual's `gofmt` command, enough programs pass `go build`; the others are printed but not listed
STEPS = ("bind", "deploy", "compare", "types", "strings", "names", "inputs", "go")
STRINGS = "crates/converter/tests/strings.yaml"
NAMES = "crates/converter/tests/names.yaml"
TYPE_CHECKED_TEMPLATES = 50
GO_TEMPLATES = 100
# Pulumi's generator breaks many programs. This is the measured share, less a margin for the choice of the sample.
MIN_GO_PERCENT = 35
# See `corpus.in_sample_order`.
TYPES_POOL = 5


class Check:
    def __init__(self, arguments: argparse.Namespace) -> None:
        self.arguments = arguments
        self.binaries: Path = arguments.binaries.resolve()
        self.work: Path = self.binaries.parent / "check-converter"
        self.work.mkdir(exist_ok=True)
        cases = corpus.load(arguments.facts, self.work)
        self.expected = ExpectedFailures(cases)
        self.cases = [case for case in cases if self._is_selected(case)]
        self.sample = corpus.in_sample_order(self.cases, arguments.seed)[: self._share(len(self.cases))]
        self._bind_results: dict[Case, Failure | None] = {}

    def bind(self) -> bool:
        return self.expected.check("bind", self.sample, self._bind(self.sample))

    def deploy(self) -> bool:
        cases = self._deployable()
        failures = self._bind(cases)
        pending = [case for case in self._bound(cases) if not (self.arguments.resume and deploy.has_passed(case))]
        return self.expected.check("deploy", cases, failures + self._deploy(pending))

    def compare(self) -> bool:
        cases = [case for case in self._deployable() if not self.expected.has("deploy", case)]
        return self._compare(cases)

    def types(self) -> bool:
        ordered = corpus.in_sample_order(self._convertible(self.cases), self.arguments.seed, TYPES_POOL)
        return self._check_languages(ordered[: self._share(TYPE_CHECKED_TEMPLATES)])

    def strings(self) -> bool:
        """Checks that YAML, Python and TypeScript send exactly the strings of the repository's own template."""
        case = corpus.case(STRINGS, ROOT / STRINGS, self.work)
        failures = self._bind([case]) or self._deploy([case])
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
        return all_pass("exact strings in Python and TypeScript", equal, 2 * len(expected))

    def names(self) -> bool:
        """Checks that Python and TypeScript agree on a template whose names mean something else in PCL or in a language."""
        return self._check_languages([corpus.case(NAMES, ROOT / NAMES, self.work)])

    def inputs(self) -> bool:
        cases, types = free_form.cases(self.work)
        failures = [it for it in in_parallel("converting", lambda case: bind.convert(case, self.binaries), cases) if it]
        converted = [case for case in cases if all(failure.case != case for failure in failures)]
        schema = self._export("schema")
        for found in in_parallel("generating", lambda it: bind.generate(converted, schema, it), languages.LANGUAGES):
            failures += found
        print_by_cause(failures)
        label = f"services whose {types} types with free-form inputs generate Python and TypeScript"
        return all_pass(label, len(set(cases) - {failure.case for failure in failures}), len(cases))

    def go(self) -> bool:
        cases = corpus.in_sample_order(self._convertible(self.cases), self.arguments.seed)[: self._share(GO_TEMPLATES)]
        failures = self._bind(cases) + go_programs.check(self._bound(cases), self._export("schema"), self.work)
        print_by_cause(failures)
        compiled, required = len(cases) - len(failures), max(1, len(cases) * MIN_GO_PERCENT // 100)
        print(f"Go compiles for {compiled} of {len(cases)} templates; at least {required} must")
        return compiled >= required

    def _convertible(self, cases: Sequence[Case]) -> list[Case]:
        return [case for case in cases if not self.expected.has("bind", case)]

    def _deployable(self) -> list[Case]:
        return [case for case in self._convertible(self.sample) if not deploy.has_custom_resources(case)]

    def _bind(self, cases: Sequence[Case]) -> list[Failure]:
        """Converts and binds the templates that no earlier step has, and returns the failures among all of `cases`."""
        new = [case for case in cases if case not in self._bind_results]
        self._bind_results |= dict.fromkeys(new)
        self._bind_results |= {it.case: it for it in bind.check(new, self.binaries, self._export("schema"))}
        return [failure for case in cases if (failure := self._bind_results[case])]

    def _bound(self, cases: Sequence[Case]) -> list[Case]:
        failed = {failure.case for failure in self._bind(cases)}
        return [case for case in cases if case not in failed]

    def _deploy(self, cases: Sequence[Case]) -> list[Failure]:
        metadata = json.loads(self._export("metadata").read_text())
        type_names = {token: record["cf"] for token, record in metadata["resources"].items()}
        results = in_parallel("deploying", lambda case: deploy.check(case, self.binaries, type_names), cases)
        return [failure for failure in results if failure]

    def _compare(self, cases: Sequence[Case]) -> bool:
        facts = compare.Facts(self.arguments.facts)
        counts: Counter[str] = Counter()
        failures = []
        for case in cases:
            if not deploy.record_path(case).exists():
                failures.append(Failure(case, "has not been deployed"))
                continue
            comparison = compare.check(case, facts)
            counts += comparison.counts
            failures += [Failure(case, "differs", description, path) for path, description in comparison.differences]
        is_expected = self.expected.check("compare", cases, failures)
        for kind, count in counts.most_common():
            print(f"  {count} {kind}")
        return is_expected and (counts["equal"] > 0 or not cases)

    def _check_languages(self, cases: Sequence[Case]) -> bool:
        bound = self._bound(cases)
        failures = languages.check(bound, self._export("schema"), self.work) if bound else []
        return self.expected.check("types", cases, self._bind(cases) + failures)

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
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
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
    if not check.sample:
        parser.error("no template is selected")
    failed = [step for step in STEPS if step in steps and not getattr(check, step)()]
    if failed:
        print(f"check-converter: failed: {', '.join(failed)}; the projects are in {check.work}/cases", file=sys.stderr)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
