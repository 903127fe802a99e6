title: A Fargate service behind an HTTPS load balancer, in a VPC with a NAT gateway
types: [ecs:Service, elasticloadbalancingv2:Listener, elasticloadbalancingv2:LoadBalancer, elasticloadbalancingv2:TargetGroup]
edits:
  - { from: nginx:stable, to: nginx:mainline }
  - { from: "healthCheckPath: /", to: "healthCheckPath: /index.html" }
steps: { webTask: replace, service: update, targets: update }
---
config:
  vpcId:
    type: string
  publicSubnetId:
    type: string
  otherZonePublicSubnetId:
    type: string
  privateSubnetId:
    type: string
  certificateArn:
    type: string
resources:
  balancerGroup:
    type: aws-native:ec2:SecurityGroup
    properties:
      groupDescription: HTTPS from the internet
      vpcId: ${vpcId}
      securityGroupIngress:
        - ipProtocol: tcp
          fromPort: 443
          toPort: 443
          cidrIp: 0.0.0.0/0
  taskGroup:
    type: aws-native:ec2:SecurityGroup
    properties:
      groupDescription: HTTP from the load balancer
      vpcId: ${vpcId}
      securityGroupIngress:
        - ipProtocol: tcp
          fromPort: 80
          toPort: 80
          sourceSecurityGroupId: ${balancerGroup.groupId}
  balancer:
    type: aws-native:elasticloadbalancingv2:LoadBalancer
    properties:
      type: application
      scheme: internet-facing
      subnets:
        - ${publicSubnetId}
        - ${otherZonePublicSubnetId}
      securityGroups:
        - ${balancerGroup.groupId}
  targets:
    type: aws-native:elasticloadbalancingv2:TargetGroup
    properties:
      vpcId: ${vpcId}
      targetType: ip
      protocol: HTTP
      port: 80
      healthCheckPath: /
  listener:
    type: aws-native:elasticloadbalancingv2:Listener
    properties:
      loadBalancerArn: ${balancer.loadBalancerArn}
      protocol: HTTPS
      port: 443
      sslPolicy: ELBSecurityPolicy-TLS13-1-2-2021-06
      certificates:
        - certificateArn: ${certificateArn}
      defaultActions:
        - type: forward
          targetGroupArn: ${targets.targetGroupArn}
  cluster:
    type: aws-native:ecs:Cluster
  webTask:
    type: aws-native:ecs:TaskDefinition
    properties:
      family: web
      requiresCompatibilities:
        - FARGATE
      networkMode: awsvpc
      cpu: "256"
      memory: "512"
      containerDefinitions:
        - name: web
          image: public.ecr.aws/nginx/nginx:stable
          portMappings:
            - containerPort: 80
  service:
    type: aws-native:ecs:Service
    properties:
      cluster: ${cluster.arn}
      taskDefinition: ${webTask.taskDefinitionArn}
      launchType: FARGATE
      desiredCount: 1
      loadBalancers:
        - targetGroupArn: ${targets.targetGroupArn}
          containerName: web
          containerPort: 80
      networkConfiguration:
        awsvpcConfiguration:
          subnets:
            - ${privateSubnetId}
          securityGroups:
            - ${taskGroup.groupId}
    options:
      # ECS rejects a target group that no load balancer uses yet.
      dependsOn:
        - ${listener}
