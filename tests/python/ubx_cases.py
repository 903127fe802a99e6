"""Tests UbxPlugin with a client that knows only what the server's reflection publishes.

Usage: ubx_cases.py SERVER_EXECUTABLE CASE, in the folder and environment of a test sandbox.
"""

import contextlib
import json
import os
import random
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from pathlib import Path
from typing import Any

import grpc
from google.protobuf import message_factory
from grpc_clients import reflect

EXECUTABLE = sys.argv[1]
OTHER_USER = 65534
TOKEN = "canary-0123456789abcdef"
OPERATIONS = ["", "create", "update", "delete", "same", "replace"]
LOG_GROUP = "AWS::Logs::LogGroup"
LOCKS = Path(".ubx/state/.pulumi/locks/organization/ubx/network")
CLEANUP = contextlib.ExitStack()


def connect(address: str) -> grpc.Channel:
    return grpc.insecure_channel(address, [("grpc.enable_http_proxy", 0)])


def start(command: list[str], **environment: str) -> tuple[subprocess.Popen[str], str]:
    """Starts a server that ends with the test, and returns the first line that it prints."""
    process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=os.environ | environment)
    CLEANUP.callback(process.kill)
    assert process.stdout
    return process, process.stdout.readline().strip()


@cache
def methods() -> Any:
    return reflect(connect(start([EXECUTABLE])[1]), "UbxPlugin").methods_by_name


class Run:
    """The events of an Apply or Destroy."""

    def __init__(self, stream: Iterator[Any]) -> None:
        events = list(stream)
        self.error: str = events[-1].summary.error
        self.messages = "\n".join(event.diagnostic.message for event in events if event.HasField("diagnostic"))
        self.has_errors = any(event.diagnostic.severity == 3 for event in events)
        ended = [event.resource for event in events if event.resource.status > 1]
        self.operations = sorted(f"{event.resource_name} {OPERATIONS[event.operation]}" for event in ended)
        assert len(ended) == sum(event.resource.status == 1 for event in events), events
        assert events[-1].summary.success == (not self.error), events

    def expect(self, *operations: str) -> Run:
        assert (self.operations, self.error, self.has_errors) == (sorted(operations), "", False), vars(self)
        return self


class Server:
    def __init__(self, *flags: str, **environment: str) -> None:
        self.process, self.address = start([EXECUTABLE, "serve", *flags], **environment)
        self.channel = connect(self.address)

    def call(self, name: str, **fields: Any) -> Any:
        method = methods()[name]
        request, response = map(message_factory.GetMessageClass, (method.input_type, method.output_type))
        stub = self.channel.unary_stream(f"/UbxPlugin/{name}", request.SerializeToString, response.FromString)
        return stub(request(**fields), timeout=300)

    def send(self, name: str, ir: Any, folder: str = "prod/network", **fields: Any) -> Any:
        meta = {"name": Path(folder).name or "network", "backend_uri": fields.pop("backend_uri", "")}
        source = {"stack_dir": folder, "meta": meta, "ir_json": json.dumps(ir).encode()}
        if name in ("Compile", "Plan"):
            return next(self.call(name, **source, **fields))
        compiled = next(self.call("Compile", **source))
        assert not compiled.error, compiled
        return self.call(name, artifact_uri=compiled.artifact_uri, meta=meta, **fields)

    def apply(self, ir: Any, folder: str = "prod/network", **fields: Any) -> Run:
        return Run(self.send("Apply", ir, folder, **fields))

    def plan(self, ir: Any, folder: str = "prod/network", **fields: Any) -> str:
        response = self.send("Plan", ir, folder, **fields)
        return str(response.error or response.summary)

    def kill(self, also: Callable[[bytes], bool]) -> None:
        """Kills the server, and those of its descendants whose command line `also` selects."""
        doomed = [pid for pid, command in descendants(self.process.pid) if also(command)]
        for pid in [*doomed, self.process.pid]:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        self.process.wait()


def descendants(root: int) -> list[tuple[int, bytes]]:
    table = subprocess.check_output(["ps", "-A", "-ww", "-o", "pid=,ppid=,args="]).splitlines()
    rows = [(int(pid), int(parent), command) for pid, parent, command in (row.split(None, 2) for row in table)]
    found = [(root, b"")]
    for ancestor, _ in found:
        found.extend((pid, command) for pid, parent, command in rows if parent == ancestor)
    return found[1:]


