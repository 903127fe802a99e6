#!/usr/bin/env bash
# Builds the API reference into reference/, or tests a slim one in a temporary folder. The provider must be built.
# `types` only type-checks tools/reference, and needs no provider.
# Each build replaces reference/, which any static web server can host.
# usage: reference.sh build [SERVICES] | check | types
set -euo pipefail
cd "$(dirname "$0")/.."
command -v npm >/dev/null || { echo "reference: npm not found; install Node.js 26 or later" >&2; exit 1; }
tool=tools/reference
if ! cmp -s $tool/package-lock.json $tool/node_modules/installed.json; then
  [ ! -t 2 ] || echo "reference: installing Eleventy, Pagefind and the tools of their tests (once)" >&2
  (cd $tool && npm ci --include=dev --ignore-scripts --no-audit --no-fund --no-update-notifier --loglevel=error >/dev/null)
  cp $tool/package-lock.json $tool/node_modules/installed.json
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
provider=${CARGO_TARGET_DIR:-target}/debug/pulumi-resource-aws-native
pages() { "$provider" explain --pages="$1" >"$work/pages.jsonl"; }
version() { "$provider" --version | cut -d ' ' -f 2; }
case ${1:-} in
  build)
    [ ! -t 2 ] || echo "reference: reading the schema" >&2
    pages "${2:-}"
    node $tool/build.js "$(version)" "$work/pages.jsonl" "$work/site"
    rm -rf reference
    mv "$work/site" reference
    echo "Built reference/. To browse and search it, run: python3 -m http.server --bind 127.0.0.1 --directory reference" ;;
  check)
    CHROMIUM=${CHROMIUM:-$(command -v chromium)} || { echo "reference: install chromium, or set CHROMIUM to its path" >&2; exit 1; }
    export CHROMIUM
    pages s3,sqs,lambda,resourceexplorer2
    VERSION=$(version) PAGES=$work/pages.jsonl node --test-reporter=spec $tool/site.test.js ;;
  types) $tool/node_modules/.bin/tsc --project $tool ;;
  *) echo "usage: reference.sh build [SERVICES] | check | types" >&2; exit 2 ;;
esac
