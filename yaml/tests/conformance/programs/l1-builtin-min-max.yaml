# The reference host has no `fn::min` or `fn::max`.
config:
  a: {type: number}
  b: {type: number}
  c: {type: integer}
  d: {type: integer}
outputs:
  maxResult: {fn::max: ["${a}", "${b}"]}
  minResult: {fn::min: ["${a}", "${b}"]}
  intMaxResult: {fn::max: ["${c}", "${d}"]}
  intMinResult: {fn::min: ["${c}", "${d}"]}
