"""Tests the matcher of `make replay` and its conditions on small records. They need no recordings."""

import tempfile
import unittest
from pathlib import Path
from typing import Any

import conditions
import replay
from resource_types import ResourceType
from rules import ABSENT, Difference, Json, Table, TableError

TOKEN = "aws-native:s3:Bucket"
BUCKET = ResourceType(
    {"cf": "AWS::S3::Bucket", "autoNamingSpec": {"sdkName": "bucketName"}},
    {
        "properties": {"BucketName": {"pattern": "^[a-z]+$"}},
        "createOnlyProperties": ["/properties/BucketName"],
        "readOnlyProperties": ["/properties/Arn", "/properties/Status"],
        "handlers": {"update": {}},
    },
)
CONDITIONS = conditions.conditions({TOKEN: BUCKET})
RENAMED = '\\S+\tinputs\tinputs\\.acl\t"a" => "b"\t-\ta cause'


def secret(value: Any) -> Json:
    return {conditions.SIGNATURE: "1b47061264138c4ac30d75fd1eb44270", "value": value}


def difference(field: str, theirs: Any, ours: Any, kind: str = "inputs", **request: Any) -> Difference:
    return Difference({"id": f"check/{TOKEN}/full", "req": request}, {"res": {"ok": {}}}, kind, field, theirs, ours)


def holds(names: str, it: Difference) -> bool:
    return all(CONDITIONS[name](it) for name in names.split())


class TableTest(unittest.TestCase):
    def table(self, *lines: str) -> Table:
        path = Path(self.enterContext(tempfile.TemporaryDirectory())) / "differences.tsv"
        path.write_text("\n".join(["# A comment.", *lines]) + "\n")
        return Table(path, CONDITIONS)

    def test_committed_table_is_valid(self) -> None:
        self.assertTrue(Table(replay.ALLOWED, CONDITIONS).rules)

    def test_rule_matches_whole_columns(self) -> None:
        table = self.table(f"1\t{RENAMED}")
        self.assertIsNotNone(table.match(difference("inputs.acl", "a", "b")))
        self.assertIsNone(table.match(difference("inputs.acl.owner", "a", "b")))
        self.assertIsNone(table.match(difference("inputs.acl", "a", "bb")))
        self.assertIsNone(table.match(difference("inputs.acl", "a", "b", kind="outputs")))

    def test_wider_and_narrower_differences_are_reported(self) -> None:
        table = self.table(f"2\t{RENAMED}")
        reports = []
        for _ in range(4):
            reports.append((table.wrong_counts(is_complete=True), table.wrong_counts(is_complete=False)))
            table.match(difference("inputs.acl", "a", "b"))
        wider = ["differences.tsv:2: expected 2 matches, found 3 (a cause)"]
        narrower = ["differences.tsv:2: expected 2 matches, found 1 (a cause)"]
        unused = ["differences.tsv:2: matches nothing; delete it (a cause)"]
        self.assertEqual(reports, [(unused, []), (narrower, []), ([], []), (wider, wider)])

    def test_update_writes_only_the_counts_of_matching_rules(self) -> None:
        table = self.table(f"7\t{RENAMED}", f"7\t{RENAMED}")
        table.match(difference("inputs.acl", "a", "b"))
        table.write_counts()
        self.assertEqual(table.path.read_text(), f"# A comment.\n1\t{RENAMED}\n7\t{RENAMED}\n")

    def test_invalid_rules_are_rejected_with_their_line(self) -> None:
        for line, message in [
            (RENAMED, "expected 7 tab-separated columns"),
            (f"0\t{RENAMED}", "expected a positive count"),
            ('1\t\\S+\tinputs\tinputs\\.\\w+\t"a" => "b"\t-\tany input', "the field has a wildcard"),
            ('1\t\\S+\tlog\twarning\t\\(absent\\) => ".+"\t-\tany warning', "the change accepts any value"),
            ('1\t\\S+\tdiff detail\treplaces\t\\(absent\\) => "\\w+"\t-\tany name', "the change accepts any value"),
            ('1\t\\S+\tinputs\tacl\t"a" => "b"\ttypo\ta cause', "unknown condition `typo`"),
            ('1\t(\tinputs\tacl\t"a" => "b"\t-\ta cause', r"missing \)"),
        ]:
            with self.subTest(line), self.assertRaisesRegex(TableError, f"^differences.tsv:2: {message}"):
                self.table(line)


