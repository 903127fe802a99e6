encryptionsalt: v1:Zf9m2kAN1g4=:v1:ncccO7OaO6thIl9w:2XHuDUy98RFeM2uEvwzkBxIEBw+alQ==
config:
  aws-native:region: eu-west-1
  aws-native:protectData: "true"
  aws-native:allowDataLoss:
    - urn416aa06d: urn:pulumi:dev::shop::aws-native:dynamodb:Table::table
