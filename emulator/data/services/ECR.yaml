namespace: ECR
names: lower
reason: "The service stores names in lowercase."
arns: # the service authorization reference
  PublicRepository: "arn:{partition}:ecr-public::{account}:repository/{RepositoryName}"
  Repository: "arn:{partition}:ecr:{region}:{account}:repository/{RepositoryName}"
types:
  RegistryPolicy:
    reason: "An account has one private registry, identified by the account ID (ECR user guide)."
    values:
      /properties/RegistryId: "{account}"
  RegistryScanningConfiguration:
    reason: "An account has one private registry, identified by the account ID (ECR user guide)."
    values:
      /properties/RegistryId: "{account}"
  ReplicationConfiguration:
    reason: "An account has one private registry, identified by the account ID (ECR user guide)."
    values:
      /properties/RegistryId: "{account}"
  Repository:
    reason: "Repository URIs as the ECR user guide shows them."
    link: https://docs.aws.amazon.com/AmazonECR/latest/userguide/Repositories.html
    values:
      /properties/Arn: "arn:{partition}:ecr:{region}:{account}:repository/{RepositoryName}"
      /properties/RepositoryUri: "{account}.dkr.ecr.{region}.{suffix}/{RepositoryName}"
