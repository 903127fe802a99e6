"""Drives UbxPlugin and lumirpc with grpcio, without the repository's proto files.

Usage: grpc_clients.py ubx ADDRESS SERVICE_NAME IR_FILE, or grpc_clients.py lumi EXECUTABLE
"""

import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import grpc
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory, struct_pb2

POOL = descriptor_pool.Default()
Field = descriptor_pb2.FieldDescriptorProto
SCALARS = {"string": Field.TYPE_STRING, "bytes": Field.TYPE_BYTES, "bool": Field.TYPE_BOOL, "int": Field.TYPE_INT32}


def message(name: str, fields: str) -> Any:
    """Defines a message from `number:name:type` fields. A `*` after the type makes a field repeated."""
    file = descriptor_pb2.FileDescriptorProto(name=name, syntax="proto3")
    definition = file.message_type.add(name=name)
    for number, field_name, kind in (field.split(":") for field in fields.split()):
        label = Field.LABEL_REPEATED if kind.endswith("*") else Field.LABEL_OPTIONAL
        kind = kind.rstrip("*").replace("Struct", "google.protobuf.Struct")
        field = definition.field.add(name=field_name, number=int(number), label=label)
        field.type = SCALARS.get(kind, Field.TYPE_MESSAGE)
        if kind not in SCALARS:
            field.type_name = f".{kind}"
            file.dependency[:] = {*file.dependency, POOL.FindMessageTypeByName(kind).file.name}
    return message_factory.GetMessageClass(POOL.Add(file).message_types_by_name[name])


def reflect(channel: grpc.Channel, service: str) -> Any:
    """Returns the descriptor of a service, which both versions of the reflection service must agree on."""
    message("Files", "1:files:bytes*")
    request, response = message("Query", "4:symbol:string"), message("Reply", "4:found:Files")
    files = set()
    for version in ("v1", "v1alpha"):
        call = channel.stream_stream(f"/grpc.reflection.{version}.ServerReflection/ServerReflectionInfo")
        (reply,) = call(iter([request(symbol=service).SerializeToString()]))
        files.add(response.FromString(reply).found.files[0])
    POOL.AddSerializedFile(*files)
    return POOL.FindServiceByName(service)


def ubx(address: str, service: str, ir_file: str) -> None:
    channel = grpc.insecure_channel(address, [("grpc.enable_http_proxy", 0)])
    methods = reflect(channel, service).methods_by_name

    def call(name: str, **fields: Any) -> list[Any]:
        request, response = map(message_factory.GetMessageClass, (methods[name].input_type, methods[name].output_type))
        stub = channel.unary_stream(f"/{service}/{name}", request.SerializeToString, response.FromString)
        return list(stub(request(meta={"name": "network"}, **fields)))

    source = {"ir_json": Path(ir_file).read_bytes(), "ir_schema_version": "1"}
    assert call("Compile", ir_json=b"{")[0].error.startswith("ir_json: ")
    artifact = call("Compile", **source)[0].artifact_uri
    assert call("Plan", **source)[0].summary.startswith("Plan: 4 to create")
    for name, operation in (("Apply", 1), ("Destroy", 3)):
        events = call(name, artifact_uri=artifact)
        vpc = [event.resource for event in events if event.resource.resource_type == "aws-native:ec2:Vpc"]
        assert [(event.operation, event.status) for event in vpc] == [(operation, 1), (operation, 2)], events
        assert events[0].phase.name == "prepare" and events[-1].summary.success, events


def lumi_lifecycle(channel: grpc.Channel) -> None:
    def call(name: str, request: str, response: str, **fields: Any) -> Any:
        body = message(f"{name}Request", request)(type="aws:logs/logGroup:LogGroup", **fields).SerializeToString()
        reply = channel.unary_unary(f"/lumirpc.ResourceProvider/{name}")(body)
        return message(f"{name}Response", response).FromString(reply)

    message("Entry", "1:key:string 2:value:bool")
    message("Failure", "1:property:string 2:reason:string")
    inputs, target = "1:type:string 2:properties:Struct 3:unknowns:Entry*", "1:id:string 2:type:string"
    change = f"{target} 3:olds:Struct 4:news:Struct 5:unknowns:Entry*"
    olds, news = {"name": "audit", "retentionInDays": 7}, {"name": "audit", "retentionInDays": 30}
    unknowns = [{"key": "logGroupName", "value": True}]

    checked = call("Check", inputs, "1:failures:Failure*", properties={"tags": 1, "logGroupName": "?"})
    assert [failure.property for failure in checked.failures] == ["tags"], checked
    assert call("Name", inputs, "1:name:string", properties=olds).name == "audit"
    identifier = call("Create", inputs, "1:id:string", properties=olds).id
    sides = {"id": identifier, "olds": olds, "news": news}
    diff = call("InspectChange", change, "1:replaces:string* 2:changes:Struct", unknowns=unknowns, **sides)
    assert (diff.replaces, dict(diff.changes)) == (["logGroupName"], {"retentionInDays": 30}), diff
    call("Update", change, "", **sides)
    live = call("Get", target, "1:properties:Struct", id=identifier).properties
    assert live["retentionInDays"] == 30 and ":us-west-2:" in live["arn"], live
    call("Delete", target, "", id=identifier)


def lumi(executable: str) -> None:
    """Acts as the 2017 engine: serves `lumirpc.Engine`, starts the provider and kills it."""
    log, location = message("Log", "1:severity:int 2:message:string"), message("Location", "1:token:string")
    logs: list[Any] = []

    def on_log(request: bytes, _: Any) -> bytes:
        logs.append(log.FromString(request))
        return b""

    def on_read_location(request: bytes, _: Any) -> bytes:
        is_region = location.FromString(request).token == "aws:config:region"
        return struct_pb2.Value(string_value="us-west-2" if is_region else None).SerializeToString()

    handler = grpc.unary_unary_rpc_method_handler
    methods = {"Log": handler(on_log), "ReadLocation": handler(on_read_location)}
    engine = grpc.server(ThreadPoolExecutor(2), [grpc.method_handlers_generic_handler("lumirpc.Engine", methods)])
    command = [executable, f"127.0.0.1:{engine.add_insecure_port('127.0.0.1:0')}", "--logtostderr", "-v=0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as provider:
        try:
            engine.start()
            assert provider.stdout
            address = f"127.0.0.1:{int(provider.stdout.readline())}"
            lumi_lifecycle(grpc.insecure_channel(address, [("grpc.enable_http_proxy", 0)]))
        finally:
            provider.kill()
    assert any(entry.severity == 2 and "logGroupName" in entry.message for entry in logs), logs


if __name__ == "__main__":
    if sys.argv[1] == "ubx":
        ubx(*sys.argv[2:])
    else:
        lumi(*sys.argv[2:])
