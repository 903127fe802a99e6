namespace: CUR
arn: cur
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ReportDefinition: "arn:{partition}:cur:{region}:{account}:definition/{ReportName}"
