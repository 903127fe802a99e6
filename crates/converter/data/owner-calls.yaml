# The lists with which services name the owner or manager of a resource, where Cloud Control's model does not.
# The names and page sizes are those of botocore's service models.
#
#   types       Without `AWS::`.
#   action      The IAM action, which is also the operation. crates/converter/src/discover/calls.rs has the services.
#   path        The path of the URL, for a REST API.
#   parameters  The constant parameters.
#   each        A property of the resources, which is a parameter too. The call is repeated for each of its values.
#   items       The path of the items in a response. The other paths are relative to an item.
#   id          The identifier of the resource, or one of its parts.
#   account     The owning account, or the name of a publisher.
#   manager     The name of the service that manages the resource.
#   managed-if  Conditions (see crates/converter/src/discover/conditions.rs) under which an unnamed service does.
#   region      The region of the original, if the resource is a copy.

- {types: [EC2::DHCPOptions], action: "ec2:DescribeDhcpOptions", parameters: {MaxResults: 1000},
   items: dhcpOptionsSet/item, id: dhcpOptionsId, account: ownerId}
- {types: [EC2::EIP], action: "ec2:DescribeAddresses",
   items: addressesSet/item, id: allocationId, manager: serviceManaged}
- {types: [EC2::Host], action: "ec2:DescribeHosts", parameters: {MaxResults: 500},
   items: hostSet/item, id: hostId, account: ownerId}
- {types: [EC2::Instance], action: "ec2:DescribeInstances", parameters: {MaxResults: 1000},
   items: reservationSet/item/instancesSet/item, id: instanceId, manager: operator/principal, managed-if: operator/managed=true}
- {types: [EC2::InternetGateway], action: "ec2:DescribeInternetGateways", parameters: {MaxResults: 1000},
   items: internetGatewaySet/item, id: internetGatewayId, account: ownerId}
- {types: [EC2::LaunchTemplate], action: "ec2:DescribeLaunchTemplates", parameters: {MaxResults: 200},
   items: launchTemplates/item, id: launchTemplateId, manager: operator/principal, managed-if: operator/managed=true}
- {types: [EC2::NetworkAcl], action: "ec2:DescribeNetworkAcls", parameters: {MaxResults: 1000},
   items: networkAclSet/item, id: networkAclId, account: ownerId}
- {types: [EC2::NetworkInterface], action: "ec2:DescribeNetworkInterfaces", parameters: {MaxResults: 1000},
   items: networkInterfaceSet/item, id: networkInterfaceId, account: ownerId, manager: operator/principal, managed-if: requesterManaged=true}
- {types: [EC2::PrefixList], action: "ec2:DescribeManagedPrefixLists", parameters: {MaxResults: 100},
   items: prefixListSet/item, id: prefixListId, account: ownerId}
- {types: [EC2::RouteTable], action: "ec2:DescribeRouteTables", parameters: {MaxResults: 100},
   items: routeTableSet/item, id: routeTableId, account: ownerId}
- {types: [EC2::SecurityGroup], action: "ec2:DescribeSecurityGroups", parameters: {MaxResults: 1000},
   items: securityGroupInfo/item, id: groupId, account: ownerId}
- {types: [EC2::Subnet], action: "ec2:DescribeSubnets", parameters: {MaxResults: 1000},
   items: subnetSet/item, id: subnetId, account: ownerId}
- {types: [EC2::TrafficMirrorSession], action: "ec2:DescribeTrafficMirrorSessions", parameters: {MaxResults: 1000},
   items: trafficMirrorSessionSet/item, id: trafficMirrorSessionId, account: ownerId}
- {types: [EC2::TrafficMirrorTarget], action: "ec2:DescribeTrafficMirrorTargets", parameters: {MaxResults: 1000},
   items: trafficMirrorTargetSet/item, id: trafficMirrorTargetId, account: ownerId}
- {types: [EC2::TransitGateway], action: "ec2:DescribeTransitGateways", parameters: {MaxResults: 1000},
   items: transitGatewaySet/item, id: transitGatewayId, account: ownerId}
# The owner of a transit gateway sees the attachments of every account.
- {types: [EC2::TransitGatewayAttachment, EC2::TransitGatewayConnect, EC2::TransitGatewayVpcAttachment],
   action: "ec2:DescribeTransitGatewayAttachments", parameters: {MaxResults: 1000},
   items: transitGatewayAttachments/item, id: transitGatewayAttachmentId, account: resourceOwnerId}
# Both sides see a peering, and the requester has created it.
- {types: [EC2::TransitGatewayPeeringAttachment], action: "ec2:DescribeTransitGatewayPeeringAttachments", parameters: {MaxResults: 1000},
   items: transitGatewayPeeringAttachments/item, id: transitGatewayAttachmentId, account: requesterTgwInfo/ownerId, region: requesterTgwInfo/region}
- {types: [EC2::VPCPeeringConnection], action: "ec2:DescribeVpcPeeringConnections", parameters: {MaxResults: 1000},
   items: vpcPeeringConnectionSet/item, id: vpcPeeringConnectionId, account: requesterVpcInfo/ownerId, region: requesterVpcInfo/region}
- {types: [EC2::VPC], action: "ec2:DescribeVpcs", parameters: {MaxResults: 1000},
   items: vpcSet/item, id: vpcId, account: ownerId}
- {types: [EC2::VPCEndpoint], action: "ec2:DescribeVpcEndpoints", parameters: {MaxResults: 1000},
   items: vpcEndpointSet/item, id: vpcEndpointId, account: ownerId, managed-if: requesterManaged=true}
- {types: [EC2::Volume], action: "ec2:DescribeVolumes", parameters: {MaxResults: 500},
   items: volumeSet/item, id: volumeId, manager: operator/principal, managed-if: operator/managed=true}
- {types: [Events::Rule], action: "events:ListRules", parameters: {Limit: 100}, each: EventBusName,
   items: Rules, id: Arn, manager: ManagedBy}
# Only DescribeKey has `KeyManager`, for one key at a time. Each key that AWS manages has a reserved alias.
- {types: [KMS::Key], action: "kms:ListAliases", parameters: {Limit: 100},
   items: Aliases, id: TargetKeyId, managed-if: "AliasName=alias/aws/*"}
- {types: [Route53::HealthCheck], action: "route53:ListHealthChecks", path: /2013-04-01/healthcheck, parameters: {maxitems: 1000},
   items: HealthChecks/HealthCheck, id: Id, manager: LinkedService/ServicePrincipal}
- {types: [Route53::HostedZone], action: "route53:ListHostedZones", path: /2013-04-01/hostedzone, parameters: {maxitems: 100},
   items: HostedZones/HostedZone, id: Id, manager: LinkedService/ServicePrincipal}
- {types: [SSM::Document], action: "ssm:ListDocuments", parameters: {MaxResults: 50},
   items: DocumentIdentifiers, id: Name, account: Owner}
- {types: [SecretsManager::Secret], action: "secretsmanager:ListSecrets", parameters: {MaxResults: 100},
   items: SecretList, id: ARN, manager: OwningService, region: PrimaryRegion}
