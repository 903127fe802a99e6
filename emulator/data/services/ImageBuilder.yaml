namespace: ImageBuilder
arns: # the service authorization reference
  DistributionConfiguration: "arn:{partition}:imagebuilder:{region}:{account}:distribution-configuration/{DistributionConfigurationName}"
  ImagePipeline: "arn:{partition}:imagebuilder:{region}:{account}:image-pipeline/{ImagePipelineName}"
  InfrastructureConfiguration: "arn:{partition}:imagebuilder:{region}:{account}:infrastructure-configuration/{ResourceId}"
  LifecyclePolicy: "arn:{partition}:imagebuilder:{region}:{account}:lifecycle-policy/{LifecyclePolicyName}"
types:
  Component:
    reason: "The schema of AWS::ImageBuilder::ContainerRecipe requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:imagebuilder:{region}:{account}:component/{lowered:Name}/{Version}/1"
  ContainerRecipe:
    reason: "The schema of AWS::ImageBuilder::Image requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:imagebuilder:{region}:{account}:container-recipe/{lowered:Name}/{Version}"
  ImageRecipe:
    reason: "The schema of AWS::ImageBuilder::Image requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:imagebuilder:{region}:{account}:image-recipe/{lowered:Name}/{Version}"
  Workflow:
    reason: "The schema of AWS::ImageBuilder::Image requires this format of a reference."
    values:
      /properties/Arn: "arn:{partition}:imagebuilder:{region}:{account}:workflow/{lowered:Type}/{lowered:Name}/{Version}/1"
