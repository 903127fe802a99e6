#!/usr/bin/env bash
# A Cargo runner that adds each test's wall time to its line, and prints the CPU time of the executable.
# The variable lets the test harness accept its unstable option. Cargo does not see it, so nothing is compiled again.
TIMEFORMAT="${1##*/} took %0U s of user and %0S s of system CPU time"
time RUSTC_BOOTSTRAP=1 "$@" -Zunstable-options --report-time
