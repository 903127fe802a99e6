# The values that the schemas allow and the package cannot hold; see docs/dev/sdk-compatibility.md.
# `make generate` warns about any other. Copy the quoted place from its warning. With the pinned schemas alone, it also
# warns about an entry that does not apply.
#
# kind    class-without-fields, missing-member, missing-enum-value, missing-type, large-integer or not-checked.
# reason  Why the limit stays.
# places  MODULE:OWNER.PROPERTY, where the owner is a resource or a class. A missing value or type follows after a space.
- kind: class-without-fields
  reason: >-
    Released markers, whose presence selects an option. They are empty on purpose, although their schemas do not
    forbid keys.
  places:
    - connect:RuleActions.assignContactCategoryActions
    - connect:RuleActions.endAssociatedTasksActions
    - inspectorv2:CisScanConfigurationSchedule.oneTime
    - iotanalytics:ChannelStorage.serviceManagedS3
    - iotanalytics:DatastoreFileFormatConfiguration.jsonConfiguration
    - iotanalytics:DatastoreStorage.serviceManagedS3
    - lakeformation:PermissionsTableResource.tableWildcard
    - lakeformation:PrincipalPermissionsTableResource.tableWildcard
    - lakeformation:TagAssociationTableResource.tableWildcard
    - qbusiness:PluginAuthConfiguration2Properties.noAuthConfiguration
    - quicksight:AnalysisAxisDisplayRange.dataDriven
    - quicksight:AnalysisFilterScopeConfiguration.allSheets
    - quicksight:DashboardAxisDisplayRange.dataDriven
    - quicksight:DashboardFilterScopeConfiguration.allSheets
    - quicksight:TemplateAxisDisplayRange.dataDriven
    - quicksight:TemplateFilterScopeConfiguration.allSheets
    - securitylake:SubscriberNotificationNotificationConfiguration.sqsNotificationConfiguration
    - wafv2:RuleGroupRateBasedStatementCustomKey.asn
    - wafv2:RuleGroupRateBasedStatementCustomKey.forwardedIp
    - wafv2:RuleGroupRateBasedStatementCustomKey.httpMethod
    - wafv2:RuleGroupRateBasedStatementCustomKey.ip
    - wafv2:WebAclRateBasedStatementCustomKey.asn
    - wafv2:WebAclRateBasedStatementCustomKey.forwardedIp
    - wafv2:WebAclRateBasedStatementCustomKey.httpMethod
    - wafv2:WebAclRateBasedStatementCustomKey.ip

- kind: class-without-fields
  reason: >-
    Released documents that are only outputs, so no update can erase them. Python, Go, Java and .NET read them as
    empty. An untyped value would change the outputs' types in released programs.
  places:
    - bedrock:FlowVersionKnowledgeBaseOrchestrationConfiguration.additionalModelRequestFields
    - bedrock:FlowVersionVectorSearchBedrockRerankingModelConfiguration.additionalModelRequestFields
    - bedrock:PromptVersionPromptVariant.additionalModelRequestFields
    - cleanrooms:IdNamespaceAssociationInputReferenceProperties.idMappingWorkflowsSupported

- kind: missing-type
  reason: >-
    Released as a map. The provider also accepts the string, which AWS does not return.
  places:
    - apigateway:RestApi.parameters string

- kind: missing-type
  reason: >-
    Released as a list, whose items name their keys in `mapKey`. The provider converts it to and from the map.
  places:
    - apigatewayv2:Route.requestParameters object

- kind: missing-type
  reason: >-
    Released as a list, in a class that outputs use too. A union or an untyped value would stop Go and TypeScript
    programs that read the list from compiling.
  places:
    - autoscaling:AutoScalingGroupNotificationConfiguration.topicArn string

