name: Provide the recordings
description: Clones the repository with the recordings and sets FACTS. Fails without access.

inputs:
  repository:
    description: OWNER/NAME of a repository with the directory reference; see docs/dev/testing.md
    required: true
  token:
    description: A token that can read it, unless it is public
    required: false

runs:
  using: composite
  steps:
    - shell: bash
      env:
        GH_TOKEN: ${{ inputs.token || github.token }}
        REPOSITORY: ${{ inputs.repository }}
      run: |
        if [ -n "$REPOSITORY" ] && gh repo clone "$REPOSITORY" "$RUNNER_TEMP/facts" -- --depth 1; then
          echo "FACTS=$RUNNER_TEMP/facts" >> "$GITHUB_ENV"
        else
          echo "::error::No recordings. Set the variable FACTS_REPOSITORY and the secret FACTS_TOKEN; see docs/dev/testing.md."
          exit 1
        fi
