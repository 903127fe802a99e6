on:
  push:
    branches: [main]
concurrency: deploy
permissions:
  contents: read
  id-token: write
jobs:
  deploy:
    runs-on: ubuntu-24.04
    env:
      PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
      PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION: "true"
      ARCHIVE_URL: ${{ vars.ARCHIVE_URL }}
      RUST_PROVIDER: /tmp/aws-native-rust
      PULUMI_AWS_NATIVE_JOURNAL: /tmp/aws-native-journal
    steps:
      - uses: actions/checkout@v7
      - uses: pulumi/actions@v7
      - run: |
          mkdir -p "$RUST_PROVIDER"
          curl -fsSL "$ARCHIVE_URL" | tar -xz -C "$RUST_PROVIDER"
      - uses: actions/cache/restore@v6
        with:
          path: ${{ env.PULUMI_AWS_NATIVE_JOURNAL }}
          key: journal-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: journal-
      - uses: aws-actions/configure-aws-credentials@v6
        with:
          role-to-assume: ${{ vars.ROLE_ARN }}
          aws-region: eu-west-1
      - run: bash ci/deploy.sh prod
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: ${{ env.PULUMI_AWS_NATIVE_JOURNAL }}
          key: journal-${{ github.run_id }}-${{ github.run_attempt }}