def cloud(method: str, path: str, body: Any = None) -> Any:
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"{os.environ['AWS_ENDPOINT_URL']}/_emu/{path}", data, method=method)
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
        return json.loads(response.read() or "null")


def live() -> dict[str, Any]:
    return {found["identifier"]: found["model"] for found in cloud("GET", "resources")}


def resource(name: str, type_path: str, /, **props: Any) -> Any:
    bindings = [{"key": key, "value": value} for key, value in props.items()]
    return {"name": name, "type_path": type_path.split("."), "props": bindings}


def groups(*names: str, **props: Any) -> Any:
    return {"resources": [resource(name, "aws.logs.LogGroup", log_group_name=name, **props) for name in names]}


def contains(text: str, *parts: str) -> None:
    assert all(part in text for part in parts), (parts, text)


def status(address: str, token: str = "", user: int = -1, path: str = "/UbxPlugin/Compile") -> str:
    """Returns the gRPC status of an empty request from a new process."""
    command = [sys.executable, __file__, EXECUTABLE, "probe", address, str(user), path]
    return subprocess.check_output(command, text=True, input=token).strip()


def command(*arguments: str, **environment: str) -> str:
    options: Any = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "env": os.environ | environment}
    output: str = subprocess.run([EXECUTABLE, *arguments], check=False, text=True, timeout=60, **options).stdout
    assert "canary" not in output, output
    return output


def probe(address: str, user: str, path: str) -> None:
    token = sys.stdin.read()
    # The other user may be unable to read Python's files, and grpc imports modules when it creates a channel.
    # The channel connects only at the call.
    call = connect(address).unary_unary(path)
    if int(user) >= 0:
        os.setuid(int(user))
    try:
        call(b"", metadata=[("authorization", f"Bearer {token}")] if token else [])
        print("OK")
    except grpc.RpcError as error:
        print(error.code().name)


def other_user() -> None:
    if sys.platform != "linux" or os.geteuid() != 0:
        assert os.environ.get("PYTHON_CLIENTS") != "required", "connecting as another user needs root on Linux"
        print("skipped: connecting as another user needs root on Linux")
        return
    address = Server().address
    assert (status(address), status(address, user=OTHER_USER)) == ("OK", "PERMISSION_DENIED")

    folder = Path(CLEANUP.enter_context(tempfile.TemporaryDirectory()))
    folder.chmod(0o755)
    private = Server(f"--listen=unix:{folder}/private").address
    assert status(private, user=OTHER_USER) == "UNAVAILABLE"
    (folder / "private").chmod(0o666)
    assert status(private, user=OTHER_USER) == "PERMISSION_DENIED"
    assert status(Server(f"--listen=unix:{folder}/shared", UBX_TOKEN=TOKEN).address, TOKEN, OTHER_USER) == "OK"

    lumi, name = (
        [str(Path(EXECUTABLE).with_name("pulumi-resource-aws-native")), "--lumi"],
        "/lumirpc.ResourceProvider/Name",
    )
    address = f"127.0.0.1:{start(lumi)[1]}"
    assert status(address, path=name) not in ("PERMISSION_DENIED", "UNAVAILABLE")
    assert status(address, user=OTHER_USER, path=name) == "PERMISSION_DENIED"
    shared = f"127.0.0.1:{start(lumi, LUMI_AWS_NATIVE_TOKEN=TOKEN)[1]}"
    assert status(shared, TOKEN, OTHER_USER, name) == status(address, path=name)
    assert status(shared, path=name) == "UNAUTHENTICATED"

    plugin, info = lumi[:1], "/pulumirpc.ResourceProvider/GetPluginInfo"
    address = f"127.0.0.1:{start(plugin)[1]}"
    assert (status(address, path=info), status(address, user=OTHER_USER, path=info)) == ("OK", "PERMISSION_DENIED")
    opened = f"127.0.0.1:{start(plugin, PULUMI_PLUGIN_LISTEN_ADDRESS='127.0.0.1')[1]}"
    assert status(opened, user=OTHER_USER, path=info) == "OK"


