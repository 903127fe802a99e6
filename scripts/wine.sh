#!/usr/bin/env bash
# usage: wine.sh isolate COMMAND... | run PROGRAM.exe [ARGUMENT...]
# `isolate` runs a command in a network namespace that has only loopback, with a new Wine prefix.
# `run` starts a Windows program, and fails anywhere else: Wine and its services must not reach a network.
set -euo pipefail
fail() { echo "wine.sh: $*" >&2; exit 1; }

require_isolation() {
  [ "$(sed -n 's/^ *\([^ ]*\):.*/\1/p' /proc/self/net/dev)" = lo ] &&
    [ "$(readlink /proc/self/ns/net)" != "${OUTER_NETWORK:-}" ] && [ -n "${OUTER_NETWORK:-}" ] && return
  fail "Wine may start only in a new network namespace that has nothing but loopback; use \`wine.sh isolate COMMAND\`"
}

# Wine's server opens the sockets of all programs in its prefix, so a prefix is never shared with another namespace.
start_wine() {
  work=$(mktemp -d)
  export WINEPREFIX=$work/prefix TMPDIR=$work WINEDEBUG=-all
  # Turns off the downloads of Mono and Gecko, and the entries in the user's desktop menu.
  export WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe='
  unset DISPLAY WAYLAND_DISPLAY
  mkdir "$WINEPREFIX"
  trap 'wineserver --kill || true; wineserver --wait; rm -rf "$work"' EXIT
  # On exit, the server lists the sockets of killed programs.
  wineserver --persistent 2>"$work/log" || fail "failed to start Wine: $(<"$work/log")"
  # Wine's services inherit the output of the first program, and would keep a pipe open.
  wine winecfg -v win10 >"$work/boot.log" 2>&1 || fail "failed to create a Wine prefix: $(<"$work/boot.log")"
  local library=$WINEPREFIX/drive_c/windows/system32/bcryptprimitives.dll
  [ -e "$library" ] || x86_64-w64-mingw32-gcc -shared -o "$library" "$(dirname "$0")/wine-prng.c"
}

case ${1:-} in
  isolate)
    unshare --map-root-user --net true ||
      fail "failed to create a network namespace; run as root, or allow unprivileged user namespaces"
    OUTER_NETWORK=$(readlink /proc/self/ns/net) exec unshare --map-root-user --net "$0" isolated "${@:2}" ;;
  isolated)
    require_isolation
    ip link set lo up
    start_wine
    "${@:2}" ;;
  run)
    require_isolation
    exec wine "${@:2}" ;;
  *) fail "expected \`isolate COMMAND...\` or \`run PROGRAM.exe [ARGUMENT...]\`" ;;
esac
