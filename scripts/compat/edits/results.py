"""The result of one edit, as the reports get it."""

from collections.abc import Iterator, Sequence
from itertools import product
from typing import NamedTuple

from .documents import Json, Steps, differences, get, pointer
from .oracle import Finding, Update
from .programs import Edit
from .resource import CREATED, IMPORTED, Outcome, Resource

# The scenario in which AWS returns the recorded model.
RECORDED = "as recorded"
# Warnings that are false for a value which the program sets and which the handler applied.
FALSE_WARNINGS = {
    "does not return the program's value": "warns that a value was ignored",
    "The program has no value there": "warns that the program lacks a masked value",
}


class Trial(NamedTuple):
    record: str
    scenario: str
    origin: str
    edit: Edit
    program: Json  # Before the edit.
    first_read: Json
    live: Json
    outcome: Outcome
    findings: list[Finding]
    is_extended: bool = False  # AWS added properties to the edited value.


def judge(
    resource: Resource, update: Update, outcome: Outcome, origin: str = CREATED, scenario: str = RECORDED
) -> Trial:
    failure = Finding(False, "fails", pointer(update.edit.path), outcome.error)
    findings = [failure] if outcome.error else list(update.findings(outcome.model))
    if origin == IMPORTED and update.edit.value is None and outcome.model == update.live and outcome.warnings:
        findings = [Finding(True, "remainder: the first removal after an import only warns", pointer(update.site))]
    added = differences(get(update.old, update.edit.path), get(update.live, update.site), None)
    is_extended = any(found.left is None for found in added)
    return trial(resource, scenario, update.edit, outcome, findings)._replace(origin=origin, is_extended=is_extended)


def false_warnings(warnings: Sequence[str], path: Steps) -> Iterator[Finding]:
    for warning, (phrase, kind) in product(warnings, FALSE_WARNINGS.items()):
        if phrase in warning and str(path[0]).lower() in warning.lower():
            yield Finding(False, kind, pointer(path), warning)


def trial(resource: Resource, scenario: str, edit: Edit, outcome: Outcome, findings: list[Finding]) -> Trial:
    name = resource.recording.name
    return Trial(name, scenario, CREATED, edit, resource.program, resource.first_read, resource.live, outcome, findings)
