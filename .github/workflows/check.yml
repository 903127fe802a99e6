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
  check:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, test, slow, programs, recordings, turns]
        # Only this repository can read the recordings. A pull request from a fork needs no secret, and runs without them.
        # To run the stage `recordings` before the merge, a maintainer pushes the branch to this repository.
        has-recordings:
          - >-
            ${{ (vars.FACTS_REPOSITORY || !github.event.repository.fork) && github.actor != 'dependabot[bot]' &&
            (github.event_name == 'push' || github.event.pull_request.head.repo.full_name == github.repository) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      # The cache has only dependencies.
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v7
        with:
          # The compatibility checks compare with released commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: tools/pulumi-cli/go.mod
          # All stages would share its cache, although they compile different tools.
          cache: false
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - uses: actions/cache@v6
        with:
          # Not all of `target`: the checks leave parts of the recordings there, and forks can read the cache.
          path: |
            ~/.cache/go-build
            ~/.cargo/registry/cache
            ~/.cargo/registry/index
            ~/go/pkg/mod/cache/download
            target/debug/build
          key: ${{ matrix.stage }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.toml', '*/Cargo.toml', 'Cargo.lock', 'scripts/test-rustc.sh', 'tools/*/go.sum') }}
      - if: matrix.has-recordings
        uses: ./.github/actions/facts
        with:
          repository: ${{ vars.FACTS_REPOSITORY }}
          token: ${{ secrets.FACTS_TOKEN }}
      - name: Allow the user namespaces of `make check-sst`, `make check-static` and `make check-platforms`
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      # The job itself must run, because a required check that never reports blocks the pull request.
      - if: matrix.has-recordings || matrix.stage != 'recordings'
        run: .ci/run
        env:
          STAGE: ${{ matrix.stage }}
          # Adds the slow checks of the changed paths.
          BASE: ${{ github.event.pull_request.base.sha }}
      - name: Keep our own crates out of the cache, as every checkout compiles them again
        if: matrix.has-recordings || matrix.stage != 'recordings'
        run: cargo clean --workspace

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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@v7
        with:
          node-version: 26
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
  # It fails on a vulnerability in any Cargo.lock, unless .cargo/audit.toml ignores it with a reason.
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/advisories
