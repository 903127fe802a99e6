namespace: CodeGuruReviewer
arn: codeguru-reviewer
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  RepositoryAssociation: "arn:{partition}:codeguru-reviewer:{region}:{account}:association:{ResourceId}"
