namespace: S3
names: lower
reason: "The service stores names in lowercase."
arns: # the service authorization reference
  AccessGrant: "arn:{partition}:s3:{region}:{account}:access-grants/default/grant/{Token}"
  AccessGrantsLocation: "arn:{partition}:s3:{region}:{account}:access-grants/default/location/{Token}"
  AccessPoint: "arn:{partition}:s3:{region}:{account}:accesspoint/{AccessPointName}"
  Bucket: "arn:{partition}:s3:::{BucketName}"
  MultiRegionAccessPoint: "arn:{partition}:s3::{account}:accesspoint/{AccessPointAlias}"
  StorageLens: "arn:{partition}:s3:{region}:{account}:storage-lens/{ConfigId}"
  StorageLensGroup: "arn:{partition}:s3:{region}:{account}:storage-lens-group/{Name}"
types:
  AccessPoint:
    reason: "Aliases are the name, random characters and s3alias; the origin is the VPC where one was given (S3 user guide)."
    link: https://docs.aws.amazon.com/AmazonS3/latest/userguide/access-points-naming.html
    values:
      /properties/Alias: "{Name}-{lower:34}-s3alias"
      /properties/NetworkOrigin: [{ value: VPC, when: { path: /properties/VpcConfiguration, present: true } }, { value: Internet }]
  Bucket:
    reason: "Return values of the type's documentation; the endpoints of S3 by partition and region."
    link: https://docs.aws.amazon.com/general/latest/gr/s3.html
    everywhere: true # names are unique over all accounts and regions
    also-lists: # aws-cloudformation/cloudformation-languageserver#221; the status is from aws/aws-cli#6464
      - each: AWS::S3::Bucket
        read-fails:
          code: GeneralServiceException
          message: "The bucket you are attempting to access must be addressed using the specified endpoint. Please send all future requests to this endpoint. (Service: S3, Status Code: 301)"
    values:
      /properties/Arn: "arn:{partition}:s3:::{BucketName}"
      /properties/DomainName: "{BucketName}.s3.{suffix}"
      /properties/DualStackDomainName: "{BucketName}.s3.dualstack.{region}.{suffix}"
      /properties/RegionalDomainName: "{BucketName}.s3.{region}.{suffix}"
      /properties/WebsiteURL: [{ value: "http://{BucketName}.{table:s3-website}.{suffix}" }, { value: "http://{BucketName}.s3-website.{region}.{suffix}" }]
  MultiRegionAccessPoint:
    reason: "Aliases have thirteen characters and end with mrap (S3 user guide)."
    values:
      /properties/Alias: "{lower:13}.mrap"
