#!/usr/bin/env bash
# usage: check-platforms.sh TARGET[,TARGET...] PROGRAM...
# Checks the shipped programs for other systems, on Linux for amd64, and installs the tools for that.
# `make check-platforms` first builds the native programs that the lifecycles use.
#
# It installs Rust's targets with rustup, and Debian's packages as root or through `sudo` without a password; otherwise
# it names what is missing. Wine starts only in a network namespace with nothing but loopback, which needs root or user
# namespaces.
set -euo pipefail
cd "$(dirname "$0")/.."
fail() { echo "check-platforms: $*" >&2; exit 1; }

declare -A TRIPLES=([windows]=x86_64-pc-windows-gnu [arm64]=aarch64-unknown-linux-gnu [macos]=aarch64-apple-darwin)
out=${CARGO_TARGET_DIR:-target}
programs=("${@:2}")
export PATH=$PWD/bin/tools:$PATH

# Prints the name of a target, which may also be given as Rust's triple.
target_name() {
  local name
  for name in "${!TRIPLES[@]}"; do
    if [ "$1" = "$name" ] || [ "$1" = "${TRIPLES[$name]}" ]; then echo "$name"; return; fi
  done
  fail "unknown TARGET '$1'; expected a list of: ${!TRIPLES[*]}"
}

install_packages() {
  local apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq)
  [ "$EUID" = 0 ] || apt=(sudo --non-interactive "${apt[@]}")
  echo "check-platforms: installing $*"
  "${apt[@]}" update && "${apt[@]}" install --yes --no-install-recommends "$@" >/dev/null && return
  fail "failed to install these Debian packages; install them, or your system's equivalents, as root: $*"
}

install_standard_library() {
  [ -d "$(rustc --print target-libdir --target "$1")" ] || rustup target add "$1" ||
    fail "Rust's standard library for $1 is missing; install it with \`rustup target add $1\`"
}

has_commands() { hash "$@" 2>/dev/null; }

# usage: cross SUBCOMMAND ARGUMENT...
cross() {
  "${CARGO:-cargo}" "$1" --quiet --config scripts/static.toml --config scripts/platforms.toml \
    --workspace --exclude tests --exclude demo --target "$triple" "${@:2}"
}

check_windows() {
  has_commands x86_64-w64-mingw32-gcc wine wineserver ip || install_packages gcc-mingw-w64-x86-64-win32 wine wine64 iproute2
  cross build "${programs[@]/#/--bin=}"
  scripts/wine.sh isolate python3 -B scripts/check_lifecycle.py "$out/$triple/debug" --native "$out/debug" --runner "$PWD/scripts/wine.sh" run
}

check_arm64() {
  { has_commands aarch64-linux-gnu-gcc qemu-aarch64 && [ -f "$(aarch64-linux-gnu-gcc -print-file-name=libc.a)" ]; } ||
    install_packages gcc-aarch64-linux-gnu libc6-dev-arm64-cross qemu-user
  cross build --bin pulumi-resource-aws-native
  # QEMU gets no directory of shared libraries, so only a static binary starts.
  python3 -B scripts/check_lifecycle.py "$out/$triple/debug" --native "$out/debug" --runner qemu-aarch64
}

check_macos() {
  cross clippy "${programs[@]/#/--bin=}" -- -D warnings
}

[ "$(uname -sm)" = "Linux x86_64" ] || fail "this needs Linux on amd64; on another system, run scripts/check_lifecycle.py on a native build"
[ -z "${RUSTFLAGS+set}${CARGO_ENCODED_RUSTFLAGS+set}" ] ||
  fail "unset RUSTFLAGS and CARGO_ENCODED_RUSTFLAGS, which replace the flags of scripts/static.toml"
IFS=', ' read -ra requested <<<"${1:-}"
names=()
for target in "${requested[@]:-}"; do names+=("$(target_name "$target")"); done
for name in "${names[@]}"; do
  triple=${TRIPLES[$name]}
  install_standard_library "$triple"
  "check_$name"
  echo "check-platforms: $name passed"
done