def socket_and_token() -> None:
    Path("ir.json").write_text('{"stack_name": "s", "resources": []}')
    Path("token").write_bytes(f"\ufeff{TOKEN}\r\n".encode())

    address = Server("--token-file=token").address
    assert [status(address, token) for token in (TOKEN, TOKEN[:-1], "")] == ["OK", *["UNAUTHENTICATED"] * 2]
    contains(command("compile", "ir.json", "--server", address, UBX_TOKEN=TOKEN), "/artifacts/")
    contains(command("compile", "ir.json", "--server", address), "token is missing or incorrect; set UBX_TOKEN")
    contains(command("serve", UBX_TOKEN="canary"), "at least 16")
    contains(command("serve", UBX_TOKEN=""), "UBX_TOKEN: expected at least 16")
    misused = command("serve", "--token-file", TOKEN)
    assert "--token-file: cannot read" in misused and misused.count("os error") == 1, misused
    contains(command("serve", "--listen=0.0.0.0:0"), "other machines can reach")
    contains(command("--help", UBX_TOKEN=TOKEN), "--token-file")

    first = Server("--listen=unix:socket")
    contains(command("serve", "--listen=unix:socket"), "cannot listen")
    contains(command("serve", "--listen=unix:ir.json"), "cannot listen")
    first.kill(lambda _: False)
    second = Server("--listen=unix:socket")
    assert status(second.address) == "OK"
    contains(command("compile", "ir.json", "--server", second.address), "/artifacts/")
    second.process.terminate()
    assert second.process.wait() == 0 and not Path("socket").exists()


def folders_keep_stacks_apart() -> None:
    Path("state").mkdir()
    Path("prod/network").mkdir(parents=True)
    Path("link").symlink_to("prod")
    server, owner = Server(), str(Path("prod/network").resolve())
    prod, dev = groups("prod"), groups("dev")
    server.apply(prod).expect("prod create")
    destroy = Run(server.send("Destroy", dev, "dev/network"))
    for error in (server.plan(dev, "dev/network"), server.apply(dev, "dev/network").error, destroy.error):
        contains(error, f'was deployed from "{owner}"', "moved_from")
    contains(server.apply(dev, "").error, "was deployed from")
    contains(server.apply(dev | {"moved_from": "/elsewhere"}, "dev/network").error, "was deployed from")
    shared = {"backend": {"type": "file", "path": str(Path(".ubx/state").resolve())}}
    contains(Server("--store=other").apply(dev | shared, "dev/network").error, "was deployed from")
    assert list(live()) == ["prod"]

    contains(server.plan(prod, "./link/network/"), "No changes")
    contains(server.apply(prod | {"moved_from": owner}, "new/network").expect("prod same").messages, "moves to")
    contains(server.apply(prod).error, "new/network")
    Run(server.send("Destroy", prod, "new/network")).expect("prod delete")
    server.apply(dev, "dev/network").expect("dev create")


def new_store_is_announced() -> None:
    Path("ir.json").write_text('{"stack_name": "s", "resources": []}')
    contains(command("compile", "ir.json"), f"note: created the store {Path('.ubx').resolve()};")
    assert "note:" not in command("compile", "ir.json")


def other_location_in_the_environment() -> None:
    # A VPC has no ARN, so only the stack's record shows where it is.
    server, ir = Server(), {"resources": [resource("vpc", "aws.ec2.Vpc", cidr_block="10.0.0.0/16")]}
    server.apply(ir).expect("vpc create")
    Path("config").write_text("[default]\nregion = us-east-1\n")
    region, account = Server(AWS_REGION="us-east-1"), Server(AWS_ACCESS_KEY_ID="111122223333")
    profile = Server(AWS_REGION="", AWS_DEFAULT_REGION="", AWS_CONFIG_FILE=str(Path("config").resolve()))
    for other, found in ((region, "us-east-1"), (profile, "us-east-1"), (account, "111122223333")):
        for error in (other.plan(ir), other.apply(ir).error, Run(other.send("Destroy", ir)).error):
            contains(error, "are in account 123456789012, region eu-west-1", found, "set AWS_REGION")
    assert len(live()) == 1, live()
    Run(server.send("Destroy", ir)).expect("vpc delete")
    region.apply(ir).expect("vpc create")
    contains(server.plan(ir), "are in account 123456789012, region us-east-1")


