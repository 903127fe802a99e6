namespace: ElasticLoadBalancing
arn: elasticloadbalancing
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  LoadBalancer: "arn:{partition}:elasticloadbalancing:{region}:{account}:loadbalancer/{LoadBalancerName}"
types:
  LoadBalancer:
    reason: "DNS names are the name, ten digits, the region and elb, with internal- before an internal one; hosted zones by region (general reference)."
    link: https://docs.aws.amazon.com/elasticloadbalancing/latest/classic/elb-internet-facing-load-balancers.html
    values:
      /properties/DNSName:
        - { value: "internal-{LoadBalancerName}-{digits:10}.{region}.elb.{suffix}", when: { path: /properties/Scheme, is: internal } }
        - { value: "{LoadBalancerName}-{digits:10}.{region}.elb.{suffix}" }
      /properties/CanonicalHostedZoneName: "{DNSName}"
      /properties/CanonicalHostedZoneNameID: "{table:application-load-balancer-zone}"
