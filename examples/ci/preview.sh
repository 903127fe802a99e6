#!/usr/bin/env bash
# usage: preview.sh STACK
# Previews a stack of the current project with the pinned provider, and fails if the plan lacks a consent.
set -eu
bash "$(dirname "$0")/install.sh"
provider="$RUST_PROVIDER/pulumi-resource-aws-native"

# Without `--strict`, because the lock is still pending in the pull request that switches the project.
"$provider" doctor --stack "$1"
# A `version` in the `plugins` block would leave the SDK's other versions to the Go provider.
"$provider" doctor --stack "$1" | grep '^plugin .* any version: this provider'
# This comes first, because a preview stops at the first consent that a replacement lacks.
"$provider" check-plan --stack "$1"
PULUMI_AWS_NATIVE_JOURNAL=off pulumi preview --diff --stack "$1"
