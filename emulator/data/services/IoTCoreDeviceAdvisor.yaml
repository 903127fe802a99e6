namespace: IoTCoreDeviceAdvisor
arn: iotdeviceadvisor
reason: "The service segment of ARNs comes from the service authorization reference."
arns: # the service authorization reference
  SuiteDefinition: "arn:{partition}:iotdeviceadvisor:{region}:{account}:suitedefinition/{SuiteDefinitionId}"
