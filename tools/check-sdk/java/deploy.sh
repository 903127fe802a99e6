#!/usr/bin/env bash
# usage: deploy.sh CLASSES LIBRARIES
# Deploys Program.java on the emulator, given absolute paths of a compiled SDK and a folder of jars.
# PATH must have the Pulumi CLI, the Java language host, the provider and the emulator.
set -euo pipefail
source=$(cd "$(dirname "$0")" && pwd)
shared=$(grep -v '^#' "$source/../../../tests/pulumi.env")
work=$(mktemp -d)
cd "$work"
cloudcontrol-emulator --port 0 --profile test --ready-file ready.json >/dev/null &
emulator=$!
trap 'kill "$emulator" && wait "$emulator"; rm -rf "$work"' EXIT

ln -s "$1" sdk
ln -s "$2" lib
javac -cp 'sdk:lib/*' -d classes "$source/Program.java"
{ echo 'Class-Path: sdk/'; printf '  %s\n' lib/*.jar; } >manifest
jar --create --file program.jar --manifest manifest --main-class Program -C classes .
cat >Pulumi.yaml <<'YAML'
name: check
runtime: {name: java, options: {binary: program.jar}}
config:
  aws-native:region: {value: eu-west-1}
YAML

until [ -f ready.json ]; do
    kill -0 "$emulator"
    sleep 0.05
done
endpoint=$(sed 's/.*"url":"\([^"]*\)".*/\1/' ready.json)

# Pulumi's library waits by keeping one thread of the common pool busy. On two cores, Java 25 has no other.
threads=-Djava.util.concurrent.ForkJoinPool.common.parallelism=4

# An empty environment, so that none of the user's AWS or Pulumi settings applies.
cli() {
    # shellcheck disable=SC2086 # Each line of $shared is one argument.
    env -i PATH="$PATH" HOME="$work" PULUMI_HOME="$work/home" PULUMI_BACKEND_URL="file://$work" PULUMI_CONFIG_PASSPHRASE=test \
        $shared AWS_ENDPOINT_URL="$endpoint" JAVA_TOOL_OPTIONS="$threads" \
        pulumi --non-interactive "$@" >output 2>&1 || { cat output >&2; return 1; }
}
cli stack init test
cli up --yes --skip-preview
cli stack output arn
grep -qx 'arn:aws:sqs:eu-west-1:[0-9]*:jobs' output || { echo "expected the queue's ARN, found $(cat output)" >&2; exit 1; }
cli preview --expect-no-changes
cli destroy --yes --skip-preview
