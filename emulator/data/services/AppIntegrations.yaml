namespace: AppIntegrations
arn: app-integrations
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Application: "arn:{partition}:app-integrations:{region}:{account}:application/{ApplicationId}"
  DataIntegration: "arn:{partition}:app-integrations:{region}:{account}:data-integration/{DataIntegrationId}"
  EventIntegration: "arn:{partition}:app-integrations:{region}:{account}:event-integration/{EventIntegrationName}"
