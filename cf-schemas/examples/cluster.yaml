title: A cluster with Container Insights
types: [ecs:Cluster]
edits:
  - { from: enabled, to: enhanced }
steps: { cluster: update }
---
resources:
  cluster:
    type: aws-native:ecs:Cluster
    properties:
      clusterSettings:
        - name: containerInsights
          value: enabled
