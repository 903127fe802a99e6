namespace: GuardDuty
arns: # the service authorization reference
  Detector: "arn:{partition}:guardduty:{region}:{account}:detector/{DetectorId}"
  MalwareProtectionPlan: "arn:{partition}:guardduty:{region}:{account}:malware-protection-plan/{MalwareProtectionPlanId}"
types:
  Detector:
    reason: "The schema of AWS::GuardDuty::TrustedEntitySet requires this format of a reference."
    values:
      /properties/Id: "{hex:32}"
