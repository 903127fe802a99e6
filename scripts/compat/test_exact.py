"""The comparison of binaries must hide nothing beside the values that it replaces, and must group by cause."""

import copy
import json
import random
import unittest
from typing import Any

import wire
from edits.documents import Json
from exact import lists
from exact.calls import AwsRequest, Call, Context, Log, Message, Recording, Status
from exact.capture import serialized
from exact.differences import findings
from exact.report import Report, spelled
from pulumi.runtime.proto import status_pb2

OLD, NEW = Context("/old/plugin", 60, "1.0.1", "127.0.0.1:4001"), Context("/new/plugin", 60, "1.0.2", "127.0.0.1:4002")
A, B, C = (f"{digit * 8}-0000-4000-8000-000000000000" for digit in "abc")
CALL = Call("case", "Update", began=100, ended=101)


def recording(context: Context, calls: Call | list[Call]) -> Recording:
    cases: dict[str, list[Call]] = {}
    for call in calls if isinstance(calls, list) else [calls]:
        cases.setdefault(call.case, []).append(call)
    return Recording(context, cases)


def found(old: Call | list[Call], new: Call | list[Call]) -> list[str]:
    differences = (it.difference for it in findings(recording(OLD, old), recording(NEW, new)))
    return [f"{it.change} {spelled(it.path)}" for it in differences]


def outputs(state: Json, olds: Json | None = None) -> Call:
    request, response = (
        wire.P.UpdateRequest(olds=wire.struct(olds)),
        wire.P.UpdateResponse(properties=wire.struct(state)),
    )
    return CALL._replace(request=serialized(request), responses=(serialized(response),))


def sent(*bodies: Json | str, **headers: str) -> Call:
    headers = {name.replace("_", "-"): value for name, value in headers.items()} | {"x-amz-target": "Api.Put"}
    texts = [body if isinstance(body, str) else json.dumps(body, separators=(",", ":")) for body in bodies or [{}]]
    return CALL._replace(aws=tuple(AwsRequest("/", headers, text.encode()) for text in texts))


def failed(text: str, state: Json | None = None) -> Call:
    status = status_pb2.Status(message=text)
    if state:
        status.details.add().Pack(wire.P.ErrorResourceInitFailed(properties=wire.struct(state), reasons=[text]))
    return CALL._replace(error=Status("UNKNOWN", text, status.SerializeToString()))


def logged(*texts: str, severity: str = "warning", is_status: bool = False, urn: str = "urn") -> Call:
    return CALL._replace(logs=tuple(Log(severity, is_status, text, urn) for text in texts))


def schema(resources: Json) -> Call:
    response = wire.P.GetSchemaResponse(schema=json.dumps({"resources": resources}))
    return CALL._replace(responses=(serialized(response),))


