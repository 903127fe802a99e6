name: shop
runtime: yaml
variables:
  team: sales
resources:
  dropped:
    type: aws-native:s3:Bucket
    properties:
      bucketName: dropped
      lifecycleConfiguration:
        rules:
          - {id: old, status: Enabled, prefix: second/, expirationInDays: 30, abortIncompleteMultipartUpload: {daysAfterInitiation: 7}}
    options: {ignoreChanges: ['lifecycleConfiguration.rules[*].expirationInDays']}
  resent:
    type: aws-native:s3:Bucket
    properties:
      bucketName: resent
      lifecycleConfiguration:
        rules:
          - {id: old, status: Enabled, expirationInDays: 30}
          - {id: markers, status: Enabled, expiredObjectDeleteMarker: true}
      tags: [{key: team, value: '${team}'}]
  unconfirmed:
    type: aws-native:logs:LogGroup
    properties: {logGroupName: unconfirmed, retentionInDays: 30, tags: [{key: team, value: '${team}'}]}
  balancer:
    type: aws-native:elasticloadbalancingv2:LoadBalancer
    properties:
      name: balancer
      scheme: internet-facing
      type: application
      subnets: [subnet-1, subnet-2]
      loadBalancerAttributes: [{key: idle_timeout.timeout_seconds, value: '120'}]
      tags: [{key: team, value: '${team}'}]
  respelled:
    type: aws-native:glue:Job
    properties: {name: respelled, role: worker, command: {name: glueetl}}
