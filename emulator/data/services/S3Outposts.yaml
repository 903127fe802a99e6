namespace: S3Outposts
arn: s3-outposts
reason: "The service segment of ARNs comes from the service authorization reference."
