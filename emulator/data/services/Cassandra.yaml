namespace: Cassandra
arn: cassandra
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Keyspace: "arn:{partition}:cassandra:{region}:{account}:/keyspace/{KeyspaceName}/"
