"""Imports resources with the real CLI, and deploys the YAML that it prints. A stub serves their models."""

import json
import re
from collections import defaultdict
from collections.abc import Callable, Container, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Self

import live_models
import wire
from deploy import first_error
from sandbox import CommandFailed, Emulator, Sandbox
from secret_server import secret_server

from round_trip import oracle
from round_trip.subjects import Subject

Json = dict[str, Any]
Outcomes = dict[Subject, str]
Printer = Callable[[dict[Subject, Json]], Outcomes]
"""Takes imported states, and returns the error of each one for which Pulumi's importer prints no code."""

BATCH_SIZE = 250
# A replacement also has the step `replace`.
IGNORED_STEPS = ("same", "create-replacement", "delete-replaced")
# The CLI recovers from a panic of its importer, writes this in place of the program, and succeeds.
PANIC = "there was an error generating the import code"


@dataclass
class Results:
    outcomes: Outcomes = field(default_factory=dict)
    """Empty for a resource whose program deploys without a write."""
    states: dict[Subject, Json] = field(default_factory=dict)
    """The state of each resource after its import."""
    state_only: set[Subject] = field(default_factory=set)
    """The resources that plan an update which writes nothing."""


def batches(subjects: Sequence[Subject]) -> list[list[Subject]]:
    """Some resources were recorded more than once, and a stub can serve only one of those recordings."""
    groups: list[dict[tuple[str, str], Subject]] = []
    for subject in subjects:
        free = (it for it in groups if len(it) < BATCH_SIZE and subject.key not in it)
        if (group := next(free, None)) is None:
            groups.append(group := {})
        group[subject.key] = subject
    return [list(group.values()) for group in groups]


def run(batch: Sequence[Subject], binaries: Path, work: Path, printer: Printer, *, deploys: bool) -> Results:
    """Imports a batch, and with `deploys` also prints and deploys its program.

    One resource can fail a command for all. Each suspect then runs alone, and a batch without suspects in halves.
    """
    results, pending, cloud = Results(), [list(batch)], wire.Cloud()
    with cloud.server, secret_server() as secrets:
        while pending:
            subjects = pending.pop()
            stack = Stack(subjects, Sandbox(work, binaries, Emulator(cloud.url, secrets)), cloud, results)
            try:
                results.outcomes |= stack.round_trip(printer, deploys=deploys)
                groups = [[it for it in subjects if it not in results.outcomes]]
            except BatchFailed as failure:
                if len(subjects) == 1:
                    results.outcomes[subjects[0]] = failure.outcome
                    continue
                groups = [[it] for it in failure.suspects] or [subjects[::2]]
                groups.append([it for it in subjects if all(it not in group for group in groups)])
            pending += filter(None, groups)
        cloud.server.shutdown()
    return results


class BatchFailed(Exception):
    def __init__(self, stage: str, output: str, suspects: Mapping[Subject, str]) -> None:
        """`suspects` has the errors that name a resource, and `output` the others."""
        self.outcome = f"{stage}: {oracle.summary(next(iter(suspects.values()), '') or first_error(output))}"
        self.suspects = list(suspects)


@dataclass
class Events:
    """The engine's report of one command."""

    failure: str = ""
    """If the command failed, its first error that names no resource, or else its output."""
    steps: dict[Subject, Json] = field(default_factory=dict)
    """Each resource's step, unless it is `same`."""
    errors: Outcomes = field(default_factory=dict)

    def require(self, stage: str) -> Self:
        if self.failure:
            raise BatchFailed(stage, self.failure, self.errors)
        return self


