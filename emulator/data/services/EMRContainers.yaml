namespace: EMRContainers
arn: emr-containers
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  SecurityConfiguration: "arn:{partition}:emr-containers:{region}:{account}:/securityconfigurations/{SecurityConfigurationId}"
  VirtualCluster: "arn:{partition}:emr-containers:{region}:{account}:/virtualclusters/{VirtualClusterId}"
types:
  VirtualCluster:
    reason: "The schema of AWS::EMRContainers::Endpoint requires this format of a reference."
    values:
      /properties/Id: "{lower:25}"
