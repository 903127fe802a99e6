namespace: Route53
global: true
reason: "Resources are global and their ARNs have no region."
arns: # the service authorization reference
  CidrCollection: "arn:{partition}:route53:::cidrcollection/{Id}"
  HealthCheck: "arn:{partition}:route53:::healthcheck/{Id}"
  HostedZone: "arn:{partition}:route53:::hostedzone/{Id}"
  TrafficPolicy: "arn:{partition}:route53:::trafficpolicy/{Id}"
  TrafficPolicyInstance: "arn:{partition}:route53:::trafficpolicyinstance/{Id}"
types:
  DelegationSet:
    reason: "Delegation set ids begin with N (Route 53 API reference)."
    values:
      /properties/Id: "N{upper:20}"
      /properties/Arn: "arn:{partition}:route53:::delegationset/{Id}"
  HostedZone:
    reason: "Hosted zone ids begin with Z; four name servers under com, net, org and co.uk are assigned."
    link: https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/GetInfoAboutHostedZone.html
    values:
      /properties/Id: "Z{upper:20}"
      /properties/NameServers:
        - { value: "[\"ns-{digits:3}.awsdns-{digits:2}.com\",\"ns-{digits:3}.awsdns-{digits:2}.net\",\"ns-{digits:3}.awsdns-{digits:2}.org\",\"ns-{digits:3}.awsdns-{digits:2}.co.uk\"]", when: { path: /properties/VPCs, absent: true } }
