"""Tests UbxPlugin servers with separate stores on one backend. The usage is that of ubx_cases.py."""

import json
import os
import re
import shutil
import subprocess
import time
import urllib.parse
import urllib.request
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import Any

import ubx_backends
from ubx_backends import PASSWORD, pulumi, saved
from ubx_cases import (
    CLEANUP,
    Run,
    Server,
    cloud,
    command,
    contains,
    groups,
    live,
    main,
    resource,
)

LOCKED = "locked by a process that may be running"
FOREIGN = "has interrupted creates that this store did not start (vpc)"
LOCKS = Path("shared/.pulumi/locks/organization/ubx/network")
VPC = {"resources": [resource("vpc", "aws.ec2.Vpc", cidr_block="10.0.0.0/16")]}
HOLDER = {"pid": 1, "username": "u", "hostname": "elsewhere", "timestamp": "2026-01-01T00:00:00Z"}


def member(store: str, backend: str, **environment: str) -> Server:
    return Server(f"--store={store}", PULUMI_BACKEND_URL=backend, **environment)


def intercept(pattern: str, script: str) -> str:
    """Returns a PATH whose `pulumi` first runs `script` if its arguments match `pattern`."""
    Path("shim").mkdir()
    shim = Path("shim/pulumi")
    shim.write_text(f'#!/bin/sh\ncase "$*" in {pattern}) {script};; esac\nexec "{shutil.which("pulumi")}" "$@"\n')
    shim.chmod(0o755)
    return f"{shim.parent.resolve()}{os.pathsep}{os.environ['PATH']}"


def start_until(condition: Callable[[], Any], server: Server, ir: Any, folder: str = "prod/network") -> Future[Run]:
    run = ThreadPoolExecutor().submit(server.apply, ir, folder)
    while not condition():
        assert not run.done(), vars(run.result())
        time.sleep(0.05)
    return run


def start_stuck(server: Server, ir: Any) -> tuple[Future[Run], Callable[[], Any]]:
    """Returns an Apply whose first create is in progress, and the function that lets that create finish."""
    cloud("POST", "rules", {"when": {"operation": "create", "times": 1}, "then": {"stuck": {}}})
    run = start_until(lambda: cloud("GET", "requests"), server, ir)
    return run, lambda: cloud("POST", f"requests/{cloud('GET', 'requests')[0]['token']}/release")


def files(*folders: str) -> dict[Path, bytes]:
    return {path: path.read_bytes() for folder in folders for path in Path(folder).rglob("*") if path.is_file()}


def lock_names(error: str) -> list[str]:
    return re.findall(r"^(\S+): created by", error, re.MULTILINE)


def s3_objects() -> list[tuple[str, str]]:
    with urllib.request.urlopen(f"{os.environ['UBX_TEST_S3']}/state?list-type=2") as response:
        return re.findall(r"<Key>(.*?)</Key>.*?<ETag>(.*?)</ETag>", response.read().decode())


def checks_are_under_the_lock() -> None:
    backend, paused = ubx_backends.s3(), Path("paused").resolve()
    CLEANUP.callback(paused.unlink, missing_ok=True)
    path = intercept("up*", f"touch {paused}; while [ -e {paused} ]; do sleep 0.1; done")
    a, b = member("a", backend), member("b", backend, PATH=path)
    # B has passed its checks, and its engine has no lock yet.
    run = start_until(paused.exists, b, groups("dev"), "dev/network")
    contains(a.apply(groups("prod")).error, LOCKED)
    paused.unlink()
    run.result().expect("dev create")
    contains(a.apply(groups("prod")).error, "was deployed from")
    assert set(live()) == saved(backend, "network") == {"dev"}


def refused_call_changes_and_reports_nothing() -> None:
    backend = ubx_backends.s3()
    a, b = member("a", backend), member("b", backend, AWS_REGION="us-east-1")
    run, release = start_stuck(a, groups("prod"))
    before = s3_objects()
    refused = b.apply(groups("dev"), "dev/network")
    for text in (refused.error + refused.messages, b.plan(groups("prod"))):
        assert LOCKED in text and "killed" not in text and "pulumi cancel" not in text, text
    assert before and s3_objects() == before
    release()
    run.result().expect("prod create")
    contains(a.plan(groups("prod")), "No changes")
    assert not [key for key, _ in s3_objects() if "locks" in key]


