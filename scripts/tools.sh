#!/usr/bin/env bash
# Provides the real Pulumi CLI and the reference Pulumi YAML language host in bin/tools: the ones on PATH, else built from
# the Go modules pinned under tools/. Quiet when there is nothing to do.
# usage: tools.sh [pulumi] [pulumi-language-yaml] [pulumi-test-language] [pulumi-session] [gen-sdk] [gen-java] [pulumi-language-java] [bind-pcl]; without arguments, the first two.
set -euo pipefail
cd "$(dirname "$0")/.."
out=$PWD/bin/tools
mkdir -p "$out"

MIN_PULUMI=v3.175.0
is_supported_cli() {
  local version
  version=$(PULUMI_SKIP_UPDATE_CHECK=true PULUMI_HIDE_NOTIFICATIONS=true "$1" version 2>/dev/null) &&
    printf '%s\n' "$MIN_PULUMI" "v${version#v}" | sort -V -C
}

# Prints the absolute path of the first such program on PATH that is not the one in bin/tools, under any spelling.
find_elsewhere() {
  local path
  while IFS= read -r path; do
    if ! [ "${path%/*}" -ef "$out" ] && { [ -L "$out/$1" ] || ! [ "$path" -ef "$out/$1" ]; }; then
      (cd "${path%/*}" && echo "$PWD/$1")
      return
    fi
  done < <(type -aP "$1" || true)
}

# pinned_version MODULE_DIR MODULE
pinned_version() {
  awk -v m="$2" '$1 == m {print $2} $2 == m {print $3}' "tools/$1/go.mod" | head -n 1
}

# provide NAME MODULE_DIR PACKAGE PINNED_MODULE VERSION_VARIABLE
provide() {
  local name=$1 dir=$2 package=$3 module=$4 variable=$5 version found
  version=$(pinned_version "$dir" "$module")
  found=$(find_elsewhere "$name")
  # Our own YAML host has the same name as the reference host, but only ours accepts --version.
  if [ "$name" = pulumi-language-yaml ] && [ -n "$found" ] && "$found" --version >/dev/null 2>&1; then
    found=
  fi
  if [ "$name" = pulumi ] && [ -n "$found" ] && ! is_supported_cli "$found"; then
    [ -f "$out/.$name.version" ] || echo "tools: $found is not used, because \`pulumi version\` does not print $MIN_PULUMI or later" >&2
    found=
  fi
  if [ -n "$found" ]; then
    rm -f "$out/.$name.version"
    ln -sf "$found" "$out/$name"
    return
  fi
  if [ -x "$out/$name" ] && [ "$(cat "$out/.$name.version" 2>/dev/null)" = "$version" ]; then
    return
  fi
  command -v go >/dev/null || { echo "tools: found neither a usable $name nor Go; install one of them" >&2; exit 1; }
  rm -f "$out/$name"
  echo "tools: building $name $version from its Go module (several minutes, once)"
  scripts/go.sh -C "tools/$dir" build -ldflags "-s -w -X $variable=$version" -o "$out/$name" "$package" 2>&1 |
    sed '/^go: downloading /d' >&2
  echo "$version" >"$out/.$name.version"
}

[ $# -gt 0 ] || set -- pulumi pulumi-language-yaml
for tool; do
  case $tool in
    pulumi)
      provide pulumi pulumi-cli github.com/pulumi/pulumi/pkg/v3/cmd/pulumi github.com/pulumi/pulumi/pkg/v3 \
        github.com/pulumi/pulumi/sdk/v3/go/common/version.Version ;;
    pulumi-language-yaml)
      provide pulumi-language-yaml yaml-host github.com/pulumi/pulumi-yaml/cmd/pulumi-language-yaml github.com/pulumi/pulumi-yaml \
        github.com/pulumi/pulumi-yaml/pkg/version.Version ;;
    pulumi-test-language)
      provide pulumi-test-language yaml-host github.com/pulumi/pulumi/pkg/v3/testing/pulumi-test-language github.com/pulumi/pulumi/pkg/v3 \
        github.com/pulumi/pulumi/sdk/v3/go/common/version.Version ;;
    pulumi-session)
      command -v go >/dev/null || { echo "tools: no Go found; install Go 1.27" >&2; exit 1; }
      version=$(pinned_version pulumi-cli github.com/pulumi/pulumi/pkg/v3)
      scripts/go.sh -C tools/pulumi-cli build -ldflags "-s -w -X github.com/pulumi/pulumi/sdk/v3/go/common/version.Version=$version" \
        -o "$out/pulumi-session" ./session ;;
    gen-sdk)
      command -v go >/dev/null || { echo "tools: no Go found; install Go 1.27, or use \`pulumi package gen-sdk\` (tools/gen-sdk/README.md)" >&2; exit 1; }
      # Go builds nothing when nothing has changed; only the first build deserves a word.
      [ -x "$out/gen-sdk" ] || echo "tools: building gen-sdk from tools/gen-sdk (a few minutes, once)"
      scripts/go.sh -C tools/gen-sdk build -ldflags "-s -w" -o "$out/gen-sdk" . ;;
    gen-java)
      command -v go >/dev/null || { echo "tools: no Go found; install Go 1.27" >&2; exit 1; }
      [ -x "$out/gen-java" ] || echo "tools: building gen-java from tools/gen-java (a few minutes, once)"
      scripts/go.sh -C tools/gen-java build -ldflags "-s -w" -o "$out/gen-java" . ;;
    pulumi-language-java)
      provide pulumi-language-java gen-java github.com/pulumi/pulumi-java/pkg/cmd/pulumi-language-java github.com/pulumi/pulumi-java \
        github.com/pulumi/pulumi-java/pkg/version.Version ;;
    bind-pcl)
      command -v go >/dev/null || { echo "tools: no Go found; install Go 1.27" >&2; exit 1; }
      scripts/go.sh -C tools/gen-sdk build -ldflags "-s -w" -o "$out/bind-pcl" ./bind-pcl ;;
    *) echo "tools: unknown tool $tool" >&2; exit 2 ;;
  esac
done
