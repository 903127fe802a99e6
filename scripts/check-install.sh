#!/usr/bin/env bash
# usage: check-install.sh archive DIST_DIR | static DIST_DIR | git [CARGO_INSTALL_FLAGS]
# Installs the provider and the emulator outside the checkout, as a user would, and deploys examples/python on the
# published SDK with an empty Pulumi home. `git` installs the last commit, not the working tree. `static` runs the
# provider in a root directory without shared libraries, which needs root or unprivileged user namespaces.
# SDK_PYTHON may name an interpreter that already has the example's requirements.
set -euo pipefail
repository=$(cd "$(dirname "$0")/.." && pwd)
work=$(mktemp -d)
trap 'jobs -p | xargs -r kill; rm -rf "$work"' EXIT
mkdir "$work/bin" "$work/state" "$work/program"
provider=$work/bin/pulumi-resource-aws-native

unset "${!AWS_@}" "${!PULUMI_@}" PYTHONDONTWRITEBYTECODE
set -a
# shellcheck source=/dev/null
source "$repository/tests/pulumi.env"
set +a
export PATH=$repository/bin/tools:$PATH PULUMI_HOME=$work/home PULUMI_BACKEND_URL=file://$work/state
export PULUMI_CONFIG_PASSPHRASE=test PULUMI_IGNORE_AMBIENT_PLUGINS=true AWS_REGION=eu-west-1

# Prints the URL that a server announces in the log file $1.
server_url() {
  for _ in {1..300}; do
    if grep -m 1 -soE 'http://127\.0\.0\.1:[0-9]+' "$1"; then return; fi
    sleep 0.1
  done
  echo "check-install: the server did not start: $(cat "$1")" >&2
  return 1
}

install_from_archives() {
  (cd "$1" && shasum --algorithm 256 --check SHA256SUMS)
  for archive in "$1"/*.tar.gz; do tar -xzf "$archive" -C "$work/bin"; done
  grep -q '^aws-sdk-cloudcontrol ' "$work/bin/THIRD-PARTY-NOTICES.txt"
}

# Deploys a program that makes the engine download the plugin from the archives in $1.
deploy_with_download_url() {
  local url version
  local -x PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION=
  python3 -u -m http.server 0 --bind 127.0.0.1 --directory "$1" >"$work/http.log" 2>&1 &
  url=$(server_url "$work/http.log")
  version=$("$provider" --version | cut -d ' ' -f 2)
  mkdir "$work/download" "$work/host"
  cp "$work/bin/pulumi-language-yaml" "$work/host"
  cat >"$work/download/Pulumi.yaml" <<YAML
name: download
runtime: yaml
plugins:
  languages: [{name: yaml, path: ../host}]
resources:
  queue:
    type: aws-native:sqs:Queue
    options: {version: $version, pluginDownloadURL: "$url"}
YAML
  # Pulumi 3.281 downloads its own YAML host unless PATH has one, even if the project names another.
  local -x PATH=$work/host:$PATH PULUMI_IGNORE_AMBIENT_PLUGINS=
  pulumi --cwd "$work/download" --non-interactive stack init dev
  pulumi --cwd "$work/download" --non-interactive up --yes --skip-preview
  cmp "$provider" "$PULUMI_HOME/plugins/resource-aws-native-v$version/pulumi-resource-aws-native"
}

# Installs the converter from its archive in $1. With the plugin and with cf2pulumi, a template becomes the same program.
convert_template() {
  local version template=$repository/examples/cloudformation/orders.yaml
  version=$("$provider" --version | cut -d ' ' -f 2)
  pulumi plugin install converter cloudformation "$version" --file "$1"/pulumi-converter-cloudformation-v*.tar.gz
  pulumi convert --from cloudformation --language pcl --strict --out "$work/converted" -- "$template"
  "$work/bin/cf2pulumi" pcl "$template" | cmp - "$work/converted/main.pp"
}

# Creates a root directory with only the provider, the YAML host, the random devices and the files that a host name
# lookup reads, and the script `in-root` that runs a command there.
create_empty_root() {
  mkdir -p "$work/root/"{dev,etc,tmp}
  touch "$work/root/dev/"{random,urandom}
  cp "$provider" "$work/bin/pulumi-language-yaml" "$work/root"
  echo '127.0.0.1 localhost' >"$work/root/etc/hosts"
  # A binary that follows this line cannot resolve any name.
  echo 'hosts: absent [UNAVAIL=return] files' >"$work/root/etc/nsswitch.conf"
  cat >"$work/in-root" <<'SCRIPT'
#!/usr/bin/env -S unshare --map-root-user --mount bash
set -e
root=$(dirname "$0")/root
for device in /dev/{random,urandom}; do mount --bind "$device" "$root$device"; done
exec unshare --root "$root" "$@"
SCRIPT
  chmod +x "$work/in-root"
  "$work/in-root" /pulumi-language-yaml --version
}

# Makes the engine start the installed plugin of version $1 in that root.
move_plugin_to_empty_root() {
  local plugin=$PULUMI_HOME/plugins/resource-aws-native-v$1/pulumi-resource-aws-native
  rm "$plugin"
  printf '#!/usr/bin/env bash\nexec %q /pulumi-resource-aws-native "$@"\n' "$work/in-root" >"$plugin"
  chmod +x "$plugin"
}

deploy_with_published_sdk() (
  local version python=${SDK_PYTHON:-venv/bin/python}
  cd "$work/program"
  cp "$repository"/examples/python/{Pulumi.yaml,main.py,requirements.txt} .
  if [ -z "${SDK_PYTHON:-}" ]; then
    python3 -m venv venv
    venv/bin/pip install --quiet --disable-pip-version-check --no-compile --requirement requirements.txt
  fi
  version=$(sed -n 's/^pulumi[-_]aws[-_]native==//p' requirements.txt)
  "$provider" install --as "$version"
  if [ -d "$work/root" ]; then move_plugin_to_empty_root "$version"; fi
  "$python" main.py up
  pulumi stack output queueUrl --stack dev | grep /orders-
  [ -d "$work/root" ] || "$provider" doctor --stack dev
  "$python" main.py destroy
  [ -d "$work/root" ] || "$provider" uninstall
)

case ${1:-} in
  archive | static) install_from_archives "${2:?check-install: name the directory that make dist wrote}" ;;
  git) cargo install --locked --root "$work" --git "file://$repository" "${@:2}" provider emulator ;;
  *) echo "usage: check-install.sh archive DIST_DIR | static DIST_DIR | git [CARGO_INSTALL_FLAGS]" >&2; exit 2 ;;
esac

"$work/bin/cloudcontrol-emulator" --port 0 >"$work/emulator.log" 2>&1 &
AWS_ENDPOINT_URL=$(server_url "$work/emulator.log")
export AWS_ENDPOINT_URL
if [ "$1" = static ]; then
  create_empty_root
  AWS_ENDPOINT_URL=${AWS_ENDPOINT_URL/127.0.0.1/localhost}
fi
deploy_with_published_sdk
if [ "$1" = archive ]; then
  deploy_with_download_url "$2"
  convert_template "$2"
fi
echo "check-install: passed"
