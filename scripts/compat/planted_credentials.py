"""Plants a made-up credential in each place of the recorded resources that can hold one, and searches for it.

The places are maps, lists of names and values, descriptions, and inputs that are named like a credential. After an
import, a refresh, an update and a failed update whose error quotes the credential, it must be in no clear part of the
state, from which the engine prints its plans, and in no message, error or RPC log.

Without a credential, the marks must cause no write and no replacement. The last line counts the outputs that they hide.
"""

import collections
import random
import re
import string
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import live_models
import wire
from drift import commands, specs
from drift.commands import Stack
from edits.documents import Json

NAME = "DB_PASSWORD"
CREDENTIAL_NAME = re.compile(r"(Password|ClientSecret|HECToken|AuthKey)$")


def places(recording: Any, canary: str) -> Iterator[tuple[tuple[str, ...], Any]]:
    """Yields each path with its new value."""
    identifier = [live_models.steps(path) for path in recording.facts["primaryIdentifier"]]
    for path, spec, _, live in commands.readable_inputs(recording):
        members = specs.properties(specs.resolved(spec["items"])) if spec.get("type") == "array" else {}
        label = next((it for it in ("Name", "Key") if it in members), None)
        if live_models.below(path, identifier):
            continue
        if spec.get("additionalProperties", {}).get("type") == "string" and isinstance(live, dict | None):
            yield path, (live or {}) | {NAME: canary}
        elif label and members.get("Value", {}).get("type") == "string" and isinstance(live, list | None):
            yield path, [*(live or []), {label: NAME, "Value": canary}]
        elif spec.get("type") == "string" and path[-1].endswith("Description"):
            yield path, f"log in with password={canary}"
        elif spec.get("type") == "string" and CREDENTIAL_NAME.search(path[-1]):
            yield path, canary


def in_clear(value: Any) -> str:
    if isinstance(value, dict):
        return "" if wire.is_secret(value) else " ".join(f"{key} {in_clear(it)}" for key, it in value.items())
    return " ".join(map(in_clear, value)) if isinstance(value, list) else str(value)


def has_mark(value: Any) -> bool:
    children = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return bool(wire.is_secret(value)) or any(map(has_mark, children))


def failed_update(stack: Stack, canary: str) -> None:
    run = next(stack.runs)
    news = run.check(stack.program, stack.state.inputs)
    run.serve(stack.live)
    message = f"Invalid request provided: {canary} is not allowed here"
    run.cloud.script["UpdateResource"] = lambda _: wire.event(
        "FAILED", ErrorCode="InvalidRequest", StatusMessage=message, Identifier=run.id
    )
    run.update(stack.state, news)


def shown(
    sessions: list[Any], recording: Any, live: Json, path: tuple[str, ...], canary: str
) -> Iterator[tuple[str, str]]:
    """Yields each command with the text that it has stored or shown in clear."""
    created = Stack(sessions, recording)
    created.create()
    actions: dict[str, Callable[[Stack, Json | None], object]] = {
        "import": lambda stack, _: stack.import_resource(),
        "refresh": lambda stack, _: stack.refresh(),
        "update": lambda stack, after: stack.up(after=after),
        "failure": lambda stack, _: failed_update(stack, canary),
    }
    for command, action in actions.items():
        stack = Stack(sessions, recording)
        stack.state, stack.live, error = created.state, live, ""
        after = stack.edit(path[0])
        if after or command in ("import", "refresh"):
            try:
                action(stack, after)
            except wire.Failure as failure:
                error = failure.text
            messages = [message for session in sessions for _, message, _ in session.engine.logs]
            yield command, " ".join([in_clear(list(stack.state)), error, *messages])
        for session in sessions:
            session.engine.logs.clear()


def costs(sessions: list[Any], recording: Any) -> tuple[list[str], dict[str, list[str]]]:
    """Returns the faults of an unchanged recording, and its secret outputs after a create and after an import."""
    created, imported = Stack(sessions, recording), Stack(sessions, recording)
    created.create()
    imported.import_resource()
    stacks = {"create": created, "import": imported}
    marked = {
        history: [name for name, it in stack.state.outputs.items() if not name.startswith("__") and has_mark(it)]
        for history, stack in stacks.items()
    }

    # The program that a user would write has no marks, and neither has the state of an earlier release.
    imported.program = {name: it for name, it in wire.plain(imported.state.inputs).items() if not name.startswith("__")}
    earlier = Stack(sessions, recording)
    earlier.state = type(created.state)(wire.plain(created.state.inputs), wire.plain(created.state.outputs))
    faults = []
    for history, stack in (stacks | {"upgrade": earlier}).items():
        steps = [stack.up(), stack.up(refreshes=True), stack.up()]
        if stack.writes or "replace" in steps or steps[-1] != "same":
            faults.append(f"{recording.name}: after its {history}: {steps}, {stack.writes} writes")
    return faults, marked


def main() -> int:
    args = commands.parser(__doc__).parse_args()
    rng = random.Random(args.seed)
    faults: list[str] = []
    runs: collections.Counter[str] = collections.Counter()
    secret_outputs: dict[str, list[str]] = collections.defaultdict(list)
    with tempfile.TemporaryDirectory() as folder:
        log = Path(folder) / "rpc.jsonl"
        with (
            commands.processes(args.provider, {"PULUMI_AWS_NATIVE_RPC_LOG": str(log)}) as sessions,
            log.open() as lines,
        ):
            recordings = commands.recordings(args, sessions[0])
            for recording in recordings:
                unchanged, marked = costs(sessions, recording)
                faults += unchanged
                for history, names in marked.items():
                    secret_outputs[history] += [f"{recording.name} {name}" for name in names]

                paths = [path for path, _ in places(recording, "")]
                runs.update({"recordings": bool(paths), "places": len(paths)})
                for path in paths:
                    # The log remembers its secrets, so each place gets another.
                    canary = "".join(rng.choices(string.ascii_letters + string.digits, k=20))
                    live = commands.with_value(recording.live, path, dict(places(recording, canary))[path])
                    for command, text in shown(sessions, recording, live, path, canary):
                        runs[command] += 1
                        leaks = [
                            where for where, it in (("state or message", text), ("log", lines.read())) if canary in it
                        ]
                        faults += [f"{recording.name} {'.'.join(path)}: {command}: in the {it}" for it in leaks]

    for line in faults + [
        f"secret after {key}: {it}" for key, names in secret_outputs.items() for it in names if args.verbose
    ]:
        print(line)
    print(f"{len(faults)} faults;", ", ".join(f"{count} {name}" for name, count in runs.items()))
    print(
        f"Secret outputs of {len(recordings)} recordings:",
        ", ".join(f"{len(it)} after {key}" for key, it in secret_outputs.items()),
    )
    return 1 if faults or not recordings else 0


if __name__ == "__main__":
    sys.exit(main())
