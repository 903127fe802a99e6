title: A site in a private bucket behind CloudFront
types: [cloudfront:Distribution, cloudfront:OriginAccessControl, s3:BucketObject]
edits:
  - { from: Hello, to: Welcome }
  - { from: redirect-to-https, to: https-only }
steps: { page: update, cdn: update }
---
variables:
  account:
    fn::invoke:
      function: aws-native:index:getAccountId
resources:
  bucket:
    type: aws-native:s3:Bucket
  page:
    type: aws-native:s3:BucketObject
    properties:
      bucket: ${bucket.id}
      key: index.html
      source:
        fn::stringAsset: Hello
      cacheControl: max-age=300
  access:
    type: aws-native:cloudfront:OriginAccessControl
    properties:
      originAccessControlConfig:
        name: ${bucket.id}
        originAccessControlOriginType: s3
        signingBehavior: always
        signingProtocol: sigv4
  cdn:
    type: aws-native:cloudfront:Distribution
    properties:
      distributionConfig:
        enabled: true
        defaultRootObject: index.html
        origins:
          - id: site
            domainName: ${bucket.regionalDomainName}
            originAccessControlId: ${access.id}
            s3OriginConfig:
              originAccessIdentity: ""
        defaultCacheBehavior:
          targetOriginId: site
          viewerProtocolPolicy: redirect-to-https
          # AWS's managed policy CachingOptimized.
          cachePolicyId: 658327ea-f89d-4fab-a63d-7e88639e58f6
  readers:
    type: aws-native:s3:BucketPolicy
    properties:
      bucket: ${bucket.id}
      policyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: cloudfront.amazonaws.com
            Action: s3:GetObject
            Resource: ${bucket.arn}/*
            Condition:
              StringEquals:
                AWS:SourceArn: arn:aws:cloudfront::${account.accountId}:distribution/${cdn.id}
