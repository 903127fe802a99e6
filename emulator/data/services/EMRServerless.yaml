namespace: EMRServerless
arn: emr-serverless
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Application: "arn:{partition}:emr-serverless:{region}:{account}:/applications/{ApplicationId}"
