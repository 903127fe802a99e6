"""Places the resources that were recorded on AWS on the emulator as running stacks, and adopts them.

A recording's declared properties become its template, and reads return its recorded model. None may be written to or omitted.
"""

import argparse
import gzip
import json
import sys
import urllib.error
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import corpus
import sample_values
from compare import Facts
from physical_ids import physical_id
from sandbox import CommandFailed, Emulator, Sandbox, emulator
from takeover import Adoption, Violation, adopt, print_config

STACK_SIZE = 125
# The recordings' ARNs have this account.
PLACE = {"account": "111111111111", "region": sample_values.REGION}


@dataclass(frozen=True)
class Recording:
    name: str
    type_name: str
    declared: dict[str, Any]
    live: dict[str, Any]
    identifier: str
    physical_id: str


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binaries", type=Path, help="the directory of the plugins and the emulator")
    parser.add_argument("facts", type=Path)
    arguments = parser.parse_args()
    binaries = arguments.binaries.resolve()
    with emulator(binaries) as aws:
        recordings = load(arguments.facts, aws)
    stacks = list(enumerate(divide(recordings)))
    results = corpus.in_parallel("adopting", lambda stack: check(*stack, binaries), stacks)
    adoptions = [result for result in results if isinstance(result, Adoption)]
    for failure in [result for result in results if isinstance(result, str)]:
        print(failure)
    for section, title in (("Differences", "with a difference"), ("Omitted", "omitted")):
        entries = {name: lines for adoption in adoptions for name, lines in adoption.sections[section].items()}
        print(f"{len(entries)} {title}")
        for name, lines in entries.items():
            print(f"  {name.split()[0]}: {' '.join(line.split(': ')[0] for line in lines)}")
    print(f"Shown as updated: {dict(sum((adoption.updates for adoption in adoptions), Counter[str]()))}")
    print_config(adoptions)
    imported = sum(len(adoption.imported) for adoption in adoptions)
    return int(not corpus.all_pass("Adopted without a write", imported, len(recordings)))


def load(facts: Path, aws: Emulator) -> list[Recording]:
    recordings, metadata = [], Facts(facts)
    with gzip.open(facts / "reference/live-models.jsonl.gz") as file:
        for record in map(json.loads, file):
            type_name, declared, live = record["type"], record["declared"], record["live"]
            parts = []
            for pointer in aws.admin("GET", f"schemas/{type_name}")["schema"]["primaryIdentifier"]:
                value = live
                for key in pointer.split("/")[2:]:
                    value = value[key]
                parts.append(str(value))
            identifier = "|".join(parts)
            identity = physical_id(metadata, type_name, identifier, live, declared)
            recordings.append(Recording(record["id"], type_name, declared, live, identifier, identity))
    return recordings


def divide(recordings: list[Recording]) -> list[list[Recording]]:
    """Some resources were recorded more than once, and each recording needs an account of its own."""
    stacks: list[list[Recording]] = []
    for recording in recordings:
        key = (recording.type_name, recording.identifier)
        free = (
            it for it in stacks if len(it) < STACK_SIZE and all((one.type_name, one.identifier) != key for one in it)
        )
        if (stack := next(free, None)) is None:
            stacks.append(stack := [])
        stack.append(recording)
    return stacks


def check(number: int, recordings: list[Recording], binaries: Path) -> Adoption | str:
    with emulator(binaries, account=PLACE["account"]) as aws:
        place(recordings, aws)
        sandbox = Sandbox(binaries.parent / f"check-adoption/recordings-{number}", binaries, aws)
        try:
            return adopt(sandbox, aws, "recorded", {})
        except (CommandFailed, Violation) as failure:
            return f"{sandbox.work}: {failure}"


def place(recordings: list[Recording], aws: Emulator) -> None:
    """Stores each model unchanged, through a snapshot with the format of a created resource."""
    aws.admin("POST", "resources", PLACE | {"type": "AWS::Logs::LogGroup"})
    snapshot = aws.admin("GET", "snapshot")
    [example] = snapshot["resources"]
    snapshot["resources"] = []
    for recording in recordings:
        resource = example["resource"] | {"identifier": recording.identifier, "model": json.dumps(recording.live)}
        location = {
            key: recording.type_name if it == "AWS::Logs::LogGroup" else it for key, it in example["place"].items()
        }
        entry = {"place": location, "resource": resource}
        try:
            aws.admin("PUT", "snapshot", snapshot | {"resources": [entry]})
        except urllib.error.HTTPError:
            # A global type has no region.
            location["region"] = ""
        snapshot["resources"].append(entry)
    aws.admin("PUT", "snapshot", snapshot)
    named = {"".join(filter(str.isalnum, it.name)) + str(index): it for index, it in enumerate(recordings)}
    template = {"Resources": {name: {"Type": it.type_name, "Properties": it.declared} for name, it in named.items()}}
    resources = {name: {"type": it.type_name, "physicalId": it.physical_id} for name, it in named.items()}
    query = "&".join(f"{key}={value}" for key, value in PLACE.items())
    aws.admin(
        "PUT", f"stacks?{query}", {"recorded": {"template": json.dumps(template, indent=1), "resources": resources}}
    )


if __name__ == "__main__":
    sys.exit(main())
