"""Takes a recorded resource through a provider's RPCs, as the engine would, against the scripted Cloud Control."""

import copy
import functools
import json
import re
from collections.abc import Callable
from typing import Any, NamedTuple

import live_models
import wire

from .documents import Json, Steps, get, nodes, substitute

# The origins of the state that an edit starts from.
ORIGINS = CREATED, CHANGED_OUTSIDE, GO_STATE, IMPORTED = "created", "changed outside", "of the Go provider", "imported"


class State(NamedTuple):
    inputs: Json
    outputs: Json


class Plan(NamedTuple):
    """The top-level properties that Diff reports, by CloudFormation name."""

    changed: set[str]
    replaced: set[str]


class Outcome(NamedTuple):
    """The model that the handler gets, which is the live model if no patch is sent."""

    model: Json
    error: str = ""
    warnings: tuple[str, ...] = ()
    patch: list[Json] | None = None  # `None` if no update request is sent.


class Resource:
    def __init__(self, session: Any, row: Json) -> None:
        self.session, self.cloud = session, session.cloud
        self.recording = recording = live_models.Recording(row)
        self.token, self.id = recording.token, recording.identifier
        self.checked: dict[str, Json] = {}
        self.secrets: tuple[str, ...] = ()
        self.ignore_changes: list[str] = []
        self.read_back: Callable[[Json], Json] = lambda model: model
        # Where the provider generates a name, the program gets the recorded one, or else the resource gets the new one.
        inputs, _ = session.check(self.token, self.inputs(recording.declared))
        generated = {
            live_models.cfn_name(name, recording.facts): value
            for name, value in inputs.items()
            if isinstance(value, str)
        }
        names = {
            name: recording.live.get(name, value) for name, value in generated.items() if name not in recording.declared
        }
        self.program: Json = recording.declared | names
        self.live: Json = recording.live | {
            k: v for k, v in names.items() if not live_models.below((k,), recording.write_only)
        }
        self.first_read: Json = self.live | recording.before_drift
        # The state after the last successful update.
        self.updated: State | None = None

    def reading(self, read_back: Callable[[Json], Json], secrets: tuple[str, ...] = ()) -> "Resource":
        """The same resource with a read handler that alters every model, and with some strings of the program marked as secret."""
        other = copy.copy(self)
        other.live, other.first_read, other.read_back = read_back(self.live), read_back(self.first_read), read_back
        vars(other).pop("created", None)
        if secrets:
            other.secrets, other.checked = secrets, {}
        return other

    def changed_to(self, live: Json) -> "Resource":
        """The same resource after a change in AWS."""
        other = copy.copy(self)
        other.live = live
        return other

    def ignoring(self, path: Steps) -> "Resource":
        """The same resource with a path of the program in `ignoreChanges`, with `*` for each index."""
        only: Any = get(self.program, path)
        for step in reversed(path):
            only = [only] if isinstance(step, int) else {step: only}
        *_, (steps, _) = nodes(self.inputs(only))
        other = copy.copy(self)
        other.ignore_changes = ["".join("[*]" if isinstance(step, int) else f"[{json.dumps(step)}]" for step in steps)]
        return other

    def inputs(self, program: Json) -> Json:
        converted: Json = live_models.convert(self.recording.facts, program, True)
        for secret in self.secrets:
            converted = substitute(converted, secret, wire.secret(secret))
        return converted

    def warnings(self) -> tuple[str, ...]:
        """The warnings of the last create, refresh or update."""
        return tuple(self.session.engine.warnings())

    def check(self, program: Json) -> Json:
        """Raises `Inexpressible` if the SDK or the provider rejects the program."""
        key = json.dumps(program)
        if key not in self.checked:
            inputs, failures = self.session.check(self.token, self.inputs(program))
            if failures:
                raise live_models.Inexpressible(failures)
            self.checked[key] = inputs
        return self.checked[key]

    def accepts(self, program: Json) -> bool:
        try:
            self.check(program)
        except live_models.Inexpressible:
            return False
        return True

    def serve(self, model: Json) -> None:
        self.cloud.reset()
        self.cloud.live[self.id] = model
        self.session.engine.logs.clear()

    def create(self, first_read: Json) -> State:
        def handler(_call: Any) -> Any:
            self.cloud.live[self.id] = first_read
            return wire.event("SUCCESS", Identifier=self.id)

        inputs = self.check(self.program)
        self.cloud.reset().script["CreateResource"] = handler
        self.session.engine.logs.clear()
        return State(inputs, self.session.create(self.token, inputs)[1])

    @functools.cached_property
    def created(self) -> State:
        return self.create(self.first_read)

    def refresh(self, state: State) -> State:
        self.serve(self.live)
        _, outputs, inputs = self.session.read(self.token, self.id, state.outputs, state.inputs)
        return State(inputs, outputs)

    def plan(self, state: State, program: Json) -> Plan:
        inputs = self.check(program)
        response = self.session.diff(self.token, self.id, state.outputs, state.inputs, inputs)
        changed = {re.split(r"[.\[]", path)[0] for path in (*response.diffs, *response.detailedDiff)}
        return Plan(
            *(
                {live_models.cfn_name(name, self.recording.facts) for name in names}
                for names in (changed, wire.replaced(response))
            )
        )

    def delete(self, state: State) -> None:
        self.serve(self.live)
        self.session.delete(self.token, self.id, state.outputs, state.inputs)

    def adopt(self) -> State | None:
        """Imports the resource and deploys the recorded program. Returns `None` if that replaces it."""
        self.serve(self.first_read)
        _, outputs, imported = self.session.read(self.token, self.id)
        inputs = self.check(self.program)
        plan = self.session.diff(self.token, self.id, outputs, imported, inputs)
        if wire.replaced(plan):
            return None
        if not wire.nothing(plan):
            self.cloud.script["UpdateResource"] = lambda _call: wire.event("SUCCESS", Identifier=self.id)
            outputs = self.session.update(self.token, self.id, outputs, imported, inputs)
        return State(inputs, outputs)

    def update(self, state: State, program: Json) -> Outcome:
        model, patch = self.live, None

        def handler(call: Any) -> Any:
            nonlocal model, patch
            response = self.cloud.on_UpdateResource(call)
            model, patch = self.cloud.live[self.id], json.loads(call.body["PatchDocument"])
            self.cloud.live[self.id] = self.read_back(model)
            return response

        inputs = self.check(program)
        self.serve(self.live)
        self.cloud.script["UpdateResource"] = handler
        self.updated = None
        try:
            request = self.token, self.id, state.outputs, state.inputs, inputs
            plan = self.session.diff(*request, ignore=self.ignore_changes)
            if wire.replaced(plan):
                return Outcome(self.live, "the plan is a replacement")
            if not wire.nothing(plan):
                self.updated = State(inputs, self.session.update(*request, ignore=self.ignore_changes))
        except wire.Failure as failure:
            return Outcome(self.live, self.cloud.patch_error or failure.text, patch=patch)
        return Outcome(model, warnings=self.warnings(), patch=patch)


def as_go_state(state: State) -> State:
    """The state without what only this provider records."""
    return State(
        state.inputs,
        wire.state({name: value for name, value in state.outputs.items() if not name.startswith("__")}, state.inputs),
    )
