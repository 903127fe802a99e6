"""Runs the checks against models recorded from AWS, and fails if fewer recordings pass than the floor.

usage: live_models.py PROVIDER FACTS

The tool expects a patch to change nothing but the edit. A patch also removes the values that AWS returns and then rejects, so
provider/compat/live-models.tsv lists those for each recording. Any other extra path fails, and so does an unused entry.
"""

import json
import subprocess
import sys
import tempfile
from pathlib import Path

EXPECTED = Path(__file__).resolve().parent.parent / "provider/compat/live-models.tsv"
FLOOR_PERCENT = 99.5
EXTRA_PATHS = "touches more: "


def main(provider: str, facts: Path) -> int:
    with tempfile.TemporaryDirectory() as directory:
        output = Path(directory) / "results.json"
        tool, corpus = facts / "tools/live-models.py", facts / "reference/live-models.jsonl.gz"
        subprocess.run([sys.executable, "-B", tool, provider, corpus, "--at-least", "0", "--json", output], check=True)
        results: dict[str, dict[str, str]] = json.loads(output.read_text())["results"]
    listed = [line.split("\t") for line in EXPECTED.read_text().splitlines() if not line.startswith("#")]
    unused = []
    for record, paths, _reason in listed:
        verdict = results.get(record, {}).get("patch", "")
        if verdict.startswith(EXTRA_PATHS) and json.loads(verdict.removeprefix(EXTRA_PATHS))["paths"] == paths.split():
            results[record]["patch"] = ""
        else:
            unused.append(record)
    # As in the tool's own score, `adopt` does not count.
    faults = [(record, check, why) for record, checks in results.items() for check, why in checks.items() if why and check != "adopt"]
    for record, check, why in faults:
        print(record, check, why[:300], sep="\t")
    for record in unused:
        print(f"{EXPECTED.name}: the entry for {record} does not match", file=sys.stderr)
    passed = len(results) - len({record for record, _, _ in faults})
    print(f"{passed} of {len(results)} pass with the {len(listed)} listed removals")
    return int(bool(unused) or 100 * passed < FLOOR_PERCENT * len(results))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    sys.exit(main(sys.argv[1], Path(sys.argv[2])))
