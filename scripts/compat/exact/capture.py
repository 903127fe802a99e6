"""Records a provider's traffic from inside a sweep's process, by wrapping the three ends of wire.py.

The provider's RPC log redacts secrets, and the sweeps sort or shorten what they receive. So the capture points are the
gRPC stub, the HTTP handler and the engine's Log, before any of that.
"""

import functools
import time
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import grpc
import wire

from .calls import SETUP, AwsRequest, Call, Context, Log, Message, Status

PROBE_SECONDS = 60


class Capture:
    def __init__(self, binary: Path, write: Callable[[Call], None]) -> None:
        self.write = write
        self.case = SETUP
        self.context = Context(str(binary), time.time())
        self.names = Counter[str]()
        # The effects since the last call ended. Server threads append to these.
        self.aws: list[AwsRequest] = []
        self.logs: list[Log] = []

    def install(self) -> None:
        """Applies to the stubs and servers that are created afterward."""
        stub = wire.G.ResourceProviderStub
        wire.G.ResourceProviderStub = lambda channel: RecordedStub(stub(channel), self)
        before(wire.ThreadingHTTPServer, "server_activate", self.note_address)
        before(wire.Cloud, "answer", self.note_aws)
        before(wire.Engine, "Log", self.note_log)
        before(wire.Session, "close", lambda session: self.note_exit(session.err))

    def name_cases(self, owner: type, method: str, name: Callable[..., str]) -> None:
        """Makes each call of the method a case. `name` gets the method's arguments."""
        original = getattr(owner, method)

        def in_case(*args: Any) -> Any:
            case = name(*args)
            self.names[case] += 1
            self.case = case if self.names[case] == 1 else f"{case} #{self.names[case]}"
            try:
                return original(*args)
            finally:
                self.case = SETUP

        setattr(owner, method, in_case)

    def note_address(self, server: Any) -> None:
        self.context = self.context._replace(aws_address="{}:{}".format(*server.server_address))

    def note_aws(self, _cloud: Any, path: str, headers: dict[str, str], body: bytes) -> None:
        self.aws.append(AwsRequest(path, headers, body))

    def note_log(self, _engine: Any, request: Any, _context: Any) -> None:
        severity = wire.E.LogSeverity.Name(request.severity).lower()
        self.logs.append(Log(severity, request.ephemeral, request.message, request.urn))

    def note_exit(self, stderr: Any) -> None:
        stderr.seek(0)
        self.finish(Call(self.case, "exit", stderr=stderr.read()))

    def finish(self, call: Call) -> None:
        aws = tuple(self.aws.pop(0) for _ in range(len(self.aws)))
        logs = tuple(self.logs.pop(0) for _ in range(len(self.logs)))
        self.write(call._replace(aws=aws, logs=logs))


class RecordedStub:
    """Has the methods of a provider's stub. A crash or a timeout raises `SystemExit`, which no sweep catches."""

    def __init__(self, stub: Any, capture: Capture) -> None:
        self.stub, self.capture = stub, capture
        if not capture.context.version:
            info = stub.GetPluginInfo(wire.empty_pb2.Empty(), timeout=PROBE_SECONDS, wait_for_ready=True)
            capture.context = capture.context._replace(version=info.version)

    def __getattr__(self, method: str) -> Callable[..., Any]:
        return functools.partial(self.stream if method == "List" else self.unary, method)

    def unary(self, method: str, request: Any, **options: Any) -> Any:
        (response,) = self.recorded(method, request, options, lambda response: [response])
        return response

    def stream(self, method: str, request: Any, **options: Any) -> Iterator[Any]:
        return self.recorded(method, request, options, iter)

    def recorded(
        self, method: str, request: Any, options: dict[str, Any], unpack: Callable[[Any], Any]
    ) -> Iterator[Any]:
        responses, status, began = [], None, time.time()
        try:
            for response in unpack(getattr(self.stub, method)(request, **options)):
                responses.append(serialized(response))
                yield response
        except grpc.RpcError as error:
            details = dict(error.trailing_metadata() or ()).get("grpc-status-details-bin", b"")
            status = Status(error.code().name, error.details() or "", details)
            if fault := self.fault(status, time.time() - began, options.get("timeout")):
                raise SystemExit(f"the provider {fault} in {method} of {self.capture.case}") from error
            raise
        finally:
            call = Call(self.capture.case, method, serialized(request), tuple(responses), status)
            self.capture.finish(call._replace(began=began, ended=time.time()))

    def fault(self, status: Status, seconds: float, timeout: float | None) -> str | None:
        """Distinguishes a failure of the transport from a response that has the same code."""
        # The client and the server each enforce the deadline, with their own codes and clocks.
        if status.code in ("DEADLINE_EXCEEDED", "CANCELLED") and timeout and seconds > 0.9 * timeout:
            return "timed out"
        if status.code == "UNAVAILABLE":
            try:
                self.stub.GetPluginInfo(wire.empty_pb2.Empty(), timeout=PROBE_SECONDS)
            except grpc.RpcError:
                return "crashed"
        return None


def serialized(message: Any) -> Message:
    """Protobuf maps have no order, so equal messages get equal bytes."""
    return Message(message.DESCRIPTOR.full_name, message.SerializeToString(deterministic=True))


def before(owner: type, method: str, observe: Callable[..., None]) -> None:
    """Passes the method's arguments to `observe` before each call."""
    original = getattr(owner, method)

    def observed(*args: Any) -> Any:
        observe(*args)
        return original(*args)

    setattr(owner, method, observed)
