title: A private bucket with versioning
types: [s3:Bucket]
edits:
  - { from: Enabled, to: Suspended }
steps: { bucket: update }
---
resources:
  bucket:
    type: aws-native:s3:Bucket
    properties:
      versioningConfiguration:
        status: Enabled
      publicAccessBlockConfiguration:
        blockPublicAcls: true
        blockPublicPolicy: true
        ignorePublicAcls: true
        restrictPublicBuckets: true
