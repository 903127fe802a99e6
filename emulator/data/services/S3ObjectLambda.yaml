namespace: S3ObjectLambda
arn: s3-object-lambda
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  AccessPoint: "arn:{partition}:s3-object-lambda:{region}:{account}:accesspoint/{AccessPointName}"