def lock_of_the_plain_cli() -> None:
    backend = ubx_backends.folder()
    a = member("a", backend)
    contains(a.apply(groups("a"), targets=["b"]).error, "unknown resource")
    assert not files("shared/.pulumi/stacks")
    a.apply(groups("a")).expect("a create")
    moved = groups("a") | {"moved_from": "*"}
    before = files("shared")
    contains(member("b", backend, PULUMI_CONFIG_PASSPHRASE="other").apply(moved, "dev/network").error, "passphrase")
    assert files("shared") == before

    (LOCKS / "cli.json").write_text(json.dumps(HOLDER))
    path = Path("shared/.pulumi/stacks/ubx/network.json")
    state = json.loads(path.read_text())
    latest = state["checkpoint"]["latest"]
    latest["pending_operations"] = [{"type": "creating", "resource": latest["resources"].pop()}]
    path.write_text(json.dumps(state))
    before = files("shared")
    refused = a.apply(moved, "dev/network")
    for text in (refused.error + refused.messages, a.plan(groups("a"))):
        assert lock_names(text) == ["cli"] and "killed" not in text, text
    assert files("shared") == before


def engine_with_the_same_host_and_process_id() -> None:
    """Just before each engine starts, its twin in another container takes the lock."""
    lock, kill = LOCKS.resolve() / "twin.json", Path("kill").resolve()
    holder = r"{\"pid\": $$, \"hostname\": \"$(uname -n)\", \"timestamp\": \"$(date -u +%FT%TZ)\"}"
    path = intercept("up*", f'[ -e {lock} ] || echo "{holder}" >{lock}; [ ! -e {kill} ] || kill -KILL $$')
    server = member("a", ubx_backends.folder(), PATH=path)
    contains(server.apply(VPC).error, LOCKED)
    assert lock_names(server.apply(VPC).error) == ["twin"]
    # An engine that is killed before it has the lock is not the holder either.
    lock.unlink()
    kill.touch()
    contains(server.apply(VPC).error, "the engine stopped")
    kill.unlink()
    assert lock_names(server.apply(VPC).error) == ["twin"]
    assert lock.exists() and not live()


def backend_from_the_environment() -> None:
    backend = ubx_backends.folder()
    member("a", backend).apply(VPC).expect("vpc create")
    member("b", "file://./shared").apply(VPC).expect("vpc same")
    assert set(live()) == saved(backend, "network")

    unset = member("a", "")
    contains(unset.plan(VPC), "No changes")
    contains(member("a", "file://.").plan(VPC), f'deployed stack "network" to {backend}, not to')
    unset.apply(groups("old"), "old").expect("old create")
    contains(member("a", backend).plan(groups("old"), "old"), "No changes", "PULUMI_BACKEND_URL is ignored")
    contains(member("c", backend).plan(VPC | {"backend": {"type": "local"}}), "1 to create")


def postgres_backend() -> None:
    backend = ubx_backends.postgres()
    Server("--store=a", PGPASSWORD=PASSWORD).apply(VPC, backend_uri=backend).expect("vpc create")
    complete = backend.replace("@", f":{urllib.parse.quote(PASSWORD, safe='')}@")
    Path("prod/network").mkdir(parents=True)
    Path("prod/network/ir.json").write_text(json.dumps(VPC | {"stack_name": "network"}))
    contains(command("apply", "prod/network/ir.json", "--store=b", PULUMI_BACKEND_URL=complete), "1 unchanged")
    wrong = complete.replace("canary", "canary2")
    failure = command("plan", "prod/network/ir.json", "--store=c", PULUMI_BACKEND_URL=wrong)
    contains(failure, f"cannot open the backend {backend}", "password authentication failed")
    shutil.rmtree(Path(os.environ["PULUMI_HOME"], "plugins"))
    leaks = [path for path, content in files(".", os.environ["PULUMI_HOME"]).items() if b"canary" in content]
    assert not leaks, leaks
    assert set(live()) == saved(complete, "network") and len(live()) == 1
    assert len(pulumi(complete, "stack", "ls", "--all", "--json")) == 1


