#!/usr/bin/env bash
# usage: check-sdk.sh [all | python,nodejs,go,dotnet,java,generator]
# Makes the SDKs and shows that they work: within budget, every Python file compiles and a program runs against the engine's
# library, the whole Node SDK and a program type-check, the Go SDK declares nothing twice and a program builds. The tests
# of gen-sdk then show that each of these checks fails on an SDK that is broken. Downloads stay in target/check-sdk.
# The Python program that an import prints deploys on the emulator.
# The examples type-check, the .NET SDK parses, and a slim Java SDK (all of it with WHOLE_JAVA=1) compiles and deploys.
# Without a JDK and Maven, Java is only generated, unless JAVA_CHECKS=required.
set -euo pipefail
cd "$(dirname "$0")/.."
root=$PWD
work=${CARGO_TARGET_DIR:-target}/check-sdk
mkdir -p "$work/nodejs"
work=$(cd "$work" && pwd)

# need PROGRAM WHAT_TO_INSTALL
need() {
  command -v "$1" >/dev/null || { echo "check-sdk: no $1 found; install $2" >&2; exit 1; }
}
need go "Go 1.27"
need python3 "Python 3.14 with pip and venv"
need npm "Node.js 26 with npm"
java=
if [ "${JAVA_CHECKS:-}" = required ] || [ -n "${WHOLE_JAVA:-}" ] || { javac --release 25 -version && command -v mvn; } >/dev/null 2>&1; then
  need javac "JDK 25 or later"
  need mvn "Maven"
  java=yes
fi
examples=$work/examples
export CLASSPATH=${java:+$work/jars/*} GOGC=${GOGC:-200}

# step NAME COMMAND...: runs a part of the check and says how long it took.
step() {
  local name=$1 start=$SECONDS
  shift
  "$@" || { echo "check-sdk: failed: $name" >&2; exit 1; }
  echo "check-sdk: $name ($((SECONDS - start)) s)"
}

# stamp FILE...: what a folder was filled from.
stamp() { cat "$@" | cksum; }

prepare_python() {
  local requirements=$root/tools/check-sdk/python/requirements.txt
  [ "$(cat "$work/python/.stamp" 2>/dev/null)" = "$(stamp "$requirements")" ] && return
  rm -rf "$work/python"
  python3 -m venv "$work/python"
  "$work/python/bin/pip" install --quiet --disable-pip-version-check --requirement "$requirements" || return
  stamp "$requirements" >"$work/python/.stamp"
}

prepare_nodejs() {
  local source=$root/tools/check-sdk/nodejs
  cp "$source"/* "$work/nodejs/"
  ln -sfn "$root/sdk/nodejs" "$work/nodejs/sdk"
  [ "$(cat "$work/nodejs/.stamp" 2>/dev/null)" = "$(stamp "$source/package-lock.json")" ] && return
  # The library asks for a newer Node than type-checking it needs, and its install scripts are for running it.
  (cd "$work/nodejs" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error >/dev/null) || return
  stamp "$source/package-lock.json" >"$work/nodejs/.stamp"
}

prepare_java() {
  local pom=tools/check-sdk/java/pom.xml
  [ "$(cat "$work/jars/.stamp" 2>/dev/null)" = "$(stamp "$pom")" ] && return
  rm -rf "$work/jars"
  mvn --quiet --batch-mode --file "$pom" org.apache.maven.plugins:maven-dependency-plugin:2.8:copy-dependencies \
    -DoutputDirectory="$work/jars" || return
  stamp "$pom" >"$work/jars/.stamp"
}

generate() {
  rm -rf "${examples:?}/$1"
  scripts/sdk.sh "$1" --check-budget --examples "$examples"
}

compile_java() {
  local sdk=sdk
  rm -rf "$work/classes"
  if [ -z "${WHOLE_JAVA:-}" ]; then
    sdk=$work/slim
    # Lex has descriptions with backslashes.
    SDK_SERVICES=lex,sqs,ssm scripts/sdk.sh java --out "$sdk" >/dev/null || return
  fi
  tools/check-sdk/java/compile.sh "$sdk/java" "$work/classes"
}

# Pyright parses all of an SDK, so it gets one with only the examples' services.
python_examples() {
  local services
  services=$(grep -oh 'aws-native:[a-z0-9]*' cf-schemas/examples/*.yaml examples/function-from-folder/Pulumi.yaml |
    cut -d: -f2 | grep -vx index | sort -u | paste -sd, -)
  SDK_SERVICES=$services scripts/sdk.sh python --out "$work/slim" >/dev/null || return
  echo '{"extraPaths": ["../../slim/python"]}' >"$examples/python/pyrightconfig.json"
  "$work/nodejs/node_modules/.bin/pyright" --warnings --pythonpath "$work/python/bin/python" --project "$examples/python"
}

deploy_java() { PATH=$(dirname "$work")/debug:$root/bin/tools:$PATH tools/check-sdk/java/deploy.sh "$work/classes" "$work/jars"; }
go_examples() { scripts/go.sh -C tools/check-sdk/go run ./typecheck "$root/sdk" released/main.go "$examples"/go/*/main.go; }

