namespace: CloudFront
global: true
reason: "Resources are global and their ARNs have no region."
arns: # the service authorization reference
  AnycastIpList: "arn:{partition}:cloudfront::{account}:anycast-ip-list/{Id}"
  CachePolicy: "arn:{partition}:cloudfront::{account}:cache-policy/{Id}"
  CloudFrontOriginAccessIdentity: "arn:{partition}:cloudfront::{account}:origin-access-identity/{Id}"
  ConnectionFunction: "arn:{partition}:cloudfront::{account}:connection-function/{Id}"
  ConnectionGroup: "arn:{partition}:cloudfront::{account}:connection-group/{Id}"
  ContinuousDeploymentPolicy: "arn:{partition}:cloudfront::{account}:continuous-deployment-policy/{Id}"
  Distribution: "arn:{partition}:cloudfront::{account}:distribution/{DistributionId}"
  DistributionTenant: "arn:{partition}:cloudfront::{account}:distribution-tenant/{Id}"
  Function: "arn:{partition}:cloudfront::{account}:function/{Name}"
  KeyValueStore: "arn:{partition}:cloudfront::{account}:key-value-store/{Name}"
  OriginAccessControl: "arn:{partition}:cloudfront::{account}:origin-access-control/{Id}"
  OriginRequestPolicy: "arn:{partition}:cloudfront::{account}:origin-request-policy/{Id}"
  RealtimeLogConfig: "arn:{partition}:cloudfront::{account}:realtime-log-config/{Name}"
  ResponseHeadersPolicy: "arn:{partition}:cloudfront::{account}:response-headers-policy/{Id}"
  StreamingDistribution: "arn:{partition}:cloudfront::{account}:streaming-distribution/{DistributionId}"
  TrustStore: "arn:{partition}:cloudfront::{account}:trust-store/{Id}"
  VpcOrigin: "arn:{partition}:cloudfront::{account}:vpcorigin/{Id}"
types:
  CloudFrontOriginAccessIdentity:
    reason: "Ids begin with E; canonical user ids have ninety-six hexadecimal digits (CloudFront API reference)."
    values:
      /properties/Id: "E{upper:13}"
      /properties/S3CanonicalUserId: "{hex:96}"
  ConnectionGroup:
    reason: "Routing endpoints are domains of a distribution (CloudFront developer guide)."
    values:
      /properties/RoutingEndpoint: "d{lower:13}.cloudfront.net"
      /properties/Status: "Deployed"
  Distribution:
    reason: "Distribution ids begin with E, their domains with d."
    values:
      /properties/Id: "E{upper:13}"
      /properties/DomainName: "d{lower:13}.cloudfront.net"
  Function:
    reason: "A function is in development until it is published (CloudFront developer guide)."
    values:
      /properties/FunctionARN: "arn:{partition}:cloudfront::{account}:function/{Name}"
      /properties/FunctionMetadata/FunctionARN: "{?FunctionMetadata}{FunctionARN}"
      /properties/Stage: [{ value: LIVE, when: { path: /properties/AutoPublish, is: true } }, { value: DEVELOPMENT }]
  OriginAccessControl:
    reason: "Ids begin with E (CloudFront API reference)."
    values:
      /properties/Id: "E{upper:13}"
  PublicKey:
    reason: "Ids of public keys begin with K (CloudFront developer guide)."
    values:
      /properties/Id: "K{upper:13}"
  VpcOrigin:
    reason: "Ids of VPC origins begin with vo_ (CloudFront API reference)."
    values:
      /properties/Id: "vo_{lower:22}"
      /properties/Status: "Deployed"
