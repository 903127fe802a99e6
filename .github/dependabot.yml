# One pull request a week for each entry. docs/dev/dependencies.md has the reasons for the exceptions.
version: 2
updates:
  - package-ecosystem: cargo
    directory: /
    schedule: {interval: weekly}
    allow: [{dependency-type: all}]
    groups: {crates: {patterns: ["*"]}}

  # These move together, so that they share compiled packages. tools/yaml-host stays, and tools/check-sdk/go resolves
  # only beside a generated SDK.
  - package-ecosystem: gomod
    directories: [/tools/check-clients, /tools/gen-java, /tools/gen-sdk, /tools/pulumi-cli]
    schedule: {interval: weekly}
    groups: {modules: {patterns: ["*"]}}

  - package-ecosystem: pip
    directories: [/examples/python, /examples/python-function, /scripts, /tests/python, /tools/check-sdk/python]
    schedule: {interval: weekly}
    groups: {python: {patterns: ["*"]}}
    # The files also list indirect requirements, and the package that needs each of these limits its version.
    ignore:
      - {dependency-name: botocore} # ministack, boto3; a refresh of the schemas moves scripts/service-names.txt
      - {dependency-name: boto3} # It must match botocore.
      - {dependency-name: s3transfer} # boto3
      - {dependency-name: docutils} # awscli
      - {dependency-name: rsa} # awscli
      - {dependency-name: graphql-core} # ministack
      - {dependency-name: pydantic} # aws-sam-translator
      - {dependency-name: pydantic-core} # pydantic
      - {dependency-name: protobuf, update-types: ["version-update:semver-major"]} # pulumi
      - {dependency-name: python-dateutil, update-types: ["version-update:semver-major"]} # awscli, ministack's botocore

  # Pulumi programs. tests/sst stays.
  - package-ecosystem: npm
    directories: [/examples/typescript, /examples/typescript-function, /tests/extras/manual]
    schedule: {interval: weekly}
    groups: {programs: {patterns: ["*"]}}
    ignore:
      - {dependency-name: typescript, update-types: ["version-update:semver-major"]}

  - package-ecosystem: npm
    directories: [/tools/check-sdk/nodejs, /tools/reference]
    schedule: {interval: weekly}
    groups: {tools: {patterns: ["*"]}}

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*, /examples/ci]
    schedule: {interval: weekly}
    groups: {actions: {patterns: ["*"]}}
