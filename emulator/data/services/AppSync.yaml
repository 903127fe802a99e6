namespace: AppSync
arns: # the service authorization reference
  Api: "arn:{partition}:appsync:{region}:{account}:apis/{ApiId}"
  DomainName: "arn:{partition}:appsync:{region}:{account}:domainnames/{DomainName}"
  GraphQLApi: "arn:{partition}:appsync:{region}:{account}:apis/{GraphQLAPIId}"
types:
  Api:
    reason: "API ids and the hosts of endpoints have twenty-six lowercase letters and digits (AppSync developer guide)."
    values:
      /properties/ApiId: "{lower:26}"
      /properties/ApiArn: "arn:{partition}:appsync:{region}:{account}:apis/{ApiId}"
      /properties/Dns/Http: "{same:lower:26}.appsync-api.{region}.{suffix}"
      /properties/Dns/Realtime: "{same:lower:26}.appsync-realtime-api.{region}.{suffix}"
  ApiKey:
    reason: "Keys begin with da2- (AppSync developer guide)."
    values:
      /properties/ApiKeyId: "da2-{lower:26}"
      /properties/ApiKey: "{ApiKeyId}"
      /properties/Arn: "arn:{partition}:appsync:{region}:{account}:apis/{ApiId}/apikey/{ApiKeyId}"
  DataSource:
    reason: "ARNs of parts of an API as the AppSync developer guide shows them."
    values:
      /properties/DataSourceArn: "arn:{partition}:appsync:{region}:{account}:apis/{ApiId}/datasources/{Name}"
  DomainName:
    reason: "Custom domains are served by a CloudFront distribution, whose hosted zone is the same everywhere."
    values:
      /properties/AppSyncDomainName: "d{lower:13}.cloudfront.net"
      /properties/HostedZoneId: "Z2FDTNDATAQYW2"
  FunctionConfiguration:
    reason: "ARNs of parts of an API as the AppSync developer guide shows them."
    values:
      /properties/FunctionId: "{lower:26}"
      /properties/FunctionArn: "arn:{partition}:appsync:{region}:{account}:apis/{ApiId}/functions/{FunctionId}"
  GraphQLApi:
    reason: "Endpoints share one host of twenty-six lowercase letters and digits (AppSync developer guide)."
    link: https://docs.aws.amazon.com/appsync/latest/devguide/real-time-websocket-client.html
    values:
      /properties/ApiId: "{lower:26}"
      /properties/Arn: "arn:{partition}:appsync:{region}:{account}:apis/{ApiId}"
      /properties/GraphQLUrl: "https://{same:lower:26}.appsync-api.{region}.{suffix}/graphql"
      /properties/GraphQLDns: "{same:lower:26}.appsync-api.{region}.{suffix}"
      /properties/RealtimeUrl: "wss://{same:lower:26}.appsync-realtime-api.{region}.{suffix}/graphql"
      /properties/RealtimeDns: "{same:lower:26}.appsync-realtime-api.{region}.{suffix}"
      /properties/GraphQLEndpointArn: "arn:{partition}:appsync:{region}:{account}:endpoints/graphql-api/{same:lower:26}"
  Resolver:
    reason: "ARNs of parts of an API as the AppSync developer guide shows them."
    values:
      /properties/ResolverArn: "arn:{partition}:appsync:{region}:{account}:apis/{ApiId}/types/{TypeName}/resolvers/{FieldName}"
