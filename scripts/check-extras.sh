#!/usr/bin/env bash
# usage: check-extras.sh python|nodejs [TEST...]
# Builds a companion package, installs it beside the published SDK without a network, type-checks it with a program,
# and runs tests/extras. The SDKs are those of examples/python and examples/typescript.
# With TEST, such as Lifecycle or Guide, only those tests run, and mypy does not. Manual runs only if it is named,
# and also installs the npm packages of tests/extras/manual.
#
# The type checks are `mypy --strict` and `tsc --strict`. A program is deployed, updated and destroyed in the real
# engine on the emulator. It runs through the Automation API, not under a language host, and a stand-in replaces the Go
# provider. Guide deploys the programs of the Lambda tutorial, examples/typescript-function/README.md. It uses Pulumi's
# language hosts if they are on PATH, and otherwise the Automation API. docs/dev/manual.md describes Manual.
set -euo pipefail
cd "$(dirname "$0")/.."
root=$PWD
target=$(cd "${CARGO_TARGET_DIR:-target}" && pwd)
sdk_python=$target/published-sdk/bin/python
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Each run of a program imports the SDK.
unset PYTHONDONTWRITEBYTECODE

site_packages() { "$1" -c 'import sysconfig; print(sysconfig.get_path("purelib"))'; }

check_python() {
  local lint=$target/lint site
  INTERPRETER=$work/venv/bin/python
  PROGRAM=$root/tests/extras/program.py
  SDK_VERSION=$(sed -n 's/^pulumi-aws-native==//p' examples/python/requirements.txt)
  "$sdk_python" -m venv --without-pip "$work/venv"
  site=$(site_packages "$INTERPRETER")
  site_packages "$sdk_python" >"$site/published-sdk.pth"
  "$INTERPRETER" -m pip install --quiet --disable-pip-version-check --no-index "$work"/*.whl
  [ $# = 0 ] || return 0

  [ -x "$lint/bin/pip" ] || python3 -m venv "$lint"
  "$lint/bin/pip" install --quiet --disable-pip-version-check --no-compile --requirement scripts/lint.txt
  # mypy reports no errors in an installed package, so it gets a copy.
  mkdir "$work/types"
  cp -R "$site/aws_native_extras" "$PROGRAM" "$work/types"
  (cd "$work/types" && "$lint/bin/mypy" --config-file "$root/tests/extras/mypy.ini" --python-executable "$INTERPRETER" \
    --cache-dir "$target/check-extras/mypy" aws_native_extras program.py)
}

# usage: install_locked SOURCE FOLDER
# Installs the packages of SOURCE's lock file in FOLDER, unless it has them. An SDK's install script would download its provider.
install_locked() {
  local tool
  for tool in node npm; do
    command -v $tool >/dev/null || { echo "check-extras: $tool not found; install Node.js 26 or later" >&2; exit 1; }
  done
  if cmp -s "$1/package-lock.json" "$2/installed.json"; then return; fi
  mkdir -p "$work/npm" "$(dirname "$2")"
  cp "$1"/package{,-lock}.json "$work/npm"
  (cd "$work/npm" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >/dev/null)
  # Another run may have installed them meanwhile, and may be using them.
  if cmp -s "$1/package-lock.json" "$2/installed.json"; then return; fi
  rm -rf "$2"
  mv "$work/npm" "$2"
  cp "$1/package-lock.json" "$2/installed.json"
}

# The packages of the manual's TypeScript programs: links to the locked ones, beside this run's companion package.
install_manual_packages() {
  local locked=$target/check-extras/manual
  install_locked "$root/tests/extras/manual" "$locked"
  export NODE_MODULES=$work/node_modules
  mkdir -p "$NODE_MODULES/aws-native-extras"
  ln -s "$locked"/node_modules/{.bin,*} "$NODE_MODULES"
  tar -xzf "$work"/*.tgz -C "$NODE_MODULES/aws-native-extras" --strip-components 1
}

check_nodejs() {
  local project=$target/check-extras/nodejs example=$root/examples/typescript
  install_locked "$example" "$project"
  cd "$project"
  rm -rf node_modules/aws-native-extras package out
  npm install --offline --no-save --ignore-scripts --no-audit --no-fund --loglevel=error "$work"/*.tgz >/dev/null
  cp -R node_modules/aws-native-extras package
  mv package/index.d.ts package/index.ts
  mv package/index.js package/code.js
  cp "$root"/tests/extras/{program.ts,tsconfig.json} .
  node_modules/.bin/tsc
  INTERPRETER=node
  PROGRAM=$project/out/program.js
  SDK_VERSION=$(node --print 'require("@pulumi/aws-native/package.json").version')
}

case ${1:-} in
  python | nodejs) ;;
  *) echo "check-extras: unknown SDK '${1:-}'; expected python or nodejs" >&2; exit 2 ;;
esac
provider=$target/debug/pulumi-resource-aws-native
"$provider" schema >"$work/schema.json"
python3 -B scripts/build_extras.py "$work/schema.json" "$("$provider" --version | cut -d ' ' -f 2)" "$work" >/dev/null
if [ "$1" = python ]; then check_python "${@:2}"; else check_nodejs; fi
export INTERPRETER PROGRAM SDK_VERSION
run_tests() { BINARIES=$target/debug GOGC=400 "$sdk_python" -B "$root/tests/extras/$1" "${@:2}"; }
case ${2:-} in
  "") run_tests test_extras.py; run_tests test_guide.py ;;
  Guide*) run_tests test_guide.py "${@:2}" ;;
  Manual*) install_manual_packages; run_tests test_manual.py "${@:2}" ;;
  *) run_tests test_extras.py "${@:2}" ;;
esac