def checkouts_share_a_stack() -> None:
    def checkout(name: str, origin: str) -> None:
        for folder in ("prod", "dev"):
            Path(name, folder, "network").mkdir(parents=True)
        environment = {"PATH": os.environ["PATH"]}
        subprocess.check_call(["git", "init", "--quiet", name], env=environment)
        subprocess.check_call(["git", "-C", name, "remote", "add", "origin", origin], env=environment)

    checkout("ann", "https://ann:canary@example.invalid/team/infra.git")
    checkout("bob", "git@example.invalid:team/infra")
    checkout("other", "git@example.invalid:team/other")
    backend, owner = ubx_backends.folder(), "example.invalid/team/infra/prod/network"
    a, b = member("a", backend), member("b", backend)
    a.apply(VPC, "ann/prod/network").expect("vpc create")
    b.apply(VPC, "bob/prod/network").expect("vpc same")
    for folder in ("bob/dev/network", "other/prod/network"):
        contains(b.apply(groups("dev"), folder).error, f'was deployed from "{owner}"')
    contains(b.apply(VPC | {"moved_from": owner}, "bob/dev/network").expect("vpc same").messages, "moves to")
    contains(a.apply(VPC, "ann/prod/network").error, "team/infra/dev/network")
    assert not [path for path, content in files("a", "shared").items() if b"canary" in content]


def unlock_command() -> None:
    def unlock(*arguments: str) -> str:
        return command("unlock", "prod/network/ir.json", "--store=b", *arguments, PULUMI_BACKEND_URL=backend)

    backend = ubx_backends.s3()
    Path("prod/network").mkdir(parents=True)
    Path("prod/network/ir.json").write_text(json.dumps(VPC | {"stack_name": "network"}))
    a, b = member("a", backend), member("b", backend)
    start_stuck(a, VPC)
    a.kill(lambda _: True)
    error = b.plan(VPC)
    contains(error, "ubx-pulumi unlock")
    (lease,) = lock_names(error)
    output = unlock(lease)
    contains(output, f"removed the lock {lease}", "still locked")
    (lock,) = lock_names(output)
    before = s3_objects()
    contains(unlock(lease), f"error: {lease}: no such lock", lock)
    assert s3_objects() == before
    contains(unlock(lock), f"removed the lock {lock}", FOREIGN)
    contains(unlock("interrupted-creates"), "gave up the create of vpc", "not locked")
    contains(b.plan(VPC), "1 to create")

    # An engine that was killed while it created a stack.
    url = f"{os.environ['UBX_TEST_S3']}/state/.pulumi/locks/organization/ubx/new/init.json"
    request = urllib.request.Request(url, json.dumps(HOLDER).encode(), {"Content-Type": "text/plain"}, method="PUT")
    urllib.request.urlopen(request).close()
    contains(unlock("init", "--stack=new"), "removed the lock init")
    assert not [key for key, _ in s3_objects() if "locks" in key]
    contains(b.plan(VPC, "prod/new"), "1 to create")


def only_the_store_that_started_a_create_resumes_it() -> None:
    backend = ubx_backends.folder()
    a, b = member("a", backend), member("b", backend)
    # Neither an Apply that succeeded nor one that failed makes a later create B's own.
    b.apply(groups("first")).expect("first create")
    cloud("POST", "rules", {"when": {"operation": "create", "times": 1}, "then": {"fail": {"code": "InvalidRequest"}}})
    assert b.apply(groups("first", "second")).error
    ir, known = {"resources": groups("first")["resources"] + VPC["resources"]}, len(cloud("GET", "requests"))
    cloud("POST", "rules", {"when": {"operation": "create", "times": 1}, "then": {"stuck": {}}})
    start_until(lambda: cloud("GET", "requests")[known:], a, ir)
    a.kill(lambda _: True)
    cloud("POST", f"requests/{cloud('GET', 'requests')[known]['token']}/release")
    # Plan removes the locks of the killed server, but leaves its create.
    a = member("a", backend)
    contains(a.plan(ir), "an earlier run was killed")
    before = files("shared")
    for text in (b.apply(ir).error, b.plan(ir)):
        contains(text, FOREIGN, "interrupted-creates")
    assert files("shared") == before
    a.apply(ir).expect("first same", "vpc create")
    b.apply(ir).expect("first same", "vpc same")
    assert set(live()) == saved(backend, "network") and len(live()) == 2


if __name__ == "__main__":
    main(globals())
