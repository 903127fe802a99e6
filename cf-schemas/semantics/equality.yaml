# yaml-language-server: $schema=../../docs/schemas/equality.schema.json
#
# Inputs whose values the service normalizes. `names` matches every input of that name, at
# any depth, if the hint applies to its type; `paths` matches single inputs and takes precedence. Unused entries are reported.
# Normalizations that a schema states itself (propertyTransform) do not belong here.

- hint: arn-or-id
  names: [KmsKeyId, KMSKeyId, KmsMasterKeyId, KmsKeyArn, KmsKey, KmsKeyIdentifier, KMSMasterKeyID, KMSKeyArn]
  reason: A key is given by its id or by its ARN; many services return the ARN whichever was given.
  link: https://docs.aws.amazon.com/kms/latest/developerguide/concepts.html
- hint: arn-or-id
  paths:
    - { type: 'AWS::SMSVOICE::Pool', path: OriginationIdentities/* }
  reason: Phone numbers and sender ids are given by ARN, and returned by id.
  link: https://docs.aws.amazon.com/pinpoint/latest/apireference_smsvoicev2/API_CreatePool.html
- hint: arn-or-id
  paths:
    - { type: 'AWS::ECS::Service', path: Cluster }
    - { type: 'AWS::ECS::Service', path: TaskDefinition }
    - { type: 'AWS::ECS::TaskSet', path: Cluster }
  reason: Clusters and task definitions are given by name or by ARN; the service returns ARNs.
  link: https://docs.aws.amazon.com/AmazonECS/latest/APIReference/API_CreateService.html
- hint: arn-or-id
  paths:
    - { type: 'AWS::Lambda::Alias', path: FunctionName }
    - { type: 'AWS::Lambda::EventSourceMapping', path: FunctionName }
    - { type: 'AWS::Lambda::Permission', path: FunctionName }
    - { type: 'AWS::Lambda::Version', path: FunctionName }
  reason: A function is given by name, partial ARN or ARN, and returned in one of these forms.
  link: https://docs.aws.amazon.com/lambda/latest/api/API_CreateEventSourceMapping.html
- hint: arn-or-id
  paths:
    - { type: 'AWS::Glue::Crawler', path: Role }
  reason: The role is given by name or by ARN; a recorded read returns its name.
  link: https://docs.aws.amazon.com/glue/latest/webapi/API_CreateCrawler.html
- hint: case-insensitive
  names: [DBInstanceIdentifier, DBClusterIdentifier, DBSubnetGroupName, DBParameterGroupName, DBClusterParameterGroupName, OptionGroupName, CacheSubnetGroupName, CacheParameterGroupName, ReplicationGroupId]
  paths:
    - { type: 'AWS::Cassandra::Type', path: TypeName }
    - { type: 'AWS::ElastiCache::CacheCluster', path: ClusterName }
    - { type: 'AWS::ElastiCache::ServerlessCache', path: ServerlessCacheName }
    - { type: 'AWS::Glue::Database', path: DatabaseName }
    - { type: 'AWS::Neptune::DBClusterParameterGroup', path: Name }
    - { type: 'AWS::Neptune::DBParameterGroup', path: Name }
  reason: The service stores the identifier in lower case.
  link: https://docs.aws.amazon.com/AmazonRDS/latest/APIReference/API_CreateDBInstance.html
- hint: case-insensitive
  paths:
    - { type: 'AWS::Redshift::Cluster', path: ClusterIdentifier }
    - { type: 'AWS::Redshift::ClusterParameterGroup', path: ParameterGroupName }
  reason: The service stores the identifier in lower case.
  link: https://docs.aws.amazon.com/redshift/latest/APIReference/API_CreateCluster.html
- hint: policy-document
  names: [PolicyDocument, AssumeRolePolicyDocument, KeyPolicy, RepositoryPolicyText, ResourcePolicy]
  reason: Order of statements, actions, resources and condition values is irrelevant, and a value equals a list of that value.
  link: https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_grammar.html
- hint: json-document
  paths:
    - { type: 'AWS::CloudWatch::Dashboard', path: DashboardBody }
    - { type: 'AWS::SSM::Document', path: Content }
    - { type: 'AWS::StepFunctions::StateMachine', path: DefinitionString }
  reason: The string is a JSON document, which the service may reformat.
  link: https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/CloudWatch-Dashboard-Body-Structure.html
- hint: json-document
  names: [EventPattern]
  reason: An event pattern is a JSON document, which the service may reformat.
  link: https://docs.aws.amazon.com/eventbridge/latest/userguide/eb-event-patterns.html
- hint: trailing-dot
  # Not names that are passed on as they are written, such as the host of a redirect or a health check, or the subject of a private certificate.
  names: [DomainName, DomainNames, HostedZoneName, DNSName, CNAMEs, CertificateAlternativeNames, CertificateDomainName, CustomDomainName, DomainFqdn, PrimaryDomainName, PrivateDnsName, ServerHostname, ServiceDnsName, StagingDistributionDnsNames, SubjectAlternativeNames, TargetDomainName, VPCEndpointDNSName]
  paths:
    - { type: 'AWS::CloudFront::Distribution', path: DistributionConfig/Aliases/* }
    - { type: 'AWS::CloudFront::DistributionTenant', path: Domains/* }
    - { type: 'AWS::Route53::HostedZone', path: Name }
    - { type: 'AWS::Route53::RecordSet', path: Name }
    - { type: 'AWS::Route53GlobalResolver::FirewallDomainList', path: Domains/* }
    - { type: 'AWS::Route53Resolver::FirewallDomainList', path: Domains/* }
    - { type: 'AWS::ServiceDiscovery::PrivateDnsNamespace', path: Name }
    - { type: 'AWS::ServiceDiscovery::PublicDnsNamespace', path: Name }
  reason: A DNS name is the same in any case and with or without a final dot; the service may return it in lower case, with or without the dot.
  link: https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/DomainNameFormat.html
- hint: version-prefix
  names: [EngineVersion]
  reason: A version that is given in part (13, 8.0) is completed by the service (13.7, 8.0.35).
  link: https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/USER_UpgradeDBInstance.Upgrading.html
- hint: number-as-text
  paths:
    - { type: 'AWS::RDS::DBInstance', path: AllocatedStorage }
    - { type: 'AWS::RDS::DBInstance', path: Port }
  reason: The schema declares a string, but the service uses an integer.
  link: https://docs.aws.amazon.com/AmazonRDS/latest/APIReference/API_CreateDBInstance.html
