namespace: DataExchange
arns: # the service authorization reference
  DataSet: "arn:{partition}:dataexchange:{region}:{account}:data-sets/{DataSetId}"
  EventAction: "arn:{partition}:dataexchange:{region}:{account}:event-actions/{EventActionId}"
types:
  DataSet:
    reason: "The schema of AWS::DataExchange::EventAction requires this format of a reference."
    values:
      /properties/Id: "{hex:32}"
