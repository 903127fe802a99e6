#!/usr/bin/env python3
"""Checks crates/converter/data/defaults.tsv against recordings of real AWS, without the emulator or its data.

RECORDINGS has the format that scripts/emulator-facts.py describes. The cases of a row are the recordings that omit its
property and to which no earlier row applies. A row fails unless at least half of its cases have its value.
"""

import argparse
import gzip
import json
import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

TABLE = Path(__file__).resolve().parents[2] / "crates/converter/data/defaults.tsv"


class Row(NamedTuple):
    type: str
    path: str
    kind: str
    value: str = ""
    condition: str = ""

    def applies(self, declared: dict[str, Any]) -> bool:
        if not self.condition:
            return True
        condition = json.loads(self.condition)
        return bool(declared.get(condition["path"].removeprefix("/properties/")) == condition["is"])

    def outcomes(self, recording: dict[str, Any]) -> Iterator[bool]:
        """For each place where AWS could have filled in the row's value, whether it did."""
        steps = self.path.split("/")[1:]
        if any(re.split(r"\W", path)[0] == steps[0] for path in recording["drift"]):
            return
        declared = list(values_at(recording["declared"], steps))
        live = list(values_at(recording["live"], steps))
        value = json.loads(self.value)
        if self.kind == "entries":
            if declared:
                yield from (any(entry in entries for entry in value) for entries in live)
            return
        for written in declared:
            if written in live:
                live.remove(written)
        if len(declared) < len(list(values_at(recording["declared"], steps[:-1]))):
            yield from (is_part(value, found) for found in live)


def is_part(value: Any, found: Any) -> bool:
    """The table omits the parts of a value that belong to one account or resource, such as tags and host names."""
    if isinstance(value, dict) and isinstance(found, dict):
        return all(key in found and is_part(child, found[key]) for key, child in value.items())
    if isinstance(value, list) and isinstance(found, list):
        return all(any(is_part(item, other) for other in found) for item in value)
    return bool(value == found)


def values_at(value: Any, steps: list[str]) -> Iterator[Any]:
    if not steps:
        yield value
    elif steps[0] == "*" and isinstance(value, list):
        for item in value:
            yield from values_at(item, steps[1:])
    elif isinstance(value, dict) and steps[0] in value:
        yield from values_at(value[steps[0]], steps[1:])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("recordings", type=Path, metavar="RECORDINGS")
    arguments = parser.parse_args()
    by_type = defaultdict(list)
    try:
        with gzip.open(arguments.recordings) as lines:
            for recording in map(json.loads, lines):
                by_type[recording["type"]].append(recording)
    except (OSError, ValueError) as error:
        parser.error(f"cannot read {arguments.recordings} as gzipped JSON Lines: {error}")

    remaining: dict[tuple[str, str, bool], list[dict[str, Any]]] = {}
    checked = failed = 0
    for row in (Row(*line.split("\t")) for line in TABLE.read_text().splitlines() if not line.startswith("#")):
        key = row.type, row.path, row.kind == "entries"
        recordings = remaining.get(key, by_type[row.type])
        remaining[key] = [it for it in recordings if not row.applies(it["declared"])]
        # These rows remove no value from a program.
        if row.kind == "absent" or re.search(r"\{\w", row.value):
            continue
        outcomes = [outcome for it in recordings if row.applies(it["declared"]) for outcome in row.outcomes(it)]
        checked += 1
        if not outcomes or sum(outcomes) * 2 < len(outcomes):
            failed += 1
            print(f"{sum(outcomes)} of {len(outcomes)} cases confirm: {row.type} {row.path} {row.condition}")
    print(f"{checked} defaults checked, {failed} not confirmed")
    sys.exit(failed > 0)


if __name__ == "__main__":
    main()
