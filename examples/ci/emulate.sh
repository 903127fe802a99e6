#!/usr/bin/env bash
# Deploys the current project to an emulator, checks that a second run plans nothing, and cleans up.
# Run it without real credentials.
set -eu
work=$(mktemp -d)
cloudcontrol-emulator --port 0 --ready-file "$work/ready" &
emulator=$!
trap 'kill $emulator; rm -rf "$work" Pulumi.emulated.yaml' EXIT
until [ -s "$work/ready" ]; do kill -0 $emulator; sleep 0.1; done

AWS_ENDPOINT_URL=$(grep -om1 'http://[0-9.:]*' "$work/ready" | head -n 1)
export AWS_ENDPOINT_URL AWS_REGION=eu-west-1 AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test
export PULUMI_BACKEND_URL="file://$work" PULUMI_CONFIG_PASSPHRASE=test PULUMI_STACK=emulated

bash "$(dirname "$0")/install.sh"
pulumi stack init emulated --no-select
# If the program needs configuration, add `pulumi config set` lines here.
pulumi up --yes --skip-preview
curl -s "$AWS_ENDPOINT_URL/_emu/resources" # lists what the emulator has
pulumi preview --refresh --expect-no-changes
pulumi destroy --yes --skip-preview
