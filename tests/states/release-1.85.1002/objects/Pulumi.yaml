name: shop
runtime: yaml
resources:
  archive:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::assetArchive": {"note.txt": {"fn::stringAsset": "note"}, "page.html": {"fn::fileAsset": "page.html"}, "code": {"fn::fileArchive": "code"}, "vendor": {"fn::fileArchive": "vendor.zip"}}}}
  empty:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::assetArchive": {}}}
  file:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::fileAsset": "page.html"}}
  folder:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::fileArchive": "code"}}
  linked:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::fileArchive": "linked"}}
  script:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::assetArchive": {"run.sh": {"fn::stringAsset": "#!/bin/sh\n"}, "bootstrap": {"fn::stringAsset": "start"}}}}
  secret:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::secret": {"fn::stringAsset": "fake-password"}}}
  string:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::stringAsset": "first"}}
  zip:
    type: aws-native:s3:BucketObject
    properties: {"bucket": "files", "source": {"fn::fileArchive": "vendor.zip"}}
