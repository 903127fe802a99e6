name: static-site
runtime: yaml
description: A folder as a private S3 bucket behind CloudFront, with one object per file.

variables:
  # Every file becomes public, except `.git` and `.env*`.
  files:
    fn::invoke:
      function: aws-native:listFiles
      arguments:
        path: ./www
      return: files

resources:
  site:
    type: aws-native:s3:Bucket
    properties:
      # Deleting the bucket also deletes what others have put into it, such as uploads and logs.
      forceDestroy: true

  # The key of the loop keeps each file's resource when others come and go.
  pages:
    fn::pulumi:for:
      in: ${files}
      as: file
      key: ${file}
      resource:
        type: aws-native:s3:BucketObject
        properties:
          bucket: ${site.bucketName}
          key: ${file}
          source:
            fn::fileAsset: ./www/${file}
          cacheControl: max-age=300

  access:
    type: aws-native:cloudfront:OriginAccessControl
    properties:
      originAccessControlConfig:
        name: ${site.bucketName}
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
            domainName: ${site.regionalDomainName}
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
      bucket: ${site.bucketName}
      policyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: cloudfront.amazonaws.com
            Action: s3:GetObject
            Resource: ${site.arn}/*
            Condition:
              ArnLike:
                AWS:SourceArn: arn:*:cloudfront::*:distribution/${cdn.id}

outputs:
  bucket: ${site.bucketName}
  url: https://${cdn.domainName}
