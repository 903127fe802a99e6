# A Fargate service in an existing private subnet with a route to a NAT gateway
config:
  privateSubnetId:
    type: string
  securityGroupId:
    type: string
resources:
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
      networkConfiguration:
        awsvpcConfiguration:
          subnets:
            - ${privateSubnetId}
          securityGroups:
            - ${securityGroupId}