class Replacements(unittest.TestCase):
    def test_a_creation_time_is_replaced_only_within_its_call(self) -> None:
        now, changed = outputs({"__created": 100_200}), ["changed response.properties.__created"]
        self.assertEqual(found(now, outputs({"__created": 101_000})), [])
        for time in (99_999, 101_001, 100, 100_200.5, "100200"):
            self.assertEqual(found(now, outputs({"__created": time})), changed, time)
        self.assertEqual(found(now, outputs({})), ["removed response.properties.__created"])

    def test_a_kept_creation_time_differs_from_a_renewed_one(self) -> None:
        kept = outputs({"__created": 5}, {"__created": 5})
        self.assertEqual(found(kept, outputs({"__created": 7}, {"__created": 7})), [])
        for time in (8, 100_200):
            self.assertEqual(len(found(kept, outputs({"__created": time}, {"__created": 7}))), 1)

    def test_other_times_stay(self) -> None:
        old, new = (outputs({"created": time, "map": {"__created": time}}) for time in (100_200, 100_300))
        self.assertEqual(len(found(old, new)), 2)

    def test_the_state_in_an_error_is_compared(self) -> None:
        old = failed("no", {"__created": 100_200, "a": 1})
        self.assertEqual(found(old, failed("no", {"__created": 100_300, "a": 1})), [])
        self.assertEqual(
            found(old, failed("no", {"__created": 100_300, "a": 2})),
            ["changed error.details[0].pulumirpc.ErrorResourceInitFailed.properties.a"],
        )

    def test_a_client_token_is_replaced_but_not_its_reuse(self) -> None:
        a, b, c = ({"ClientToken": token} for token in (A, B, C))
        self.assertEqual(found(sent(a, a, b), sent(c, c, a)), [])
        self.assertEqual(found(sent(a, a), sent(b, c)), ["changed aws[1].Put.body.ClientToken"])
        self.assertEqual(found([sent(a), sent(b)], [sent(c), sent(c)]), ["changed aws[0].Put.body.ClientToken"])
        self.assertEqual(found(sent(a), sent({"ClientToken": "fixed"})), ["changed aws[0].Put.body.ClientToken"])
        self.assertEqual(found(sent(a), sent({})), ["removed aws[0].Put.body.ClientToken"])

    def test_other_tokens_stay(self) -> None:
        def request(token: str) -> Call:
            return sent({"RequestToken": token, "DesiredState": f'{{"ClientToken":"{token}"}}'})

        expected = ["changed aws[0].Put.body.DesiredState.ClientToken", "changed aws[0].Put.body.RequestToken"]
        self.assertEqual(found(request(A), request(B)), expected)

    def test_a_signature_is_replaced_but_not_its_key_or_region(self) -> None:
        def signed(day: str, digit: str, key: str = "AKIA", region: str = "us-east-1") -> Call:
            scope = f"{key}/{day}/{region}/cloudcontrolapi/aws4_request"
            return sent(
                authorization=f"AWS4-HMAC-SHA256 Credential={scope}, SignedHeaders=host, Signature={digit * 64}"
            )

        old = signed("20260101", "a")
        self.assertEqual(found(old, signed("20260102", "b")), [])
        for new in (signed("20260101", "a", key="OTHER"), signed("20260101", "a", region="us-east-2")):
            self.assertEqual(found(old, new), ["changed aws[0].Put.headers.authorization"])

    def test_headers_are_replaced_only_in_their_usual_form(self) -> None:
        for name, old, same, other in [
            ("x_amz_date", "20260101T000000Z", "20260102T030405Z", "2026-01-01"),
            ("amz_sdk_invocation_id", A, B, "fixed"),
            ("amz_sdk_request", *(f"ttl=2026010{day}T000000Z; attempt={n}" for day, n in ((1, 2), (2, 2), (1, 3)))),
            ("host", OLD.aws_address, NEW.aws_address, f"bucket.{NEW.aws_address}"),
            ("content_length", "2", "2", "3"),
        ]:
            self.assertEqual(found(sent(**{name: old}), sent(**{name: same})), [], name)
            self.assertEqual(len(found(sent(**{name: old}), sent(**{name: other}))), 1, name)

    def test_a_longer_body_is_one_difference(self) -> None:
        old, new = sent('{"a":1}', content_length="7"), sent('{"a":10}', content_length="8")
        self.assertEqual(found(old, new), ["changed aws[0].Put.body.a"])

    def test_a_consents_digest_is_replaced_but_not_its_id(self) -> None:
        def refusal(identifier: str, digest: str) -> Call:
            return failed(f"'{identifier}@{digest}' --stack dev")

        old = refusal("orders", "a" * 16)
        self.assertEqual(found(old, refusal("orders", "b" * 16)), [])
        for other in (refusal("users", "a" * 16), refusal("orders", "a" * 15)):
            self.assertEqual(found(old, other), ["changed error.text"])

    def test_only_the_binarys_own_version_is_replaced(self) -> None:
        own = "not found in version {} of the aws-native plugin".format
        self.assertEqual(found(failed(own("1.0.1")), failed(own("1.0.2"))), [])
        self.assertEqual(found(failed(own("1.0.1")), failed(own("1.0.1"))), ["changed error.text"])
        self.assertEqual(found(failed("before 1.0.1"), failed("before 1.0.1")), [])
        self.assertEqual(found(failed("before 1.0.1"), failed("before 1.0.2")), ["changed error.text"])

    def test_only_the_port_of_the_scripted_aws_is_replaced(self) -> None:
        old = logged("at 127.0.0.1:4001/a")
        self.assertEqual(found(old, logged("at 127.0.0.1:4002/a")), [])
        for text in ("at 127.0.0.1:4003/a", "at 127.0.0.1:40021/a", "at 127.0.0.1:4002/b"):
            self.assertEqual(found(old, logged(text)), ["changed messages[0].warning.text"])

    def test_only_the_binarys_own_path_is_replaced(self) -> None:
        old = failed("run `/old/plugin explain E1`")
        self.assertEqual(found(old, failed("run `/new/plugin explain E1`")), [])
        for text in ("run `plugin explain E1`", "run `/new/plugin explain E2`"):
            self.assertEqual(found(old, failed(text)), ["changed error.text"])

    def test_the_time_of_an_interruption_must_be_earlier_in_the_sweep(self) -> None:
        def at(time: str, event: str = "was interrupted") -> Call:
            return logged(f"a create {event} at 1970-01-01T00:{time}Z")

        self.assertEqual(found(at("01:00"), at("01:41")), [])
        for time in ("00:59", "01:42"):
            self.assertEqual(len(found(at("01:00"), at(time))), 1)
        self.assertEqual(len(found(at("01:00", "ended"), at("01:01", "ended"))), 1)

    def test_a_continuation_token_is_replaced_only_in_its_usual_form(self) -> None:
        def page(token: str, identifier: str = "a" * 32) -> Call:
            events = [{"result": {"id": identifier}}, {"continuation": {"continuation_token": token}}]
            return CALL._replace(method="List", responses=tuple(serialized(wire.P.ListResponse(**it)) for it in events))

        self.assertEqual(found(page("a" * 32), page("b" * 32)), [])
        for new in (page(""), page("n1"), page("a" * 32, "b" * 32)):
            self.assertEqual(len(found(page("a" * 32), new)), 1)

    def test_only_the_number_of_identical_retries_within_a_time_may_vary(self) -> None:
        def retried(limits: list[int], unit: str = "s", last: str = "delete") -> Call:
            lines = logged(*(f"busy; retrying for up to {limit} {unit}" for limit in limits), is_status=True)
            return sent(*["delete", "status"] * len(limits), last, "status", "read")._replace(logs=lines.logs)

        old = retried([30, 29, 20, 11, 2])
        self.assertEqual(found(old, retried([30, 30, 24, 16, 9, 1])), [])
        self.assertEqual(found(old, retried([60, 29, 20, 11, 2])), ["changed messages[0].warning status.text"])
        self.assertTrue(found(old, retried([30])))
        self.assertTrue(found(old, retried([30, 29, 20, 11, 2], last="other")))
        self.assertTrue(found(*(retried([9] * count, "more attempts") for count in (5, 6))))
        self.assertEqual(len(found(sent(*["read"] * 5), sent(*["read"] * 6))), 1)


