# yaml-language-server: $schema=../../docs/schemas/writes.json
#
# Facts about how handlers treat writes; see docs/dev/stored-state.md.
#
# The entries are model-written from the services' API behavior and have not been verified against AWS.
# provider/build.rs compiles this file, and the provider's tests check every type and property against the metadata.

# Types whose create calls an API that also updates. The provider does not send the create if the name is taken.
overwriting:
  - AWS::CloudWatch::Alarm # PutMetricAlarm
  - AWS::CloudWatch::CompositeAlarm # PutCompositeAlarm
  - AWS::CloudWatch::Dashboard # PutDashboard
  - AWS::Logs::MetricFilter # PutMetricFilter
  - AWS::Logs::SubscriptionFilter # PutSubscriptionFilter

# Numbers, booleans and enums for which AWS stores another value than it was given, by SDK name at any depth.
# For any other such property, another value after a write is reported as ignored.
adjusted:
  # A rule for all protocols has no ports and reads as -1.
  AWS::EC2::SecurityGroup: [fromPort, toPort]

# Top-level properties to whose lists or maps AWS adds entries of its own, as recorded reads or the emulator's data show.
# After an import, a program that omits such entries does not remove them.
extended:
  AWS::Cognito::UserPool: [schema]
  AWS::Cognito::UserPoolIdentityProvider: [providerDetails]
  AWS::EC2::VPNConnection: [vpnTunnelOptionsSpecifications]
  AWS::ElasticBeanstalk::ConfigurationTemplate: [optionSettings]
  AWS::ElasticLoadBalancingV2::Listener: [listenerAttributes]
  AWS::ElasticLoadBalancingV2::LoadBalancer: [loadBalancerAttributes]
  AWS::ElasticLoadBalancingV2::TargetGroup: [targetGroupAttributes]
  AWS::KinesisFirehose::DeliveryStream: [extendedS3DestinationConfiguration]
