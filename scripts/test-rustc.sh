#!/usr/bin/env bash
# A RUSTC_WRAPPER that compiles tests and examples without optimization. They link to the optimized libraries, and
# optimizing them takes far longer than it saves. Cargo's profiles cannot tell a package's tests from its library.
for argument; do
  if [[ $argument == --test || $argument == */examples/*.rs ]]; then
    set -- "$@" -C opt-level=0 -C debug-assertions=off
    break
  fi
done
exec ${OUTER_RUSTC_WRAPPER:+"$OUTER_RUSTC_WRAPPER"} "$@"
