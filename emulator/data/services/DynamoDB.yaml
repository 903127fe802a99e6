namespace: DynamoDB
arns: # the service authorization reference
  GlobalTable: "arn:{partition}:dynamodb::{account}:global-table/{GlobalTableName}"
  Table: "arn:{partition}:dynamodb:{region}:{account}:table/{TableName}"
types:
  GlobalTable:
    reason: "A stream exists only if it is enabled; its ARN contains its start time."
    values:
      /properties/Arn: "arn:{partition}:dynamodb:{region}:{account}:table/{TableName}"
      /properties/StreamArn: "{?StreamSpecification}arn:{partition}:dynamodb:{region}:{account}:table/{TableName}/stream/{label}"
      /properties/TableId: "{uuid}"
  Table:
    reason: "A stream exists only if it is enabled; its ARN contains its start time."
    values:
      /properties/Arn: "arn:{partition}:dynamodb:{region}:{account}:table/{TableName}"
      /properties/StreamArn: "{?StreamSpecification}arn:{partition}:dynamodb:{region}:{account}:table/{TableName}/stream/{label}"
