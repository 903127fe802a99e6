title: Deny requests that do not use TLS
types: [s3:BucketPolicy]
edits:
  - { from: s3:*, to: s3:PutObject }
steps: { requireTls: update }
---
resources:
  bucket:
    type: aws-native:s3:Bucket
  requireTls:
    type: aws-native:s3:BucketPolicy
    properties:
      bucket: ${bucket.id}
      policyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Deny
            Principal: "*"
            Action: s3:*
            Resource:
              - ${bucket.arn}
              - ${bucket.arn}/*
            Condition:
              Bool:
                aws:SecureTransport: "false"
