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

# The schema from which `pulumi import` prints code, as the CLI gets it from the installed plugin.
home=$(mktemp -d)
trap 'rm -rf "$home"' EXIT
set -a
# shellcheck source=/dev/null
source tests/pulumi.env
set +a
export PULUMI_HOME=$home PULUMI_IGNORE_AMBIENT_PLUGINS=true
"${PROVIDER:-$target/debug/pulumi-resource-aws-native}" install --as 1.84.0 >/dev/null
bin/tools/pulumi package get-schema aws-native@1.84.0 >"$home/served.json"
python3 scripts/check_printed.py "$folder"/pulumi_aws_native-*.whl "$folder/schema.json" "$home/served.json" \
  provider/compat/missing-from-published-sdk.tsv
