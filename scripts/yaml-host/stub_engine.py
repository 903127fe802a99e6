"""Runs a host against a resource monitor that only answers.

The real engine's CPU time grows with the square of the resources, and 10,000 would take it more than 20 minutes.
"""

import resource
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import grpc
from harness import HOST, server
from pulumi.runtime.proto import language_pb2, language_pb2_grpc, resource_pb2


class Monitor:
    """A generic gRPC handler that echoes the inputs of each resource, and answers other calls with empty messages."""

    def __init__(self) -> None:
        self.urns: set[str] = set()

    def service(self, call: Any) -> Any:
        is_registration = call.method.endswith("/RegisterResource")
        return grpc.unary_unary_rpc_method_handler(self.register if is_registration else lambda *_: b"")

    def register(self, message: bytes, _context: Any) -> bytes:
        request = resource_pb2.RegisterResourceRequest.FromString(message)
        urn = f"urn:pulumi:dev::bench::{request.type}::{request.name}"
        self.urns.add(urn)
        response = resource_pb2.RegisterResourceResponse(urn=urn, id=request.name, object=request.object)
        return bytes(response.SerializeToString())


def children_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def host_seconds(host: Path, project: Path, resources: int) -> float:
    """Returns the CPU time of the host for a program that must register `resources` and the stack."""
    monitor = Monitor()
    # By default, this server cancels calls at random once 1,000 are waiting, and the host sends 1,024 at a time.
    engine = grpc.server(
        ThreadPoolExecutor(4), handlers=[monitor], options=[("grpc.server.max_pending_requests", 2048)]
    )
    address = f"127.0.0.1:{engine.add_insecure_port('127.0.0.1:0')}"
    engine.start()
    info = language_pb2.ProgramInfo(root_directory=str(project), program_directory=str(project))
    request = language_pb2.RunRequest(project="bench", stack="dev", monitor_address=address, info=info)
    before = children_seconds()
    with (
        server([host / HOST]) as port,
        grpc.insecure_channel(f"127.0.0.1:{port}", [("grpc.enable_http_proxy", 0)]) as channel,
    ):
        response = language_pb2_grpc.LanguageRuntimeStub(channel).Run(request)
    engine.stop(None)
    if response.bail or len(monitor.urns) != resources + 1:
        sys.exit(f"the host failed, or registered {len(monitor.urns) - 1} of {resources} resources")
    return children_seconds() - before
