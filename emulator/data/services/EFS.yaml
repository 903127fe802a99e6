namespace: EFS
arn: elasticfilesystem
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  AccessPoint: "arn:{partition}:elasticfilesystem:{region}:{account}:access-point/{AccessPointId}"
  FileSystem: "arn:{partition}:elasticfilesystem:{region}:{account}:file-system/{FileSystemId}"
types:
  AccessPoint:
    reason: "Access point ids begin with fsap- (EFS user guide). An omitted client token is generated."
    values:
      /properties/AccessPointId: "fsap-{hex:17}"
      /properties/Arn: "arn:{partition}:elasticfilesystem:{region}:{account}:access-point/{AccessPointId}"
      /properties/ClientToken: "{lower:12}"
  FileSystem:
    reason: "File system ids begin with fs-."
    values:
      /properties/FileSystemId: "fs-{hex:17}"
      /properties/Arn: "arn:{partition}:elasticfilesystem:{region}:{account}:file-system/{FileSystemId}"
  MountTarget:
    reason: "Mount target ids begin with fsmt- (EFS user guide)."
    values:
      /properties/Id: "fsmt-{hex:17}"
