name: Check

on:
  pull_request:
  # Checks a merged pull request from a fork against the recordings.
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # Needs no secret, so a pull request from a fork can pass.
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          # The compatibility checks compare with released commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: tools/pulumi-cli/go.mod
          cache-dependency-path: tools/*/go.sum
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - name: Allow the user namespaces of `make check-static` and `make check-platforms`
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run
        env:
          # Adds the slow checks of the changed paths.
          BASE: ${{ github.event.pull_request.base.sha }}

  # The same with the recordings, which only this repository can read. Fails if they are missing.
  recordings:
    if: >-
      (vars.FACTS_REPOSITORY || !github.event.repository.fork) && github.actor != 'dependabot[bot]' &&
      (github.event_name == 'push' || github.event.pull_request.head.repo.full_name == github.repository)
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          # The compatibility checks compare with released commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: tools/pulumi-cli/go.mod
          cache-dependency-path: tools/*/go.sum
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - uses: ./.github/actions/facts
        with:
          repository: ${{ vars.FACTS_REPOSITORY }}
          token: ${{ secrets.FACTS_TOKEN }}
      - name: Allow the user namespaces of `make check-static` and `make check-platforms`
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run
        env:
          # Adds the slow checks of the changed paths.
          BASE: ${{ github.event.pull_request.base.sha }}

  # Real systems, with Microsoft's and Apple's compilers, which `make check-platforms` only approximates.
  platforms:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-26, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - name: Build the shipped programs
        run: |
          cargo run --locked --package codegen -- generate
          cargo build --locked --workspace --exclude tests --exclude demo --bins
      - uses: ./.github/actions/lifecycle
        with:
          binaries: target/debug
      - if: runner.os == 'macOS'
        run: make check
      - name: Run the provider's part of `make check`, as the tests of other crates need Unix tools
        if: runner.os == 'Windows'
        run: "cargo test --locked --package provider --no-fail-fast --lib --test it -- --skip slow::"

  # Not part of .ci/run, because the result depends on the day's RustSec database.
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: cargo install cargo-audit --locked --version 0.23.0
      - run: git ls-files '*Cargo.lock' | xargs --max-args 1 cargo audit --file
