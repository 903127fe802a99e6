name: Check

on:
  pull_request:

permissions:
  contents: read

concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: true

jobs:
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
      - uses: ./.github/actions/facts
        with:
          repository: ${{ vars.FACTS_REPOSITORY }}
          token: ${{ secrets.FACTS_TOKEN }}
      - name: Allow the user namespace of `make check-static`
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run