class ComparisonTest(unittest.TestCase):
    def test_each_replaced_name_is_a_difference(self) -> None:
        found = replay.compare({"rpc": "Diff", "res": {"ok": {}}}, {"res": {"ok": {"replaces": ["a", "b"]}}})
        self.assertEqual(list(found), [("diff detail", "replaces", ABSENT, name) for name in "ab"])

    def test_each_line_of_a_warning_is_a_difference(self) -> None:
        found = replay.compare_logs([["warning", "a"]], [["warning", "a\nb\nc"]])
        self.assertEqual(list(found), [("log", "warning", ABSENT, line) for line in "bc"])


class ConditionTest(unittest.TestCase):
    def test_unknown_input_is_the_field_of_both_failures(self) -> None:
        theirs = "unknown property a"
        self.assertTrue(holds("unknown-to-both", difference("a", theirs, f"{theirs} (advice)")))
        self.assertFalse(holds("unknown-to-both", difference("b", theirs, f"{theirs} (advice)")))
        self.assertFalse(holds("unknown-to-both", difference("a", theirs, f"{theirs}b")))

    def test_generated_name_is_only_the_omitted_name_property(self) -> None:
        self.assertTrue(holds("own-name", difference("inputs.bucketName", "a-b", "a_b", news={})))
        self.assertFalse(holds("own-name", difference("inputs.accessControl", "a-b", "a_b", news={})))
        self.assertFalse(holds("own-name", difference("inputs.bucketName", "a-b", "a_b", news={"bucketName": "a-b"})))

    def test_replacement_needs_an_edit_of_a_create_only_property(self) -> None:
        old = {"bucketName": "a", "acl": "a"}
        for edited, replaced, expected in [
            ("bucketName", "bucketName", True),
            ("acl", "bucketName", False),
            ("acl", "acl", False),
        ]:
            it = difference("replaces", ABSENT, replaced, old_inputs=old, news=old | {edited: "b"})
            self.assertEqual(holds("edited immutable", it), expected, (edited, replaced))

    def test_secret_output_keeps_its_value(self) -> None:
        news = {"acl": secret("a")}
        self.assertTrue(holds("echoes-secret", difference("properties.acl", "a", secret("a"), news=news)))
        self.assertFalse(holds("echoes-secret", difference("properties.acl", "a", secret("b"), news=news)))
        self.assertFalse(holds("echoes-secret", difference("properties.acl", "a", ABSENT, news=news)))

    def test_preview_value_is_the_old_value_of_a_stable_output(self) -> None:
        olds = {"arn": "a", "status": "a"}
        self.assertTrue(holds("old-output stable", difference("properties.arn", "?", "a", olds=olds)))
        self.assertFalse(holds("old-output stable", difference("properties.arn", "?", "b", olds=olds)))
        self.assertFalse(holds("old-output stable", difference("properties.status", "?", "a", olds=olds)))

    def test_warning_quotes_the_input_and_the_schema(self) -> None:
        for value, pattern, expected in [("A", "^[a-z]+$", True), ("B", "^[a-z]+$", False), ("A", "^[0-9]+$", False)]:
            text = f'bucketName: "{value}" does not match the pattern {pattern}'
            it = difference("warning", ABSENT, text, news={"bucketName": "A"})
            self.assertEqual(holds("describes-input quotes-schema", it), expected, text)
