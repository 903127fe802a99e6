# The reference host's generator crashes on a `read` block.
resources:
  res:
    type: read:Resource
    get:
      id: existing-id
      state:
        lookup: existing-key
outputs:
  resourceId: ${res.id}
  resourceUrn: ${res.urn}
  lookup: ${res.lookup}
  value: ${res.value}
