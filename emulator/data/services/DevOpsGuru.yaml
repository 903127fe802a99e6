namespace: DevOpsGuru
arn: devops-guru
reason: "The service segment of ARNs comes from the service authorization reference."
