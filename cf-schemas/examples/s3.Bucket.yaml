# A private bucket with versioning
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