def other_location_in_the_ir() -> None:
    def configured(**config: str) -> Any:
        return groups("a") | {"providers": [{"name": "aws", "config": config}]}

    server, elsewhere = Server(), Server(AWS_REGION="ap-south-1")
    server.apply(groups("a")).expect("a create")
    contains(server.apply(configured(region="us-east-1")).error, "eu-west-1, but the IR", "us-east-1", "destroy the")
    keys = configured(access_key="111122223333", secret_key="canary")
    contains(server.apply(keys).error, "123456789012", "the IR selects account 111122223333")
    server.apply(configured(region="eu-west-1")).expect("a same")
    contains(elsewhere.apply(configured(region="us-east-1")).error, "eu-west-1, but the IR", "us-east-1")
    assert [model["Arn"].split(":")[3] for model in live().values()] == ["eu-west-1"]
    Run(elsewhere.send("Destroy", groups("a"))).expect("a delete")
    assert not live()


def other_location_than_the_first_1_85_1000() -> None:
    released = Path(__file__).parents[1] / "states/release-1.85.1000-first/ubx"
    shutil.copytree(released / "store", ".ubx")
    ir = str(released / "ir.json")
    contains(command("destroy", ir, AWS_REGION="us-east-1"), "region eu-west-1, but", "us-east-1", "stack tag set")
    contains(command("apply", ir, AWS_ACCESS_KEY_ID="111122223333"), "are in account 123456789012", "111122223333")
    contains(command("plan", ir), "0 to replace")


def outside_changes() -> None:
    server, ir = Server(), groups("deleted", "changed", retention_in_days=7)
    server.apply(ir).expect("changed create", "deleted create")
    cloud("DELETE", f"resources?type={LOG_GROUP}&identifier=deleted&region=eu-west-1")
    patch = [{"op": "replace", "path": "/RetentionInDays", "value": 30}]
    cloud("POST", "drift", {"type": LOG_GROUP, "identifier": "changed", "patch": patch})
    contains(server.plan(ir), "1 to create, 1 to update", "30 => 7", "deleted: deleted outside the stack")
    run = server.apply(ir).expect("changed update", "deleted create")
    contains(run.messages, "deleted: deleted outside the stack")
    assert [model["RetentionInDays"] for model in live().values()] == [7, 7]
    cloud("DELETE", f"resources?type={LOG_GROUP}&identifier=deleted&region=eu-west-1")
    Run(server.send("Destroy", ir)).expect("changed delete", "deleted delete")


def outdated_provider_settings() -> None:
    def with_profile(name: str) -> Any:
        Path("credentials").write_text(f"[{name}]\naws_access_key_id = test\naws_secret_access_key = test\n")
        config = {"profile": name, "shared_credentials_file": str(Path("credentials").resolve())}
        return groups("a") | {"providers": [{"name": "aws", "config": config}]}

    server = Server()
    server.apply(with_profile("old")).expect("a create")
    contains(Run(server.send("Destroy", with_profile("new"))).error, "cannot confirm that it still uses account")
    contains(server.apply(with_profile("new")).expect("a same").messages, "the refresh failed")
    cloud("POST", "rules", {"when": {"operation": "read"}, "then": {"fail": {"code": "AccessDenied"}}})
    contains(server.plan(with_profile("new")), "No changes", "the refresh failed", "AccessDenied")


