#!/usr/bin/env bash
# A RUSTC_WRAPPER that compiles tests, examples and build scripts without optimization. They link to the optimized
# libraries, and optimizing them takes far longer than it saves. Cargo's profiles cannot tell them from a package's library.
for argument; do
  if [[ $argument == --test || $argument == build_script_build || $argument == */examples/*.rs ]]; then
    set -- "$@" -C opt-level=0 -C debug-assertions=off
    break
  fi
done
exec ${OUTER_RUSTC_WRAPPER:+"$OUTER_RUSTC_WRAPPER"} "$@"
