namespace: EC2
ids:
  reason: "Prefixes of EC2 resource ids as the EC2 API reference shows them; a prefix is followed by 17 hexadecimal digits."
  properties:
    AllocationId: eipalloc
    AssociationId: eipassoc
    AttachmentId: eni-attach
    CapacityReservationFleetId: crf
    CapacityReservationId: cr
    CarrierGatewayId: cagw
    CoipPoolId: ipv4pool-coip
    CustomerGatewayId: cgw
    DefaultNetworkAcl: acl
    DefaultResourceDiscoveryAssociationId: ipam-res-disco-assoc
    DefaultResourceDiscoveryId: ipam-res-disco
    DefaultSecurityGroup: sg
    DhcpOptionsId: dopt
    EgressOnlyInternetGatewayId: eigw
    EndpointEniId: eni
    EniId: eni
    ExclusionId: vpcbpa-exclude
    FleetId: fleet
    FlowLogId: fl
    FpgaImageGlobalId: agfi
    FpgaImageId: afi
    GroupId: sg
    HostId: h
    ImageId: ami
    InstanceConnectEndpointId: eice
    InstanceId: i
    InternetGatewayId: igw
    IpamExternalResourceVerificationTokenId: ipam-ext-res-ver-token
    IpamId: ipam
    IpamPoolCidrId: ipam-pool-cidr
    IpamPoolId: ipam-pool
    IpamResourceDiscoveryAssociationId: ipam-res-disco-assoc
    IpamResourceDiscoveryId: ipam-res-disco
    IpamScopeId: ipam-scope
    KeyPairId: key
    LaunchTemplateId: lt
    LocalGatewayId: lgw
    LocalGatewayRouteTableId: lgw-rtb
    LocalGatewayVirtualInterfaceGroupId: lgw-vif-grp
    LocalGatewayVirtualInterfaceId: lgw-vif
    NatGatewayId: nat
    NetworkAclAssociationId: aclassoc
    NetworkAclId: acl
    NetworkInsightsAccessScopeAnalysisId: nisa
    NetworkInsightsAccessScopeId: nis
    NetworkInsightsAnalysisId: nia
    NetworkInsightsPathId: nip
    NetworkInterfaceId: eni
    PlacementGroupId: pg
    PoolId: ipv4pool-ec2
    PrefixListId: pl
    PrimaryNetworkInterfaceId: eni
    PrivateDefaultScopeId: ipam-scope
    PublicDefaultScopeId: ipam-scope
    RouteServerEndpointId: rse
    RouteServerId: rs
    RouteServerPeerId: rsp
    RouteTableId: rtb
    SecurityGroupId: sg
    SecurityGroupRuleId: sgr
    ServiceId: vpce-svc
    SnapshotId: snap
    SpotFleetRequestId: sfr
    SubnetCidrBlockId: subnet-cidr-assoc
    SubnetCidrReservationId: scr
    SubnetId: subnet
    TrafficMirrorFilterId: tmf
    TrafficMirrorSessionId: tms
    TrafficMirrorTargetId: tmt
    TransitGatewayAttachmentId: tgw-attach
    TransitGatewayConnectPeerId: tgw-connect-peer
    TransitGatewayId: tgw
    TransitGatewayMeteringPolicyId: tgw-mp
    TransitGatewayMulticastDomainId: tgw-mcast-domain
    TransitGatewayPolicyTableId: tgw-ptb
    TransitGatewayRouteTableId: tgw-rtb
    VPNGatewayId: vgw
    VerifiedAccessEndpointId: vae
    VerifiedAccessGroupId: vagr
    VerifiedAccessInstanceId: vai
    VerifiedAccessTrustProviderId: vatp
    VolumeId: vol
    VpcCidrBlockId: vpc-cidr-assoc
    VpcEncryptionControlId: vpcec
    VpcEndpointServiceId: vpce-svc
    VpcId: vpc
    VpcPeeringConnectionId: pcx
    VpnConcentratorId: vcn
    VpnConnectionId: vpn
    VpnGatewayId: vgw
  types:
    CapacityReservation: cr
    CapacityReservationFleet: crf
    CarrierGateway: cagw
    CustomerGateway: cgw
    DHCPOptions: dopt
    EC2Fleet: fleet
    EIP: eipalloc
    EIPAssociation: eipassoc
    EgressOnlyInternetGateway: eigw
    FlowLog: fl
    GatewayRouteTableAssociation: rtbassoc
    Host: h
    IPAM: ipam
    IPAMAllocation: ipam-pool-alloc
    IPAMPool: ipam-pool
    IPAMPoolCidr: ipam-pool-cidr
    IPAMResourceDiscovery: ipam-res-disco
    IPAMResourceDiscoveryAssociation: ipam-res-disco-assoc
    IPAMScope: ipam-scope
    Instance: i
    InstanceEventWindow: iew
    InstanceConnectEndpoint: eice
    InternetGateway: igw
    KeyPair: key
    LaunchTemplate: lt
    LocalGatewayRouteTable: lgw-rtb
    LocalGatewayRouteTableVPCAssociation: lgw-vpc-assoc
    LocalGatewayRouteTableVirtualInterfaceGroupAssociation: lgw-vif-grp-assoc
    NatGateway: nat
    NetworkAcl: acl
    NetworkInsightsAnalysis: nia
    NetworkInsightsPath: nip
    NetworkInterface: eni
    NetworkInterfaceAttachment: eni-attach
    PrefixList: pl
    RouteServer: rs
    RouteServerEndpoint: rse
    RouteServerPeer: rsp
    RouteTable: rtb
    SecurityGroup: sg
    SecurityGroupEgress: sgr
    SecurityGroupIngress: sgr
    SpotFleet: sfr
    Subnet: subnet
    SubnetCidrBlock: subnet-cidr-assoc
    SubnetNetworkAclAssociation: aclassoc
    SubnetRouteTableAssociation: rtbassoc
    TrafficMirrorFilter: tmf
    TrafficMirrorFilterRule: tmfr
    TrafficMirrorSession: tms
    TrafficMirrorTarget: tmt
    TransitGateway: tgw
    TransitGatewayAttachment: tgw-attach
    TransitGatewayConnect: tgw-attach
    TransitGatewayMulticastDomain: tgw-mcast-domain
    TransitGatewayPeeringAttachment: tgw-attach
    TransitGatewayRouteTable: tgw-rtb
    TransitGatewayVpcAttachment: tgw-attach
    VPC: vpc
    VPCBlockPublicAccessExclusion: vpcbpa-exclude
    VPCCidrBlock: vpc-cidr-assoc
    VPCEndpoint: vpce
    VPCEndpointConnectionNotification: vpce-nfn
    VPCEndpointService: vpce-svc
    VPCPeeringConnection: pcx
    VPNConnection: vpn
    VPNGateway: vgw
    VerifiedAccessEndpoint: vae
    VerifiedAccessGroup: vagr
    VerifiedAccessInstance: vai
    VerifiedAccessTrustProvider: vatp
    Volume: vol
