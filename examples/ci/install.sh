#!/usr/bin/env bash
# Installs the binary of RUST_PROVIDER in the current project, if it is the pinned one, and then the project's packages.
set -eu
provider="$RUST_PROVIDER/pulumi-resource-aws-native"

# Nothing may run the binary before this comparison.
pinned=$(cat provider.sha256)
found=$(sha256sum <"$provider")
if [ "$found" != "$pinned" ]; then
  echo "error: $provider does not match provider.sha256; this project needs $(cat provider.version)" >&2
  exit 1
fi

# This fails if Pulumi.yaml has lost its `plugins` block.
"$provider" install --project

# For a package from `pulumi package add aws-native`, Pulumi looks only in the plugin cache.
# After an upgrade of the provider, add `--as` with the version under `packages` in Pulumi.yaml.
# "$provider" install

# For a component under `packages`, Pulumi downloads the Go provider, unless the cache has the version that the
# component requests. Use this only in CI, because it switches the machine's other projects of that version.
# "$provider" install --as VERSION

# In Python, the flag avoids the download of the Go provider. The npm SDK downloads it anyway, and it stays unused.
# Pulumi downloads the hosts of YAML and Java here, even if the project names its own. The second attempt lets such a
# project run without network access.
PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION=false pulumi install --no-plugins ||
  PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION=true pulumi install --no-plugins

# That flag also skips every other plugin, so install each here, with the version of its SDK.
# pulumi plugin install resource aws VERSION
