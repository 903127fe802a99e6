namespace: MediaConnect
arns: # the service authorization reference
  RouterInput: "arn:{partition}:mediaconnect:{region}:{account}:routerInput:{RouterInputId}"
  RouterNetworkInterface: "arn:{partition}:mediaconnect:{region}:{account}:routerNetworkInterface:{RouterNetworkInterfaceId}"
  RouterOutput: "arn:{partition}:mediaconnect:{region}:{account}:routerOutput:{RouterOutputId}"
types:
  Bridge:
    reason: "The schema of AWS::MediaConnect::FlowSource requires this format of a reference."
    values:
      /properties/BridgeArn: "arn:{partition}:mediaconnect:{region}:{account}:bridge:1-{lower:16}-{hex:12}:{Name}"