class Stack:
    def __init__(self, subjects: Sequence[Subject], sandbox: Sandbox, cloud: Any, results: Results) -> None:
        self.subjects = {f"r{index}": subject for index, subject in enumerate(subjects)}
        self.sandbox, self.cloud, self.results = sandbox, cloud, results
        self.models = {subject.key: subject.model for subject in subjects}
        cloud.reset()
        cloud.account = live_models.ACCOUNT
        cloud.script |= {"GetResource": self._read, "UpdateResource": self._update}
        (sandbox.project / "Pulumi.yaml").write_text("name: project\nruntime: yaml\n")
        sandbox.environment |= {"TMPDIR": str(sandbox.work), "PULUMI_ENABLE_STREAMING_JSON_PREVIEW": "true"}
        sandbox.init({})

    def round_trip(self, printer: Printer, *, deploys: bool) -> Outcomes:
        """Returns the outcomes that no other resource can have affected, which is at least one."""
        self._import(printer, prints=deploys)
        if not deploys:
            return dict.fromkeys(self.subjects.values(), "")
        steps = self._pulumi("preview").require("does not preview").steps
        if targets := [f"--target={step['urn']}" for step in steps.values() if step["op"] == "update"]:
            self._pulumi("up", "--yes", "--skip-preview", *targets).require("does not deploy")
        outcomes = dict.fromkeys(self.subjects.values(), "") | self._writes()
        outcomes |= {it: _describe_plan(step) for it, step in steps.items() if step["op"] != "update"}
        # Pulumi guesses references, through which the unknown outputs of one step can cause another.
        unsure = self._referring_to(steps.keys()) & steps.keys()
        self.results.state_only |= {it for it in steps if not outcomes[it] and it not in unsure}
        return {it: outcome for it, outcome in outcomes.items() if it not in unsure}

    def _import(self, printer: Printer, *, prints: bool) -> None:
        wanted = [{"type": it.token, "name": name, "id": it.identifier} for name, it in self.subjects.items()]
        (self.sandbox.work / "import.json").write_text(json.dumps({"resources": wanted}))
        options = ["--file=../import.json", "--out=../printed.yaml" if prints else "--generate-code=false"]
        events = self._pulumi("import", "--yes", "--skip-preview", "--protect=false", *options)
        exported = json.loads(self.sandbox.pulumi("stack", "export", "--show-secrets"), object_hook=_as_in_rpc)
        states = {it: state for state in exported["deployment"].get("resources", []) if (it := self._subject(state))}
        self.results.states |= states
        if len(states) < len(self.subjects):
            raise BatchFailed("is not imported", events.failure, events.errors)
        if prints:
            program = (self.sandbox.work / "printed.yaml").read_text()
            if events.failure or not program or PANIC in program:
                # The CLI names no resource, and reports no error if the references that it guessed also form a cycle.
                raise BatchFailed("prints no program", events.failure or program, printer(states))
            (self.sandbox.project / "Main.yaml").write_text(program)

    def _writes(self) -> Outcomes:
        by_key = {subject.key: subject for subject in self.subjects.values()}
        calls = defaultdict(list)
        for call in self.cloud.calls:
            calls[by_key.get((call.body.get("TypeName"), call.body.get("Identifier")))].append((call.op, call.body))
        if others := oracle.describe_writes(calls[None]):
            raise BatchFailed("writes to something else", others, {})
        return {subject: oracle.describe_writes(own) for subject, own in calls.items() if subject}

    def _referring_to(self, targets: Container[Subject]) -> set[Subject]:
        _, *parts = re.split(r"(?m)^  (r\d+):$", (self.sandbox.project / "Main.yaml").read_text())
        return {
            self.subjects[name]
            for name, body in zip(parts[::2], parts[1::2], strict=True)
            if any(self.subjects.get(target) in targets for target in re.findall(r"\$\{(r\d+)\.", body))
        }

    def _pulumi(self, *arguments: str) -> Events:
        events = Events()
        try:
            output = self.sandbox.pulumi(*arguments, "--json", "--color=never")
        except CommandFailed as failure:
            output = events.failure = str(failure)
        (self.sandbox.work / f"{arguments[0]}.log").write_text(output)
        for event in (json.loads(line) for line in output.split("\n") if line.startswith('{"')):
            step = event.get("resourcePreEvent", {}).get("metadata", {})
            if (subject := self._subject(step)) and step["op"] not in IGNORED_STEPS:
                events.steps[subject] = step
            diagnostic = event.get("diagnosticEvent", {})
            if diagnostic.get("severity") != "error":
                continue
            if subject := self._subject(diagnostic):
                events.errors.setdefault(subject, diagnostic["message"])
            elif events.failure == output:
                events.failure = diagnostic["message"]
        return events

    def _subject(self, record: Json) -> Subject | None:
        return self.subjects.get(record.get("urn", "").rpartition("::")[2])

    def _read(self, call: Any) -> Json:
        identifier = call.body["Identifier"]
        if (model := self.models.get((call.body["TypeName"], identifier))) is None:
            raise wire.Err("ResourceNotFoundException", f"{identifier} was not found")
        return {"ResourceDescription": {"Identifier": identifier, "Properties": json.dumps(model)}}

    def _update(self, call: Any) -> Any:
        """Accepts the patch, so that one run shows the writes of all resources."""
        key = call.body["TypeName"], call.body["Identifier"]
        try:
            self.models[key] = wire.apply_patch(self.models[key], json.loads(call.body["PatchDocument"]))
        except wire.PatchError as error:
            raise wire.Err("InvalidRequestException", str(error)) from None
        return wire.event("SUCCESS", Identifier=call.body["Identifier"])


def _describe_plan(step: Json) -> str:
    return f"plans to {step['op']} it, for {', '.join(sorted(step.get('keys') or ['no input']))}"


def _as_in_rpc(value: Json) -> Any:
    """An exported secret has its value as JSON text."""
    if wire.is_secret(value) and "plaintext" in value:
        return wire.secret(json.loads(value["plaintext"], object_hook=_as_in_rpc))
    return value
