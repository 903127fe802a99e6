title: A Fargate task that writes to its own log group
types: [ecs:TaskDefinition]
edits:
  - { from: "512", to: "1024" }
steps: { webTask: replace }
---
variables:
  current:
    fn::invoke:
      function: aws-native:index:getRegion
resources:
  logGroup:
    type: aws-native:logs:LogGroup
    properties:
      retentionInDays: 30
  role:
    type: aws-native:iam:Role
    properties:
      assumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal:
              Service: ecs-tasks.amazonaws.com
            Action: sts:AssumeRole
      policies:
        - policyName: write-logs
          policyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action:
                  - logs:CreateLogStream
                  - logs:PutLogEvents
                Resource: ${logGroup.arn}
  webTask:
    type: aws-native:ecs:TaskDefinition
    properties:
      family: web
      requiresCompatibilities:
        - FARGATE
      networkMode: awsvpc
      cpu: "256"
      memory: "512"
      executionRoleArn: ${role.arn}
      containerDefinitions:
        - name: web
          image: public.ecr.aws/nginx/nginx:stable
          portMappings:
            - containerPort: 80
          logConfiguration:
            logDriver: awslogs
            options:
              awslogs-group: ${logGroup.id}
              awslogs-region: ${current.region}
              awslogs-stream-prefix: web
