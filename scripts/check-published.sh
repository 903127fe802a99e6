#!/usr/bin/env bash
# Compares the inputs of every resource with the published Python SDK; see docs/dev/sdk-compatibility.md.
set -euo pipefail
cd "$(dirname "$0")/.."
target=${CARGO_TARGET_DIR:-target}
folder=$target/check-published

python3 -m pip download --quiet --disable-pip-version-check --no-deps --only-binary=:all: --require-hashes \
  --dest "$folder" --requirement scripts/check-published.txt
"$target/debug/pulumi-gen-aws-native" export schema -o "$folder/schema.json"
python3 scripts/check_published.py "$folder"/pulumi_aws_native-*.whl "$folder/schema.json" codegen/compat/unpublished.tsv
