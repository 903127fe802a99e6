encryptionsalt: v1:l3gTNYoVfMU=:v1:Tupt9Vns2P2z+7i/:9KKJHTLR1I95Hwx6KwogNzv62pPVDQ==
config:
  aws-native:region: eu-west-1
