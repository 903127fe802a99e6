"""Takes one recorded resource through a trial's history, refresh and repair."""

from typing import Any, NamedTuple

import live_models
import wire
from edits.documents import Json
from engine import Driver, State, as_go_state

from .oracle import History, Outcome, Trial


class NotApplicable(Exception):
    """The trial's history cannot occur for this resource."""


class Start(NamedTuple):
    """A deployed resource before the change by hand."""

    state: State
    program: Json
    live: Json
    false_drift: Json | None  # The refreshed inputs, if they show drift although nothing has changed.


class Result(NamedTuple):
    outcome: Outcome
    error: str = ""


class Deployment(Driver):
    def __init__(self, session: Any, recording: Any, peer: Driver | None = None) -> None:
        """`peer` creates the state of the history `switched`."""
        super().__init__(session, recording)
        self.peer = peer
        self.starts: dict[History, Start] = {}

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
            checked, failures = self.session.check(self.token, self.inputs(declared))
        except live_models.Inexpressible as error:
            raise NotApplicable from error
        if failures:
            raise NotApplicable

        state = self.create(checked, live)
        news = self.check(self.inputs(self.recording.declared), state.inputs)
        step = self.plan(state, news)
        if step != "update":
            return Result(Outcome.QUIET if step == "same" else Outcome.REPLACED)
        self.serve(live, lambda _: self.recording.live)
        self.update(state, news)
        return Result(trial.effect(self.written))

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

        self.serve(live, lambda _: start.live)
        try:
            self.update(state, news)
        except wire.Failure as failure:
            return Result(Outcome.REPAIR_FAILED, failure.text)
        effect = trial.effect(self.written)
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
        program, live = self.inputs(self.recording.declared), self.recording.live
        if origin == History.CREATED:
            state = self.create(self.check(program), live)
        elif origin == History.SWITCHED:
            creator = self.peer or self
            state = creator.create(creator.check(program), live)
            state = state if self.peer else as_go_state(state)
        else:
            imported = self.refresh(None, live)
            if origin == History.PRINTED:
                program = imported.inputs
            if not (adopted := self.adopt(imported, self.check(program, imported.inputs), live)):
                raise NotApplicable
            state = adopted

        refreshed = self.refresh(state, live)
        is_settled = self.plan(refreshed, self.check(program, refreshed.inputs)) == "same"
        return Start(state, program, live, None if is_settled else refreshed.inputs)

    def edit_another_property(self, trial: Trial, start: Start) -> Start:
        """Updates the resource after the change by hand, without a refresh."""
        recording, top = self.recording, str(trial.change.path[0])
        edit = recording.scalar([(top,), *recording.write_only, *recording.create_only])
        if start.false_drift or not edit:
            raise NotApplicable
        declared_path, live_path, value = edit
        program = self.inputs(live_models.replaced(recording.declared, declared_path, value))
        live = live_models.replaced(start.live, live_path, value)

        news = self.check(program, start.state.inputs)
        if self.plan(start.state, news) != "update":
            raise NotApplicable
        before, after = trial.change.apply(start.live), trial.change.apply(live)
        self.serve(before, lambda _: after)
        updated = self.update(start.state, news)
        if self.written.get(top) != before.get(top):
            raise NotApplicable  # That update wrote the changed property too.

        # A foreign entry gets only one warning.
        if not trial.is_shared:
            self.session.engine.logs.clear()
        return Start(updated, program, live, None)
