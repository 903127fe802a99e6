#!/usr/bin/env python3
"""Cross-validates the realistic profile against recordings of real AWS (see emulator-facts.py for their format).

Each of five folds is replayed against facts derived from the other four. Prints, for top-level properties: the share of
AWS's that the emulator returns, the share of the emulator's that AWS returned, and the share of inputs filled in by both
whose values are equal (generated names and ids never are).
"""

import argparse
import gzip
import http.client
import json
import subprocess
import sys
import tempfile
import zlib
from collections import Counter
from pathlib import Path
from typing import Any

FOLDS = 5
FLAGS = ["--json", "--time-scale=0", "--throttle=off", "--coerce=cfn", "--default-account=111111111111"]
Rows = list[dict[str, Any]]


def compare(connection: http.client.HTTPConnection, row: dict[str, Any]) -> Counter[str]:
    """Creates one recorded resource in an empty emulator and compares the model with AWS's."""

    def request(method: str, path: str, operation: str = "", **body: str) -> Any:
        headers = {"X-Amz-Target": f"CloudApiService.{operation}"} if operation else {}
        connection.request(method, path, json.dumps(body).encode(), headers)
        response = json.load(connection.getresponse())
        return response.get("ProgressEvent", response)

    live, type_name = row["live"], row["type"]
    request("POST", "/_emu/reset")
    event = request("POST", "/", "CreateResource", TypeName=type_name, DesiredState=json.dumps(row["declared"]))
    while event.get("OperationStatus") in ("PENDING", "IN_PROGRESS"):
        event = request("POST", "/", "GetResourceRequestStatus", RequestToken=event["RequestToken"])
    if event.get("OperationStatus") != "SUCCESS":
        return Counter(aws=len(live), rejected=1)
    found = request("POST", "/", "GetResource", TypeName=type_name, Identifier=event["Identifier"])
    model = json.loads(found["ResourceDescription"]["Properties"])
    read_only = request("GET", f"/_emu/schemas/{type_name}")["schema"].get("readOnlyProperties", [])
    both = live.keys() & model.keys()
    filled = [key for key in both - row["declared"].keys() if f"/properties/{key}" not in read_only]
    equal = sum(live[key] == model[key] for key in filled)
    return Counter(aws=len(live), emulator=len(model), both=len(both), filled=len(filled), equal=equal)


def replay(emulator: Path, profile: str, rows: Rows) -> Counter[str]:
    with subprocess.Popen([emulator, "--profile", profile, *FLAGS], stdout=subprocess.PIPE, env={}) as process:
        try:
            ready = (process.stdout and process.stdout.readline()) or sys.exit(f"{emulator} did not start")
            connection = http.client.HTTPConnection(json.loads(ready)["url"].removeprefix("http://"), timeout=60)
            return sum((compare(connection, row) for row in rows), Counter())
        finally:
            process.kill()


def cross_validate(emulator: Path, rows: Rows, split_by: str) -> Counter[str]:
    counts: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as folder:
        training, facts, profile = (Path(folder, name) for name in ("training.gz", "facts.tsv", "profile.yaml"))
        profile.write_text("extends: realistic\nmodel-facts: facts.tsv\n")
        for fold in range(FOLDS):
            held_out = {row["id"]: row for row in rows if zlib.crc32(row[split_by].encode()) % FOLDS == fold}
            with gzip.open(training, "wt") as file:
                file.writelines(json.dumps(row) + "\n" for row in rows if row["id"] not in held_out)
            derive = Path(__file__).with_name("emulator-facts.py")
            subprocess.run([sys.executable, derive, training, "--output", facts], check=True, stdout=subprocess.DEVNULL)
            counts += replay(emulator, str(profile), list(held_out.values()))
    return counts


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("emulator", type=Path)
    parser.add_argument("recordings", type=Path)
    arguments = parser.parse_args()
    with gzip.open(arguments.recordings) as lines:
        rows = [json.loads(line) for line in lines]
    for label, counts in [
        ("without facts", replay(arguments.emulator, "test", rows)),
        ("embedded facts", replay(arguments.emulator, "realistic", rows)),
        ("recordings held out", cross_validate(arguments.emulator, rows, "id")),
        ("types held out", cross_validate(arguments.emulator, rows, "type")),
    ]:
        shares = [("recall", "both", "aws"), ("precision", "both", "emulator"), ("equal values", "equal", "filled")]
        figures = [f"{name} {counts[part] / max(counts[whole], 1):.1%}" for name, part, whole in shares]
        print(f"{label:20}", *figures, f"rejected {counts['rejected']}", sep="  ")


if __name__ == "__main__":
    main()
