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
    steps:
      - uses: actions/checkout@v5
      - uses: pulumi/actions@v6
      - run: |
          curl -fsSL "$ARCHIVE_URL" | tar -xz -C "$RUNNER_TEMP"
          "$RUNNER_TEMP/pulumi-resource-aws-native" install --project
      - run: pulumi install --no-plugins
      - uses: aws-actions/configure-aws-credentials@v5
        with:
          role-to-assume: ${{ vars.ROLE_ARN }}
          aws-region: eu-west-1
      - run: pulumi up --yes --stack dev
