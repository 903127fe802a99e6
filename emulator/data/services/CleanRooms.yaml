namespace: CleanRooms
arns: # the service authorization reference
  Collaboration: "arn:{partition}:cleanrooms:{region}:{account}:collaboration/{CollaborationId}"
  ConfiguredTable: "arn:{partition}:cleanrooms:{region}:{account}:configuredtable/{ConfiguredTableId}"
  Membership: "arn:{partition}:cleanrooms:{region}:{account}:membership/{MembershipId}"
types:
  AnalysisTemplate:
    reason: "The schema of AWS::CleanRooms::ConfiguredTable requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:cleanrooms:{region}:{account}:membership/{MembershipIdentifier}/analysistemplate/{AnalysisTemplateIdentifier}"
