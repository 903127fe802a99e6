#!/usr/bin/env bash
# Lets a stable rustdoc take unstable options. Setting the variable for all of Cargo would rebuild the dependencies that watch it.
RUSTC_BOOTSTRAP=1 exec rustdoc "$@"
