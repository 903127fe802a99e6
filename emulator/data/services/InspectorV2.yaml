namespace: InspectorV2
arn: inspector2
reason: "The service segment of ARNs comes from the service authorization reference."
