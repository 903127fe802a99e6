#!/usr/bin/env bash
# usage: [PULUMI=FILE] [PEER=DIR] [BINARIES=DIR] check-sst.sh [TEST...]
# Installs the pinned SST from npm, and runs tests/sst with it against the emulator.
# SST listens on all interfaces and downloads what it lacks, so it runs only in a network namespace that has just loopback.
set -euo pipefail
cd "$(dirname "$0")/.."
fail() { echo "check-sst: $*" >&2; exit 1; }

for tool in node npm unshare; do
  command -v $tool >/dev/null || fail "$tool not found; this check needs Linux, util-linux and Node.js 26 or later"
done
# The PID namespace ends every process that a test leaves behind.
isolated=(unshare --map-root-user --net --pid --mount-proc --kill-child)
"${isolated[@]}" true || fail "cannot create namespaces; allow unprivileged user namespaces"

target=$(realpath "${CARGO_TARGET_DIR:-target}")
BINARIES=$(realpath -e "${BINARIES:-$target/debug}")
PULUMI=$(realpath -e "${PULUMI:-bin/tools/pulumi}")
PACKAGES=$target/check-sst
if ! cmp -s tests/sst/package-lock.json "$PACKAGES/installed.json"; then
  mkdir -p "$PACKAGES"
  rm -f "$PACKAGES/installed.json"
  cp tests/sst/package{,-lock}.json "$PACKAGES"
  # An SDK's install script would download its provider.
  (cd "$PACKAGES" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >/dev/null)
  cp tests/sst/package-lock.json "$PACKAGES/installed.json"
fi

export BINARIES PULUMI PACKAGES PYTHONPATH=$PWD/scripts
exec "${isolated[@]}" "$target/replay/bin/python" -B tests/sst/test_sst.py --verbose "$@"
