namespace: QBusiness
arn: qbusiness
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Application: "arn:{partition}:qbusiness:{region}:{account}:application/{ApplicationId}"
