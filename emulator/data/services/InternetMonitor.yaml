namespace: InternetMonitor
arn: internetmonitor
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Monitor: "arn:{partition}:internetmonitor:{region}:{account}:monitor/{MonitorName}"
