namespace: RAM
arn: ram
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Permission: "arn:{partition}:ram::{account}:permission/{ResourcePath}"
  ResourceShare: "arn:{partition}:ram:{region}:{account}:resource-share/{ResourcePath}"
