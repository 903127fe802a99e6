namespace: NetworkManager
arns: # the service authorization reference
  ConnectAttachment: "arn:{partition}:networkmanager::{account}:attachment/{AttachmentId}"
  ConnectPeer: "arn:{partition}:networkmanager::{account}:connect-peer/{ConnectPeerId}"
  CoreNetwork: "arn:{partition}:networkmanager::{account}:core-network/{ResourceId}"
  GlobalNetwork: "arn:{partition}:networkmanager::{account}:global-network/{GlobalNetworkId}"
  TransitGatewayPeering: "arn:{partition}:networkmanager::{account}:peering/{ResourceId}"
  VpcAttachment: "arn:{partition}:networkmanager::{account}:attachment/{AttachmentId}"
types:
  ConnectAttachment:
    reason: "The schema of AWS::NetworkManager::ConnectPeer requires this format of a reference."
    values:
      /properties/AttachmentId: "attachment-{hex:17}"
  CoreNetwork:
    reason: "The schema of AWS::NetworkManager::CoreNetworkPrefixListAssociation requires this format of a reference."
    values:
      /properties/CoreNetworkId: "core-network-{hex:17}"
  Device:
    reason: "The schema of AWS::NetworkManager::Connection requires this format of a reference."
    values:
      /properties/DeviceId: "device-{hex:17}"
  GlobalNetwork:
    reason: "The schema of AWS::NetworkManager::Connection requires this format of a reference."
    values:
      /properties/Id: "global-network-{hex:17}"
  Link:
    reason: "The schema of AWS::NetworkManager::Connection requires this format of a reference."
    values:
      /properties/LinkId: "link-{hex:17}"
  VpcAttachment:
    reason: "The schema of AWS::NetworkManager::ConnectAttachment requires this format of a reference."
    values:
      /properties/AttachmentId: "attachment-{hex:17}"
