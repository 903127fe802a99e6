# yaml-language-server: $schema=../../docs/schemas/overlay.schema.json
type: AWS::S3::Bucket
reason: >-
  Many first programs have an invalid bucket name, and its pattern is too long to read. Check prints `expected` in place
  of the pattern.
link: https://docs.aws.amazon.com/AmazonS3/latest/userguide/bucketnamingrules.html
patch:
  - op: add
    path: /properties/BucketName/expected
    value: >-
      a valid bucket name. Use only lowercase letters, digits, dots and hyphens, with a letter or digit at each end.
      S3 also rejects an IP address, and reserves a few prefixes and suffixes, such as xn-- and -s3alias