class Exactness(unittest.TestCase):
    def test_secrets_are_compared_by_value_and_by_mark(self) -> None:
        old, path = outputs({"a": wire.secret({"b": "x"})}), "response.properties.a"
        self.assertEqual(found(old, outputs({"a": wire.secret({"b": "y"})})), [f"changed {path}.b"])
        self.assertEqual(found(old, outputs({"a": {"b": "x"}})), [f"made plain {path}"])
        self.assertEqual(found(outputs({"a": {"b": "y"}}), old), [f"made secret {path}", f"changed {path}.b"])

    def test_similar_values_differ(self) -> None:
        values: list[Any] = [None, False, 0, -0.0, True, 1, "1", "", [], {}, [1], [True], [1, 2], [2, 1], [1, 1, 2]]
        for index, value in enumerate(values):
            self.assertEqual(len(found(outputs({}), outputs({"a": value}))), 1, value)
            for other in values[:index]:
                self.assertTrue(found(outputs({"a": value}), outputs({"a": other})), (value, other))

    def test_the_spelling_of_a_document_counts(self) -> None:
        old = sent({"Patch": '{"a":1,"b":2}'})
        self.assertEqual(found(old, sent({"Patch": '{"b":2,"a":1}'})), ["reformatted aws[0].Put.body.Patch"])
        self.assertEqual(found(old, sent({"Patch": '{"a":1.0,"b":2}'})), ["changed aws[0].Put.body.Patch.a"])

    def test_a_field_that_the_stubs_lack_counts(self) -> None:
        old, new = (CALL._replace(responses=(Message("pulumirpc.DiffResponse", it),)) for it in (b"", b"\xf8\x07\x01"))
        self.assertEqual(found(old, new), ["added response.field 127"])

    def test_every_part_of_a_message_counts(self) -> None:
        old = logged("a", "b")
        self.assertEqual(found(old, logged("b", "a")), ["reordered messages"])
        self.assertEqual(found(old, logged("b")), ["removed messages[0]"])
        for new in (logged("a", "b", severity="info"), logged("a", "b", is_status=True), logged("a", "b", urn="")):
            self.assertTrue(found(old, new))
        self.assertEqual(found(CALL, CALL._replace(stderr=b"a")), ["changed stderr"])

    def test_a_missing_call_or_case_leaves_the_others_paired(self) -> None:
        check, diff = logged("a")._replace(method="Check"), CALL._replace(method="Diff")
        self.assertEqual(found([check, CALL, diff], [check, diff]), ["removed call.Update"])
        self.assertEqual(found([check, CALL], [check, diff]), ["removed call.Update", "added call.Diff"])
        self.assertEqual(found(check, [diff._replace(case="other"), check]), ["added call.Diff"])


