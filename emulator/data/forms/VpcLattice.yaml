# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: VpcLattice
types:
  Rule:
    reason: "A match without headers is read with an empty list."
    link: https://github.com/go-to-k/cdk-real-drift/issues/481
    defaults:
      - { path: /properties/Match/HttpMatch/HeaderMatches, value: [] }
