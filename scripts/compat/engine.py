"""Starts a provider against the scripted Cloud Control, and turns its Diff into the engine's step."""

import contextlib
from pathlib import Path
from typing import Any, Literal

import live_models
import wire
from edits.documents import Json
from edits.driver import State

Step = Literal["same", "update", "replace"]
PLUGIN = "pulumi-resource-aws-native"


def start(binary: Path) -> contextlib.closing[Any]:
    # The journal would take a trial's create for a repetition of the one before it.
    env = {"PULUMI_AWS_NATIVE_JOURNAL": "off"}
    return contextlib.closing(wire.Session(str(binary.resolve()), wire.Cloud(), wire.Engine(), env=env))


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
