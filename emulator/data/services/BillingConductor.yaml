namespace: BillingConductor
arn: billingconductor
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  BillingGroup: "arn:{partition}:billingconductor::{account}:billinggroup/{BillingGroupId}"
  CustomLineItem: "arn:{partition}:billingconductor::{account}:customlineitem/{CustomLineItemId}"
  PricingPlan: "arn:{partition}:billingconductor::{account}:pricingplan/{PricingPlanId}"
  PricingRule: "arn:{partition}:billingconductor::{account}:pricingrule/{PricingRuleId}"
