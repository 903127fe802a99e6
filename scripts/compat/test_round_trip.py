"""The import round trip must report every write, and an exception must excuse nothing but its own outcome."""

import json
import unittest
from typing import Any

from round_trip import oracle

CONNECTION = "Events.Connection.BasicConn"
TABLE = f'{CONNECTION}\trecordings\tsends add /AuthParameters/BasicAuthParameters/Password ""\tcause'
EMPTY_PASSWORD = {"op": "add", "path": "/AuthParameters/BasicAuthParameters/Password", "value": ""}
REMOVAL = {"op": "remove", "path": "/Description"}

Call = tuple[str, dict[str, Any]]


def update(*operations: dict[str, Any]) -> Call:
    return "UpdateResource", {"PatchDocument": json.dumps(operations)}


def verdicts(*calls: Call, name: str = CONNECTION, part: str = "recordings") -> list[str]:
    """Checks the calls of one recording against the table."""
    problems = oracle.problems(oracle.parse(TABLE, {CONNECTION}, set()), part, {name: oracle.describe_writes(calls)})
    return [problem.partition("\t")[0] for problem in problems]


class Exceptions(unittest.TestCase):
    def test_empty_password_of_the_named_recording_passes(self) -> None:
        self.assertEqual(verdicts(("GetResource", {}), update(EMPTY_PASSWORD)), [])

    def test_any_other_write_of_that_recording_fails(self) -> None:
        for calls in [
            [update(REMOVAL)],
            [update(EMPTY_PASSWORD, REMOVAL)],
            [update(EMPTY_PASSWORD), update(REMOVAL)],
            [update(EMPTY_PASSWORD), update(EMPTY_PASSWORD)],
            [update(EMPTY_PASSWORD), ("DeleteResource", {})],
            [update(EMPTY_PASSWORD | {"value": "x"})],
            [update(EMPTY_PASSWORD | {"path": "/AuthParameters/BasicAuthParameters/Username"})],
        ]:
            with self.subTest(calls):
                self.assertIn("FAILED", verdicts(*calls))

    def test_same_write_fails_elsewhere(self) -> None:
        self.assertEqual(verdicts(update(EMPTY_PASSWORD), name="Events.Connection.Other"), ["FAILED"])
        self.assertEqual(verdicts(update(EMPTY_PASSWORD), part="types"), ["FAILED"])

    def test_entry_is_stale_only_if_its_recording_ran(self) -> None:
        self.assertEqual(verdicts(), ["STALE"])
        self.assertEqual(verdicts(name="SQS.Queue.Other"), [])

    def test_reads_and_an_empty_patch_are_not_writes(self) -> None:
        self.assertEqual(oracle.describe_writes([("GetCallerIdentity", {}), ("ListResources", {}), update()]), "")

    def test_entry_that_cannot_apply_is_rejected(self) -> None:
        for text, message in [
            ("known\tgo\toutcome", "line 1: expected a name, a part, an outcome and a cause"),
            ("known\tgo\t\tcause", "line 1: expected a name"),
            ("known\tjava\toutcome\tcause", "unknown part 'java'"),
            (".*\tgo\toutcome\tcause", "there is no recording"),
            ("known\ttypes\toutcome\tcause", "there is no type known"),
            ("known\tgo\tone\tcause\nknown\tgo\ttwo\tcause", "line 2: known is listed twice for go"),
        ]:
            with self.subTest(text), self.assertRaisesRegex(oracle.TableError, message):
                oracle.parse(text, {"known"}, {"AWS::SQS::Queue"})


class Summaries(unittest.TestCase):
    def test_positions_and_long_literals_are_dropped(self) -> None:
        for error, expected in [
            ("cases/a/index.ts(3,14): error TS2322: Type 'a' is wrong.", "TS2322: Type 'a' is wrong."),
            ('line 4: Type "str | int" is wrong for "name"\n  because', 'Type "..." is wrong for "name"'),
            (
                'anonymous.pp:9: Cannot assign value ({\n  a: 1,\n}) to attribute of type "T"',
                'Cannot assign value to attribute of type "T"',
            ),
        ]:
            self.assertEqual(oracle.summary(error), expected)
