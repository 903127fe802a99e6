title: A container job for an EC2 compute environment
types: [batch:JobDefinition]
edits:
  - { from: "2048", to: "4096" }
steps: { job: update }
---
resources:
  job:
    type: aws-native:batch:JobDefinition
    properties:
      type: container
      containerProperties:
        image: public.ecr.aws/amazonlinux/amazonlinux:2023
        command:
          - echo
          - Hello
        resourceRequirements:
          - type: VCPU
            value: "1"
          - type: MEMORY
            value: "2048"
