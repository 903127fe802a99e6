name: Weekly

on:
  schedule:
    - cron: "43 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all:
    if: vars.FACTS_REPOSITORY || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    env:
      # Every command starts the real CLI, which shows any result that depends on pulumi-session.
      TEST_ENGINE: cli
    steps:
      - uses: actions/checkout@v7
        with:
          # The compatibility checks compare with released commits.
          fetch-depth: 0
          persist-credentials: false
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
      - name: Allow the user namespaces of `make check-sst`, `make check-static` and `make check-platforms`
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: FULL=1 .ci/run

  # What a fork or a user has: no recordings, and the build of the README.
  public:
    if: vars.FACTS_REPOSITORY || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: tools/pulumi-cli/go.mod
          cache-dependency-path: tools/*/go.sum
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - run: make provider && bin/pulumi-resource-aws-native --version
      - run: FACTS='' STAGE=lint,test,slow,programs .ci/run

  # A new seed can find an old fault, so other runs keep theirs: a change must fail only for its own faults.
  search:
    if: vars.FACTS_REPOSITORY || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      TEST_ENGINE: cli
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: tools/pulumi-cli/go.mod
          cache-dependency-path: tools/*/go.sum
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - name: Build the last release, whose faults are not regressions
        run: |
          git worktree add --detach "$RUNNER_TEMP/released" "$(sed -n 's/^RELEASED=//p' .ci/run)"
          cd "$RUNNER_TEMP/released"
          make generate
          cargo build --locked --workspace --bin pulumi-resource-aws-native
          mv target/debug/pulumi-resource-aws-native "$RUNNER_TEMP/baseline"
          cargo clean
      - name: Search random histories with the run's ID as the seed
        run: make histories SEED="$GITHUB_RUN_ID" BASELINE="$RUNNER_TEMP/baseline" SAVE="$RUNNER_TEMP/failed-histories"
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: failed-histories
          path: ${{ runner.temp }}/failed-histories
          if-no-files-found: ignore

  # Advisories also appear while nobody pushes. The Release workflow omits this job, because one without a fix would block it.
  advisories:
    if: vars.FACTS_REPOSITORY || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/advisories
