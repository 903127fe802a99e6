#!/usr/bin/env bash
# usage: CLASSPATH=LIBRARIES compile.sh SDK OUT
# Compiles a Java SDK into OUT, a few thousand files at a time to bound the memory.
set -euo pipefail
sdk=$1 out=$2
mkdir -p "$out"
cp -R "$sdk/src/main/resources/." "$out"
lists=$(mktemp -d)
trap 'rm -rf "$lists"' EXIT
find "$sdk/src/main/java" -name '*.java' | sort | sed 's/.*/"&"/' | split -l 8000 - "$lists/"
parts=("$lists"/*)
for index in "${!parts[@]}"; do
    if [ -t 2 ]; then echo "compiling Java, part $((index + 1)) of ${#parts[@]}" >&2; fi
    javac -J-Xmx3g -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 --release 11 -encoding UTF-8 -proc:none -implicit:none \
        -sourcepath "$sdk/src/main/java" -d "$out" "@${parts[index]}"
done
