encryptionsalt: v1:2sB3Ga9ygNM=:v1:BKa4UN8ZERQlC6l7:o36gEFz3hj5uKPPHlFlhxrWel+t6Vw==
config:
  aws-native:protectData: "true"
  aws-native:allowDataLoss:
    - urn1252435d: urn:pulumi:dev::shop::aws-native:logs:LogGroup::allowed
      urna955ce23: urn:pulumi:dev::shop::aws-native:logs:LogGroup::also-allowed
