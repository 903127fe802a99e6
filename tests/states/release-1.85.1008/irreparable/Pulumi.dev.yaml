encryptionsalt: v1:ksnMd+HoTlI=:v1:3VvSB33WBa0pFu6T:91MMPcjiqwcpoja9QJTg1Eu5ppL2XQ==
config:
  aws-native:region: eu-west-1
