namespace: OpenSearchServerless
arn: aoss
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Collection: "arn:{partition}:aoss:{region}:{account}:collection/{CollectionId}"
  CollectionGroup: "arn:{partition}:aoss:{region}:{account}:collection-group/{CollectionGroupId}"
types:
  Collection:
    reason: "The schema of AWS::Bedrock::KnowledgeBase requires this format of a reference."
    values:
      /properties/Id: "{lower:20}"
