title: A repository with immutable tags that expires untagged images
types: [ecr:Repository]
edits:
  - { from: "countNumber: 14", to: "countNumber: 30" }
steps: { images: update }
---
resources:
  images:
    type: aws-native:ecr:Repository
    properties:
      imageTagMutability: IMMUTABLE
      lifecyclePolicy:
        lifecyclePolicyText:
          fn::toJSON:
            rules:
              - rulePriority: 1
                selection:
                  tagStatus: untagged
                  countType: sinceImagePushed
                  countUnit: days
                  countNumber: 14
                action:
                  type: expire
