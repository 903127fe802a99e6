namespace: S3Vectors
arns: # the service authorization reference
  VectorBucket: "arn:{partition}:s3vectors:{region}:{account}:bucket/{BucketName}"
types:
  VectorBucket:
    reason: "The schema of AWS::S3Vectors::Index requires this format of a reference."
    values:
      /properties/VectorBucketName: "vectorbucket-{lower:12}"
