namespace: Lambda
arns: # the service authorization reference
  CapacityProvider: "arn:{partition}:lambda:{region}:{account}:capacity-provider:{CapacityProviderName}"
  CodeSigningConfig: "arn:{partition}:lambda:{region}:{account}:code-signing-config:{CodeSigningConfigId}"
  EventSourceMapping: "arn:{partition}:lambda:{region}:{account}:event-source-mapping:{UUID}"
  Function: "arn:{partition}:lambda:{region}:{account}:function:{FunctionName}"
  MicrovmImage: "arn:{partition}:lambda:{region}:{account}:microvm-image:{MicrovmImageName}"
  NetworkConnector: "arn:{partition}:lambda:{region}:{account}:network-connector:{NetworkConnectorId}"
types:
  Alias:
    reason: "ARNs of aliases end with the name of function and alias (Lambda developer guide)."
    values:
      /properties/AliasArn: "arn:{partition}:lambda:{region}:{account}:function:{last:FunctionName}:{Name}"
  CodeSigningConfig:
    reason: "Ids begin with csc- (Lambda API reference)."
    values:
      /properties/CodeSigningConfigId: "csc-{hex:17}"
      /properties/CodeSigningConfigArn: "arn:{partition}:lambda:{region}:{account}:code-signing-config:{CodeSigningConfigId}"
  EventSourceMapping:
    reason: "Mapping ids are UUIDs (Lambda API reference)."
    values:
      /properties/Id: "{uuid}"
      /properties/EventSourceMappingArn: "arn:{partition}:lambda:{region}:{account}:event-source-mapping:{Id}"
  Function:
    reason: "Function ARNs separate the name with a colon; SnapStart echoes the input."
    values:
      /properties/Arn: "arn:{partition}:lambda:{region}:{account}:function:{FunctionName}"
      /properties/SnapStartResponse/ApplyOn: "{ref:SnapStart/ApplyOn|None}"
      /properties/SnapStartResponse/OptimizationStatus: "Off"
  LayerVersion:
    reason: "ARNs end with name and version (Lambda developer guide)."
    values:
      /properties/LayerVersionArn: "arn:{partition}:lambda:{region}:{account}:layer:{LayerName|layer}:{digits:6}"
  Url:
    reason: "Function URLs have thirty-two lowercase letters and digits (Lambda developer guide)."
    link: https://docs.aws.amazon.com/lambda/latest/dg/urls-configuration.html
    values:
      /properties/FunctionUrl: "https://{lower:32}.lambda-url.{region}.on.aws/"
      /properties/FunctionArn:
        - { value: "arn:{partition}:lambda:{region}:{account}:function:{last:TargetFunctionArn}:{Qualifier}" }
        - { value: "arn:{partition}:lambda:{region}:{account}:function:{last:TargetFunctionArn}" }
  Version:
    reason: "ARNs end with name and version (Lambda developer guide)."
    values:
      /properties/CodeSha256: "{lower:42}A="
      /properties/Version: "{same:digits:6}"
      /properties/FunctionArn: "arn:{partition}:lambda:{region}:{account}:function:{last:FunctionName}:{same:digits:6}"
