#!/usr/bin/env bash
# usage: CLASSPATH=LIBRARIES examples.sh SDK EXAMPLES
# Compiles the Java examples in one run. javac reads only the SDK's classes that they reach.
set -euo pipefail
sdk=$1 examples=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# Every example declares the same class, so each gets its own package.
for example in "$examples"/*; do
    name=$(basename "$example")
    mkdir "$work/$name"
    sed "1s/.*/package $name;/" "$example/MyStack.java" >"$work/$name/App.java"
done
javac -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 --release 25 -encoding UTF-8 -proc:none -implicit:none \
    -sourcepath "$sdk/src/main/java" -d "$work" "$work"/*/App.java
