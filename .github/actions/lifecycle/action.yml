name: Check a lifecycle
description: Builds the pinned Pulumi CLI, and installs, deploys with and uninstalls the provider. Needs Python.

inputs:
  binaries:
    description: The directory with the provider, the YAML host and the emulator
    required: true

runs:
  using: composite
  steps:
    - uses: actions/setup-go@v7
      with:
        go-version-file: tools/pulumi-cli/go.mod
        cache-dependency-path: tools/pulumi-cli/go.sum
    # Not `make pulumi`, which prefers the runner's own CLI and omits `.exe`.
    - shell: bash
      working-directory: tools/pulumi-cli
      run: |
        module=github.com/pulumi/pulumi/pkg/v3
        version=$(go list -m -f '{{.Version}}' "$module")
        CGO_ENABLED=0 GOBIN="$RUNNER_TEMP/pulumi-cli" \
          go install -ldflags "-s -w -X github.com/pulumi/pulumi/sdk/v3/go/common/version.Version=$version" "$module/cmd/pulumi"
        echo "$RUNNER_TEMP/pulumi-cli" >> "$GITHUB_PATH"
    - shell: bash
      env:
        BINARIES: ${{ inputs.binaries }}
        PYTHONUTF8: "1"
      run: python scripts/check_lifecycle.py "$BINARIES"
