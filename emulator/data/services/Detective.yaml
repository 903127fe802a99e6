namespace: Detective
arns: # the service authorization reference
  Graph: "arn:{partition}:detective:{region}:{account}:graph:{ResourceId}"
types:
  Graph:
    reason: "The schema of AWS::Detective::MemberInvitation requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:detective:{region}:{account}:graph:{hex:32}"
