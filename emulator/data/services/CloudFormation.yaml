namespace: CloudFormation
arns: # the service authorization reference
  GeneratedTemplate: "arn:{partition}:cloudformation:{region}:{account}:generatedTemplate/{Id}"
types:
  ModuleVersion:
    reason: "The schema of AWS::CloudFormation::ModuleDefaultVersion requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:cloudformation:{region}:{account}:type/module/{lower:12}/{VersionId}"
  ResourceDefaultVersion:
    reason: "The schema of AWS::CloudFormation::TypePolicy requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:cloudformation:{region}:{account}:type/resource/{lower:6}-{lower:6}-{lower:6}"
