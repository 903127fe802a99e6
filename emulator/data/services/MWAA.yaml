namespace: MWAA
arn: airflow
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Environment: "arn:{partition}:airflow:{region}:{account}:environment/{EnvironmentName}"
