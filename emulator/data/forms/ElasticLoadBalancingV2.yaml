# yaml-language-server: $schema=../../../docs/emulator/schemas/forms.schema.json
namespace: ElasticLoadBalancingV2
types:
  LoadBalancer:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-elasticloadbalancingv2-loadbalancer.html
    defaults:
      - { path: /properties/Type, value: "application" }
      - { path: /properties/Scheme, value: "internet-facing", when: { path: /properties/Type, is: "application" } }
      - { path: /properties/Scheme, value: "internet-facing", when: { path: /properties/Type, is: "network" } }
  TargetGroup:
    reason: "The type's documentation states the defaults."
    link: https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-elasticloadbalancingv2-targetgroup.html
    defaults:
      - { path: /properties/TargetType, value: "instance" }
      - { path: /properties/HealthCheckProtocol, value: "HTTP", when: { path: /properties/Protocol, is: "HTTP" } }
      - { path: /properties/HealthCheckPath, value: "/", when: { path: /properties/ProtocolVersion, is: "HTTP1" } }
      - { path: /properties/HealthCheckProtocol, value: "HTTP", when: { path: /properties/Protocol, is: "HTTPS" } }
      - { path: /properties/HealthCheckPort, value: "traffic-port", when: { path: /properties/Protocol, is: "HTTP" } }
      - { path: /properties/HealthCheckIntervalSeconds, value: 30, when: { path: /properties/Protocol, is: "HTTP" } }
      - { path: /properties/HealthyThresholdCount, value: 5, when: { path: /properties/Protocol, is: "HTTP" } }
      - { path: /properties/UnhealthyThresholdCount, value: 2, when: { path: /properties/Protocol, is: "HTTP" } }
      - { path: /properties/HealthCheckPort, value: "traffic-port", when: { path: /properties/Protocol, is: "HTTPS" } }
      - { path: /properties/HealthCheckIntervalSeconds, value: 30, when: { path: /properties/Protocol, is: "HTTPS" } }
      - { path: /properties/HealthyThresholdCount, value: 5, when: { path: /properties/Protocol, is: "HTTPS" } }
      - { path: /properties/UnhealthyThresholdCount, value: 2, when: { path: /properties/Protocol, is: "HTTPS" } }
      - { path: /properties/HealthCheckPort, value: "traffic-port", when: { path: /properties/Protocol, is: "TCP" } }
      - { path: /properties/HealthCheckIntervalSeconds, value: 30, when: { path: /properties/Protocol, is: "TCP" } }
      - { path: /properties/HealthyThresholdCount, value: 5, when: { path: /properties/Protocol, is: "TCP" } }
      - { path: /properties/UnhealthyThresholdCount, value: 2, when: { path: /properties/Protocol, is: "TCP" } }
      - { path: /properties/HealthCheckPort, value: "traffic-port", when: { path: /properties/Protocol, is: "TLS" } }
      - { path: /properties/HealthCheckIntervalSeconds, value: 30, when: { path: /properties/Protocol, is: "TLS" } }
      - { path: /properties/HealthyThresholdCount, value: 5, when: { path: /properties/Protocol, is: "TLS" } }
      - { path: /properties/UnhealthyThresholdCount, value: 2, when: { path: /properties/Protocol, is: "TLS" } }
      - { path: /properties/HealthCheckPort, value: "traffic-port", when: { path: /properties/Protocol, is: "UDP" } }
      - { path: /properties/HealthCheckIntervalSeconds, value: 30, when: { path: /properties/Protocol, is: "UDP" } }
      - { path: /properties/HealthyThresholdCount, value: 5, when: { path: /properties/Protocol, is: "UDP" } }
      - { path: /properties/UnhealthyThresholdCount, value: 2, when: { path: /properties/Protocol, is: "UDP" } }
      - { path: /properties/HealthCheckPort, value: "traffic-port", when: { path: /properties/Protocol, is: "TCP_UDP" } }
      - { path: /properties/HealthCheckIntervalSeconds, value: 30, when: { path: /properties/Protocol, is: "TCP_UDP" } }
      - { path: /properties/HealthyThresholdCount, value: 5, when: { path: /properties/Protocol, is: "TCP_UDP" } }
      - { path: /properties/UnhealthyThresholdCount, value: 2, when: { path: /properties/Protocol, is: "TCP_UDP" } }
      - { path: /properties/HealthCheckProtocol, value: "TCP", when: { path: /properties/Protocol, is: "TCP" } }
      - { path: /properties/HealthCheckProtocol, value: "TCP", when: { path: /properties/Protocol, is: "TLS" } }
      - { path: /properties/HealthCheckProtocol, value: "TCP", when: { path: /properties/Protocol, is: "UDP" } }
      - { path: /properties/HealthCheckProtocol, value: "TCP", when: { path: /properties/Protocol, is: "TCP_UDP" } }
