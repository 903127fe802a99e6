# An HTTPS listener on an existing load balancer
config:
  loadBalancerArn:
    type: string
  certificateArn:
    type: string
  targetGroupArn:
    type: string
resources:
  listener:
    type: aws-native:elasticloadbalancingv2:Listener
    properties:
      loadBalancerArn: ${loadBalancerArn}
      protocol: HTTPS
      port: 443
      sslPolicy: ELBSecurityPolicy-TLS13-1-2-2021-06
      certificates:
        - certificateArn: ${certificateArn}
      defaultActions:
        - type: forward
          targetGroupArn: ${targetGroupArn}
