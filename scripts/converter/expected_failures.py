"""Reads expected-failures.tsv, and checks that the failures of a step are exactly the listed ones."""

import sys
from collections.abc import Iterable, Sequence
from pathlib import Path

from corpus import Case, Failure, print_by_cause

TABLE = Path(__file__).with_name("expected-failures.tsv")
STEPS = ("bind", "deploy", "compare", "types", "place", "adopt", "discover", "references", "shared-lists")


class ExpectedFailures:
    def __init__(self, corpus: Iterable[Case], table: Path = TABLE) -> None:
        """Exits if a row is malformed, or names a template that is not in `corpus`."""
        names = {case.name for case in corpus}
        self._records: dict[str, set[str]] = {step: set() for step in STEPS}
        for number, line in enumerate(table.read_text(encoding="utf-8-sig", errors="replace").splitlines(), 1):
            if line.startswith("#") or not line.strip():
                continue
            where = f"{table.name}:{number}"
            columns = line.split("\t")
            if len(columns) != 3 or not all(columns):
                sys.exit(f"{where}: expected a record, a step and a cause, separated by tabs")
            record, step, _ = columns
            if step not in STEPS:
                sys.exit(f"{where}: unknown step {step!r}; expected {', '.join(STEPS)}")
            if _template(record) not in names:
                sys.exit(f"{where}: the corpus does not have {_template(record)}")
            self._records[step].add(record)

    def has(self, step: str, case: Case) -> bool:
        return case.name in self._records[step]

    def lists(self, step: str, failure: Failure) -> bool:
        return failure.record in self._records[step]

    def check(self, step: str, cases: Sequence[Case], failures: Sequence[Failure]) -> bool:
        """Prints the result of a step that ran on `cases`, and returns whether it is the expected one."""
        names = {case.name for case in cases}
        listed = {record for record in self._records[step] if _template(record) in names}
        unlisted = [failure for failure in failures if failure.record not in listed]
        stale = sorted(listed - {failure.record for failure in failures})
        passed = len(names - {failure.case.name for failure in failures})
        print(f"{step}: {passed} of {len(names)} templates pass; {len(listed) - len(stale)} listed failures")
        if unlisted:
            print(f"FAILED: {TABLE.name} does not list these for the step {step}:")
            print_by_cause(unlisted)
        for record in stale:
            print(f"FAILED: {record} passes the step {step}; remove it from {TABLE.name}")
        sys.stdout.flush()
        return not unlisted and not stale


def _template(record: str) -> str:
    return record.partition("#")[0]
