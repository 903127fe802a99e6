name: function-from-folder
runtime: yaml
description: A Lambda function with the code in a folder, and a new version for every change.

variables:
  current:
    fn::invoke:
      function: aws-native:index:getPartition

resources:
  artifacts:
    type: aws-native:s3:Bucket

  # Without a key, changed code becomes a new object. The old one is deleted after the function is updated.
  code:
    type: aws-native:s3:BucketObject
    properties:
      bucket: ${artifacts.id}
      source:
        fn::fileArchive: ./code
    options:
      # A protected parent would otherwise block every release.
      protect: false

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
      managedPolicyArns:
        - arn:${current.partition}:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole

  handler:
    type: aws-native:lambda:Function
    properties:
      runtime: nodejs24.x
      handler: index.handler
      role: ${role.arn}
      code:
        s3Bucket: ${code.bucket}
        s3Key: ${code.key}

  # A new hash replaces the version, which publishes the new code.
  version:
    type: aws-native:lambda:Version
    properties:
      functionName: ${handler.id}
      codeSha256: ${code.sha256}

outputs:
  codeObject: ${code.bucket}/${code.key}
  versionArn: ${version.functionArn}
