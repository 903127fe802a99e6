#!/usr/bin/env bash
# Lints every script and C file that scripts/lint-exempt.txt does not list, then the workflows and the Go tools.
set -euo pipefail
cd "$(dirname "$0")/.."
command -v shellcheck >/dev/null || { echo "lint: shellcheck not found; install it with your package manager" >&2; exit 1; }

files() { git ls-files --cached --others --exclude-standard -- "$@" | grep -vxFf scripts/lint-exempt.txt; }

venv=${CARGO_TARGET_DIR:-target}/lint
[ -x "$venv/bin/pip" ] || python3 -m venv "$venv"
"$venv/bin/pip" install --quiet --disable-pip-version-check --no-compile --requirement scripts/lint.txt

files '*.sh' .ci/run .ci/turns | xargs shellcheck
files '*.c' | xargs cc -fsyntax-only -Wall -Wextra -Werror
files '*.py' | xargs "$venv/bin/ruff" check --no-cache
# `make check-extras` type-checks tools/extras, which needs the published SDK and the generated modules.
files '*.py' ':!tests/' ':!tools/extras/' | xargs "$venv/bin/mypy" --strict --config-file scripts/mypy.ini --cache-dir "$venv/cache"

scripts/go.sh run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12 .github/workflows/*.yml examples/typescript-function/deploy.yml
for tool in check-clients gen-java gen-sdk pulumi-cli; do scripts/go.sh -C "tools/$tool" vet ./...; done
