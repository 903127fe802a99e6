# shellcheck shell=bash
# Functions for the commands of the manual; see docs/dev/manual.md.

# The manual's alias, which keeps the binary off PATH.
pulumi-resource-aws-native() { "$RUST_PROVIDER/pulumi-resource-aws-native" "$@"; }

# Confirms each plan, as the reader does. The CLI rejects that in a command that only previews.
pulumi() {
  case " $* " in
    *" --preview-only "*) command pulumi "$@" ;;
    *) PULUMI_SKIP_CONFIRMATIONS=true command pulumi "$@" ;;
  esac
}

emulator() { cloudcontrol-emulator "$@"; }

deploy() { pulumi up --skip-preview "$@"; }

copy_ci_scripts() { cp -R "$(dirname "${BASH_SOURCE[0]}")/../../examples/ci" .; }

# Unlike `!`, this ends a script under `set -e`.
fails() { if "$@"; then echo "succeeded: $*" && return 1; fi; }

# Runs a command that must be refused, and then each consent that it has printed.
accept_loss() {
  local output
  output=$(fails "$@" 2>&1) || { echo "$output" && return 1; }
  echo "$output"
  output=$(grep -o 'pulumi config set .*allowDataLossOnce.*' <<<"$output") && eval "$output"
}

# Succeeds if a resource of the type in $1 matches the pattern in $2, as compact JSON.
exists() { curl -fsS --noproxy '*' "$CLOUDCONTROL_EMULATOR_URL/_emu/resources?type=$1" | tr -d ' \n' | grep -E -- "$2"; }

# Prints the identifier of each resource in the emulator.
emulator_ids() {
  curl -fsS --noproxy '*' "$CLOUDCONTROL_EMULATOR_URL/_emu/resources" |
    python -c 'import json, sys; print(*(it["identifier"] for it in json.load(sys.stdin)), sep="\n")'
}

# usage: change_queue NAME /PROPERTY=JSON
change_queue() { emulator drift set AWS::SQS::Queue "https://sqs.eu-west-1.amazonaws.com/123456789012/$1" --set "${@:2}"; }

# Adds a rule by hand to the security group with the id in $1.
open_ssh() {
  emulator drift set AWS::EC2::SecurityGroup "$1" \
    --set '/SecurityGroupIngress/-={"IpProtocol":"tcp","FromPort":22,"ToPort":22,"CidrIp":"0.0.0.0/0"}'
}

# usage: as_refreshed_by_go TYPE LIST
# Copies a list from the outputs into the inputs, and drops the keys that only this provider stores.
as_refreshed_by_go() {
  pulumi stack export --show-secrets | python -c '
import json, sys
state, (token, name) = json.load(sys.stdin), sys.argv[1:]
for resource in state["deployment"]["resources"]:
    if resource["type"] == token:
        inputs, outputs = resource["inputs"], resource["outputs"]
        inputs[name] = outputs[name]
        resource["outputs"] = {key: value for key, value in outputs.items() if not key.startswith("__")}
        resource["outputs"]["__inputs"] = outputs["__inputs"] | {"plaintext": json.dumps(inputs)}
json.dump(state, sys.stdout)' "$@" >refreshed.json
  pulumi stack import --file refreshed.json
}
