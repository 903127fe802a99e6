"""Takes one recorded resource through a trial's history, refresh and repair, with the calls of the engine."""

from typing import Any, NamedTuple

import engine
import live_models
import wire
from edits.documents import Json
from edits.driver import State, as_go_state

from .oracle import History, Outcome, Trial


class NotApplicable(Exception):
    """The trial's history cannot occur for this resource."""


class Start(NamedTuple):
    """A deployed resource before the change by hand."""

    state: State
    program: Json
    live: Json
    false_drift: Json | None  # The refreshed inputs, if they show drift although nothing has changed.


class Updated(NamedTuple):
    state: State
    model: Json  # As the handler gets it.


class Result(NamedTuple):
    outcome: Outcome
    error: str = ""


class Deployment:
    def __init__(self, session: Any, recording: Any, peer: "Deployment | None" = None) -> None:
        """`peer` creates the state of the history `switched`."""
        self.session, self.cloud, self.recording, self.peer = session, session.cloud, recording, peer
        self.token, self.id = recording.token, recording.identifier
        self.starts: dict[History, Start] = {}

    def pin_name(self) -> None:
        """Where the provider generates a name, the program gets the recorded one, or else the resource the new one."""
        recording = self.recording
        program = self.program(recording.declared)
        for key, value in self.check(program).items():
            if key not in program and isinstance(value, str):
                name = live_models.cfn_name(key, recording.facts)
                is_write_only = live_models.below((key,), recording.write_only)
                recording.declared[name] = value if is_write_only else recording.live.setdefault(name, value)

    def run(self, trial: Trial) -> Result | None:
        """Returns `None` if the trial does not apply."""
        try:
            return self.edit_program(trial) if trial.history == History.PROGRAM else self.change_by_hand(trial)
        except NotApplicable:
            return None
        except wire.Failure as failure:
            return Result(Outcome.ERROR, failure.text)

    def edit_program(self, trial: Trial) -> Result:
        """Creates the resource with the change, and undoes that in the program."""
        declared, live = trial.change.apply(self.recording.declared), trial.change.apply(self.recording.live)
        try:
            _, failures = self.session.check(self.token, self.program(declared))
        except live_models.Inexpressible as error:
            raise NotApplicable from error
        if failures:
            raise NotApplicable

        state = self.create(declared, live)
        news = self.check(self.program(self.recording.declared), state.inputs)
        step = self.plan(state, news)
        if step != "update":
            return Result(Outcome.QUIET if step == "same" else Outcome.REPLACED)
        return Result(trial.effect(self.update(state, news, before=live, after=self.recording.live).model))

    def change_by_hand(self, trial: Trial) -> Result:
        start = self.start(trial)
        live = trial.change.apply(start.live)

        state = self.refresh(start.state, live)
        is_reported = self.plan(state, start.state.inputs) != "same"
        if trial.history == History.TWICE:
            state = self.refresh(state, live)
        is_warned = bool(self.session.engine.warnings())

        news = self.check(start.program, state.inputs)
        step = self.plan(state, news)
        if step != "same" and trial.change.kind == "same-read":
            return Result(Outcome.SHOWN)
        if step == "same" or state.inputs == start.false_drift:
            return Result(Outcome.WARNED if is_warned else Outcome.QUIET)
        if step == "replace":
            return Result(Outcome.REPLACED)
        if trial.change.keeps_meaning:
            if start.false_drift:
                raise NotApplicable
            return Result(Outcome.SHOWN)
        if not is_reported:
            return Result(Outcome.NOT_REPORTED)

        try:
            effect = trial.effect(self.update(state, news, before=live, after=start.live).model)
        except wire.Failure as failure:
            return Result(Outcome.REPAIR_FAILED, failure.text)
        return Result(Outcome.UNREPAIRED_WITH_WARNING if is_warned and effect == Outcome.UNREPAIRED else effect)

    def start(self, trial: Trial) -> Start:
        origin = History.CREATED if trial.history in (History.EDITED, History.TWICE) else trial.history
        if origin not in self.starts:
            self.starts[origin] = self.deploy(origin)
        start = self.starts[origin]

        # An import omits empty values.
        if trial.change.path[0] not in {live_models.cfn_name(name, self.recording.facts) for name in start.program}:
            raise NotApplicable
        self.session.engine.logs.clear()
        return self.edit_another_property(trial, start) if trial.history == History.EDITED else start

    def deploy(self, origin: History) -> Start:
        declared, live = self.recording.declared, self.recording.live
        program = self.program(declared)
        if origin == History.CREATED:
            state = self.create(declared, live)
        elif origin == History.SWITCHED:
            state = self.peer.create(declared, live) if self.peer else as_go_state(self.create(declared, live))
        else:
            imported = self.refresh(None, live)
            if origin == History.PRINTED:
                program = imported.inputs
            state = self.adopt(imported, program)

        refreshed = self.refresh(state, live)
        is_settled = self.plan(refreshed, self.check(program, refreshed.inputs)) == "same"
        return Start(state, program, live, None if is_settled else refreshed.inputs)

    def adopt(self, imported: State, program: Json) -> State:
        news = self.check(program, imported.inputs)
        step = self.plan(imported, news)
        if step == "replace":
            raise NotApplicable
        if step == "same":
            return State(news, imported.outputs)
        return self.update(imported, news, before=self.recording.live, after=self.recording.live).state

    def edit_another_property(self, trial: Trial, start: Start) -> Start:
        """Updates the resource after the change by hand, without a refresh."""
        recording, top = self.recording, str(trial.change.path[0])
        edit = recording.scalar([(top,), *recording.write_only, *recording.create_only])
        if start.false_drift or not edit:
            raise NotApplicable
        declared_path, live_path, value = edit
        program = self.program(live_models.replaced(recording.declared, declared_path, value))
        live = live_models.replaced(start.live, live_path, value)

        news = self.check(program, start.state.inputs)
        if self.plan(start.state, news) != "update":
            raise NotApplicable
        before = trial.change.apply(start.live)
        updated = self.update(start.state, news, before=before, after=trial.change.apply(live))
        if updated.model.get(top) != before.get(top):
            raise NotApplicable  # That update wrote the changed property too.

        # A foreign entry gets only one warning.
        if not trial.is_shared:
            self.session.engine.logs.clear()
        return Start(updated.state, program, live, None)

    def program(self, declared: Json) -> Json:
        return dict(live_models.convert(self.recording.facts, declared, True))

    def check(self, program: Json, olds: Json | None = None) -> Json:
        inputs, failures = self.session.check(self.token, program, olds)
        return program if failures else inputs

    def plan(self, state: State, news: Json) -> engine.Step:
        return engine.plan(self.session, self.token, self.id, state, news)

    def create(self, declared: Json, live: Json) -> State:
        def handler(_call: Any) -> Any:
            self.cloud.live[self.id] = live
            return wire.event("SUCCESS", Identifier=self.id)

        inputs = self.check(self.program(declared))
        self.cloud.reset().script["CreateResource"] = handler
        return State(inputs, self.session.create(self.token, inputs)[1])

    def refresh(self, state: State | None, live: Json) -> State:
        """Without a state, this is an import."""
        self.cloud.reset().live[self.id] = live
        stored = (state.outputs, state.inputs) if state else ()
        _, outputs, inputs = self.session.read(self.token, self.id, *stored)
        return State(inputs, outputs)

    def update(self, state: State, news: Json, *, before: Json, after: Json) -> Updated:
        """Reads return `before` until a patch applies, and then `after`."""
        model = before

        def handler(call: Any) -> Any:
            nonlocal model
            response = self.cloud.on_UpdateResource(call)
            if not self.cloud.patch_error:
                model, self.cloud.live[self.id] = self.cloud.live[self.id], after
            return response

        self.cloud.reset().live[self.id] = before
        self.cloud.script["UpdateResource"] = handler
        outputs = self.session.update(self.token, self.id, state.outputs, state.inputs, news)
        return Updated(State(news, outputs), model)
