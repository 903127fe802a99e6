namespace: DirectoryService
arn: ds
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  MicrosoftAD: "arn:{partition}:ds:{region}:{account}:{DirectoryId}"
  SimpleAD: "arn:{partition}:ds:{region}:{account}:directory/{DirectoryId}"
types:
  MicrosoftAD:
    reason: "Directory ids begin with d- and have ten digits (Directory Service API reference)."
    values:
      /properties/DirectoryId: "d-{hex:10}"
  SimpleAD:
    reason: "Directory ids begin with d- and have ten digits (Directory Service API reference)."
    values:
      /properties/DirectoryId: "d-{hex:10}"