- kind: large-integer
  reason: >-
    Pulumi's integer has 32 bits in C# and Java, and a floating-point type would stop Go programs from compiling. The
    provider and the other SDKs hold larger values.
  places:
    - athena:CapacityReservation.allocatedDpus
    - athena:CapacityReservation.targetDpus
    - athena:WorkGroupConfiguration.bytesScannedCutoffPerQuery
    - athena:WorkGroupConfigurationUpdates.bytesScannedCutoffPerQuery
    - batch:ConsumableResource.availableQuantity
    - batch:ConsumableResource.createdAt
    - batch:ConsumableResource.inUseQuantity
    - batch:ConsumableResource.totalQuantity
    - batch:JobDefinitionConsumableResourceRequirement.quantity
    - codedeploy:DeploymentConfigZonalConfig.firstZoneMonitorDurationInSeconds
    - codedeploy:DeploymentConfigZonalConfig.monitorDurationInSeconds
    - customerprofiles:EventTriggerLimits.eventExpiration
    - databrew:JobSample.size
    - datasync:TaskOptions.bytesPerSecond
    - dsql:ClusterTimespec.seconds
    - ec2:IpamPrefixListResolverTarget.desiredVersion
    - ec2:LocalGatewayVirtualInterface.peerBgpAsnExtended
    - ec2:LocalGatewayVirtualInterfaceGroup.localBgpAsnExtended
    - ec2:RouteServer.amazonSideAsn
    - ec2:RouteServerPeerBgpOptions.peerAsn
    - ec2:TransitGateway.amazonSideAsn
    - ec2:VpnGateway.amazonSideAsn
    - elasticloadbalancingv2:TrustStoreRevocation.numberOfRevokedEntries
    - elasticloadbalancingv2:TrustStoreRevocation.revocationId
    - eventsv2:SubscriberPointInTimeConfiguration.endPoint
    - eventsv2:SubscriberPointInTimeConfiguration.startingPoint
    - fsx:SnapmirrorPolicy.throttleInKbps
    - fsx:SnapmirrorRelationship.lagTimeInMinutes
    - fsx:SnapmirrorRelationship.throttleInKbps
    - greengrassv2:DeploymentSystemResourceLimits.memory
    - guardduty:FilterCondition.greaterThan
    - guardduty:FilterCondition.greaterThanOrEqual
    - guardduty:FilterCondition.lessThan
    - guardduty:FilterCondition.lessThanOrEqual
    - inspectorv2:FilterDateFilter.endInclusive
    - inspectorv2:FilterDateFilter.startInclusive
    - iotwireless:TaskDefinitionLoRaWanUpdateGatewayTaskCreate.sigKeyCrc
    - kafkaconnect:ConnectorCustomPlugin.revision
    - kafkaconnect:ConnectorWorkerConfiguration.revision
    - kafkaconnect:CustomPlugin.revision
    - kafkaconnect:CustomPluginFileDescription.fileSize
    - kafkaconnect:WorkerConfiguration.revision
    - kendra:DataSourceDocumentAttributeValue.longValue
    - kinesisanalyticsv2:ApplicationCheckpointConfiguration.checkpointInterval
    - kinesisanalyticsv2:ApplicationCheckpointConfiguration.minPauseBetweenCheckpoints
    - lightsail:DistributionCacheSettings.defaultTtl
    - lightsail:DistributionCacheSettings.maximumTtl
    - lightsail:DistributionCacheSettings.minimumTtl
    - macie:FindingsFilterCriterionAdditionalProperties.gt
    - macie:FindingsFilterCriterionAdditionalProperties.gte
    - macie:FindingsFilterCriterionAdditionalProperties.lt
    - macie:FindingsFilterCriterionAdditionalProperties.lte
    - quicksight:DataSetIntegerDatasetParameterDefaultValues.staticValues
    - quicksight:DataSetNewDefaultValues.integerStaticValues
    - rds:IntegrationStatistics.replicationLagMilliseconds
    - rds:IntegrationStatistics.tablesDropped
    - rds:IntegrationStatistics.tablesErrored
    - rds:IntegrationStatistics.tablesReplicating
    - s3:StorageLensGroupMatchObjectSize.bytesGreaterThan
    - s3:StorageLensGroupMatchObjectSize.bytesLessThan
    - s3files:FileSystemImportDataRule.sizeLessThan
    - storagegateway:NfsFileShareNfsFileShareDefaults.groupId
    - storagegateway:NfsFileShareNfsFileShareDefaults.ownerId
    - wafv2:RuleGroupAsnMatchStatement.asnList
    - wafv2:WebAclAsnMatchStatement.asnList