arns: # the service authorization reference
  ApplicationStatusCheck: "arn:{partition}:ec2:{region}:{account}:application-status-check/{ApplicationStatusCheckId}"
  CapacityManagerDataExport: "arn:{partition}:ec2:{region}:{account}:capacity-manager-data-export/{CapacityManagerDataExportId}"
  CapacityReservation: "arn:{partition}:ec2:{region}:{account}:capacity-reservation/{CapacityReservationId}"
  CapacityReservationFleet: "arn:{partition}:ec2:{region}:{account}:capacity-reservation-fleet/{CapacityReservationFleetId}"
  CarrierGateway: "arn:{partition}:ec2:{region}:{account}:carrier-gateway/{CarrierGatewayId}"
  ClientVpnEndpoint: "arn:{partition}:ec2:{region}:{account}:client-vpn-endpoint/{ClientVpnEndpointId}"
  CustomerGateway: "arn:{partition}:ec2:{region}:{account}:customer-gateway/{CustomerGatewayId}"
  DHCPOptions: "arn:{partition}:ec2:{region}:{account}:dhcp-options/{DhcpOptionsId}"
  EC2Fleet: "arn:{partition}:ec2:{region}:{account}:fleet/{FleetId}"
  EIP: "arn:{partition}:ec2:{region}:{account}:elastic-ip/{AllocationId}"
  EgressOnlyInternetGateway: "arn:{partition}:ec2:{region}:{account}:egress-only-internet-gateway/{EgressOnlyInternetGatewayId}"
  FlowLog: "arn:{partition}:ec2:{region}:{account}:vpc-flow-log/{FlowLogId}"
  FpgaImage: "arn:{partition}:ec2:{region}:{account}:fpga-image/{FpgaImageId}"
  Host: "arn:{partition}:ec2:{region}:{account}:dedicated-host/{DedicatedHostId}"
  IPAM: "arn:{partition}:ec2::{account}:ipam/{IpamId}"
  IPAMPool: "arn:{partition}:ec2::{account}:ipam-pool/{IpamPoolId}"
  IPAMPrefixListResolver: "arn:{partition}:ec2::{account}:ipam-prefix-list-resolver/{IpamPrefixListResolverId}"
  IPAMPrefixListResolverTarget: "arn:{partition}:ec2::{account}:ipam-prefix-list-resolver-target/{IpamPrefixListResolverTargetId}"
  IPAMResourceDiscovery: "arn:{partition}:ec2::{account}:ipam-resource-discovery/{IpamResourceDiscoveryId}"
  IPAMResourceDiscoveryAssociation: "arn:{partition}:ec2::{account}:ipam-resource-discovery-association/{IpamResourceDiscoveryAssociationId}"
  IPAMScope: "arn:{partition}:ec2::{account}:ipam-scope/{IpamScopeId}"
  Instance: "arn:{partition}:ec2:{region}:{account}:instance/{InstanceId}"
  InstanceConnectEndpoint: "arn:{partition}:ec2:{region}:{account}:instance-connect-endpoint/{InstanceConnectEndpointId}"
  InternetGateway: "arn:{partition}:ec2:{region}:{account}:internet-gateway/{InternetGatewayId}"
  IpamExternalResourceVerificationToken: "arn:{partition}:ec2::{account}:ipam-external-resource-verification-token/{IpamExternalResourceVerificationTokenId}"
  KeyPair: "arn:{partition}:ec2:{region}:{account}:key-pair/{KeyPairName}"
  LaunchTemplate: "arn:{partition}:ec2:{region}:{account}:launch-template/{LaunchTemplateId}"
  LocalGatewayRouteTable: "arn:{partition}:ec2:{region}:{account}:local-gateway-route-table/{LocalGatewayRoutetableId}"
  LocalGatewayRouteTableVPCAssociation: "arn:{partition}:ec2:{region}:{account}:local-gateway-route-table-vpc-association/{LocalGatewayRouteTableVpcAssociationId}"
  LocalGatewayRouteTableVirtualInterfaceGroupAssociation: "arn:{partition}:ec2:{region}:{account}:local-gateway-route-table-virtual-interface-group-association/{LocalGatewayRouteTableVirtualInterfaceGroupAssociationId}"
  LocalGatewayVirtualInterface: "arn:{partition}:ec2:{region}:{account}:local-gateway-virtual-interface/{LocalGatewayVirtualInterfaceId}"
  LocalGatewayVirtualInterfaceGroup: "arn:{partition}:ec2:{region}:{account}:local-gateway-virtual-interface-group/{LocalGatewayVirtualInterfaceGroupId}"
  NatGateway: "arn:{partition}:ec2:{region}:{account}:natgateway/{NatGatewayId}"
  NetworkAcl: "arn:{partition}:ec2:{region}:{account}:network-acl/{NaclId}"
  NetworkInsightsAccessScope: "arn:{partition}:ec2:{region}:{account}:network-insights-access-scope/{NetworkInsightsAccessScopeId}"
  NetworkInsightsAccessScopeAnalysis: "arn:{partition}:ec2:{region}:{account}:network-insights-access-scope-analysis/{NetworkInsightsAccessScopeAnalysisId}"
  NetworkInsightsAnalysis: "arn:{partition}:ec2:{region}:{account}:network-insights-analysis/{NetworkInsightsAnalysisId}"
  NetworkInsightsPath: "arn:{partition}:ec2:{region}:{account}:network-insights-path/{NetworkInsightsPathId}"
  NetworkInterface: "arn:{partition}:ec2:{region}:{account}:network-interface/{NetworkInterfaceId}"
  PlacementGroup: "arn:{partition}:ec2:{region}:{account}:placement-group/{PlacementGroupName}"
  PrefixList: "arn:{partition}:ec2:{region}:{account}:prefix-list/{PrefixListId}"
  RouteServer: "arn:{partition}:ec2:{region}:{account}:route-server/{RouteServerId}"
  RouteServerEndpoint: "arn:{partition}:ec2:{region}:{account}:route-server-endpoint/{RouteServerEndpointId}"
  RouteServerPeer: "arn:{partition}:ec2:{region}:{account}:route-server-peer/{RouteServerPeerId}"
  RouteTable: "arn:{partition}:ec2:{region}:{account}:route-table/{RouteTableId}"
  SecurityGroup: "arn:{partition}:ec2:{region}:{account}:security-group/{SecurityGroupId}"
  SecurityGroupEgress: "arn:{partition}:ec2:{region}:{account}:security-group-rule/{SecurityGroupRuleId}"
  SecurityGroupIngress: "arn:{partition}:ec2:{region}:{account}:security-group-rule/{SecurityGroupRuleId}"
  SpotFleet: "arn:{partition}:ec2:{region}:{account}:spot-fleet-request/{SpotFleetRequestId}"
  Subnet: "arn:{partition}:ec2:{region}:{account}:subnet/{SubnetId}"
  TrafficMirrorFilter: "arn:{partition}:ec2:{region}:{account}:traffic-mirror-filter/{TrafficMirrorFilterId}"
  TrafficMirrorFilterRule: "arn:{partition}:ec2:{region}:{account}:traffic-mirror-filter-rule/{TrafficMirrorFilterRuleId}"
  TrafficMirrorSession: "arn:{partition}:ec2:{region}:{account}:traffic-mirror-session/{TrafficMirrorSessionId}"
  TrafficMirrorTarget: "arn:{partition}:ec2:{region}:{account}:traffic-mirror-target/{TrafficMirrorTargetId}"
  TransitGateway: "arn:{partition}:ec2:{region}:{account}:transit-gateway/{TransitGatewayId}"
  TransitGatewayAttachment: "arn:{partition}:ec2:{region}:{account}:transit-gateway-attachment/{TransitGatewayAttachmentId}"
  TransitGatewayConnect: "arn:{partition}:ec2:{region}:{account}:transit-gateway-attachment/{TransitGatewayAttachmentId}"
  TransitGatewayConnectPeer: "arn:{partition}:ec2:{region}:{account}:transit-gateway-connect-peer/{TransitGatewayConnectPeerId}"
  TransitGatewayMeteringPolicy: "arn:{partition}:ec2:{region}:{account}:transit-gateway-metering-policy/{TransitGatewayMeteringPolicyId}"
  TransitGatewayMulticastDomain: "arn:{partition}:ec2:{region}:{account}:transit-gateway-multicast-domain/{TransitGatewayMulticastDomainId}"
  TransitGatewayPeeringAttachment: "arn:{partition}:ec2:{region}:{account}:transit-gateway-attachment/{TransitGatewayAttachmentId}"
  TransitGatewayPolicyTable: "arn:{partition}:ec2:{region}:{account}:transit-gateway-policy-table/{TransitGatewayPolicyTableId}"
  TransitGatewayRouteTable: "arn:{partition}:ec2:{region}:{account}:transit-gateway-route-table/{TransitGatewayRouteTableId}"
  TransitGatewayVpcAttachment: "arn:{partition}:ec2:{region}:{account}:transit-gateway-attachment/{TransitGatewayAttachmentId}"
  VPC: "arn:{partition}:ec2:{region}:{account}:vpc/{VpcId}"
  VPCBlockPublicAccessExclusion: "arn:{partition}:ec2:{region}:{account}:vpc-block-public-access-exclusion/{VpcBlockPublicAccessExclusionId}"
  VPCEncryptionControl: "arn:{partition}:ec2:{region}:{account}:vpc-encryption-control/{VpcEncryptionControlId}"
  VPCEndpoint: "arn:{partition}:ec2:{region}:{account}:vpc-endpoint/{VpcEndpointId}"
  VPCEndpointService: "arn:{partition}:ec2:{region}:{account}:vpc-endpoint-service/{VpcEndpointServiceId}"
  VPCEndpointServicePermissions: "arn:{partition}:ec2:{region}:{account}:vpc-endpoint-service-permission/{VpcEndpointServicePermissionId}"
  VPCPeeringConnection: "arn:{partition}:ec2:{region}:{account}:vpc-peering-connection/{VpcPeeringConnectionId}"
  VPNConcentrator: "arn:{partition}:ec2:{region}:{account}:vpn-concentrator/{VpnConcentratorId}"
  VPNConnection: "arn:{partition}:ec2:{region}:{account}:vpn-connection/{VpnConnectionId}"
  VPNGateway: "arn:{partition}:ec2:{region}:{account}:vpn-gateway/{VpnGatewayId}"
  VerifiedAccessEndpoint: "arn:{partition}:ec2:{region}:{account}:verified-access-endpoint/{VerifiedAccessEndpointId}"
  VerifiedAccessGroup: "arn:{partition}:ec2:{region}:{account}:verified-access-group/{VerifiedAccessGroupId}"
  VerifiedAccessInstance: "arn:{partition}:ec2:{region}:{account}:verified-access-instance/{VerifiedAccessInstanceId}"
  VerifiedAccessTrustProvider: "arn:{partition}:ec2:{region}:{account}:verified-access-trust-provider/{VerifiedAccessTrustProviderId}"
  Volume: "arn:{partition}:ec2:{region}:{account}:volume/{VolumeId}"
