namespace: SecretsManager
arn: secretsmanager
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Secret: "arn:{partition}:secretsmanager:{region}:{account}:secret:{SecretId}"
types:
  ResourcePolicy:
    reason: "The reference to a policy is the secret's ARN (return values of the type)."
    values:
      /properties/Id: "{SecretId}"
  RotationSchedule:
    reason: "The reference to a schedule is the secret's ARN (return values of the type)."
    values:
      /properties/Id: "{SecretId}"
  Secret:
    reason: "Secret ARNs end with six random characters."
    values:
      /properties/Id: "arn:{partition}:secretsmanager:{region}:{account}:secret:{Name|Secret}-{lower:6}"
  SecretTargetAttachment:
    reason: "The reference to an attachment is the secret's ARN (return values of the type)."
    values:
      /properties/Id: "{SecretId}"
