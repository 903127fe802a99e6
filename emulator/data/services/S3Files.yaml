namespace: S3Files
arns: # the service authorization reference
  FileSystem: "arn:{partition}:s3files:{region}:{account}:file-system/{FileSystemId}"
types:
  AccessPoint:
    reason: "The schema of AWS::BedrockAgentCore::Runtime requires this format of a reference."
    values:
      /properties/AccessPointArn: "arn:{partition}:s3files:{region}:{account}:file-system/{last:FileSystemId}/access-point/{last:AccessPointId}"