# The SDK is installed as people install it, since it reads its version from the installed package.
run_python() {
  local build=$work/python-build python=$work/python/bin/python
  rm -rf "$build"
  cp -R "$root/sdk/python" "$build"
  "$python" -m pip install --quiet --disable-pip-version-check --no-deps --no-build-isolation --no-compile --force-reinstall "$build" &&
    rm -rf "$build" && "$python" "$root/tools/check-sdk/python/program.py"
}

deploy_imports() {
  local binaries=${work%/*}/debug version
  version=$("$binaries/pulumi-resource-aws-native" --version | cut -d ' ' -f 2)
  BINARIES=$binaries SDK_VERSION=$version INTERPRETER=$work/python/bin/python "$work/python/bin/python" -B tests/extras/test_generated.py
}

construct_resources() {
  "${CARGO_TARGET_DIR:-target}/debug/pulumi-gen-aws-native" export schema -o "$work/schema.json" &&
    "$work/python/bin/python" -B tools/check-sdk/python/resources.py "$work/schema.json"
}

type_check() {
  rm -rf "$work/nodejs/examples"
  cp -R "$examples/nodejs" "$work/nodejs/examples" && (cd "$work/nodejs" && node_modules/.bin/tsc --project .)
}

build_go() { scripts/go.sh -C tools/check-sdk/go build -o /dev/null .; }
prove() {
  CHECK_PYTHON=$work/python/bin/python CHECK_TSC=$work/nodejs/node_modules/.bin/tsc GEN_JAVA=$root/bin/tools/gen-java \
    CHECK_NODE_MODULES=$work/nodejs/node_modules scripts/go.sh -C tools/gen-sdk test -count=1 -skip "${skipped_tests:-}" ./...
}

check_python() {
  step "Python's packages" prepare_python
  step "Node's packages" prepare_nodejs
  step "the Python SDK is made, within budget" generate python
  step "every Python file compiles" "$work/python/bin/python" tools/check-sdk/python/check.py sdk/python
  step "a Python program runs" run_python
  step "Python reads untyped outputs and new enum values" "$work/python/bin/python" -B tools/check-sdk/python/outputs.py
  step "Python constructs every resource and calls its getter" construct_resources
  step "the Pulumi CLI" scripts/tools.sh pulumi
  step "the Python program that an import prints deploys" deploy_imports
  step "the Python examples type-check" python_examples
}

check_nodejs() {
  step "Node's packages" prepare_nodejs
  step "the Node SDK is made, within budget" generate nodejs
  step "the Node SDK, its examples and a TypeScript program type-check" type_check
}

check_go() {
  step "the Go SDK is made, within budget" generate go
  step "a Go program builds" build_go
  step "the Go examples and the released names type-check" go_examples
}

check_dotnet() {
  step "Python's packages" prepare_python
  step "the .NET SDK is made, within budget" generate dotnet
  step "the .NET SDK and its examples parse" "$work/python/bin/python" tools/check-sdk/dotnet/parse_csharp.py sdk/dotnet "$examples/dotnet"
}

check_java() {
  step "the Java SDK is made, within budget" generate java
  [ -n "$java" ] || { echo "check-sdk: skipped: compiling and running Java needs a JDK and Maven"; return; }
  step "Java's packages" prepare_java
  step "Java's language host" scripts/tools.sh pulumi pulumi-language-java
  step "the Java examples compile" tools/check-sdk/java/examples.sh sdk/java "$examples/java"
  step "a Java SDK compiles" compile_java
  step "a Java program deploys" deploy_java
}

check_generator() {
  step "Python's packages" prepare_python
  step "Node's packages" prepare_nodejs
  step "the Java generator" scripts/tools.sh gen-java
  if [ -n "$java" ]; then step "Java's packages" prepare_java; else skipped_tests=Text/java; fi
  step "the checks fail on broken SDKs" prove
}

IFS=, read -r -a parts <<<"${1:-all}"
[ "${parts[*]}" != all ] || parts=(python nodejs go dotnet java generator)
for part in "${parts[@]}"; do
  declare -F "check_$part" >/dev/null ||
    { echo "check-sdk: unknown SDK '$part'; expected 'all' alone, or some of python, nodejs, go, dotnet, java and generator" >&2; exit 2; }
done
for part in "${parts[@]}"; do "check_$part"; done
