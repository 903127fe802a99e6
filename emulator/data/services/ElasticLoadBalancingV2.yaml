namespace: ElasticLoadBalancingV2
arn: elasticloadbalancing
reason: "The service segment of ARNs comes from the service authorization reference."
types:
  Listener:
    reason: "The ARN repeats the full name of the load balancer (service authorization reference)."
    values:
      /properties/ListenerArn: "arn:{partition}:elasticloadbalancing:{region}:{account}:listener/{after:loadbalancer/:LoadBalancerArn}/{hex:16}"
  ListenerRule:
    reason: "The ARN repeats the name of the listener (service authorization reference)."
    values:
      /properties/RuleArn: "arn:{partition}:elasticloadbalancing:{region}:{account}:listener-rule/{after:listener/:ListenerArn}/{hex:16}"
  LoadBalancer:
    reason: "Full names are app, net or gwy, the name and sixteen digits; the DNS name of a network load balancer repeats these digits. Hosted zones by region (general reference)."
    link: https://docs.aws.amazon.com/general/latest/gr/elb.html
    values:
      /properties/LoadBalancerName: [{ value: "{Name}" }, { value: "LoadB-{lower:12}" }]
      /properties/LoadBalancerFullName:
        - { value: "net/{LoadBalancerName}/{hex:16}", when: { path: /properties/Type, is: network } }
        - { value: "gwy/{LoadBalancerName}/{hex:16}", when: { path: /properties/Type, is: gateway } }
        - { value: "app/{LoadBalancerName}/{hex:16}" }
      /properties/LoadBalancerArn: "arn:{partition}:elasticloadbalancing:{region}:{account}:loadbalancer/{LoadBalancerFullName}"
      /properties/DNSName:
        - { value: "{LoadBalancerName}-{last:LoadBalancerFullName}.elb.{region}.{suffix}", when: { path: /properties/Type, is: network } }
        - { value: "internal-{LoadBalancerName}-{digits:10}.{region}.elb.{suffix}", when: { path: /properties/Scheme, is: internal } }
        - { value: "{LoadBalancerName}-{digits:10}.{region}.elb.{suffix}" }
      /properties/CanonicalHostedZoneID:
        - { value: "{table:network-load-balancer-zone}", when: { path: /properties/Type, is: network } }
        - { value: "{table:application-load-balancer-zone}" }
  TargetGroup:
    reason: "Full names are the name and sixteen digits (service authorization reference)."
    values:
      /properties/TargetGroupName: [{ value: "{Name}" }, { value: "Targe-{lower:12}" }]
      /properties/TargetGroupFullName: "targetgroup/{TargetGroupName}/{hex:16}"
      /properties/TargetGroupArn: "arn:{partition}:elasticloadbalancing:{region}:{account}:{TargetGroupFullName}"
  TrustStore:
    reason: "The ARN is the name and sixteen digits (service authorization reference)."
    values:
      /properties/TrustStoreArn: "arn:{partition}:elasticloadbalancing:{region}:{account}:truststore/{Name|truststore}/{hex:16}"
      /properties/Status: "ACTIVE"
