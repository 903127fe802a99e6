AWSTemplateFormatVersion: 2010-09-09
Description: A queue of orders, their archive, and the role of the worker that moves them.

Parameters:
  Stage:
    Description: Production keeps failed orders for longer.
    Type: String
    AllowedValues: [test, production]
    Default: test
  VisibilityTimeout:
    Description: The seconds that a worker may spend on one order.
    Type: Number
    Default: 60

Conditions:
  IsProduction: !Equals [!Ref Stage, production]

Resources:
  Orders:
    Type: AWS::SQS::Queue
    Properties:
      VisibilityTimeout: !Ref VisibilityTimeout
      RedrivePolicy:
        deadLetterTargetArn: !GetAtt FailedOrders.Arn
        maxReceiveCount: 5

  FailedOrders:
    Type: AWS::SQS::Queue
    Properties:
      MessageRetentionPeriod: !If [IsProduction, 1209600, 86400]

  Archive:
    Type: AWS::S3::Bucket
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      VersioningConfiguration:
        Status: Enabled

  WorkerRole:
    Type: AWS::IAM::Role
    Properties:
      Description: !Sub Processes the ${Stage} orders of ${AWS::StackName}
      AssumeRolePolicyDocument:
        Version: 2012-10-17
        Statement:
          - Effect: Allow
            Principal: {Service: lambda.amazonaws.com}
            Action: sts:AssumeRole

  # Cloud Control does not have this type, so it becomes an AWS::IAM::RolePolicy.
  WorkerPolicy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: orders
      Roles: [!Ref WorkerRole]
      PolicyDocument:
        Version: 2012-10-17
        Statement:
          - Effect: Allow
            Action: [sqs:ReceiveMessage, sqs:DeleteMessage]
            Resource: !GetAtt Orders.Arn
          - Effect: Allow
            Action: s3:PutObject
            Resource: !Sub ${Archive.Arn}/*

Outputs:
  QueueUrl:
    Description: The queue that takes new orders.
    Value: !Ref Orders
