namespace: SystemsManagerSAP
arn: ssm-sap
reason: "The service segment of ARNs comes from the service authorization reference."
