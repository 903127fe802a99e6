# A cluster with Container Insights
resources:
  cluster:
    type: aws-native:ecs:Cluster
    properties:
      clusterSettings:
        - name: containerInsights
          value: enabled
