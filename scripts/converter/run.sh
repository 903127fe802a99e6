#!/usr/bin/env bash
# Runs a script of this directory, or one that uses its modules, with its tools,
# in a Python that has both Pulumi's library and ministack.
# usage: run.sh SCRIPT ARGUMENT...; make installs the first Python environment.
set -euo pipefail
cd "$(dirname "$0")/../.."
target=$(realpath "${CARGO_TARGET_DIR:-target}")
scripts/tools.sh gen-sdk bind-pcl
MINISTACK=required scripts/ministack.sh >/dev/null
# Without cached bytecode, every start would compile ministack or an SDK.
unset PYTHONDONTWRITEBYTECODE
PYTHONPATH=$(echo "$target"/ministack/lib/python3*/site-packages) PYTHONPYCACHEPREFIX=$target/pycache \
    exec "$target/replay/bin/python" "scripts/converter/$1" "${@:2}"
