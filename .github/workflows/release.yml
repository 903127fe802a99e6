name: Release

on:
  push:
    tags: ["v*"]
  # A manual run on a branch builds the archives without publishing them.
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  # The engine expands ${VERSION}.
  PLUGIN_DOWNLOAD_URL: ${{ vars.PLUGIN_DOWNLOAD_URL || format('{0}/{1}/releases/download/v${{VERSION}}', github.server_url, github.repository) }}

jobs:
  test:
    runs-on: ubuntu-24.04
    env:
      PLUGIN_DOWNLOAD_URL: ""
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-go@v7
        with:
          go-version-file: tools/pulumi-cli/go.mod
          cache-dependency-path: tools/*/go.sum
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - uses: ./.github/actions/facts
        with:
          repository: ${{ vars.FACTS_REPOSITORY }}
          token: ${{ secrets.FACTS_TOKEN }}
      - name: Allow the user namespaces of `make check-sst` and `make check-static`
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - name: Run every turn but those of other platforms, whose failure must not withhold the whole release
        run: |
          turns=$(FULL=1 .ci/turns | grep -vxE 'windows|arm64|macos' | paste -sd ,)
          STAGE=lint,test,slow,programs,recordings,turns TURN=$turns .ci/run
      - run: make check-git-install
      - run: make provider && bin/pulumi-resource-aws-native --version

  build:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-26-intel, macos-26, windows-2025, windows-11-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 180
    env:
      # A directory for each platform, because their files with equal names are merged later.
      DIST_DIR: platforms/${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Run the steps of `make dist`, as Windows has no make
        run: |
          scripts/build-dist.sh --strict
          python scripts/dist.py "target/$(rustc --print host-tuple)/dist" "$DIST_DIR"
      - name: Unpack the archives
        run: |
          mkdir unpacked
          for archive in "$DIST_DIR"/*.tar.gz; do tar -xzf "$archive" -C unpacked; done
      - uses: ./.github/actions/lifecycle
        with:
          binaries: unpacked
      # The last step, so that a platform that fails has no artifact.
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.runner }}
          path: platforms

  publish:
    # Also if some builds have failed.
    if: ${{ !cancelled() && github.ref_type == 'tag' && needs.test.result == 'success' }}
    needs: [test, build]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          path: platforms
          merge-multiple: true
      - name: Merge the platforms' files and verify checksums and version
        run: python3 scripts/merge_dist.py "$GITHUB_REF_NAME" platforms dist | tee notes.md
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --notes "$(cat notes.md)" --generate-notes dist/*
        env:
          GH_TOKEN: ${{ github.token }}
