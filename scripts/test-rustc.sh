#!/usr/bin/env bash
# A RUSTC_WRAPPER that adjusts the optimization of the profile `dev` where Cargo's profiles cannot.

# Tests, examples and build scripts link to the optimized libraries, and optimizing them takes far longer than it saves.
for argument; do
  if [[ $argument == --test || $argument == build_script_build || $argument == */examples/*.rs ]]; then
    set -- "$@" -C opt-level=0 -C debug-assertions=off
    break
  fi
done

# A second optimization, across a crate's codegen units, also takes longer than it saves. With `lto = "off"` in the
# profile, Cargo would compile the dependencies again for each selection of programs.
set -- "$@" -C lto=off

# The user's own wrapper, such as sccache, runs next, unless it is this script.
if [[ ${OUTER_RUSTC_WRAPPER:-} -ef $0 ]]; then unset OUTER_RUSTC_WRAPPER; fi
exec ${OUTER_RUSTC_WRAPPER:+"$OUTER_RUSTC_WRAPPER"} "$@"
