#!/usr/bin/env bash
# Lints every script and C file that scripts/lint-exempt.txt does not list, then the workflows and the Go tools.
set -euo pipefail
cd "$(dirname "$0")/.."
for tool in shellcheck go; do
  command -v $tool >/dev/null || { echo "lint: $tool not found; install it with your package manager" >&2; exit 1; }
done

files() { git ls-files --cached --others --exclude-standard -- "$@" | grep -vxFf scripts/lint-exempt.txt; }

venv=${CARGO_TARGET_DIR:-target}/lint
[ -x "$venv/bin/pip" ] || python3 -m venv "$venv"
"$venv/bin/pip" install --quiet --disable-pip-version-check --no-compile --requirement scripts/lint.txt

# Every linter runs, so that one run shows all findings.
failed=0
set +e
trap 'failed=1' ERR

files '*.sh' .ci/run .ci/turns | xargs shellcheck
files '*.c' | xargs cc -std=gnu23 -fsyntax-only -Wall -Wextra -Werror
files '*.py' | xargs "$venv/bin/ruff" check --no-cache
files '*.py' | xargs "$venv/bin/ruff" format --no-cache --check ||
  { echo "lint: run \`$venv/bin/ruff format\` on the files above" >&2; failed=1; }

mypy() { xargs "$venv/bin/mypy" --strict --config-file scripts/mypy.ini --cache-dir "$venv/cache"; }
files '*.py' ':!tests/' ':!tools/extras/' | mypy
# Separately, because an example imports names that only the built package exports.
files 'tools/extras/*.py' | mypy
scripts/reference.sh types

unformatted=$(files '*.go' | xargs "$(go env GOROOT)/bin/gofmt" -l)
[ -z "$unformatted" ] || { echo "lint: run \`gofmt -w ${unformatted//$'\n'/ }\`" >&2; failed=1; }
scripts/go.sh run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12 .github/workflows/*.yml examples/ci/*.yml
# gen-java needs a second version of Pulumi, so the turn `java` of .ci/run, which compiles that anyway, vets it.
for tool in check-clients gen-sdk pulumi-cli; do scripts/go.sh -C "tools/$tool" vet ./...; done
exit "$failed"
