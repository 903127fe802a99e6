"""Measures our YAML host beside the reference host in the real engine, and prints a Markdown table.

It compares our host and provider with Pulumi's host and the Go provider, on 100 resources: the host's start, CPU time
and peak memory, and an unchanged preview. Against a stub of the engine, 10,000 instances of a resource may cost 11
times the CPU of 1,000. After `switch`, a preview of 16 resources on Pulumi's host may cost no more CPU than with
the Go provider from the plugin cache. For 2,000 resources that select from 2,000 ids, the limit is 12 times that of 200.
"""

import argparse
import json
import os
import resource as usage
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path
from statistics import median

from harness import HOST, PROVIDER, REFERENCE, TOOLS, Stack, emulator, progress, server
from stub_engine import host_seconds

MAX_REPETITION_GROWTH = 11
MAX_SELECTION_GROWTH = 12


def write_program(project: Path, resources: int) -> None:
    """Writes pairs of a log group and a parameter that refers to it."""
    pairs = (
        f"  logs{index}:\n    type: aws-native:logs:LogGroup\n    properties:\n      retentionInDays: 7\n"
        f"  parameter{index}:\n    type: aws-native:ssm:Parameter\n    properties:\n      type: String\n"
        f"      value: ${{pulumi.stack}}/${{logs{index}.arn}}\n"
        for index in range(resources // 2)
    )
    project.mkdir(exist_ok=True)
    (project / "Pulumi.yaml").write_text("name: bench\nruntime: yaml\nresources:\n" + "".join(pairs))


def write_repeated_program(project: Path, instances: int) -> None:
    """Repeats a built-in type, so that no time for loading a schema hides the growth."""
    resource = {"type": "pulumi:index:Stash", "properties": {"input": "item-${index}"}}
    resources = {"item": {"fn::pulumi:for": {"in": instances, "as": "index", "resource": resource}}}
    (project / "Pulumi.yaml").write_text(json.dumps({"name": "bench", "runtime": "yaml", "resources": resources}))


def write_selecting_program(project: Path, instances: int) -> None:
    """Adds as many resources, each of which selects one of the IDs of the first."""
    write_repeated_program(project, instances)
    program = json.loads((project / "Pulumi.yaml").read_text())
    program["variables"] = {"ids": {"fn::pulumi:for": {"in": "${item}", "as": "it", "value": "${it.id}"}}}
    resource = {"type": "pulumi:index:Stash", "properties": {"input": {"fn::select": ["${index}", "${ids}"]}}}
    program["resources"]["user"] = {"fn::pulumi:for": {"in": instances, "as": "index", "resource": resource}}
    (project / "Pulumi.yaml").write_text(json.dumps(program))


def deploy(host: Path, provider: Path, endpoint: str, cleanup: ExitStack) -> Stack:
    work = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
    write_program(work / "project", 100)
    stack = Stack(work, endpoint, host, provider)
    stack.environment["PULUMI_SKIP_CHECKPOINTS"] = "true"
    stack.pulumi("up", "--yes", "--skip-preview", "--parallel", "100")
    return stack


def start_seconds(host: Path) -> float:
    started = time.perf_counter()
    with server([host / HOST]):
        return time.perf_counter() - started


def preview_seconds(stack: Stack) -> float:
    started = time.perf_counter()
    stack.pulumi("preview", "--expect-no-changes")
    return time.perf_counter() - started


def host_usage(stack: Stack, host: Path, resources: int) -> dict[str, float]:
    """Returns the CPU seconds and peak mebibytes of the host and its child processes during a preview."""
    write_program(stack.project, resources)
    with tempfile.TemporaryDirectory() as work:
        log, wrapper = Path(work, "usage"), Path(work, HOST)
        command = [sys.executable, str(Path(__file__).resolve().with_name("usage.py")), str(log), str(host / HOST)]
        wrapper.write_text(f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n')
        wrapper.chmod(0o755)
        stack.use(HOST, Path(work))
        stack.pulumi("preview", "--json")
        stack.use(HOST, host)
        cpu, memory = zip(*map(json.loads, log.read_text().splitlines()))
    return {"cpu": sum(cpu), "memory": max(memory)}


def row(name: str, unit: str, ours: float, reference: float) -> None:
    print(f"| {name} | {ours:.1f} {unit} | {reference:.1f} {unit} | {ours / reference:.2f} |", flush=True)


def time_row(name: str, samples: list[list[float]]) -> None:
    row(name, "ms", *(1000 * median(column) for column in zip(*samples)))


def preview_cpu(stack: Stack) -> float:
    before = usage.getrusage(usage.RUSAGE_CHILDREN)
    stack.pulumi("preview", "--expect-no-changes")
    after = usage.getrusage(usage.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def switch_row(ours: Path, peer: Path, endpoint: str, cleanup: ExitStack, runs: int) -> None:
    """Fails if a preview on Pulumi's host costs more CPU after `switch` than with the Go provider."""
    stacks = []
    for _ in range(2):
        work = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        write_program(work / "project", 16)
        stack = Stack(work, endpoint, REFERENCE, peer)
        # The engine caches no schema of a plugin on PATH.
        (stack.plugins / PROVIDER).unlink()
        cache = work / "home/plugins/resource-aws-native-v1.74.1"
        cache.mkdir(parents=True)
        shutil.copy(peer / PROVIDER, cache)
        stack.environment |= {
            "PULUMI_HOME": str(work / "home"),
            "PATH": f"{TOOLS}{os.pathsep}{stack.environment['PATH']}",
        }
        # The selected stack is recorded in the Pulumi home.
        stack.pulumi("stack", "select", "dev")
        stack.pulumi("up", "--yes", "--skip-preview")
        stacks.append(stack)
    switched = stacks[0]
    subprocess.run(
        [ours / PROVIDER, "switch"], cwd=switched.project, env=switched.environment, capture_output=True, check=True
    )
    switched.pulumi("up", "--yes", "--skip-preview")

    samples = [[preview_cpu(stack) for stack in stacks] for _ in range(3 * runs)]
    time_row("CPU of a preview on Pulumi's host, 16 resources (switched, and with the Go provider)", samples)
    after, before = (median(column) for column in zip(*samples))
    if after > before:
        sys.exit(f"a preview costs {after / before:.2f} times the CPU after `switch`")


def repetition_rows(host: Path, runs: int) -> None:
    """Fails if the CPU time of repeated resources grows faster than their instances."""
    cases = [
        ("repeated resources", write_repeated_program, 1, 1000, MAX_REPETITION_GROWTH),
        ("resources that select from as many IDs", write_selecting_program, 2, 200, MAX_SELECTION_GROWTH),
    ]
    for label, write, loops, fewest, limit in cases:
        seconds = []
        with tempfile.TemporaryDirectory() as work:
            for instances in (fewest, 10 * fewest):
                write(Path(work), instances)
                seconds.append(median(host_seconds(host, Path(work), loops * instances) for _ in range(runs)))
                print(f"| host CPU, {instances} {label} | {1000 * seconds[-1]:.1f} ms | | |", flush=True)
        if seconds[1] > limit * seconds[0]:
            sys.exit(f"ten times the {label} cost {seconds[1] / seconds[0]:.1f} times the CPU time")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binaries", type=Path, help="the directory with our host, provider and emulator")
    parser.add_argument("--peer", type=Path, help="the directory with the Go provider, to use with the reference host")
    parser.add_argument("--runs", type=int, default=5, help="the number of timed previews per host")
    arguments = parser.parse_args()
    ours = arguments.binaries.resolve()
    hosts = [ours, REFERENCE]
    with ExitStack() as cleanup:
        progress("deploying 100 resources with each host")
        endpoint = cleanup.enter_context(emulator(ours))
        stacks = [deploy(ours, ours, endpoint, cleanup), deploy(REFERENCE, arguments.peer or ours, endpoint, cleanup)]
        print("| measure | ours | reference | ratio |\n|---|--:|--:|--:|")
        time_row("start", [[start_seconds(host) for host in hosts] for _ in range(31)])
        label = f"unchanged preview, 100 resources (reference with {'the Go' if arguments.peer else 'our'} provider)"
        time_row(label, [[preview_seconds(stack) for stack in stacks] for _ in range(arguments.runs)])
        our_usage = host_usage(stacks[0], ours, 100)
        for name, provider in (("the Go", arguments.peer), ("our", ours)):
            if provider:
                stacks[1].use(PROVIDER, provider)
                usage = host_usage(stacks[1], REFERENCE, 100)
                label = f"100 resources (reference with {name} provider)"
                row(f"host peak memory, {label}", "MiB", our_usage["memory"], usage["memory"])
                row(f"host CPU, {label}", "ms", 1000 * our_usage["cpu"], 1000 * usage["cpu"])
        if arguments.peer:
            switch_row(ours, arguments.peer, endpoint, cleanup, arguments.runs)
        stacks[0].pulumi("stack", "init", "empty")
        for resources in (200, 600, 2000):
            cpu = host_usage(stacks[0], ours, resources)["cpu"]
            print(f"| host CPU, {resources} new resources | {1000 * cpu:.1f} ms | | |", flush=True)
    repetition_rows(ours, arguments.runs)


if __name__ == "__main__":
    main()
