# yaml-language-server: $schema=../../docs/schemas/equivalents.json
#
# Resources of this package that do the work of a type in unsupported-types.tsv or crates/lowering/data/supported-extras.json.
# Errors, warnings and deprecation notices name them.
# The rows are model-written from the schemas of both types. crates/lifecycle/build.rs compiles this file, and the provider's tests check it.

AWS::AmazonMQ::ConfigurationAssociation: { use: ['amazonmq:Broker.configuration'], evidence: inferred, source: schemas }
AWS::CloudFormation::CustomResource: { use: ['cloudformation:CustomResourceEmulator'], evidence: inferred, source: schemas }
AWS::ElastiCache::SecurityGroup: { use: ['ec2:SecurityGroup'], evidence: inferred, source: schemas }
AWS::ElastiCache::SecurityGroupIngress: { use: ['ec2:SecurityGroupIngress'], evidence: inferred, source: schemas }
AWS::Glue::DevEndpoint: { use: ['glue:Session'], evidence: inferred, source: schemas }
AWS::Greengrass::ConnectorDefinition: { use: ['greengrassv2:ComponentVersion'], evidence: inferred, source: schemas }
AWS::Greengrass::ConnectorDefinitionVersion: { use: ['greengrassv2:ComponentVersion'], evidence: inferred, source: schemas }
AWS::Greengrass::FunctionDefinition: { use: ['greengrassv2:ComponentVersion'], evidence: inferred, source: schemas }
AWS::Greengrass::FunctionDefinitionVersion: { use: ['greengrassv2:ComponentVersion'], evidence: inferred, source: schemas }
AWS::Greengrass::Group: { use: ['greengrassv2:Deployment'], evidence: inferred, source: schemas }
AWS::Greengrass::GroupVersion: { use: ['greengrassv2:Deployment'], evidence: inferred, source: schemas }
AWS::IAM::Policy: { use: ['iam:RolePolicy', 'iam:UserPolicy', 'iam:GroupPolicy'], evidence: inferred, source: schemas }
AWS::IAM::UserToGroupAddition: { use: ['iam:User.groups'], evidence: inferred, source: schemas }
AWS::KinesisAnalytics::Application: { use: ['kinesisanalyticsv2:Application'], evidence: inferred, source: schemas }
AWS::PinpointEmail::ConfigurationSet: { use: ['ses:ConfigurationSet'], evidence: inferred, source: schemas }
AWS::PinpointEmail::ConfigurationSetEventDestination: { use: ['ses:ConfigurationSetEventDestination'], evidence: inferred, source: schemas }
AWS::PinpointEmail::DedicatedIpPool: { use: ['ses:DedicatedIpPool'], evidence: inferred, source: schemas }
AWS::PinpointEmail::Identity: { use: ['ses:EmailIdentity'], evidence: inferred, source: schemas }
AWS::RDS::DBSecurityGroup: { use: ['ec2:SecurityGroup'], evidence: inferred, source: schemas }
AWS::RDS::DBSecurityGroupIngress: { use: ['ec2:SecurityGroupIngress'], evidence: inferred, source: schemas }
AWS::Redshift::ClusterSecurityGroup: { use: ['ec2:SecurityGroup'], evidence: inferred, source: schemas }
AWS::Redshift::ClusterSecurityGroupIngress: { use: ['ec2:SecurityGroupIngress'], evidence: inferred, source: schemas }
AWS::Route53::RecordSetGroup: { use: ['route53:RecordSet'], evidence: inferred, source: schemas }
AWS::SNS::TopicPolicy: { use: ['sns:TopicInlinePolicy'], evidence: inferred, source: schemas }
AWS::SQS::QueuePolicy: { use: ['sqs:QueueInlinePolicy'], evidence: inferred, source: schemas }
AWS::SageMaker::ExperimentTrialComponent: { use: ['sagemaker:TrialComponent'], evidence: inferred, source: schemas }
AWS::Serverless::Api: { use: ['apigateway:RestApi'], evidence: inferred, source: schemas }
AWS::Serverless::Application: { use: ['cloudformation:Stack'], evidence: inferred, source: schemas }
AWS::Serverless::CapacityProvider: { use: ['lambda:CapacityProvider'], evidence: inferred, source: schemas }
AWS::Serverless::Connector: { use: ['iam:RolePolicy', 'lambda:Permission'], evidence: inferred, source: schemas }
AWS::Serverless::Function: { use: ['lambda:Function'], evidence: inferred, source: schemas }
AWS::Serverless::GraphQLApi: { use: ['appsync:GraphQlApi'], evidence: inferred, source: schemas }
AWS::Serverless::HttpApi: { use: ['apigatewayv2:Api'], evidence: inferred, source: schemas }
AWS::Serverless::LayerVersion: { use: ['lambda:LayerVersion'], evidence: inferred, source: schemas }
AWS::Serverless::MicrovmImage: { use: ['lambda:MicrovmImage'], evidence: inferred, source: schemas }
AWS::Serverless::NetworkConnector: { use: ['lambda:NetworkConnector'], evidence: inferred, source: schemas }
AWS::Serverless::SimpleTable: { use: ['dynamodb:Table'], evidence: inferred, source: schemas }
AWS::Serverless::StateMachine: { use: ['stepfunctions:StateMachine'], evidence: inferred, source: schemas }
AWS::Serverless::WebFunction: { use: ['lambda:WebFunction'], evidence: inferred, source: schemas }
AWS::Serverless::WebSocketApi: { use: ['apigatewayv2:Api'], evidence: inferred, source: schemas }
AWS::WAF::ByteMatchSet: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
AWS::WAF::IPSet: { use: ['wafv2:IpSet'], evidence: inferred, source: schemas }
AWS::WAF::Rule: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
AWS::WAF::SizeConstraintSet: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
AWS::WAF::SqlInjectionMatchSet: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
AWS::WAF::WebACL: { use: ['wafv2:WebAcl'], evidence: inferred, source: schemas }
AWS::WAF::XssMatchSet: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
AWS::WAFRegional::ByteMatchSet: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
AWS::WAFRegional::GeoMatchSet: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
AWS::WAFRegional::IPSet: { use: ['wafv2:IpSet'], evidence: inferred, source: schemas }
AWS::WAFRegional::RateBasedRule: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
AWS::WAFRegional::RegexPatternSet: { use: ['wafv2:RegexPatternSet'], evidence: inferred, source: schemas }
AWS::WAFRegional::Rule: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
AWS::WAFRegional::SizeConstraintSet: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
AWS::WAFRegional::SqlInjectionMatchSet: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
AWS::WAFRegional::WebACL: { use: ['wafv2:WebAcl'], evidence: inferred, source: schemas }
AWS::WAFRegional::WebACLAssociation: { use: ['wafv2:WebAclAssociation'], evidence: inferred, source: schemas }
AWS::WAFRegional::XssMatchSet: { use: ['wafv2:WebAcl.rules', 'wafv2:RuleGroup.rules'], evidence: inferred, source: schemas }
