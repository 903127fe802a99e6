namespace: GlobalAccelerator
global: true
reason: "Resources are global and their ARNs have no region."
arns: # the service authorization reference
  Accelerator: "arn:{partition}:globalaccelerator::{account}:accelerator/{AcceleratorId}"
  CrossAccountAttachment: "arn:{partition}:globalaccelerator::{account}:attachment/{ResourceId}"
types:
  Accelerator:
    reason: "DNS names begin with a and have sixteen hexadecimal digits (Global Accelerator developer guide)."
    link: https://docs.aws.amazon.com/global-accelerator/latest/dg/dns-addressing-custom-domains.dns-addressing.html
    values:
      /properties/AcceleratorArn: "arn:{partition}:globalaccelerator::{account}:accelerator/{uuid}"
      /properties/DnsName: "a{hex:16}.awsglobalaccelerator.com"
      /properties/Ipv4Addresses: "[\"75.2.{byte}.{byte}\",\"99.83.{byte}.{byte}\"]"
  EndpointGroup:
    reason: "ARNs of endpoint groups consist of the ARN of the listener and twelve digits (service authorization reference)."
    values:
      /properties/EndpointGroupArn: "{ListenerArn}/endpoint-group/{hex:12}"
  Listener:
    reason: "ARNs of listeners consist of the ARN of the accelerator and eight digits (service authorization reference)."
    values:
      /properties/ListenerArn: "{AcceleratorArn}/listener/{hex:8}"
