namespace: Events
arn: events
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  ApiDestination: "arn:{partition}:events:{region}:{account}:api-destination/{ApiDestinationName}"
  Archive: "arn:{partition}:events:{region}:{account}:archive/{ArchiveName}"
  Connection: "arn:{partition}:events:{region}:{account}:connection/{ConnectionName}"
  Endpoint: "arn:{partition}:events:{region}:{account}:endpoint/{EndpointName}"
  EventBus: "arn:{partition}:events:{region}:{account}:event-bus/{EventBusName}"
  Rule: "arn:{partition}:events:{region}:{account}:rule/{RuleName}"
types:
  ApiDestination:
    reason: "ARNs end with a UUID, those for policies do not (EventBridge user guide)."
    values:
      /properties/Arn: "arn:{partition}:events:{region}:{account}:api-destination/{Name}/{uuid}"
      /properties/ArnForPolicy: "arn:{partition}:events:{region}:{account}:api-destination/{Name}"
  Connection:
    reason: "ARNs end with a UUID, those for policies do not; secrets of connections are named after them (EventBridge user guide)."
    values:
      /properties/Arn: "arn:{partition}:events:{region}:{account}:connection/{Name}/{uuid}"
      /properties/ArnForPolicy: "arn:{partition}:events:{region}:{account}:connection/{Name}"
      /properties/SecretArn: "arn:{partition}:secretsmanager:{region}:{account}:secret:events!connection/{Name}/{uuid}-{lower:6}"
  Rule:
    reason: "Rules of the default bus are named without it (service authorization reference)."
    values:
      /properties/Name: "Rule-{lower:12}"
      /properties/Arn:
        - { value: "arn:{partition}:events:{region}:{account}:rule/{Name}", when: { path: /properties/EventBusName, is: default } }
        - { value: "arn:{partition}:events:{region}:{account}:rule/{last:EventBusName}/{Name}" }
        - { value: "arn:{partition}:events:{region}:{account}:rule/{Name}" }
      /properties/RuleName: "{Name}"
