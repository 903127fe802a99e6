namespace: SSMGuiConnect
arn: ssm-guiconnect
reason: "The service segment of ARNs comes from the service authorization reference."
