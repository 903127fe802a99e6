name: program
runtime: yaml
config:
  aws-native:autoNaming:
    value:
      autoTrim: true
  aws-native:region:
    value: eu-west-1
