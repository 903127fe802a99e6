namespace: SSMContacts
arn: ssm-contacts
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Contact: "arn:{partition}:ssm-contacts:{region}:{account}:contact/{ContactAlias}"
  Rotation: "arn:{partition}:ssm-contacts:{region}:{account}:rotation/{RotationId}"
