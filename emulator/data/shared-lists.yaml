# Lists that also show other resources. See emulator/docs/shared-lists.md.
# Written from recordings, handlers and schemas, not from the provider's table, so that each checks the other.

children:
  - parent: AWS::IAM::Role
    list: Policies
    child: AWS::IAM::RolePolicy
    references: [[RoleName, RoleName]]
    key: [PolicyName]
    values: [PolicyDocument]
    # Inferred: the delete handlers of these three parents may delete inline policies.
    cascades: true
    source: &inline-policies go-to-k/cdk-real-drift#697
    evidence: seen
  - parent: AWS::IAM::User
    list: Policies
    child: AWS::IAM::UserPolicy
    references: [[UserName, UserName]]
    key: [PolicyName]
    values: [PolicyDocument]
    cascades: true
    source: *inline-policies
    evidence: seen
  - parent: AWS::IAM::Group
    list: Policies
    child: AWS::IAM::GroupPolicy
    references: [[GroupName, GroupName]]
    key: [PolicyName]
    values: [PolicyDocument]
    cascades: true
    source: *inline-policies
    evidence: seen

  - parent: AWS::EC2::SecurityGroup
    list: SecurityGroupIngress
    child: AWS::EC2::SecurityGroupIngress
    references: [[GroupId, Id], [GroupName, GroupName]]
    key: [IpProtocol, FromPort, ToPort, CidrIp, CidrIpv6, SourcePrefixListId, SourceSecurityGroupId]
    values: [Description, SourceSecurityGroupOwnerId]
    source: &group-rules go-to-k/cdk-real-drift#430
    evidence: seen
  - parent: AWS::EC2::SecurityGroup
    list: SecurityGroupEgress
    child: AWS::EC2::SecurityGroupEgress
    references: [[GroupId, Id]]
    key: [IpProtocol, FromPort, ToPort, CidrIp, CidrIpv6, DestinationPrefixListId, DestinationSecurityGroupId]
    values: [Description]
    # Inferred: the child's create handler needs ec2:RevokeSecurityGroupEgress.
    displaces: { CidrIp: 0.0.0.0/0, IpProtocol: "-1", FromPort: -1, ToPort: -1 }
    source: *group-rules
    evidence: seen

  - parent: AWS::SNS::Topic
    list: Subscription
    child: AWS::SNS::Subscription
    references: [[TopicArn, TopicArn]]
    key: [Protocol, Endpoint]
    source: the recording SNS.Topic.Alerts91F83244, and the topic's UpdateHandler in aws-cloudformation-resource-providers-sns
    evidence: seen

  - parent: AWS::AutoScaling::AutoScalingGroup
    list: LifecycleHookSpecificationList
    child: AWS::AutoScaling::LifecycleHook
    references: [[AutoScalingGroupName, AutoScalingGroupName]]
    key: [LifecycleHookName]
    values: [LifecycleTransition, DefaultResult, HeartbeatTimeout, NotificationMetadata, NotificationTargetARN, RoleARN]
    source: &same-action in the schemas, the parent's update handler needs the action that deletes the child
    evidence: inferred
  - parent: AWS::EC2::Instance
    list: Volumes
    child: AWS::EC2::VolumeAttachment
    references: [[InstanceId, InstanceId]]
    key: [VolumeId]
    values: [Device]
    source: *same-action
    evidence: inferred
  - parent: AWS::MediaConnect::Flow
    list: MediaStreams
    child: AWS::MediaConnect::FlowMediaStream
    references: [[FlowArn, FlowArn]]
    key: [MediaStreamName]
    values: [MediaStreamId, MediaStreamType, Attributes, ClockRate, Description, Fmt, VideoFormat]
    source: *same-action
    evidence: inferred
  - parent: AWS::MediaConnect::Flow
    list: VpcInterfaces
    child: AWS::MediaConnect::FlowVpcInterface
    references: [[FlowArn, FlowArn]]
    key: [Name]
    values: [RoleArn, SecurityGroupIds, SubnetId, NetworkInterfaceIds]
    source: *same-action
    evidence: inferred

attachments:
  - ends: [[AWS::IAM::Role, ManagedPolicyArns], [AWS::IAM::ManagedPolicy, Roles]]
    source: &attached-policies go-to-k/cdk-real-drift#235; in the schemas, both read handlers list the attachments
    evidence: inferred
  - ends: [[AWS::IAM::User, ManagedPolicyArns], [AWS::IAM::ManagedPolicy, Users]]
    source: *attached-policies
    evidence: inferred
  - ends: [[AWS::IAM::Group, ManagedPolicyArns], [AWS::IAM::ManagedPolicy, Groups]]
    source: *attached-policies
    evidence: inferred
