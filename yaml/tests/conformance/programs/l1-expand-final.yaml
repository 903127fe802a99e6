# The reference host has no `fn::max`. It takes a list, so it needs no argument expansion.
outputs:
  expandedMax: {fn::max: [1, 2, 3]}