def engine_locks() -> None:
    def lock(pid: int, host: str) -> None:
        holder = {"pid": pid, "username": "u", "hostname": host, "timestamp": "2026-01-01T00:00:00+01:00"}
        (LOCKS / "planted.json").write_text(json.dumps(holder))

    # Without its interrupter, the engine keeps running after the server is killed.
    cloud("POST", "rules", {"when": {"operation": "create", "times": 1}, "then": {"stuck": {}}})
    server, ir = Server(), groups("a")
    stream = server.send("Apply", ir)
    while not (requests := cloud("GET", "requests")):
        assert not stream.done()
        time.sleep(0.05)
    server.kill(lambda command: b"kill -INT" in command)
    server, held = Server(), sorted(LOCKS.iterdir())
    second = ThreadPoolExecutor().submit(server.apply, ir)
    time.sleep(2)
    assert held and sorted(LOCKS.iterdir()) == held and not second.done()
    cloud("POST", f"requests/{requests[0]['token']}/release")
    second.result().expect("a same")

    exited, _ = start(["true"])
    exited.wait()
    for pid, host in ((os.getpid(), socket.gethostname()), (exited.pid, "another-machine")):
        lock(pid, host)
        contains(server.apply(ir).error, "locked by a process that may be running", f"(pid {pid})")
    lock(exited.pid, socket.gethostname())
    (LOCKS / "partial.json.1.tmp").write_text("")
    Path(".ubx/state/.pulumi/stacks/ubx/network.json.attrs").write_text("")
    # The engine was killed while it created a provider.
    path, provider = Path(".ubx/state/.pulumi/stacks/ubx/network.json"), "pulumi:providers:aws-native"
    state, pending = json.loads(path.read_text()), {"urn": f"urn:pulumi:network::ubx::{provider}::p", "type": provider}
    state["checkpoint"]["latest"]["pending_operations"] = [{"type": "creating", "resource": pending}]
    path.write_text(json.dumps(state))
    contains(server.apply(ir).expect("a same").messages, "removed the lock")
    assert "pending_operations" not in path.read_text()


def killed_with_its_engine_on_s3() -> None:
    """The lock is in a shared backend, where only the store's record proves it stale."""
    cloud("POST", "rules", {"when": {"operation": "create", "times": 1}, "then": {"stuck": {}}})
    ir = {"resources": [resource("vpc", "aws.ec2.Vpc", cidr_block="10.0.0.0/16")]}
    ir["backend"] = {"type": "s3", "bucket": "state", "region": "us-east-1", "endpoint": os.environ["UBX_TEST_S3"]}
    server = Server()
    stream = server.send("Apply", ir)
    while not (requests := cloud("GET", "requests")):
        assert not stream.done()
        time.sleep(0.05)
    server.kill(lambda _: True)
    cloud("POST", f"requests/{requests[0]['token']}/release")
    other = Server("--store=other")
    contains(other.apply(ir).error, "may be running")
    server = Server()
    contains(server.apply(ir).expect("vpc create").messages, "removed the lock", "vpc: an earlier run was killed")
    plan = server.plan(ir)
    assert plan.startswith("No changes") and "was killed" not in plan, plan
    contains(other.plan(ir, "dev/network"), "was deployed from")
    assert len(live()) == 1, live()


def killed_server() -> None:
    generator = random.Random(int(os.environ.get("UBX_KILLS_SEED", "1")))
    ir = json.loads((Path(__file__).parents[2] / "examples/ubx/network.json").read_text())
    # Slow responses let the kill arrive while a create is in progress.
    cloud("POST", "rules", {"when": {"operation": "create"}, "then": {"delay": {"for": "100ms"}}})
    for point in range(int(os.environ.get("UBX_KILLS", "2"))):
        folder, before, with_engine = f"point{point}", set(live()), point % 2 == 1
        ir["runtime"] = "python" if point % 5 == 4 else "yaml"
        # An Apply of the example sends two phases and eight resource events before its outputs.
        count, delay = generator.randint(1, 10), generator.uniform(0, 0.15)
        server = Server()
        stream = server.send("Apply", ir, folder)
        for _ in range(count):
            next(stream)
        time.sleep(delay)
        server.kill(lambda _, selected=with_engine: selected)

        server = Server()
        run = server.apply(ir, folder)
        created = set(live()) - before
        print(
            f"{folder}: killed {delay:.3f} s after event {count}, {with_engine=}: {len(created)} exist, {run.operations}"
        )
        assert not run.error and len(run.operations) == 4, vars(run)
        # An engine that is killed just before it saves a finished create loses it. The next run must name it.
        state = json.loads(Path(f".ubx/state/.pulumi/stacks/ubx/{folder}.json").read_text())["checkpoint"]["latest"]
        saved = {entry["id"] for entry in state["resources"] if entry["type"].startswith("aws-native:")}
        assert len(saved) == 4 and saved <= created and not state.get("pending_operations"), state
        assert all(with_engine and identifier in run.messages for identifier in created - saved), vars(run)
        server.process.terminate()


