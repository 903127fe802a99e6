"""Takes a resource through a scenario."""

import json
from typing import Any, NamedTuple

import live_models
import wire
from drift.deployment import NotApplicable
from edits.documents import Json
from engine import Driver, State, as_go_state

from .scenario import Scenario
from .trials import History, Trial


class Run(NamedTuple):
    plan: dict[str, str]  # The kind of change, by path.
    drift: list[str]  # The paths of the inputs that a refresh changed.
    patch: list[Json]
    after: Json
    error: str
    warnings: list[str]


class TrialDeployment(Driver):
    def __init__(self, session: Any, trial: Trial, scenario: Scenario) -> None:
        super().__init__(session, trial.resource.recording)
        self.history, self.scenario = trial.history, scenario

    def deploy_edit(self) -> Run:
        """Raises `NotApplicable` if the edit is invalid, or is not an update."""
        state, drift = self.deploy_history()
        news, failures = self.session.check(self.token, self.inputs(self.scenario.new), state.inputs)
        if failures:
            raise NotApplicable

        self.session.engine.logs.clear()
        plan = self.planned_paths(state, news)

        self.serve(self.scenario.before)
        error = ""
        try:
            self.update(state, news)
        except wire.Failure as failure:
            error = failure.text

        after = self.written
        if after == self.scenario.before and not error:
            raise NotApplicable
        patch = [op for call in self.cloud.of("UpdateResource") for op in json.loads(call.body["PatchDocument"]) or []]
        return Run(plan, drift, patch, after, error, self.session.engine.warnings())

    def deploy_history(self) -> tuple[State, list[str]]:
        """Also returns the paths of the inputs that a refresh changed."""
        state = self.create(self.check(self.inputs(self.scenario.old)), self.scenario.created)
        if self.history == History.SWITCHED:
            return as_go_state(state), []

        if self.history == History.REFRESHED:
            state = self.refresh(state, self.scenario.before)
            return state, list(live_models.differences(wire.plain(state.inputs), self.inputs(self.scenario.old)))
        return state, []

    def planned_paths(self, state: State, news: Json) -> dict[str, str]:
        response = self.diff(state, news)
        plan = {path: wire.P.PropertyDiff.Kind.Name(it.kind) for path, it in sorted(response.detailedDiff.items())}
        if response.changes == response.DIFF_UNKNOWN:
            # The Go provider lets the engine compare the inputs.
            plan = live_models.differences(wire.plain(state.inputs), wire.plain(news))

        if not plan or wire.replaced(response):
            raise NotApplicable
        return plan

    def inputs(self, model: Json) -> Json:
        secret = self.scenario.old_path[0] if self.history == History.SECRET else None
        return {
            name: wire.secret(value) if live_models.cfn_name(name, self.recording.facts) == secret else value
            for name, value in super().inputs(model).items()
        }
