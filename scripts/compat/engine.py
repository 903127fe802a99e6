"""Plays the engine: starts a provider against the scripted Cloud Control, and takes a resource through its RPCs."""

import contextlib
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, Literal, NamedTuple

import live_models
import wire
from edits.documents import Json

Step = Literal["same", "update", "replace"]
PLUGIN = "pulumi-resource-aws-native"
# The provider recognizes a deployment by the UUID that the engine assigns to it.
PROVIDER_ID = "6f1e1c1e-0000-4000-8000-000000000000"
# The journal would take a trial's create for a repetition of the one before it.
ENV = {"PULUMI_AWS_NATIVE_JOURNAL": "off"}


class State(NamedTuple):
    inputs: Json
    outputs: Json


class Driver:
    """The calls for one recorded resource. A `model` has CloudFormation's names, and `news` are checked inputs."""

    def __init__(self, session: Any, recording: Any) -> None:
        self.session, self.cloud, self.recording = session, session.cloud, recording
        self.token, self.id = recording.token, recording.identifier
        # The model that the update handler got since `serve`, or else the served one.
        self.written: Json = {}

    def pin_name(self) -> None:
        """Where the provider generates a name, the program gets the recorded one, or else the resource the new one."""
        recording = self.recording
        inputs = self.inputs(recording.declared)
        for key, value in self.check(inputs).items():
            if key not in inputs and isinstance(value, str):
                name = live_models.cfn_name(key, recording.facts)
                is_write_only = live_models.below((key,), recording.write_only)
                recording.declared[name] = value if is_write_only else recording.live.setdefault(name, value)

    def inputs(self, model: Json) -> Json:
        """Raises `Inexpressible` if the SDK cannot express the model."""
        return dict(live_models.convert(self.recording.facts, model, True))

    def check(self, inputs: Json, olds: Json | None = None) -> Json:
        """Returns rejected inputs as they are."""
        news, failures = self.session.check(self.token, inputs, olds)
        return inputs if failures else news

    def serve(self, model: Json, read_back: Callable[[Json], Json] = lambda written: written) -> None:
        """Reads return `model` until a patch applies, and then the result of `read_back` for the patched model."""

        def handler(call: Any) -> Any:
            response = self.cloud.on_UpdateResource(call)
            if not self.cloud.patch_error:
                self.written = self.cloud.live[self.id]
                self.cloud.live[self.id] = read_back(self.written)
            return response

        self.cloud.reset().script["UpdateResource"] = handler
        self.cloud.live[self.id] = self.written = model

    def create(self, news: Json, first_read: Json) -> State:
        def handler(_call: Any) -> Any:
            self.cloud.live[self.id] = first_read
            return wire.event("SUCCESS", Identifier=self.id)

        self.cloud.reset().script["CreateResource"] = handler
        return State(news, self.session.create(self.token, news)[1])

    def refresh(self, state: State | None, model: Json) -> State:
        """Without a state, this is an import."""
        self.serve(model)
        stored = (state.outputs, state.inputs) if state else ()
        _, outputs, inputs = self.session.read(self.token, self.id, *stored)
        return State(inputs, outputs)

    def diff(self, state: State, news: Json, ignore: Sequence[str] = ()) -> Any:
        return self.session.diff(self.token, self.id, state.outputs, state.inputs, news, ignore=ignore)

    def plan(self, state: State, news: Json) -> Step:
        return plan(self.session, self.token, self.id, state, news)

    def update(self, state: State, news: Json, ignore: Sequence[str] = ()) -> State:
        """Updates the model of the last `serve`."""
        return State(news, self.session.update(self.token, self.id, state.outputs, state.inputs, news, ignore=ignore))

    def delete(self, state: State, model: Json) -> None:
        self.serve(model)
        self.session.delete(self.token, self.id, state.outputs, state.inputs)

    def adopt(self, imported: State, news: Json, model: Json) -> State | None:
        """The first deployment after an import, which leaves the model as it is. Returns `None` for a replacement."""
        step = self.plan(imported, news)
        if step != "update":
            return State(news, imported.outputs) if step == "same" else None
        self.serve(model, lambda _: model)
        return self.update(imported, news)


def start(binary: Path, provider_id: str | None = None) -> contextlib.closing[Any]:
    session = wire.Session(str(binary.resolve()), wire.Cloud(), wire.Engine(), env=ENV, provider_id=provider_id)
    return contextlib.closing(session)


def restart(session: Any, config: Json) -> contextlib.closing[Any]:
    """Starts the provider of a session for a later run, which has more settings and the same Cloud Control."""
    other = wire.Session(session.binary, session.cloud, wire.Engine(), config, ENV, provider_id=session.provider_id)
    other.parent_type = session.parent_type
    return contextlib.closing(other)


def plan(session: Any, token: str, identifier: str, state: State, news: Json) -> Step:
    response = session.diff(token, identifier, state.outputs, state.inputs, news)
    if wire.nothing(response):
        return "same"
    if response.changes != response.DIFF_UNKNOWN:
        return "replace" if wire.replaced(response) else "update"

    # The Go provider lets the engine compare the inputs, and its SDKs request a replacement for create-only paths.
    create_only = [live_models.steps(path) for path in live_models.FACTS["resources"][token].get("createOnly", [])]
    paths = live_models.differences(wire.plain(state.inputs), wire.plain(news))
    if any(live_models.below(live_models.steps(path), create_only) for path in paths):
        return "replace"
    return "update" if paths else "same"


def as_go_state(state: State) -> State:
    """The state without what only this provider records."""
    outputs = {name: value for name, value in state.outputs.items() if not name.startswith("__")}
    return State(state.inputs, wire.state(outputs, state.inputs))
