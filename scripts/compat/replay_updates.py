"""Makes recorded updates comparable for replay.py, although the two providers send different patches.

The Go provider replaces whole properties and reads afterwards. This provider reads first and patches only what differs.
For a bucket whose versioning is suspended, both of these are right:

    replace /VersioningConfiguration {"Status": "Suspended"}
    replace /VersioningConfiguration/Status "Suspended"

So both patches are applied to the model from before the update, and the results are compared.
"""

import gzip
import json
from pathlib import Path
from typing import Any

import wire

Json = dict[str, Any]

# A record has only the model that the Go provider read after its update. In these cases that is not the earlier model,
# which the named case of the same type has instead.
EARLIER_MODEL = {
    "update-one": "update-same",
    "update-secret": "update-same",
    "update-remove": "update-same",
    "update-add": "update-remove",
}


class Updates:
    """Scripts the stub for the first read of an update, and rewrites the calls of both providers."""

    def __init__(self, facts: Path) -> None:
        with gzip.open(facts / "reference/metadata-facts.json.gz") as file:
            self.resources: Json = json.load(file)["resources"]
        self.models: Json = {}
        self.compared = 0

    def prepare(self, record: Json) -> None:
        """Adds the earlier model to a record of a successful update."""
        operations = [call["op"] for call in record.get("aws", [])]
        if operations != ["UpdateResource", "GetResource"] or "ok" not in record["res"]:
            return
        subject, case = record["id"].rsplit("/", 1)
        self.models[record["id"]] = record["stub"]["model"]
        record["stub"]["before"] = self.models[f"{subject}/{EARLIER_MODEL.get(case, case)}"]
        # Most records have a one-part ID whatever their type, which this provider would reject before patching.
        parts = len(self.resources.get(subject.split("/")[1], {}).get("primaryIdentifier", []))
        if record["req"]["id"] == "id-1" and parts > 1:
            record["req"]["id"] = "|".join(["id-1"] * parts)
            for call in record["aws"]:
                call["Identifier"] = record["req"]["id"]

    def align(self, record: Json, got: Json) -> None:
        """Removes our first read, and replaces each patch with the model that it produces."""
        before, ours = record.get("stub", {}).get("before"), got.get("aws", [])
        if before is None or "ok" not in got["res"] or not ours or ours[0]["op"] != "GetResource":
            return
        theirs = record["aws"]
        # Sending nothing is equivalent to an empty patch.
        ours = got["aws"] = ours[1:] or [theirs[0] | {"PatchDocument": []}, ours[0]]
        # A read that does not show the change is repeated once.
        if len(ours) == 3 and ours[1] == ours[2]:
            ours.pop()
        olds, news = record["req"].get("old_inputs"), record["req"]["news"]
        # The Go provider resends write-only values even if nothing changed. This provider must then send nothing.
        expected = self.apply_go_patch(before, [] if olds == news else theirs[0]["PatchDocument"] or [])
        try:
            actual = wire.apply_patch(before, ours[0].get("PatchDocument", []))
        except wire.PatchError as error:
            actual = {"error": str(error)}
        # No record has a model with the three elements that this case permutes.
        unknown = permuted(olds, news) if record["id"].endswith("/update-permuted") else set()
        for call, model in ((theirs[0], expected), (ours[0], actual)):
            call["PatchDocument"] = {name: value for name, value in model.items() if name.lower() not in unknown}
        self.compared += 1

    def apply_go_patch(self, model: Json, patch: list[Json]) -> Json:
        """Applies a patch of the Go provider, which may replace or remove a top-level property that the model lacks."""
        result = dict(model)
        for operation in patch:
            name = operation["path"].removeprefix("/")
            if "/" in name:
                result = wire.apply_patch(result, [operation])
            elif operation["op"] == "remove":
                result.pop(name, None)
            else:
                result[name] = operation.get("value")
        return result


def permuted(olds: Json, news: Json) -> set[str]:
    """Returns the lowercase names of the lists of three that were only reversed."""
    lists = {name: old for name, old in olds.items() if isinstance(old, list) and len(old) == 3}
    return {name.lower() for name, old in lists.items() if news.get(name) == old[::-1]}
