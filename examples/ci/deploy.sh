#!/usr/bin/env bash
# usage: deploy.sh STACK
# Deploys a stack of the current project with the pinned provider.
set -eu
bash "$(dirname "$0")/install.sh"
provider="$RUST_PROVIDER/pulumi-resource-aws-native"

# This stops the job on a mistake such as a malformed role, which `pulumi up` would ignore.
"$provider" doctor --stack "$1"
# A `version` in the `plugins` block would leave the SDK's other versions to the Go provider.
"$provider" doctor --stack "$1" | grep '^plugin .* any version: this provider'
# `pulumi up` would refuse the delete of a removed store only after it has made its other changes.
"$provider" check-plan --stack "$1"
pulumi up --yes --stack "$1"
# This comes last, because it fails until `pulumi up` has stored the lock.
"$provider" doctor --stack "$1" --strict
