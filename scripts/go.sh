#!/usr/bin/env bash
# Runs `go` with the settings that all of our Go tools share, so that each package is compiled once.
# The compiler writes no debug information and collects less garbage. Neither changes the code that it generates.
export CGO_ENABLED=0 GOFLAGS="-trimpath -gcflags=all=-dwarf=false ${GOFLAGS:-}" GOGC=400 GOMEMLIMIT=${GOMEMLIMIT:-2GiB}
exec go "$@"
