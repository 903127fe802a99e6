#!/usr/bin/env bash
# Installs the release plugin into the Pulumi home, under every version in the changelog, for the programs that request one.
set -euo pipefail
cd "$(dirname "$0")/.."
sed -n 's/^## \([0-9][^ ]*\).*/--as=\1/p' CHANGELOG.md | xargs bin/pulumi-resource-aws-native install
