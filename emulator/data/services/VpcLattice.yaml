namespace: VpcLattice
arn: vpc-lattice
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  AccessLogSubscription: "arn:{partition}:vpc-lattice:{region}:{account}:accesslogsubscription/{AccessLogSubscriptionId}"
  DomainVerification: "arn:{partition}:vpc-lattice:{region}:{account}:domainverification/{DomainVerificationId}"
  ResourceConfiguration: "arn:{partition}:vpc-lattice:{region}:{account}:resourceconfiguration/{ResourceConfigurationId}"
  ResourceGateway: "arn:{partition}:vpc-lattice:{region}:{account}:resourcegateway/{ResourceGatewayId}"
  Service: "arn:{partition}:vpc-lattice:{region}:{account}:service/{ServiceId}"
  ServiceNetwork: "arn:{partition}:vpc-lattice:{region}:{account}:servicenetwork/{ServiceNetworkId}"
  ServiceNetworkResourceAssociation: "arn:{partition}:vpc-lattice:{region}:{account}:servicenetworkresourceassociation/{ServiceNetworkResourceAssociationId}"
  ServiceNetworkServiceAssociation: "arn:{partition}:vpc-lattice:{region}:{account}:servicenetworkserviceassociation/{ServiceNetworkServiceAssociationId}"
  ServiceNetworkVpcAssociation: "arn:{partition}:vpc-lattice:{region}:{account}:servicenetworkvpcassociation/{ServiceNetworkVpcAssociationId}"
  TargetGroup: "arn:{partition}:vpc-lattice:{region}:{account}:targetgroup/{TargetGroupId}"
types:
  DomainVerification:
    reason: "The schema of AWS::VpcLattice::ResourceConfiguration requires this format of a reference."
    values:
      /properties/Id: "dv-{hex:17}"
