title: Let a role read the objects under one prefix
types: [iam:RolePolicy]
edits:
  - { from: /reports/, to: /invoices/ }
steps: { readReports: update }
---
resources:
  bucket:
    type: aws-native:s3:Bucket
  role:
    type: aws-native:iam:Role
    properties:
      assumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: lambda.amazonaws.com
            Action: sts:AssumeRole
  readReports:
    type: aws-native:iam:RolePolicy
    properties:
      roleName: ${role.id}
      policyName: read-reports
      policyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Action: s3:GetObject
            Resource: ${bucket.arn}/reports/*
