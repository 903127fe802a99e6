name: Refresh schemas

on:
  schedule:
    - cron: "17 5 * * 1"
  workflow_dispatch:

permissions:
  contents: write
  pull-requests: write

concurrency: refresh-schemas

jobs:
  refresh:
    runs-on: ubuntu-24.04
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
      - uses: ./.github/actions/facts
        id: facts
        continue-on-error: true
        with:
          repository: ${{ vars.FACTS_REPOSITORY }}
          token: ${{ secrets.FACTS_TOKEN }}
      - name: Move the pins
        id: refresh
        run: |
          make generate SCHEMAS=latest
          if git diff --quiet cf-schemas/lock.json; then exit 0; fi
          # The report starts with the breaking changes, and a pull request's body has a size limit.
          # The types to review must survive the cut.
          report=generated/report/changes.md stores='/^## New types that may hold data/,$'
          { sed "${stores}d" "$report" | head -c 35000; printf '\n\n'; sed -n "${stores}p" "$report" | head -c 10000; } > "$RUNNER_TEMP/changes.md"
          # A failed comparison must not hold up the refresh, and must not look like an empty one.
          make --silent compare-schemas > "$RUNNER_TEMP/aws.md" ||
            echo "# The comparison with AWS's schemas failed; see the log" > "$RUNNER_TEMP/aws.md"
          head -c 1000000 "$RUNNER_TEMP/aws.md" >> "$GITHUB_STEP_SUMMARY"
          { printf '\n\n'; head -c 15000 "$RUNNER_TEMP/aws.md"; } >> "$RUNNER_TEMP/changes.md"
          make accept
          make service-names
          echo changed=true >> "$GITHUB_OUTPUT"
      - name: Allow the user namespaces of `make check-sst`, `make check-static` and `make check-platforms`
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - name: Test
        id: test
        if: steps.refresh.outputs.changed
        continue-on-error: true
        # Naming the shell turns on pipefail.
        shell: bash
        run: FULL=1 .ci/run | tee "$RUNNER_TEMP/test.log"
      - name: Name the checks that were skipped without the recordings
        if: steps.refresh.outputs.changed && steps.facts.outcome != 'success'
        env:
          OUTCOME: ${{ steps.test.outcome }}
        run: |
          cd "$RUNNER_TEMP"
          {
            echo "**The recordings were not available. Run the skipped checks before merging.**"
            [ "$OUTCOME" = success ] || echo "Another step failed. If it was a build, the list lacks the steps after it."
            printf '\n~~~\n%s\n~~~\n\n' "$(sed -n '/^Skipped, because FACTS/,$p' test.log | head -c 4000)"
            cat changes.md
          } > body.md
          mv body.md changes.md
      - name: Open a pull request, as a draft if tests failed or were skipped
        if: steps.refresh.outputs.changed
        env:
          GH_TOKEN: ${{ github.token }}
          DRAFT: ${{ steps.test.outcome != 'success' || steps.facts.outcome != 'success' }}
        run: |
          title="Refresh schemas to cfn-lint $(jq --raw-output .version cf-schemas/lock.json)"
          git switch --create "refresh-schemas-$GITHUB_RUN_ID"
          git add --all
          git -c user.name='github-actions[bot]' -c user.email='github-actions[bot]@users.noreply.github.com' commit --message "$title"
          gh auth setup-git
          git push --set-upstream origin HEAD
          gh pr create --title "$title" --body-file "$RUNNER_TEMP/changes.md" --draft="$DRAFT"
