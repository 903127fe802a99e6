# Corrections to the rules by which `--refs` finds references (src/model/references.rs). This file is model-written
# from the schemas and general knowledge of the AWS APIs, and has not been checked against a live account.
#
# A property is written as TYPE.PATH, without list indexes. `*` is a wildcard.

# References that follow neither from the property's name nor from its schema.
links:
  AWS::ApiGateway::Resource.ParentId: AWS::ApiGateway::Resource
  AWS::AutoScaling::AutoScalingGroup.*LaunchTemplateName: AWS::EC2::LaunchTemplate
  AWS::EC2::EIPAssociation.AllocationId: AWS::EC2::EIP
  AWS::EC2::Instance.IamInstanceProfile: AWS::IAM::InstanceProfile
  AWS::EC2::Instance.KeyName: AWS::EC2::KeyPair
  AWS::EC2::Instance.LaunchTemplate/LaunchTemplateName: AWS::EC2::LaunchTemplate
  AWS::EC2::NatGateway.AllocationId: AWS::EC2::EIP
  AWS::ElastiCache::CacheCluster.CacheSubnetGroupName: AWS::ElastiCache::SubnetGroup
  AWS::ElastiCache::ReplicationGroup.CacheSubnetGroupName: AWS::ElastiCache::SubnetGroup
  AWS::IAM::*.PermissionsBoundary: AWS::IAM::ManagedPolicy
  AWS::KMS::Alias.TargetKeyId: AWS::KMS::Key

unchecked-properties:
  # Definitions, which the service stores and resolves only when they are used.
  - AWS::ApiGateway::Authorizer.AuthorizerCredentials
  - AWS::ApiGateway::Method.Integration/*
  - AWS::ApiGatewayV2::*CredentialsArn
  - AWS::ApplicationAutoScaling::ScalableTarget.RoleARN
  - AWS::Athena::*Configuration*
  - AWS::Batch::JobDefinition.*
  - AWS::CloudWatch::*
  - AWS::Cognito::UserPool.LambdaConfig/*
  - AWS::EC2::LaunchTemplate.*
  - AWS::ECR::*.EncryptionConfiguration/*
  - AWS::ECS::Cluster.Configuration/*
  - AWS::ECS::TaskDefinition.*
  - AWS::Events::Rule.Targets/*
  - AWS::Glue::Crawler.DatabaseName
  - AWS::Glue::Job.*
  - AWS::Logs::QueryDefinition.*
  - AWS::MediaConvert::JobTemplate.*
  - AWS::RolesAnywhere::Profile.*
  - AWS::S3::Bucket.BucketEncryption/*
  - AWS::S3::Bucket.ReplicationConfiguration/*
  - AWS::Scheduler::Schedule.Target/EcsParameters/*
  - AWS::SNS::Topic.KmsMasterKeyId
  - AWS::SQS::Queue.KmsMasterKeyId
  - AWS::SSM::Association.Targets/*
  - AWS::SSM::MaintenanceWindow*
  - AWS::StepFunctions::StateMachine.RoleArn
  - AWS::Transfer::*Role
  # The name of a sibling type, with another meaning.
  - AWS::ACMPCA::CertificateAuthorityActivation.Certificate
  - AWS::Lightsail::Certificate.DomainName
  - AWS::Route53::RecordSet.HostedZoneName
  - AWS::SageMaker::ModelPackage.Domain
  # The resource of another account.
  - AWS::CleanRooms::Membership.CollaborationIdentifier
  - AWS::ServiceCatalog::AcceptedPortfolioShare.PortfolioId

unchecked-types:
  # AWS, a partner or the public also provides these, under ordinary ids.
  - AWS::*Snapshot
  - AWS::AppConfig::Extension
  - AWS::CloudFormation::*
  - AWS::CloudFront::ConnectionGroup
  - AWS::DirectConnect::*
  - AWS::EC2::LocalGateway*
  - AWS::EC2::PrefixList
  - AWS::EC2::VPCEndpointService
  - AWS::Glue::Catalog
  - AWS::Lambda::Layer
  - AWS::Lambda::Runtime*
  - AWS::Route53*::FirewallDomainList
  # These also come into being with another resource, or through the service's own API.
  - AWS::ApiGateway*::Stage
  - AWS::AppStream::User
  - AWS::AppSync::Type
  - AWS::Bedrock::GuardrailVersion
  - AWS::CustomerProfiles::ObjectType
  - AWS::DataZone::Connection
  - AWS::DataZone::DomainUnit
  - AWS::DataZone::Environment
  - AWS::EC2::TransitGatewayAttachment
  - AWS::EC2::TransitGatewayRouteTable
  - AWS::ElastiCache::CacheCluster
  - AWS::FSx::Backup
  - AWS::Glue::Table
  - AWS::Lex::BotVersion
  - AWS::SCN::Namespace
  - AWS::WorkSpaces::Directory

# Names of resources that AWS provides, in lowercase. They are compared with each part of a value between `/` and `:`.
built-in:
  - "*default*" # default.mysql8.0, CodeDeployDefault.OneAtATime
  - aws # alias/aws/s3, /aws/lambda/NAME
  - aws.* # aws.partner/NAME
  - aws-reserved
  - aws-service-role
  - awsreservedsso_*
  - awsservicerolefor*
  - appconfig.*
  - discovered-schemas
  - fargate
  - fargate_spot
  - open-access
  - primary
  - rslvr-autodefined-*
  - self_managed_security_hub
