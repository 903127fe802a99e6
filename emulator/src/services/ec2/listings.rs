//! The lists that name only the ids and owners of Cloud Control resources. They have one page and no filters.

use super::Filters;
use crate::services::error::ServiceError;
use crate::services::{ServiceCall, listings};
use crate::wire::xml;

/// The operation, the element of its list, the element of an id, the element of the owner, and the types.
type Listing = (&'static str, &'static str, &'static str, &'static str, &'static [&'static str]);

const ATTACHMENT: &str = "transitGatewayAttachmentId";

#[rustfmt::skip]
pub(super) const ALL: [Listing; 18] = [
    ("DescribeAddresses", "addressesSet", "allocationId", "", &["EIP"]),
    ("DescribeDhcpOptions", "dhcpOptionsSet", "dhcpOptionsId", "ownerId", &["DHCPOptions"]),
    ("DescribeHosts", "hostSet", "hostId", "ownerId", &["Host"]),
    ("DescribeInstances", "reservationSet/item/instancesSet", "instanceId", "", &["Instance"]),
    ("DescribeInternetGateways", "internetGatewaySet", "internetGatewayId", "ownerId", &["InternetGateway"]),
    ("DescribeLaunchTemplates", "launchTemplates", "launchTemplateId", "", &["LaunchTemplate"]),
    ("DescribeManagedPrefixLists", "prefixListSet", "prefixListId", "ownerId", &["PrefixList"]),
    ("DescribeNetworkAcls", "networkAclSet", "networkAclId", "ownerId", &["NetworkAcl"]),
    ("DescribeNetworkInterfaces", "networkInterfaceSet", "networkInterfaceId", "ownerId", &["NetworkInterface"]),
    ("DescribeSecurityGroups", "securityGroupInfo", "groupId", "ownerId", &["SecurityGroup"]),
    ("DescribeTrafficMirrorSessions", "trafficMirrorSessionSet", "trafficMirrorSessionId", "ownerId", &["TrafficMirrorSession"]),
    ("DescribeTrafficMirrorTargets", "trafficMirrorTargetSet", "trafficMirrorTargetId", "ownerId", &["TrafficMirrorTarget"]),
    ("DescribeTransitGatewayAttachments", "transitGatewayAttachments", ATTACHMENT, "resourceOwnerId", &["TransitGatewayAttachment", "TransitGatewayConnect", "TransitGatewayVpcAttachment"]),
    ("DescribeTransitGatewayPeeringAttachments", "transitGatewayPeeringAttachments", ATTACHMENT, "requesterTgwInfo/ownerId", &["TransitGatewayPeeringAttachment"]),
    ("DescribeTransitGateways", "transitGatewaySet", "transitGatewayId", "ownerId", &["TransitGateway"]),
    ("DescribeVolumes", "volumeSet", "volumeId", "ownerId", &["Volume"]),
    ("DescribeVpcEndpoints", "vpcEndpointSet", "vpcEndpointId", "ownerId", &["VPCEndpoint"]),
    ("DescribeVpcPeeringConnections", "vpcPeeringConnectionSet", "vpcPeeringConnectionId", "requesterVpcInfo/ownerId", &["VPCPeeringConnection"]),
];

pub(super) fn describe(call: &ServiceCall<'_>, (_, set, id, owner, types): &Listing) -> Result<String, ServiceError> {
    Filters::read(&call.form()).pass(&[])?;
    let owner = if owner.is_empty() { String::new() } else { wrap(owner, &call.request.caller.scope.account) };
    let mut items = String::new();
    for (identifier, _) in types.iter().flat_map(|name| listings::resources(call, &format!("AWS::EC2::{name}"))) {
        // The identifier of an address is `IP|ALLOCATION`.
        let own = identifier.rsplit('|').next().unwrap_or_default();
        items += &format!("<item>{}{owner}</item>", wrap(id, &xml::escape(own)));
    }
    Ok(wrap(set, &items))
}

fn wrap(path: &str, content: &str) -> String {
    path.rsplit('/').fold(content.to_owned(), |content, name| format!("<{name}>{content}</{name}>"))
}
