namespace: SSO
arns: # the service authorization reference
  Instance: "arn:{partition}:sso:::instance/{InstanceId}"
types:
  Application:
    reason: "The schema of AWS::CredentialBroker::CredentialProvider requires this format of a reference."
    values:
      /properties/ApplicationArn: "arn:{partition}:sso::{account}:application/ssoins-{hex:16}/apl-{hex:16}"
  Instance:
    reason: "The schema of AWS::CredentialBroker::CredentialProvider requires this format of a reference."
    values:
      /properties/InstanceArn: "arn:{partition}:sso:::instance/ssoins-{hex:16}"
