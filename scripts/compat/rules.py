"""Reads provider/compat/differences.tsv, and counts the differences that each of its rules accepts."""

import json
import re
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ABSENT = "(absent)"
COLUMNS = ("count", "records", "kind", "field", "change", "conditions", "cause")

Json = dict[str, Any]


@dataclass(frozen=True)
class Difference:
    """One value in which our response to a recorded request differs from the Go provider's."""

    record: Json
    got: Json
    kind: str
    field: str
    theirs: Any
    ours: Any

    @property
    def change(self) -> str:
        sides = (self.theirs, self.ours)
        return " => ".join(side if side == ABSENT else json.dumps(side, ensure_ascii=False) for side in sides)

    def __str__(self) -> str:
        return f"{self.record['id']}: {self.kind}: {self.field}: {self.change}"


Condition = Callable[[Difference], bool]


@dataclass(frozen=True, eq=False)
class Rule:
    line: int
    count: int
    records: re.Pattern[str]
    kind: re.Pattern[str]
    field: re.Pattern[str]
    change: re.Pattern[str]
    conditions: tuple[Condition, ...]
    cause: str


class TableError(Exception):
    """A line of the table is not a valid rule."""


class Table:
    def __init__(self, path: Path, conditions: Mapping[str, Condition]) -> None:
        self.path = path
        self.lines = path.read_text(encoding="utf-8").splitlines()
        self.rules: list[Rule] = []
        self.matches: Counter[Rule] = Counter()
        self._by_field: dict[tuple[str, str], list[Rule]] = {}
        for number, line in enumerate(self.lines, 1):
            if line and not line.startswith("#"):
                try:
                    self.rules.append(_parse(number, line, conditions))
                except (ValueError, re.error) as error:
                    raise TableError(f"{path.name}:{number}: {error}") from None

    def match(self, difference: Difference) -> Rule | None:
        """Returns the first rule that accepts the difference, and counts the match."""
        kind, field = key = difference.kind, difference.field
        if key not in self._by_field:
            self._by_field[key] = [it for it in self.rules if it.kind.fullmatch(kind) and it.field.fullmatch(field)]
        record, change = difference.record["id"], difference.change
        for rule in self._by_field[key]:
            is_selected = rule.records.fullmatch(record) and rule.change.fullmatch(change)
            if is_selected and all(condition(difference) for condition in rule.conditions):
                self.matches[rule] += 1
                return rule
        return None

    def wrong_counts(self, *, is_complete: bool) -> list[str]:
        """Describes each rule whose count is wrong. If only some records were sent, it can only be too low."""
        problems = []
        for rule in self.rules:
            found = self.matches[rule]
            if found > rule.count or (is_complete and found < rule.count):
                outcome = f"expected {rule.count} matches, found {found}" if found else "matches nothing; delete it"
                problems.append(f"{self.path.name}:{rule.line}: {outcome} ({rule.cause})")
        return problems

    def write_counts(self) -> None:
        """Replaces the counts in the file with the matches. A rule without any is left for the user to delete."""
        for rule, found in self.matches.items():
            self.lines[rule.line - 1] = re.sub(r"^\d+", str(found), self.lines[rule.line - 1])
        self.path.write_text("\n".join(self.lines) + "\n", encoding="utf-8")


def _parse(number: int, line: str, conditions: Mapping[str, Condition]) -> Rule:
    columns = line.split("\t")
    if len(columns) != len(COLUMNS) or not all(column.strip() for column in columns):
        raise ValueError(f"expected {len(COLUMNS)} tab-separated columns, none of them empty: {', '.join(COLUMNS)}")
    count, records, kind, field, change, names, cause = columns
    if not count.isdecimal() or int(count) == 0:
        raise ValueError(f"expected a positive count, found `{count}`")
    wanted = [] if names == "-" else names.split()
    if unknown := [name for name in wanted if name not in conditions]:
        raise ValueError(f"unknown condition `{unknown[0]}`; expected - or any of {', '.join(sorted(conditions))}")
    if not wanted and re.search(r"(?<!\\)[.\[]|\\[wSD]", field):
        raise ValueError("the field has a wildcard; name the fields, or add a condition that selects them")
    if not wanted and re.fullmatch(r'"?(\.|\\[wS])[*+]"?', change.rpartition(" => ")[2]):
        raise ValueError("the change accepts any value of ours; name the value, or add a condition that checks it")
    patterns = (re.compile(pattern) for pattern in (records, kind, "" if field == "-" else field, change))
    records_pattern, kind_pattern, field_pattern, change_pattern = patterns
    checks = tuple(conditions[name] for name in wanted)
    return Rule(number, int(count), records_pattern, kind_pattern, field_pattern, change_pattern, checks, cause)
