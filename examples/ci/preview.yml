on: pull_request
permissions:
  contents: read
  id-token: write
jobs:
  preview:
    runs-on: ubuntu-24.04
    env:
      PULUMI_ACCESS_TOKEN: ${{ secrets.PULUMI_ACCESS_TOKEN }}
      PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION: "true"
      ARCHIVE_URL: ${{ vars.ARCHIVE_URL }}
      RUST_PROVIDER: /tmp/aws-native-rust
      PULUMI_AWS_NATIVE_JOURNAL: "off"
    steps:
      - uses: actions/checkout@v7
      - uses: pulumi/actions@v7
      - run: |
          mkdir -p "$RUST_PROVIDER"
          curl -fsSL "$ARCHIVE_URL" | tar -xz -C "$RUST_PROVIDER"
      - uses: aws-actions/configure-aws-credentials@v6
        with:
          role-to-assume: ${{ vars.READ_ONLY_ROLE_ARN }}
          aws-region: eu-west-1
      - run: bash ci/preview.sh prod
