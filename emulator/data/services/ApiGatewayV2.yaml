namespace: ApiGatewayV2
arn: apigateway
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Api: "arn:{partition}:apigateway:{region}::/apis/{ApiId}"
  DomainName: "arn:{partition}:apigateway:{region}::/domainnames/{DomainName}"
  PortalProduct: "arn:{partition}:apigateway:{region}:{account}:/portalproducts/{PortalProductId}"
  VpcLink: "arn:{partition}:apigateway:{region}::/vpclinks/{VpcLinkId}"
types:
  Api:
    reason: "API ids have ten lowercase letters and digits; endpoints of web socket APIs begin with wss. A definition gives an HTTP API its name (go-to-k/cdkd#5260)."
    values:
      /properties/ApiId: "{lower:10}"
      /properties/ApiEndpoint:
        - { value: "wss://{ApiId}.execute-api.{region}.{suffix}", when: { path: /properties/ProtocolType, is: WEBSOCKET } }
        - { value: "https://{ApiId}.execute-api.{region}.{suffix}" }
      /properties/Name:
        - { value: "{ref:Body/info/title}" }
        - { value: "api-{lower:8}", when: { path: /properties/BodyS3Location, present: true } }
      /properties/ProtocolType:
        - { value: HTTP, when: { path: /properties/Body, present: true } }
        - { value: HTTP, when: { path: /properties/BodyS3Location, present: true } }
      /properties/ExecuteApiArn: "arn:{partition}:execute-api:{region}:{account}:{ApiId}"
  Authorizer:
    reason: "Ids of parts of an API have six lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/AuthorizerId: "{lower:6}"
  Deployment:
    reason: "Ids of parts of an API have six lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/DeploymentId: "{lower:6}"
  DomainName:
    reason: "Regional domain names begin with d- and live in execute-api (API Gateway developer guide)."
    values:
      /properties/RegionalDomainName: "d-{lower:10}.execute-api.{region}.{suffix}"
      /properties/RegionalHostedZoneId: "Z{shared:upper:13}"
  Integration:
    reason: "Integration and route ids have seven lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/IntegrationId: "{lower:7}"
  Route:
    reason: "Integration and route ids have seven lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/RouteId: "{lower:7}"
  VpcLink:
    reason: "Link ids have six lowercase letters and digits (API Gateway API reference)."
    values:
      /properties/VpcLinkId: "{lower:6}"