class Lists(unittest.TestCase):
    def test_nested_lists_of_objects_are_found(self) -> None:
        model = {"Names": ["a"], "Empty": [], "Rules": [{"Filters": [{"Id": 1}]}]}
        self.assertEqual(list(lists.lists(model)), [("Rules",), ("Rules", 0, "Filters")])

    def test_changes_depend_only_on_the_seed_and_leave_the_original(self) -> None:
        entries: list[Json] = [{"Id": "a", "Limit": {"Days": 1}}, {"Enabled": True}, {}]
        original = copy.deepcopy(entries)
        first, second = ([lists.changed(entries, random.Random(seed)) for seed in range(50)] for _ in range(2))
        self.assertEqual((first, entries), (second, original))
        self.assertLessEqual({1, 2, 3, 4, 5}, {len(it) for it in first})
        self.assertNotIn([], first)


class Grouping(unittest.TestCase):
    def report(self, *pairs: tuple[Call, Call]) -> Report:
        report = Report()
        for old, new in pairs:
            for finding in findings(recording(OLD, old), recording(NEW, new)):
                report.add("sweep", finding)
        return report

    def headings(self, *pairs: tuple[Call, Call]) -> list[str]:
        return [line.strip() for line in self.report(*pairs).lines() if line[:7].strip()]

    def test_a_new_key_is_one_group_beside_other_changes(self) -> None:
        pairs = [(outputs({name: 1}), outputs({name: 1, "region": name})) for name in "abc"]
        self.assertEqual(
            self.headings(*pairs, (outputs({}), outputs({"region": "d", "stray": 1}))),
            ["4 added response.properties.region", "1 added response.properties.stray"],
        )

    def test_texts_are_grouped_by_their_edit(self) -> None:
        names = ['"a"', "`b c`", "rules[0].name", "AWS::S3::Bucket"]
        pairs = [(failed(f"{name} is bad; retry"), failed(f"{name} is invalid; retry")) for name in names]
        self.assertEqual(
            self.headings(*pairs, (failed("a is bad; retry"), failed("a is bad"))),
            ["4 changed error.text: [-bad;-]{+invalid;+}", "1 changed error.text: [-bad; retry-]{+bad+}"],
        )

    def test_new_warnings_are_grouped_by_their_text(self) -> None:
        pairs = [(CALL, logged(text)) for text in ("name: was ignored", "tags[1]: was ignored", "name: was kept")]
        self.assertEqual(
            self.headings(*pairs),
            ["2 added messages[].warning: {+_: was ignored+}", "1 added messages[].warning: {+_: was kept+}"],
        )

    def test_the_schema_is_grouped_across_types_and_properties(self) -> None:
        old = {name: {"properties": {name: {"description": f"The {name}."}}} for name in "ab"}
        new = {name: {"properties": {name: {"description": f"The {name}. Fixed."}, "region": {}}} for name in "ab"}
        self.assertEqual(
            self.headings((schema(old), schema(new))),
            [
                "2 added response.schema.resources.*.properties.region",
                "2 changed response.schema.resources.*.properties.*.description: {+Fixed.+}",
            ],
        )

    def test_a_shortened_report_counts_what_it_omits(self) -> None:
        report = self.report((outputs({"z": 1}), outputs({"a": 1, "b": 1, "c": 1, "z": 2})))
        text = "\n".join(report.lines(1))
        self.assertIn("2 added in 2 more groups under response.properties", text)
        self.assertIn("1 changed response.properties.z", text)
