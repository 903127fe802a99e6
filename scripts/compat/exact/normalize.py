"""Decodes calls without loss, and replaces the values that differ between two runs of the same code.

Each replacement applies to one field or phrase, and only to a value of the expected form.

Only these values may differ, each with what still counts as a difference:

- The time in `__created` or `__since`: a time that is neither within the call nor the request's, or a renewed time in
  place of a kept one.
- A request's `ClientToken`: a reused token in place of a new one, or the reverse.
- The date, signature, invocation id and length in the HTTP headers: the access key, region, service and attempt number.
- A continuation token of List: a token in another format.
- The digest in a printed consent, which depends on `__created`: its key, its id and the digest's format.
- The time at which a create was interrupted, or that a refusal prints: a time outside the sweep.
- The number of retries within a time limit, and their countdown: the limit, any retry that differs from the others,
  and fewer than three retries.
- The port of the scripted AWS, and the binary's path: any other address or path.
- The binary's version, in the error for an unknown token: any other mention of a version.
"""

import math
import re
import urllib.parse
from datetime import datetime
from typing import Any

from edits.documents import Json
from google.protobuf import symbol_database, unknown_fields  # type: ignore[import-untyped]
from pulumi.runtime.proto import errors_pb2, provider_pb2, status_pb2  # noqa: F401 (registers the types of details)

from .calls import AwsRequest, Call, Context, Message, Status

UUID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
# A `ClientToken` inside the desired state has escaped quotes, so it does not match.
CLIENT_TOKEN = re.compile(rf'(?<=[{{,]"ClientToken":"){UUID}(?=")')
HEADERS = {
    "amz-sdk-invocation-id": re.compile(f"^{UUID}$"),
    "amz-sdk-request": re.compile(r"(?<=ttl=)\d{8}T\d{6}Z"),
    "authorization": re.compile(r"(?<=/)\d{8}(?=/[^/]+/[^/]+/aws4_request,)|(?<=Signature=)[0-9a-f]{64}$"),
    "x-amz-date": re.compile(r"^\d{8}T\d{6}Z$"),
}
TIMES = ("__created", "__since")
EARLIER_TIME = re.compile(r"(?:(?<=was interrupted at )|(?<=entered the stack at ))\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ")
CONSENT_DIGEST = re.compile(r"(?<=@)[0-9a-f]{16}(?=' --stack )")
CONTINUATION_TOKEN = re.compile("[0-9a-f]{32}")
# The provider retries for a time, with random pauses. So the number of retries varies, but is above `MAX_REPEATS`.
COUNTDOWN = re.compile(r"(?<=; retrying for up to )\d+(?= s$)")
MAX_REPEATS = 3
MAX_REQUESTS_PER_RETRY = 4


