name: interop
runtime: yaml
description: Values that both hosts must compute identically. Any difference shows as a diff of the stash.

config:
  count: {type: integer, default: 3}

variables:
  nothing: null
  nested: [a, {b: 1.5, c: [true]}]
  text: ${count} ${nested} $$ $${a} $
  scalars:
    - [2012-10-17, 2001-12-14T21:59:43Z, 0123, 089, no, on, y, 1.10, 1.2.3, 12:30, ~, True, tRUE]
    - [0x1F, 0o17, 0b11, -0b11, 1_000, _1, 1e3, 1e999, 123e4567, .5, 5., -0, +7, +-1, inf, 18446744073709551616]
    - [!!str 5, !!int "8", !!float 1, "1.10", 1e21, 1e-7, 0.000001]
    - "<&> \u2028 \b \t é"
    - >
      folded
      text

        indented
    - |+
      kept

resources:
  stash:
    type: pulumi:Stash
    properties:
      input:
        scalars: ${scalars}
        json:
          fn::toJSON: {z: "${scalars}", a: null}
        text: ${text}
        nulls: {a: "${nothing}", b: [null, {c: "${nothing}"}], d: {}, e: []}
        split: [{fn::split: ["", "aé"]}, {fn::split: [",", ""]}]
        secret: {fn::secret: {a: 1}}
        selected: {fn::select: [0, [a, {fn::secret: b}]]}
        asset: {fn::stringAsset: text}
  provider:
    type: pulumi:providers:aws-native
    defaultProvider: true
    properties:
      region: eu-west-1
  logs:
    type: aws-native:logs:LogGroup
    properties:
      retentionInDays: ${count}
