title: Record a VPC's rejected traffic in a bucket
types: [ec2:FlowLog]
edits:
  - { from: REJECT, to: ALL }
steps: { flowLog: replace }
---
resources:
  vpc:
    type: aws-native:ec2:Vpc
    properties:
      cidrBlock: 10.0.0.0/16
  bucket:
    type: aws-native:s3:Bucket
  flowLog:
    type: aws-native:ec2:FlowLog
    properties:
      resourceType: VPC
      resourceId: ${vpc.id}
      trafficType: REJECT
      logDestinationType: s3
      logDestination: ${bucket.arn}
