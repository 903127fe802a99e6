encryptionsalt: v1:CGXhpmy83L4=:v1:q9H05EgWSgRydq7S:5goNt4x8+4rHYStf+SzypLNGM++8wQ==
config:
  aws-native:region: eu-west-1
  aws-native:protectData: "true"
  aws-native:allowDataLoss:
    - urn:pulumi:dev::shop::aws-native:logs:LogGroup::allowed
