#!/usr/bin/env bash
# usage: check-refresh.sh TARGET_DIR
# Runs the manual's recipe for a refresh in a copy of the tracked files that is set back to older schemas, and deploys a
# new type whose credential must be encrypted. TARGET_DIR has the development builds, and keeps the copy's build.
set -euo pipefail
repository=$(cd "$(dirname "$0")/.." && pwd)
target=$(cd "$1" && pwd)
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill; rm -rf "$work"' EXIT
fail() { echo "check-refresh: $*" >&2; exit 1; }

OLDER=1.58.0
NEW_TYPE=AWS::EventsV2::EventSource
pinned=$(python3 -c 'import json, sys; print(json.load(sys.stdin)["version"])' <"$repository/cf-schemas/lock.json")

unset "${!AWS_@}" "${!PULUMI_@}" MAKEFLAGS MAKELEVEL
set -a
# shellcheck source=/dev/null
source "$repository/tests/pulumi.env"
set +a
export CHECKOUT=$target/check-refresh/checkout CARGO_TARGET_DIR=$target/check-refresh/target RUST_PROVIDER=$work/bin
export PATH=$repository/bin/tools:$PATH PULUMI_HOME=$work/home PULUMI_BACKEND_URL=file://$work PULUMI_CONFIG_PASSPHRASE=test
export GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.com
export GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.com
export AWS_REGION=eu-west-1

rm -rf "$CHECKOUT"
mkdir -p "$CHECKOUT" "$RUST_PROVIDER" "$work/project"
git -C "$repository" ls-files -z | tar -C "$repository" --null -T - -c | tar -C "$CHECKOUT" -xm
cd "$CHECKOUT"
rm -r cf-schemas/inventory cf-schemas/names.lock
set_back() { "$target/debug/pulumi-gen-aws-native" generate --schemas $OLDER 2>"$work/log"; }
set_back || { sed -n 's/^warning: overlay not applied: \([^:]*\):.*/\1/p' "$work/log" | xargs rm && set_back; } || fail "$(tail -1 "$work/log")"
sed -i "/^$NEW_TYPE/d; s/^\(# Schemas: cfn-lint\) .*/\1 $OLDER/" cf-schemas/semantics/credentials.tsv
git init --quiet && git add . && git commit --quiet --message "Pin older schemas"

# The newest schemas may be newer than the emulator's.
# shellcheck disable=SC2016
sed -n '/^## Refreshing the schemas/,/^## Which/p' docs/user/generator.md | sed -n '/```sh/,/```/{/```/!p}' |
  sed "s/SCHEMAS=latest/SCHEMAS=$pinned/; s|~/|$work/|; s|\$HOME|$work|" >"$work/recipe"

"$target/debug/cloudcontrol-emulator" >"$work/emulator" 2>/dev/null &
for _ in {1..300}; do
  AWS_ENDPOINT_URL=$(grep -m 1 -soE 'http://127\.0\.0\.1:[0-9]+' "$work/emulator") && break
  sleep 0.1
done
export AWS_ENDPOINT_URL=${AWS_ENDPOINT_URL:?the emulator did not start}

cd "$work/project"
cat >Pulumi.yaml <<<'name: shop
runtime: yaml'
cat >Main.yaml <<<'resources:
  orders: {type: "aws-native:sqs:Queue"}'
pulumi stack init prod
"$target/debug/pulumi-resource-aws-native" switch >/dev/null
pulumi up --yes --skip-preview

bash -ex "$work/recipe" | tee "$work/output"
grep -q "^Schemas $OLDER → $pinned, 1 resource" "$work/output" || fail "the recipe printed no report on the stack"
[ -z "$(git -C "$CHECKOUT" status --porcelain)" ] || fail "the recipe left changes that it did not commit"

# shellcheck disable=SC2016
cat >>Main.yaml <<<'  hook:
    type: aws-native:eventsv2:EventSource
    properties:
      eventBusArn: arn:aws:events:eu-west-1:123456789012:event-busv2/shop/abcdefghijklmnopqrstuvwxy
      configuration:
        webhookEventsConfiguration:
          roleArn: arn:aws:iam::123456789012:role/hook
          authConfiguration: {staticTokenAuthConfiguration: {tokenHttpHeader: X-Token}}
outputs:
  id: ${hook.id}'
pulumi up --yes --skip-preview
# The emulator invents no nested output. This one has nothing else that would show it to be a credential.
"$target/debug/cloudcontrol-emulator" drift set "$NEW_TYPE" "$(pulumi stack output id)" --url "$AWS_ENDPOINT_URL" \
  --set '/Details={"WebhookDetails": {"WebhookUrl": "https://example.com/orders"}}'
pulumi refresh --yes --skip-preview
pulumi stack export | python3 -c '
import json, sys
(outputs,) = (it["outputs"] for it in json.load(sys.stdin)["deployment"]["resources"] if it["urn"].endswith("::hook"))
sys.exit("ciphertext" not in outputs["details"]["webhookDetails"]["webhookUrl"])' || fail "the credential is stored in clear"
echo "check-refresh: passed"
