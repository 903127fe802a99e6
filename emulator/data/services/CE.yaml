namespace: CE
arn: ce
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  AnomalyMonitor: "arn:{partition}:ce::{account}:anomalymonitor/{Identifier}"
  AnomalySubscription: "arn:{partition}:ce::{account}:anomalysubscription/{Identifier}"
  CostCategory: "arn:{partition}:ce::{account}:costcategory/{Identifier}"
