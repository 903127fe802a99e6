namespace: Timestream
arns: # the service authorization reference
  Database: "arn:{partition}:timestream:{region}:{account}:database/{DatabaseName}"
  InfluxDBCluster: "arn:{partition}:timestream-influxdb:{region}:{account}:db-cluster/{DbClusterId}"
  InfluxDBInstance: "arn:{partition}:timestream-influxdb:{region}:{account}:db-instance/{DbInstanceIdentifier}"
  ScheduledQuery: "arn:{partition}:timestream:{region}:{account}:scheduled-query/{scheduledQueryName}"
types:
  Table:
    reason: "The schema of AWS::IoTFleetWise::Campaign requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:timestream:{region}:{account}:database/{DatabaseName}/table/{TableName}"
