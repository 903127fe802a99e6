namespace: CloudFormation
arns: # the service authorization reference
  GeneratedTemplate: "arn:{partition}:cloudformation:{region}:{account}:generatedTemplate/{Id}"
types:
  ModuleVersion:
    reason: "The schema of AWS::CloudFormation::ModuleDefaultVersion requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:cloudformation:{region}:{account}:type/module/{lower:12}/{VersionId}"
