namespace: StepFunctions
arn: states
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  Activity: "arn:{partition}:states:{region}:{account}:activity:{ActivityName}"
  StateMachine: "arn:{partition}:states:{region}:{account}:stateMachine:{StateMachineName}"
types:
  StateMachine:
    reason: "State machine ARNs separate the name with a colon; the first revision is INITIAL (Step Functions API reference)."
    values:
      /properties/StateMachineName: "StateMachine-{lower:12}"
      /properties/Arn: "arn:{partition}:states:{region}:{account}:stateMachine:{StateMachineName}"
      /properties/Name: "{StateMachineName}"
      /properties/StateMachineRevisionId: "INITIAL"
  StateMachineVersion:
    reason: "ARNs consist of the ARN of the state machine and a number (Step Functions developer guide)."
    values:
      /properties/Arn: "{StateMachineArn}:{digits:6}"
