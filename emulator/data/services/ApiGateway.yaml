namespace: ApiGateway
arn: apigateway
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Account: "arn:{partition}:apigateway:{region}::/account/{ApiGatewayAccountId}"
  ApiKey: "arn:{partition}:apigateway:{region}::/apikeys/{ApiKeyId}"
  ClientCertificate: "arn:{partition}:apigateway:{region}::/clientcertificates/{ClientCertificateId}"
  DomainName: "arn:{partition}:apigateway:{region}::/domainnames/{DomainName}"
  DomainNameV2: "arn:{partition}:apigateway:{region}::/domainnames/{DomainName}"
  RestApi: "arn:{partition}:apigateway:{region}::/restapis/{RestApiId}"
  UsagePlan: "arn:{partition}:apigateway:{region}::/usageplans/{UsagePlanId}"
  VpcLink: "arn:{partition}:apigateway:{region}::/vpclinks/{VpcLinkId}"
types:
  ApiKey:
    reason: "Key ids have ten lowercase letters and digits (API Gateway API reference). An omitted value is generated."
    values:
      /properties/APIKeyId: "{lower:10}"
      /properties/Value: "{lower:40}"
  Authorizer:
    reason: "Ids of parts of an API have six lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/AuthorizerId: "{lower:6}"
  ClientCertificate:
    reason: "Certificate ids have six lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/ClientCertificateId: "{lower:6}"
  Deployment:
    reason: "Ids of parts of an API have six lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/DeploymentId: "{lower:6}"
  DocumentationPart:
    reason: "Ids of parts of an API have six lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/DocumentationPartId: "{lower:6}"
  DomainName:
    reason: "Regional domain names begin with d- and live in execute-api, edge ones are those of a distribution, whose hosted zone is the same everywhere (API Gateway developer guide)."
    link: https://docs.aws.amazon.com/apigateway/latest/developerguide/how-to-custom-domains.html
    values:
      /properties/RegionalDomainName:
        - { value: "d-{lower:10}.execute-api.{region}.{suffix}", when: { path: /properties/EndpointConfiguration/Types, is: [[REGIONAL]] } }
      /properties/RegionalHostedZoneId:
        - { value: "Z{shared:upper:13}", when: { path: /properties/EndpointConfiguration/Types, is: [[REGIONAL]] } }
      /properties/DistributionDomainName:
        - { value: "d{lower:13}.cloudfront.net", when: { path: /properties/EndpointConfiguration/Types, is: [[EDGE]] } }
        - { value: "d{lower:13}.cloudfront.net", when: { path: /properties/EndpointConfiguration, absent: true } }
      /properties/DistributionHostedZoneId:
        - { value: "Z2FDTNDATAQYW2", when: { path: /properties/EndpointConfiguration/Types, is: [[EDGE]] } }
        - { value: "Z2FDTNDATAQYW2", when: { path: /properties/EndpointConfiguration, absent: true } }
  RequestValidator:
    reason: "Ids of parts of an API have six lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/RequestValidatorId: "{lower:6}"
  Resource:
    reason: "Ids of parts of an API have six lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/ResourceId: "{lower:6}"
  RestApi:
    reason: "API ids have ten lowercase letters and digits."
    values:
      /properties/RestApiId: "{lower:10}"
      /properties/RootResourceId: "{lower:10}"
  UsagePlan:
    reason: "Plan ids have six lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/Id: "{lower:6}"
  VpcLink:
    reason: "Link ids have six lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/VpcLinkId: "{lower:6}"
