# yaml-language-server: $schema=../../docs/schemas/stable-outputs.json
#
# Top-level outputs, by SDK name, that stay known in the preview of an update. The entries follow the services' documentation.
# crates/lifecycle/build.rs compiles this file, and the provider's tests check the per-type entries against the metadata.

# Fixed at creation in every type.
always:
  - name
  - id
  - awsId
  - arn
  - createdAt
  - createdBy
  - createdDate
  - createdTime
  - creationDate
  - creationTime
  - creationTimestamp
  - ownerAccountId

# Fixed at creation in these types.
fixed:
  AWS::APS::Workspace: [prometheusEndpoint]
  AWS::Amplify::App: [defaultDomain]
  AWS::ApiGateway::RestApi: [rootResourceId]
  AWS::ApiGatewayV2::Api: [apiEndpoint, executeApiArn]
  AWS::AppRunner::Service: [serviceUrl]
  AWS::AppSync::Api: [dns]
  AWS::AppSync::GraphQLApi: [apiId, graphQlDns, graphQlEndpointArn, graphQlUrl, realtimeDns, realtimeUrl]
  # These two describe the parent, whose id is create-only.
  AWS::BedrockAgentCore::GatewayTarget: [gatewayArn]
  AWS::BedrockAgentCore::HarnessEndpoint: [harnessName]
  AWS::BedrockAgentCore::Runtime: [agentRuntimeArn]
  AWS::CloudFront::Distribution: [domainName]
  AWS::CodeArtifact::Domain: [owner]
  AWS::Cognito::UserPool: [providerName, providerUrl]
  AWS::Cognito::UserPoolClient: [clientSecret]
  # hashicorp/terraform-provider-aws@10b9a0f2 internal/service/dsql/cluster.go
  AWS::DSQL::Cluster: [endpoint, resourceArn, vpcEndpointServiceName]
  AWS::DynamoDB::GlobalTable: [tableId]
  AWS::EC2::Instance: [privateIp, vpcId]
  AWS::EC2::NatGateway: [eniId]
  AWS::EC2::NetworkInterface: [primaryPrivateIpAddress, vpcId]
  AWS::EC2::SecurityGroup: [groupId, vpcId]
  AWS::EC2::Subnet: [availabilityZone, vpcId]
  AWS::EC2::VPC: [defaultNetworkAcl, defaultSecurityGroup]
  AWS::ECR::Repository: [repositoryUri]
  AWS::EKS::Cluster:
    - certificateAuthorityData
    - clusterSecurityGroupId
    - encryptionConfigKeyArn
    - endpoint
    - openIdConnectIssuerUrl
  AWS::ElasticLoadBalancingV2::LoadBalancer: [canonicalHostedZoneId, dnsName, loadBalancerFullName, loadBalancerName]
  AWS::ElasticLoadBalancingV2::TargetGroup: [targetGroupFullName, targetGroupName]
  AWS::Events::Endpoint: [endpointUrl]
  AWS::GlobalAccelerator::Accelerator: [dnsName]
  AWS::Grafana::Workspace: [endpoint]
  AWS::IAM::ManagedPolicy: [createDate, policyId]
  AWS::IAM::Role: [roleId]
  AWS::Lambda::Url: [functionUrl]
  # hashicorp/terraform-provider-aws@21c6ad79 internal/service/lambdaweb/function_endpoint.go
  AWS::Lambda::WebFunctionEndpoint: [domainName, functionArn]
  AWS::Neptune::DBCluster: [clusterResourceId]
  AWS::OpenSearchServerless::Collection: [collectionEndpoint, dashboardEndpoint]
  AWS::OpenSearchService::Domain: [domainEndpoint]
  # By the schema, the path has only ids, and the parent is create-only.
  AWS::Organizations::OrganizationalUnit: [path]
  # No operation of the API changes the owner.
  AWS::RAM::ResourceShare: [owningAccountId]
  AWS::RDS::DBCluster: [dbClusterResourceId]
  AWS::RDS::DBInstance: [dbiResourceId]
  AWS::RDS::DBProxy: [endpoint, vpcId]
  AWS::Redshift::Cluster: [clusterNamespaceArn]
  AWS::Route53::HostedZone: [nameServers]
  AWS::S3::AccessPoint: [alias, networkOrigin]
  AWS::S3::Bucket: [domainName, dualStackDomainName, regionalDomainName, websiteUrl]
  AWS::SQS::Queue: [queueUrl]
  AWS::ServiceDiscovery::PrivateDnsNamespace: [hostedZoneId]
  AWS::ServiceDiscovery::PublicDnsNamespace: [hostedZoneId]
  AWS::WAFv2::WebACL: [labelNamespace]

# Stable unless one of the listed inputs changes.
dependent:
  AWS::ApiGateway::DomainName:
    outputs: [distributionDomainName, distributionHostedZoneId, regionalDomainName, regionalHostedZoneId]
    inputs: [certificateArn, endpointConfiguration, regionalCertificateArn]
  AWS::ApiGatewayV2::DomainName:
    outputs: [regionalDomainName, regionalHostedZoneId]
    inputs: [domainNameConfigurations]
  # hashicorp/terraform-provider-aws internal/service/bedrockagentcore: gateway.go@0166df9a, agent_runtime.go@010fc561
  AWS::BedrockAgentCore::Gateway:
    outputs: [gatewayUrl, workloadIdentityDetails]
    inputs: [protocolType, workloadIdentityTemplateArn]
  AWS::BedrockAgentCore::Runtime:
    outputs: [workloadIdentityDetails]
    inputs: [workloadIdentityTemplateArn]
  AWS::DynamoDB::GlobalTable:
    outputs: [streamArn]
    inputs: [replicas, streamSpecification]
  AWS::DynamoDB::Table:
    outputs: [streamArn]
    inputs: [streamSpecification]
  AWS::EC2::LaunchTemplate:
    outputs: [defaultVersionNumber, latestVersionNumber]
    inputs: [launchTemplateData, tagSpecifications, versionDescription]
  AWS::ElastiCache::ReplicationGroup:
    outputs: [configurationEndPoint, primaryEndPoint, readerEndPoint]
    inputs: [clusterMode, nodeGroupConfiguration, numNodeGroups, port, transitEncryptionEnabled, transitEncryptionMode]
  AWS::IAM::ManagedPolicy:
    outputs: [defaultVersionId]
    inputs: [policyDocument]
  AWS::MWAA::Environment:
    outputs: [webserverUrl]
    inputs: [webserverAccessMode]
  AWS::Neptune::DBCluster:
    outputs: [endpoint, port, readEndpoint]
    inputs: [dbPort]
  # hashicorp/terraform-provider-aws@018922b2 internal/service/osis/pipeline.go
  AWS::OSIS::Pipeline:
    outputs: [ingestEndpointUrls]
    inputs: [pipelineConfigurationBody, vpcOptions]
  AWS::RDS::DBCluster:
    outputs: [endpoint, readEndpoint]
    inputs: [port]
  AWS::RDS::DBInstance:
    outputs: [endpoint]
    inputs: [dbInstanceIdentifier, port]
