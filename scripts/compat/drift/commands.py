"""Plays whole commands on one recorded resource, each as a run of its own."""

import argparse
import contextlib
import itertools
import random
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import engine
import live_models
import wire
from edits.documents import Json
from engine import Driver, State

from . import selection, specs

SAMPLE_RECORDINGS = 60
# A provider tells runs apart by the engine's address, and a command only meets the note of the one before it.
RUNS = 3
NUMBERS = itertools.count()


@contextlib.contextmanager
def processes(binary: Path, env: dict[str, str] | None = None) -> Iterator[list[Any]]:
    cloud, env = wire.Cloud(), engine.ENV | (env or {})
    with contextlib.ExitStack() as stack:
        start = (
            wire.Session(str(binary.resolve()), cloud, wire.Engine(), env=env, provider_id=engine.PROVIDER_ID)
            for _ in range(RUNS)
        )
        yield [stack.enter_context(contextlib.closing(session)) for session in start]


def runs(sessions: list[Any], recording: Any) -> Iterator[Driver]:
    """A process remembers the calls for each URN until its run ends, so every command gets another URN."""
    for session in itertools.cycle(sessions):
        session.parent_type = f"test:index:Run{next(NUMBERS)}$"
        yield Driver(session, recording)


class Stack:
    """`live` is the model in AWS, which only the caller changes. `writes` counts the requests that would have."""

    def __init__(self, sessions: list[Any], recording: Any) -> None:
        self.recording, self.runs = recording, runs(sessions, recording)
        self.program: Json = next(self.runs).inputs(recording.declared)
        self.live: Json = recording.live
        self.state, self.writes = State({}, {}), 0

    def create(self) -> None:
        run = next(self.runs)
        self.state = run.create(run.check(self.program), self.live)

    def import_resource(self) -> None:
        self.state = next(self.runs).refresh(None, self.live)

    def refresh(self) -> None:
        self.state = next(self.runs).refresh(self.state, self.live)

    def job_fails(self) -> bool:
        run = next(self.runs)
        return run.plan(run.refresh(self.state, self.live), self.state.inputs) != "same"

    def up(self, *, refreshes: bool = False, after: Json | None = None) -> engine.Step:
        """A write leaves the model `after`. A replacement does not run."""
        run = next(self.runs)
        if refreshes:
            old, self.state = self.state, run.refresh(self.state, self.live)
            run.plan(self.state, old.inputs)
        news = run.check(self.program, self.state.inputs)
        step = run.plan(self.state, news)
        if step == "update":
            run.serve(self.live, lambda _: after or self.live)
            self.state = run.update(self.state, news)
            self.writes += len(run.cloud.of("UpdateResource"))
            self.live = run.cloud.live[run.id]
        elif step == "same":
            self.state = State(news, self.state.outputs)
        return step

    def edit(self, avoided: str) -> Json | None:
        """Edits another top-level property of the program, and returns the model that AWS would then have."""
        recording = self.recording
        found = recording.scalar([(avoided,), *recording.write_only, *recording.create_only])
        if not found:
            return None
        declared_path, live_path, value = found
        self.program = next(self.runs).inputs(live_models.replaced(recording.declared, declared_path, value))
        return dict(live_models.replaced(self.live, live_path, value))


def parser(description: str | None) -> argparse.ArgumentParser:
    result = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    result.add_argument("provider", type=Path)
    result.add_argument("facts", type=Path)
    result.add_argument("--seed", type=int, default=1, help="selects the made-up values")
    result.add_argument("--sample", type=int, metavar="N", help=f"only {SAMPLE_RECORDINGS} recordings, which N selects")
    result.add_argument("--only", default="", metavar="REGEX", help="only recordings whose name matches")
    result.add_argument("--verbose", action="store_true", help="print the details")
    return result


def recordings(args: argparse.Namespace, session: Any) -> list[Any]:
    specs.load(args.facts)
    found = [it for it in selection.recordings(args.facts) if re.search(args.only, it.name)]
    if args.sample is not None:
        found = random.Random(args.sample).sample(found, min(SAMPLE_RECORDINGS, len(found)))
    for recording in found:
        next(runs([session], recording)).pin_name()
    return found


def with_value(model: Json, path: tuple[str, ...], value: Any) -> Json:
    """Returns a copy, with the objects on the way that the model lacks."""
    return model | {path[0]: with_value(model.get(path[0]) or {}, path[1:], value) if path[1:] else value}


def readable_inputs(recording: Any) -> Iterator[tuple[tuple[str, ...], Json, Any, Any]]:
    """Yields the path, the type, the declared and the live value of each input outside lists and maps that a read can have."""
    hidden = recording.write_only + [live_models.steps(it) for it in recording.facts.get("readOnly", [])]

    def below(
        spec: Json, parent: tuple[str, ...], declared: Any, live: Json
    ) -> Iterator[tuple[tuple[str, ...], Json, Any, Any]]:
        for name, child in specs.properties(spec).items():
            path, value = (*parent, name), live.get(name)
            if live_models.below(path, hidden):
                continue
            resolved, own = specs.resolved(child, value), declared.get(name) if isinstance(declared, dict) else declared
            yield path, resolved, own, value
            if "oneOf" not in child and (isinstance(value, dict) or (value is None and not parent)):
                yield from below(resolved, path, own, value or {})

    return below(recording.facts, (), recording.declared, recording.live)
