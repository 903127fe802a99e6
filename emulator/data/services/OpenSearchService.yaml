namespace: OpenSearchService
arn: es
names: lower
reason: "The service segment of ARNs comes from the service authorization reference; the service stores names in lowercase."
arns: # the service authorization reference
  Domain: "arn:{partition}:es:{region}:{account}:domain/{DomainName}"
types:
  Domain:
    reason: "Domain ids are the account and the name; endpoints outside a VPC begin with search- (OpenSearch Service developer guide)."
    link: https://docs.aws.amazon.com/opensearch-service/latest/developerguide/createupdatedomains.html
    values:
      /properties/Id: "{account}/{DomainName}"
      /properties/DomainArn: "{Arn}"
      /properties/DomainEndpointV2: []
      /properties/DomainEndpoint:
        - { value: "search-{DomainName}-{lower:26}.{region}.es.{suffix}", when: { path: /properties/VPCOptions, absent: true } }
      /properties/DomainEndpoints/vpc:
        - { value: "vpc-{DomainName}-{lower:26}.{region}.es.{suffix}", when: { path: /properties/VPCOptions, present: true } }
