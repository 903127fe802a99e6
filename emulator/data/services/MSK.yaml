namespace: MSK
arn: kafka
reason: "The service segment of ARNs comes from the service authorization reference."
types:
  Cluster:
    reason: "ARNs contain the name, a UUID and a number; versions begin with K (MSK developer guide)."
    values:
      /properties/Arn: "arn:{partition}:kafka:{region}:{account}:cluster/{ClusterName}/{uuid}-{digits:1}"
      /properties/CurrentVersion: "K{upper:13}"
  Configuration:
    reason: "ARNs contain the name, a UUID and a number; revisions begin at 1 (MSK developer guide)."
    values:
      /properties/Arn: "arn:{partition}:kafka:{region}:{account}:configuration/{Name}/{uuid}-{digits:1}"
      /properties/LatestRevision/Revision: "1"
      /properties/LatestRevision/CreationTime: "{label}Z"
      /properties/LatestRevision/Description: "{?Description}{Description}"
  ServerlessCluster:
    reason: "ARNs contain the name, a UUID and s with a number (MSK developer guide)."
    values:
      /properties/Arn: "arn:{partition}:kafka:{region}:{account}:cluster/{ClusterName}/{uuid}-s{digits:1}"
