namespace: StorageGateway
arns: # the service authorization reference
  Tape: "arn:{partition}:storagegateway:{region}:{account}:tape/{TapeBarcode}"
  TapePool: "arn:{partition}:storagegateway:{region}:{account}:tapepool/{PoolId}"
types:
  Volume:
    reason: "The schema of AWS::StorageGateway::Volume requires this format of a reference."
    values:
      /properties/VolumeARN: "arn:{partition}:storagegateway:{region}:{account}:gateway/{last:GatewayARN}/volume/{VolumeId}"