def authors_input() -> None:
    Path("prod/network/state").mkdir(parents=True)
    tags = {"kind": "local_ref", "name": "common", "key": "tags"}
    rule = {"ip_protocol": "tcp", "from_port": 443, "to_port": 443, "cidr_ip": "10.0.0.0/8"}
    rules = {"kind": "input_ref", "name": "rules"}
    ir: Any = {
        "runtime": "typescript",
        "backend": {"type": "file", "path": "./state"},
        "providers": [{"name": "aws", "config": {"max_retries": 3, "version": "~> 6.0"}}],
        "inputs": [{"name": "rules", "type": "list", "default": [rule]}],
        "locals": [{"name": "common", "bindings": [{"key": "tags", "value": {"Team": "core", "Tier": 1}}]}],
        "resources": [
            resource(
                "vpc", "aws.ec2.Vpc", cidr_block="10.0.0.0/16", tags={"kind": "literal", "value": {"Name": "main"}}
            ),
            resource("web", "aws.ec2.SecurityGroup", group_description="web", security_group_ingress=rules, tags=tags),
            resource("parameter", "aws.ssm.Parameter", type="String", value="x", tags=tags),
        ],
    }
    server = Server()
    run = server.apply(ir).expect("parameter create", "vpc create", "web create")
    contains(run.messages, 'runtime "typescript" is deployed through the YAML host', "`version` is ignored")
    models = json.dumps(list(live().values()), sort_keys=True)
    contains(
        models, '{"Key": "Name", "Value": "main"}', '{"Key": "Tier", "Value": "1"}', '"Tier": "1"', '"FromPort": 443'
    )
    assert Path("prod/network/state/.pulumi").exists()
    ir["providers"] = [{"name": "aws", "version": "6.1.0", "config": {"max_retries": 3}}]
    contains(server.plan(ir | {"runtime": "go"}), "No changes: 3", 'runtime "go"', "`version` is ignored")
    contains(server.plan(ir | {"runtime": "python"}), "3 unchanged")
    only_version = server.plan(ir | {"providers": [{"name": "aws", "version": "6.1.0"}]})
    assert "3 unchanged" in only_version and "required" not in only_version, only_version
    rule["form_port"] = 1
    contains(server.send("Compile", ir).error, '-> inputs["rules"][0]: unknown property "form_port"')


def targeted_runs() -> None:
    server, ir = Server(), groups("a", "b", "c")
    ir["outputs"] = [{"name": "b", "value": {"kind": "resource_ref", "binding": "b", "attr": "arn"}}]
    contains(server.plan(ir, targets=["a"]), "1 to create", "0 unchanged", "not targets: b, c")
    contains(server.apply(ir, targets=["a"]).expect("a create").messages, "not targets: b, c")
    assert list(live()) == ["a"]
    # `a` has a change that is still to come, and `b` is a target that the refresh cannot find.
    changed = groups("a", "b", "c", retention_in_days=7)
    server.apply(changed, targets=["b"]).expect("b create")
    cloud("DELETE", f"resources?type={LOG_GROUP}&identifier=b&region=eu-west-1")
    contains(server.plan(changed, targets=["b"]), "1 to create, 0 to update", "0 unchanged", "not targets: a, c")
    server.apply(groups("c"), targets=["urn:pulumi:network::ubx::aws-native:logs:LogGroup::a"]).expect("a delete")

    reference = {"kind": "resource_ref", "binding": "c", "attr": "arn"}
    ir = groups("c") | {"locals": [{"name": "all", "bindings": [{"key": "arn", "value": reference}]}]}
    value = {"kind": "local_ref", "name": "all", "key": "arn"}
    ir["resources"].append(resource("d", "aws.ssm.Parameter", type="String", value=value))
    contains(server.plan(ir, targets=["d"]), 'add the targets "c"')
    server.apply(ir, targets=["c", "d"]).expect("c create", "d create")
    contains(server.plan(ir, targets=["d"]), "No changes")
    server.apply(groups("c"), targets=["d"]).expect("d delete")
    contains(server.plan(ir, targets=["e"]), 'unknown resource "e"')


def main(cases: dict[str, Any]) -> None:
    with CLEANUP:
        cases[sys.argv[2]](*sys.argv[3:])


if __name__ == "__main__":
    main(globals())
