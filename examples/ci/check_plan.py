"""usage: check_plan.py STACK

Fails if the stack's plan deletes or replaces a resource that may hold data.
Run it after preview.sh, which verifies and installs the binary of RUST_PROVIDER.
"""

import json
import os
import subprocess
import sys


def run(*command: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, capture_output=True, text=True, check=False)


def may_hold_data(urn: str) -> bool:
    token = urn.split("::")[2].split("$")[-1]
    about = run(os.environ["RUST_PROVIDER"] + "/pulumi-resource-aws-native", "explain", token)
    is_special = token.endswith((":ExtensionResource", ":CustomResourceEmulator", ":BucketObject"))
    return about.returncode != 0 or is_special or "This resource holds data" in about.stdout


preview = run("pulumi", "preview", "--json", "--show-replacement-steps", "--stack", sys.argv[1])
if preview.returncode != 0:
    sys.exit(preview.stdout + preview.stderr)

plan = json.loads(preview.stdout)
urns = {step["urn"] for step in plan["steps"] if "delete" in step["op"] or "replace" in step["op"]}
urns |= {note["urn"] for note in plan.get("diagnostics", []) if "AWS may reject the change" in note["message"]}
sys.exit("\n".join(f"error: data at risk in {urn}" for urn in sorted(urns) if may_hold_data(urn)) or 0)
