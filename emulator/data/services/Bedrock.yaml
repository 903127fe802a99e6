namespace: Bedrock
arns: # the service authorization reference
  Agent: "arn:{partition}:bedrock:{region}:{account}:agent/{AgentId}"
  ApplicationInferenceProfile: "arn:{partition}:bedrock:{region}:{account}:application-inference-profile/{ResourceId}"
  AutomatedReasoningPolicy: "arn:{partition}:bedrock:{region}:{account}:automated-reasoning-policy/{AutomatedReasoningPolicyId}"
  Blueprint: "arn:{partition}:bedrock:{region}:{account}:blueprint/{BlueprintId}"
  DataAutomationLibrary: "arn:{partition}:bedrock:{region}:{account}:data-automation-library/{DataAutomationLibraryId}"
  DataAutomationProject: "arn:{partition}:bedrock:{region}:{account}:data-automation-project/{ProjectId}"
  Flow: "arn:{partition}:bedrock:{region}:{account}:flow/{FlowId}"
  Guardrail: "arn:{partition}:bedrock:{region}:{account}:guardrail/{GuardrailId}"
  IntelligentPromptRouter: "arn:{partition}:bedrock:{region}:{account}:prompt-router/{ResourceId}"
  KnowledgeBase: "arn:{partition}:bedrock:{region}:{account}:knowledge-base/{KnowledgeBaseId}"
  Prompt: "arn:{partition}:bedrock:{region}:{account}:prompt/{PromptId}"
  Session: "arn:{partition}:bedrock:{region}:{account}:session/{SessionId}"
types:
  FlowVersion:
    reason: "The version number is part of the identifier, so each version of a flow needs its own."
    values:
      /properties/Version: "{digits:5}"
