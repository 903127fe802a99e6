namespace: ApplicationInsights
arn: applicationinsights
reason: "The service segment of ARNs comes from the service authorization reference."
