namespace: HealthImaging
arn: medical-imaging
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Datastore: "arn:{partition}:medical-imaging:{region}:{account}:datastore/{DatastoreId}"
