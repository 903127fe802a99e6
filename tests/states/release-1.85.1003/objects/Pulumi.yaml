name: shop
runtime: yaml
resources:
  archive:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::assetArchive": {"app": {"fn::fileArchive": "code"}, "note.txt": {"fn::stringAsset": "note"}}}, "exclude": ["*.txt", "tests/"]}
  copied:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::fileArchive": "linked"}}
  copied-part:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::fileArchive": "linked"}, "exclude": ["*.txt"]}
  folder:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::fileArchive": "code"}, "exclude": ["*.txt", "!LICENSE.txt", "/tests"]}
