#!/usr/bin/env bash
# Compares the public Rust API, hidden items included, with the listing in api/. See docs/dev/releasing.md.
# usage: check-api.sh check|accept|release
set -euo pipefail
cd "$(dirname "$0")/.."
cargo=${CARGO:-cargo}
target=${CARGO_TARGET_DIR:-target}
quiet=$(test -t 2 || echo --quiet)

# A file of a removed crate would hide the removal.
rm -rf "$target/doc"
RUSTDOC=$PWD/tools/public-api/rustdoc.sh \
  RUSTDOCFLAGS="-Zunstable-options --output-format=json --document-hidden-items --cap-lints=allow" \
  "$cargo" doc ${quiet:+"$quiet"} --workspace --lib --no-deps --features generated/typed
"$cargo" run ${quiet:+"$quiet"} --locked --manifest-path tools/public-api/Cargo.toml --target-dir "$target/public-api" -- \
  "${1:?check-api: give check, accept or release}" "$target/doc" api
