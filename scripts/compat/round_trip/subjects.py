"""The resources to import: those recorded on AWS, and one of each type that the emulator can create."""

import gzip
import json
import re
import urllib.error
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import live_models
from corpus import ROOT
from sandbox import Emulator, emulator

# As in `make matrix`.
EMULATOR_FLAGS = ("--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--seed", "1")
TIME = re.compile(r"\b\d{4}-\d\d-\d\d(T\d\d:\d\d:\d\d(\.\d{3})?|\b)")
FIXED_TIME = "2026-01-01T00:00:00.000"


@dataclass(frozen=True, eq=False)
class Subject:
    name: str
    """The recording's name, or the CloudFormation type of a resource from the emulator."""
    token: str
    type_name: str
    identifier: str
    model: dict[str, Any]
    """What GetResource returns."""

    @property
    def key(self) -> tuple[str, str]:
        return self.type_name, self.identifier


def recordings(facts: Path) -> list[Subject]:
    live_models.load_facts(facts)
    subjects = []
    with gzip.open(facts / "reference/live-models.jsonl.gz") as file:
        for row in map(json.loads, file):
            recording = live_models.Recording(row | {"declared": {}, "drift": []})
            subjects.append(Subject(row["id"], recording.token, row["type"], recording.identifier, row["live"]))
    return subjects


def tokens() -> dict[str, str]:
    """Returns the token of each CloudFormation type in the accepted API."""
    found: dict[str, str] = {}
    for path in sorted((ROOT / "cf-schemas/inventory").glob("[a-z]*.tsv")):
        rows = (line.split("\t") for line in path.read_text(encoding="utf-8").splitlines())
        found |= {row[2]: f"aws-native:{path.stem}:{row[1]}" for row in rows if row[0] == "resource" and row[2] != "-"}
    return found


def emulated(type_names: Sequence[str], binaries: Path) -> tuple[list[Subject], list[str]]:
    """Returns a resource of each type with as many properties as possible, and the types that have none."""
    by_type = tokens()
    with emulator(binaries, *EMULATOR_FLAGS, account=live_models.ACCOUNT) as aws:
        reads = {name: _read_new(aws, name, "maximal") or _read_new(aws, name, "minimal") for name in type_names}
    subjects = [
        Subject(name, by_type[name], name, read["Identifier"], json.loads(read["Properties"]))
        for name, read in reads.items()
        if read
    ]
    return subjects, [name for name, read in reads.items() if not read]


def _read_new(aws: Emulator, type_name: str, size: str) -> dict[str, str] | None:
    """Creates a resource in an empty account, so that its model does not depend on the other selected types."""
    place = {"account": live_models.ACCOUNT, "region": live_models.REGION, "type": type_name}
    aws.admin("POST", "reset")
    try:
        generated = aws.admin("POST", "generate", {"type": type_name, "size": size})
        if "CREATE" not in generated["handlers"]:
            return None
        # Generated ids depend on the desired state, whose dates come from the clock.
        desired = TIME.sub(lambda time: FIXED_TIME[: len(time[0])], json.dumps(generated["desiredState"]))
        created = aws.admin("POST", "resources", place | {"model": json.loads(desired)})
        read = aws.cloud_control("GetResource", {"TypeName": type_name, "Identifier": created["identifier"]})
    except urllib.error.HTTPError:
        return None
    return dict(read["ResourceDescription"])