class Normalizer:
    """Give it the calls of one recording in their order, because it remembers client tokens."""

    def __init__(self, context: Context) -> None:
        self.context = context
        self.tokens: dict[str, tuple[Call, int]] = {}
        self.address = re.compile(rf"\b{re.escape(context.aws_address)}\b")
        self.version = re.compile(rf"(?<=in version ){re.escape(context.version)}(?= of the aws-native plugin)")

    def effects(self, call: Call) -> Json:
        """Everything but the responses."""
        aws = [self.aws_request(request, call, index) for index, request in enumerate(call.aws)]
        countdown = [index for index, log in enumerate(call.logs) if log.is_status and COUNTDOWN.search(log.text)]
        messages = []
        for index, log in enumerate(call.logs):
            # The first line has the whole time.
            text = self.text(COUNTDOWN.sub("{rest}", log.text) if index in countdown[1:] else log.text, call)
            messages.append({log.severity + " status" * log.is_status: {"text": text, "urn": log.urn}})
        if countdown:
            aws, messages = with_limited_repeats(aws), with_limited_repeats(messages)

        found: Json = {"aws": aws, "messages": messages, "stderr": self.text(decoded(call.stderr), call)}
        return found | ({"error": self.error(call.error, call)} if call.error else {})

    def responses(self, call: Call) -> Json:
        found = [self.with_time(parse(response), call) for response in call.responses]
        for continuation in (response["continuation"] for response in found if "continuation" in response):
            if CONTINUATION_TOKEN.fullmatch(continuation.get("continuation_token", "")):
                continuation["continuation_token"] = "{token}"
        if not found:
            return {}
        return {"response": found if call.method == "List" else found[0]}

    def text(self, text: str, call: Call) -> str:
        def time(match: re.Match[str]) -> str:
            seconds = datetime.fromisoformat(match[0]).timestamp()
            return "{earlier in the sweep}" if math.floor(self.context.began) <= seconds <= call.ended else match[0]

        text = EARLIER_TIME.sub(time, text.replace(self.context.binary, "{binary}"))
        text = CONSENT_DIGEST.sub("{digest}", text)
        return self.version.sub("{version}", self.address.sub("{aws}", text))

    def error(self, status: Status, call: Call) -> Json:
        found: Json = {"code": status.code, "text": self.text(status.text, call)}
        if status.details:
            # This message repeats the code and the text.
            full = status_pb2.Status.FromString(status.details)
            if full.message != status.text:
                found["message"] = self.text(full.message, call)
            found["details"] = [self.detail(detail, call) for detail in full.details]
            found["number"] = full.code
        return found

    def detail(self, detail: Any, call: Call) -> Json:
        type_name = detail.type_url.rpartition("/")[2]
        try:
            fields = self.with_time(parse(Message(type_name, detail.value)), call)
        except KeyError:
            return {type_name: detail.value.hex()}
        if "reasons" in fields:
            fields["reasons"] = [self.text(reason, call) for reason in fields["reasons"]]
        return {type_name: fields}

    def with_time(self, fields: Json, call: Call) -> Json:
        """A state's time must be that of the request's state, or else lie within the call."""
        state = fields.get("properties")
        if not isinstance(state, dict):
            return fields
        for key in (key for key in TIMES if type(state.get(key)) is int):
            request = parse(call.request) if call.request else {}
            if any(request.get(name, {}).get(key) == state[key] for name in ("olds", "properties")):
                state[key] = "{time in the request}"
            elif math.floor(call.began * 1000) <= state[key] <= math.ceil(call.ended * 1000):
                state[key] = "{time of the call}"
        return fields

    def aws_request(self, request: AwsRequest, call: Call, index: int) -> Json:
        def token(match: re.Match[str]) -> str:
            """Shows whether a token is new, or else which request had it first."""
            first, at = self.tokens.setdefault(match[0], (call, index))
            if first is not call:
                return f"{{token of {urllib.parse.quote(first.case)}}}"
            return "{new token}" if at == index else f"{{token of request {at}}}"

        body = decoded(request.body)
        headers = {
            name: HEADERS[name].sub("{varies}", value) if name in HEADERS else value
            for name, value in request.headers.items()
        }
        if headers.get("host") == self.context.aws_address:
            headers["host"] = "{aws}"
        # Otherwise, most differences of a body would be listed twice.
        if headers.get("content-length") == str(len(request.body)):
            headers["content-length"] = "{length of the body}"
        operation = headers.get("x-amz-target", "").rpartition(".")[2]
        operation = operation or dict(urllib.parse.parse_qsl(body)).get("Action", "other")
        return {operation: {"path": request.path, "headers": headers, "body": CLIENT_TOKEN.sub(token, body)}}


def with_limited_repeats(items: list[Json]) -> list[Json]:
    """Keeps the first `MAX_REPEATS` of any consecutive equal blocks."""
    kept: list[Json] = []
    for item in items:
        kept.append(item)
        for size in range(1, MAX_REQUESTS_PER_RETRY + 1):
            if kept[-size * (MAX_REPEATS + 1) :] == kept[-size:] * (MAX_REPEATS + 1):
                del kept[-size:]
    return kept


def decoded(data: bytes) -> str:
    return data.decode(errors="surrogateescape")


def parse(message: Message) -> Json:
    """Raises `KeyError` for an unknown type."""
    return fields_of(symbol_database.Default().GetSymbol(message.type_name).FromString(message.data))


def fields_of(message: Any) -> Json:
    found = {field.name: field_value(field, value) for field, value in message.ListFields()}
    for unknown in unknown_fields.UnknownFieldSet(message):
        found.setdefault(f"field {unknown.field_number}", []).append(repr(unknown.data))
    return found


def field_value(field: Any, value: Any) -> Any:
    if field.message_type and field.message_type.GetOptions().map_entry:
        entry = field.message_type.fields_by_name["value"]
        return {key: single_value(entry, value[key]) for key in value}
    return [single_value(field, item) for item in value] if field.is_repeated else single_value(field, value)


def single_value(field: Any, value: Any) -> Any:
    if field.message_type:
        return struct(value) if field.message_type.full_name == "google.protobuf.Struct" else fields_of(value)
    if field.enum_type and value in field.enum_type.values_by_number:
        return field.enum_type.values_by_number[value].name
    return value.hex() if isinstance(value, bytes) else value


def struct(message: Any) -> Json:
    return {name: property_value(value) for name, value in message.fields.items()}


def property_value(value: Any) -> Any:
    """Unlike `wire.get`, keeps -0.0 and a value without a kind."""
    match value.WhichOneof("kind"):
        case "struct_value":
            return struct(value.struct_value)
        case "list_value":
            return [property_value(item) for item in value.list_value.values]
        case "number_value":
            number = value.number_value
            return int(number) if number.is_integer() and repr(number) != "-0.0" else number
        case "null_value":
            return None
        case None:
            return "{no kind}"
        case kind:
            return getattr(value, kind)
