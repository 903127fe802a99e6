#!/usr/bin/env bash
# Runs the desired states of public templates and handler tests, and fails if fewer hold than the floor.
# usage: desired-states.sh PYTHON PROVIDER FACTS
set -euo pipefail
python=$1 provider=$2 facts=$3
floor=1680

# The tool fails unless every case holds, so its last line decides. After a crash that line is not a score.
report=$("$python" -B "$facts/tools/desired-states.py" "$provider" "$facts/reference/desired-states.jsonl.gz" -v) || true
score=$(sed -n '$s/^\([0-9]*\) of [0-9]* cases hold$/\1/p' <<<"$report")
if [ "${score:-0}" -lt "$floor" ]; then
    echo "$report"
    echo "desired-states: expected at least $floor cases to hold" >&2
    exit 1
fi
grep -E '^([a-z]+ +)?[0-9]+ of [0-9]+' <<<"$report"
