"""Changes each omitted switch and each watched value of the recorded resources by hand, and runs the drift job.

A switch is a boolean or an enum that can be updated, and that AWS returned. cf-schemas/semantics/omitted.tsv has the
watched values. The job must fail, still fail after an `up` of another edit and after an `up --refresh` that writes
nothing, and pass after a plain refresh. It must pass for the table's quiet rows, and for every unchanged recording
after a create, an import and a switch, except that after the last two AWS's form of a value that the program sets can
differ from the state. With --peer, the Go provider gets the same trials, and writes the switched states.
"""

import collections
import contextlib
import random
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import engine
import live_models
import wire
from drift import commands, specs
from drift.commands import Stack

TABLE = Path(__file__).resolve().parents[2] / "cf-schemas/semantics/omitted.tsv"
HISTORIES = ("created", "imported", "switched")
OWN_FORM = "report AWS's form of an input"
OPEN_POLICY = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*", "Action": "*"}]}


class Trial(NamedTuple):
    path: tuple[str, ...]
    value: Any
    kind: str  # `switch`, `watch` or `quiet`


def rows(cfn_type: str, kind: str) -> list[tuple[str, ...]]:
    cells = (line.split("\t") for line in TABLE.read_text().splitlines() if not line.startswith("#"))
    return [tuple(row[3].split("/")) for row in cells if (row[0], row[2]) == (kind, cfn_type)]


def filled(spec: dict[str, Any]) -> Any:
    """A value of a type that is not empty."""
    spec = specs.resolved(spec)
    if spec.get("type") == "array":
        return [filled(spec["items"])]
    if members := specs.properties(spec):
        return {name: filled(child) for name, child in (specs.required(spec) or dict([min(members.items())])).items()}
    return specs.example(spec) or OPEN_POLICY


def trials(recording: Any, rng: random.Random) -> Iterator[Trial]:
    watched, quiet, member = (rows(recording.facts["cf"], kind) for kind in ("watch", "quiet", "member"))
    is_member = any(recording.live.get(path[0]) for path in member)
    for path, spec, declared, live in commands.readable_inputs(recording):
        if declared is not None:
            continue
        choices = spec.get("enum") or ([False, True] if spec.get("type") == "boolean" else [])
        others = [it for it in choices if str(it).lower() != str(live).lower()]
        if others and live is not None and not live_models.below(path, recording.create_only):
            is_quiet = live_models.below(path, quiet) or (is_member and not live_models.below(path, watched))
            yield Trial(path, rng.choice(others), "quiet" if is_quiet else "switch")
        elif path in watched and filled(spec) != live:
            yield Trial(path, filled(spec), "watch")


def deploy(sessions: list[Any], peer: list[Any] | None, recording: Any, history: str) -> Stack | None:
    """Returns `None` if the program would replace the imported resource."""
    stack = Stack(sessions, recording)
    if history == "imported":
        stack.import_resource()
        return None if stack.up() == "replace" else stack
    creator = Stack(peer, recording) if peer and history == "switched" else stack
    creator.create()
    stack.state = engine.as_go_state(creator.state) if history == "switched" and not peer else creator.state
    return stack


def fault(stack: Stack, trial: Trial) -> str:
    stack.live = commands.with_value(stack.live, trial.path, trial.value)
    if trial.kind == "quiet":
        return "reported" if stack.job_fails() else ""
    if not stack.job_fails():
        return "unseen"

    program = stack.program
    if after := stack.edit(trial.path[0]):
        # A made-up edit can be invalid, or need a replacement.
        with contextlib.suppress(wire.Failure):
            program = stack.program if stack.up(after=after) == "update" else program
    stack.program, writes = program, stack.writes
    if not stack.job_fails():
        return "silenced by up"
    stack.up(refreshes=True)
    if stack.writes != writes:
        return "written by up --refresh"
    if not stack.job_fails():
        return "silenced by up --refresh"
    stack.refresh()
    return "not accepted" if stack.job_fails() else ""


def unchanged(stack: Stack, history: str) -> str:
    if not stack.job_fails():
        return ""
    run = next(stack.runs)
    changes = run.diff(run.refresh(stack.state, stack.live), stack.state.inputs).detailedDiff.values()
    return OWN_FORM if history != "created" and changes and all(it.inputDiff for it in changes) else "reported"


def sweep(
    sessions: list[Any], peer: list[Any] | None, recordings: list[Any], seed: int
) -> Iterator[tuple[str, str, str]]:
    """Yields each trial's kind, name and fault."""
    for recording in recordings:
        rng = random.Random(f"{seed} {recording.name}")
        quiet = []
        for history in HISTORIES:
            if stack := deploy(sessions, peer, recording, history):
                outcome = unchanged(stack, history)
                quiet += [] if outcome else [history]
                yield f"unchanged, {history}", recording.name, outcome
        for trial in trials(recording, rng):
            history = rng.choice(quiet or ["created"])
            stack = deploy(sessions, peer, recording, history)
            assert stack
            name = f"{recording.name} {history} {'.'.join(trial.path)}"
            yield trial.kind, name, fault(stack, trial) if quiet else "fails without the change"


def report(label: str, results: list[tuple[str, str, str]]) -> None:
    for kind in sorted({kind for kind, _, _ in results}):
        faults = collections.Counter(fault for it, _, fault in results if it == kind)
        passed = faults.pop("", 0)
        print(
            f"{label}: {kind}: {passed} of {passed + faults.total()} pass",
            *(f"; {n} {it}" for it, n in faults.items()),
            sep="",
        )


def main() -> int:
    parser = commands.parser(__doc__)
    parser.add_argument("--peer", type=Path, metavar="DIR", help="the folder with the Go provider")
    args = parser.parse_args()
    with contextlib.ExitStack() as stack:
        ours = stack.enter_context(commands.processes(args.provider))
        peer = stack.enter_context(commands.processes(args.peer / engine.PLUGIN)) if args.peer else None
        recordings = commands.recordings(args, ours[0])
        results = list(sweep(ours, peer, recordings, args.seed))
        faults = [f"{name}: {fault}" for _, name, fault in results if fault not in ("", OWN_FORM)]
        print(*faults, sep="\n", end="\n" if faults else "")
        report("ours", results)
        if peer:
            report("Go", list(sweep(peer, peer, recordings, args.seed)))
    return 1 if faults or not results else 0


if __name__ == "__main__":
    sys.exit(main())