types:
  SubnetRouteTableAssociation:
    reason: "The list has each VPC's main association, whose read fails because it has no subnet (formae 3be694c). Only the end of the message is reported."
    also-lists:
      - each: AWS::EC2::VPC
        id-prefix: rtbassoc
        read-fails: { code: InvalidRequestException, message: "Invalid request provided: the association does not belong to a subnet" }
  EIP:
    reason: "Allocation ids begin with eipalloc-; addresses are public."
    values:
      /properties/AllocationId: "eipalloc-{hex:17}"
      /properties/PublicIp: "3.{byte}.{byte}.{byte}"
  IPAM:
    reason: "A new IPAM has a private and a public scope and one association with its resource discovery (VPC IPAM user guide)."
    values:
      /properties/ScopeCount: "2"
      /properties/ResourceDiscoveryAssociationCount: "1"
  IPAMAllocation:
    reason: "Allocation ids have thirty-three hexadecimal digits (EC2 API reference)."
    values:
      /properties/IpamPoolAllocationId: "ipam-pool-alloc-{hex:33}"
  IPAMPool:
    reason: "A ready pool has state create-complete (EC2 API reference)."
    values:
      /properties/State: "create-complete"
  Instance:
    reason: "Private DNS names repeat the address (EC2 user guide); instances run in a zone of the region."
    link: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/hostname-types.html
    values:
      /properties/PrivateIp: [{ value: "{PrivateIpAddress}" }, { value: "10.0.{byte}.{byte}" }]
      /properties/PrivateDnsName: [{ value: "ip-{dashed:PrivateIp}.{table:internal-domain}" }, { value: "ip-{dashed:PrivateIp}.{region}.compute.internal" }]
      /properties/PublicIp: "3.{byte}.{byte}.{byte}"
      /properties/PublicDnsName: [{ value: "ec2-{dashed:PublicIp}.{table:public-domain}" }, { value: "ec2-{dashed:PublicIp}.{region}.compute.{suffix}" }]
      /properties/VpcId: "vpc-{hex:17}"
      /properties/State/Code: "16"
      /properties/State/Name: "running"
      /properties/AvailabilityZone: "{zone}"
  InstanceConnectEndpoint:
    reason: "An endpoint is in the zone of its subnet (EC2 API reference)."
    values:
      /properties/AvailabilityZone: "{zone}"
      /properties/AvailabilityZoneId: "{zone-id:AvailabilityZone}"
      /properties/State: "create-complete"
      /properties/OwnerId: "{account}"
  KeyPair:
    reason: "Fingerprints of RSA keys that EC2 generates are twenty bytes (EC2 user guide)."
    values:
      /properties/KeyPairId: "key-{hex:17}"
      /properties/KeyFingerprint: "{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}:{hex:2}"
  LaunchTemplate:
    reason: "Versions are numbered from 1 (EC2 user guide)."
    values:
      /properties/DefaultVersionNumber: "1"
      /properties/LatestVersionNumber: "1"
  NatGateway:
    reason: "A NAT gateway has a network interface (VPC user guide)."
    values:
      /properties/EniId: "eni-{hex:17}"
  NetworkInterface:
    reason: "The primary address is the requested one (EC2 API reference)."
    values:
      /properties/PrimaryPrivateIpAddress: [{ value: "{PrivateIpAddress}" }, { value: "10.0.{byte}.{byte}" }]
      /properties/VpcId: "vpc-{hex:17}"
  Route:
    reason: "The destination is the requested one (return values of the type)."
    values:
      /properties/CidrBlock:
        - { value: "{DestinationCidrBlock}" }
        - { value: "{DestinationIpv6CidrBlock}" }
        - { value: "{DestinationPrefixListId}" }
  SecurityGroup:
    reason: "Id and GroupId are the same value."
    values:
      /properties/GroupId: "sg-{hex:17}"
      /properties/Id: "{GroupId}"
  Subnet:
    reason: "A subnet is in one zone of the region, which EC2 chooses if it is omitted (VPC user guide)."
    values:
      /properties/AvailabilityZone: "{zone}"
      /properties/AvailabilityZoneId: "{zone-id:AvailabilityZone}"
      /properties/NetworkAclAssociationId: "aclassoc-{hex:17}"
  VPCCidrBlock:
    reason: "Amazon provides a /56 block (test corpus of go-to-k/cdk-real-drift)."
    values:
      /properties/Ipv6CidrBlock:
        - { value: "2600:1f18:2{hex:3}:6{hex:1}00::/56", when: { path: /properties/AmazonProvidedIpv6CidrBlock, is: true } }
  VPCGatewayAttachment:
    reason: "The type of an attachment is that of its gateway (return values of the type)."
    values:
      /properties/AttachmentType:
        - { value: IGW, when: { path: /properties/InternetGatewayId, present: true } }
        - { value: VGW }
