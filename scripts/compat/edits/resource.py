"""A recorded resource with its program and its reads, and the variants of it that the scenarios need."""

import copy
import functools
import json
import re
from collections.abc import Callable
from typing import Any, NamedTuple

import live_models
import wire
from engine import Driver, State

from .documents import Json, Steps, get, nodes, substitute

# The origins of the state that an edit starts from.
ORIGINS = CREATED, CHANGED_OUTSIDE, GO_STATE, IMPORTED = "created", "changed outside", "of the Go provider", "imported"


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
        self.recording = recording = live_models.Recording(row)
        self.session, self.driver = session, Driver(session, recording)
        self.driver.pin_name()
        self.checked: dict[str, Json] = {}
        self.secrets: tuple[str, ...] = ()
        self.ignore_changes: list[str] = []
        self.read_back: Callable[[Json], Json] = lambda model: model
        self.program: Json = recording.declared
        self.live: Json = recording.live
        self.first_read: Json = self.live | recording.before_drift
        # The state after the last successful update.
        self.updated: State | None = None

    def reading(self, read_back: Callable[[Json], Json], secrets: tuple[str, ...] = ()) -> Resource:
        """The same resource with a read handler that alters every model, and with some strings of the program marked as secret."""
        other = copy.copy(self)
        other.live, other.first_read, other.read_back = read_back(self.live), read_back(self.first_read), read_back
        vars(other).pop("created", None)
        if secrets:
            other.secrets, other.checked = secrets, {}
        return other

    def changed_to(self, live: Json) -> Resource:
        """The same resource after a change in AWS."""
        other = copy.copy(self)
        other.live = live
        return other

    def ignoring(self, path: Steps) -> Resource:
        """The same resource with a path of the program in `ignoreChanges`, with `*` for each index."""
        only: Any = get(self.program, path)
        for step in reversed(path):
            only = [only] if isinstance(step, int) else {step: only}
        *_, (steps, _) = nodes(self.inputs(only))
        other = copy.copy(self)
        other.ignore_changes = ["".join("[*]" if isinstance(step, int) else f"[{json.dumps(step)}]" for step in steps)]
        return other

    def inputs(self, program: Json) -> Json:
        converted = self.driver.inputs(program)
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
            inputs, failures = self.session.check(self.recording.token, self.inputs(program))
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

    def create(self, first_read: Json) -> State:
        inputs = self.check(self.program)
        self.session.engine.logs.clear()
        return self.driver.create(inputs, first_read)

    @functools.cached_property
    def created(self) -> State:
        return self.create(self.first_read)

    def refresh(self, state: State) -> State:
        self.session.engine.logs.clear()
        return self.driver.refresh(state, self.live)

    def plan(self, state: State, program: Json) -> Plan:
        response = self.driver.diff(state, self.check(program))
        changed = {re.split(r"[.\[]", path)[0] for path in (*response.diffs, *response.detailedDiff)}
        return Plan(
            *(
                {live_models.cfn_name(name, self.recording.facts) for name in names}
                for names in (changed, wire.replaced(response))
            )
        )

    def adopt(self) -> State | None:
        """Imports the resource and deploys the recorded program. Returns `None` if that replaces it."""
        imported = self.driver.refresh(None, self.first_read)
        return self.driver.adopt(imported, self.check(self.program), self.first_read)

    def update(self, state: State, program: Json) -> Outcome:
        inputs = self.check(program)
        self.session.engine.logs.clear()
        self.driver.serve(self.live, self.read_back)
        self.updated = None
        try:
            plan = self.driver.diff(state, inputs, self.ignore_changes)
            if wire.replaced(plan):
                return Outcome(self.live, "the plan is a replacement")
            if not wire.nothing(plan):
                self.updated = self.driver.update(state, inputs, self.ignore_changes)
        except wire.Failure as failure:
            return Outcome(self.live, self.driver.cloud.patch_error or failure.text, patch=self.last_patch())
        return Outcome(self.driver.written, warnings=self.warnings(), patch=self.last_patch())

    def last_patch(self) -> list[Json] | None:
        calls = self.driver.cloud.of("UpdateResource")
        return json.loads(calls[-1].body["PatchDocument"]) if calls else None
