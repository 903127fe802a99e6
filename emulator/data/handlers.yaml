# Writes that AWS's handlers reject or ignore although the schema allows them, and values that only reads add.
# removals.tsv has the removals that they ignore or reject.
# emulator/docs/realistic-models.md has their limits. The provider's tables in cf-schemas/semantics/ are written
# separately, so that each checks the other. An error code that a source does not give is assumed to be InvalidRequest.
#
# Each type has a list of rules, with these fields:
#
# paths      The properties, as JSON pointers.
# then       The effect on each of `paths`; see below.
# when       Conditions, which must all hold; README.md in this folder has their format. `blocks` ignores them.
# siblings   Like `when`, but relative to each object that has the property, such as one list item. `keep`, `ignore`,
#            `blocks` and `stack-template` ignore them.
# tags-only  `true` restricts a rule to the updates that change nothing but the tags, and `false` to the others.
# changed    Pointers. In an update, the rule applies only if one of them differs from the read.
# unchanged  Pointers. In an update, the rule applies only if none of them differs from the read.
# repeated   With `true`, the rule applies in an update only if the top-level property that contains one of `paths` is
#            sent as it is stored.
# matching   A pattern that restricts `derive`, `reject`, `not-found` and `contents` to some values.
# always     With `true`, the rule applies in every profile, as most that keep a write-only value do.
# source     The report or reference.
# evidence   `seen` on AWS, or `inferred`.
#
# The effects:
#
# echo: {value, beside}
#     Reads return `value` for a missing property or an empty list, even if the schema rejects it; with `beside`, only
#     next to that property. A web ACL has `Description: ""`, which fails its next update.
# echo-json: POINTER
#     Reads return that write-only document, serialized, for a missing property.
# echo-yaml: POINTER
#     The property is a YAML document, and reads return only this part of it, as JSON.
# derive: VALUE
#     Like `echo`, but a string that starts with `/` is a pointer into the stored object that has the property.
#     A listener rule's condition gets its `Values` from `/PathPatternConfig/Values`.
# copy: {of, undoes, value}
#     Reads return a copy of the property `of`, or the length of that list, if the property is missing, empty or 0.
#     `value` is the copy's template, as in `derive`. An update that sends the copy back undoes an `edit` of the
#     original, or its `removal`, as `undoes` lists.
# stack-template
#     Reads mask the `NoEcho` parameters of that template as `****`, and return its outputs. An update that keeps a mask
#     stores it.
# reject: {on, code, message}
#     A create or update (or only the one in `on`) fails if its model has the property. `code` defaults to
#     InvalidRequest.
# keep
#     An update without the property, or with `{}`, preserves the stored value, as for a database's password.
# ignore
#     An update succeeds without changing the property.
# side-effect: TEXT
#     An update that has the property also does this. The admin API lists it in the request's `sideEffects`.
# not-found
#     The create succeeds, but reads, updates and deletes report NotFound, as for a schedule outside the default group.
# contents: {message}
#     A property outside the schema, hidden from reads, makes deletes fail.
# blocks: {type, message}
#     The resource that the property identifies cannot be deleted while this one exists, nor at the first attempt within
#     a minute afterwards.

AWS::AmazonMQ::Broker:
  - paths: [/Configuration, /EngineVersion, /Users]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/Users]
    when: [{ path: /EngineType, is: RABBITMQ }]
    repeated: true
    then: { reject: { on: update } }
    source: go-to-k/cdkd#9953
    evidence: seen
  - paths: [/Users]
    when: [{ path: /EngineType, is: RABBITMQ }]
    then: keep
    always: true
    source: go-to-k/cdkd#9953
    evidence: seen
  - paths: [/LdapServerMetadata]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/LdapServerMetadata/ServiceAccountPassword]
    then: { side-effect: reboots the broker }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/Users]
    then: { side-effect: reboots the broker }
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/LdapServerMetadata/ServiceAccountPassword]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::Amplify::App:
  - paths: [/CustomHeaders]
    then: { echo-yaml: /customHeaders }
    source: go-to-k/cdkd#8168
    evidence: seen
  - paths: [/CustomHeaders]
    matching: ^\[
    then:
      reject: { on: update, message: "Invalid spec, yaml parsing error: Invalid spec, top level must be key value pairs" }
    source: go-to-k/cdkd#8168
    evidence: seen

AWS::ApiGatewayV2::Api:
  - paths: [/Body, /BodyS3Location]
    when: [{ path: /Name, present: true }]
    then:
      reject: { message: "Redundant fields [name] provided when either Body or BodyS3Location is not empty" }
    source: &redundant-fields aws/aws-cdk#15754; go-to-k/cdkd#5260
    evidence: seen
  - paths: [/Body, /BodyS3Location]
    when: [{ path: /ProtocolType, present: true }]
    then:
      reject: { message: "Redundant fields [protocolType] provided when either Body or BodyS3Location is not empty" }
    source: *redundant-fields
    evidence: seen
  - paths: [/Body, /BodyS3Location, /BasePath, /FailOnWarnings]
    then: keep
    always: true
    source: go-to-k/cdkd#5260
    evidence: seen

AWS::AppFabric::AppAuthorization:
  - paths: [/Credential]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::AppSync::FunctionConfiguration:
  - paths: [/Code]
    when: [{ path: /CodeS3Location, present: true }]
    then: { echo: { value: the content of the S3 object } }
    source: go-to-k/cdkd#8046
    evidence: seen
  - paths: [/Code]
    when: [{ path: /CodeS3Location, present: true }]
    then: { reject: { message: "Cannot set both the Code and the CodeS3Location." } }
    source: go-to-k/cdkd#8046
    evidence: seen
  - paths: [/RequestMappingTemplate]
    when: [{ path: /RequestMappingTemplateS3Location, present: true }]
    then: { echo: { value: the content of the S3 object } }
    source: go-to-k/cdkd#8046
    evidence: seen
  - paths: [/RequestMappingTemplate]
    when: [{ path: /RequestMappingTemplateS3Location, present: true }]
    then:
      reject: { message: "Cannot set both the RequestMappingTemplate and the RequestMappingTemplateS3Location." }
    source: go-to-k/cdkd#8046
    evidence: seen
  - paths: [/ResponseMappingTemplate]
    when: [{ path: /ResponseMappingTemplateS3Location, present: true }]
    then: { echo: { value: the content of the S3 object } }
    source: go-to-k/cdkd#8046
    evidence: seen
  - paths: [/ResponseMappingTemplate]
    when: [{ path: /ResponseMappingTemplateS3Location, present: true }]
    then:
      reject: { message: "Cannot set both the ResponseMappingTemplate and the ResponseMappingTemplateS3Location." }
    source: go-to-k/cdkd#8046
    evidence: seen

AWS::AppSync::Resolver:
  - paths: [/Code]
    when: [{ path: /CodeS3Location, present: true }]
    then: { echo: { value: the content of the S3 object } }
    source: go-to-k/cdkd#8644
    evidence: seen
  - paths: [/Code]
    when: [{ path: /CodeS3Location, present: true }]
    then: { reject: { message: "Cannot set both the Code and the CodeS3Location." } }
    source: go-to-k/cdkd#8644
    evidence: seen
  - paths: [/RequestMappingTemplate]
    when: [{ path: /RequestMappingTemplateS3Location, present: true }]
    then: { echo: { value: the content of the S3 object } }
    source: go-to-k/cdkd#8644
    evidence: seen
  - paths: [/RequestMappingTemplate]
    when: [{ path: /RequestMappingTemplateS3Location, present: true }]
    then:
      reject: { message: "Cannot set both the RequestMappingTemplate and the RequestMappingTemplateS3Location." }
    source: go-to-k/cdkd#8644
    evidence: seen
  - paths: [/ResponseMappingTemplate]
    when: [{ path: /ResponseMappingTemplateS3Location, present: true }]
    then: { echo: { value: the content of the S3 object } }
    source: go-to-k/cdkd#8644
    evidence: seen
  - paths: [/ResponseMappingTemplate]
    when: [{ path: /ResponseMappingTemplateS3Location, present: true }]
    then:
      reject: { message: "Cannot set both the ResponseMappingTemplate and the ResponseMappingTemplateS3Location." }
    source: go-to-k/cdkd#8644
    evidence: seen

AWS::AutoScaling::ScalingPolicy:
  - paths: [/MetricAggregationType]
    when: [{ path: /PolicyType, is: StepScaling }]
    then: { echo: { value: Average } }
    source: go-to-k/cdkd#9105
    evidence: seen
  - paths: [/MetricAggregationType]
    when: [{ path: /PolicyType, is: SimpleScaling }]
    then: { reject: {} }
    source: go-to-k/cdkd#9105
    evidence: seen

AWS::AutoScaling::ScheduledAction:
  # recorded-facts.tsv fills in this string.
  - paths: [/EndTime]
    matching: ^null$
    then: { reject: { on: update, message: "Text 'null' could not be parsed" } }
    source: go-to-k/cdkd#7212
    evidence: seen

AWS::Backup::BackupVault:
  - paths: [/LockConfiguration]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/LockConfiguration/ChangeableForDays]
    then: { side-effect: restarts the grace period }
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::Batch::ComputeEnvironment:
  - paths: [/ReplaceComputeEnvironment, /UpdatePolicy]
    when: &fargate [{ path: /ComputeResources/Type, is: [FARGATE, FARGATE_SPOT] }]
    then:
      reject: { on: update, message: "The following parameters can't be updated for Fargate compute environment: allocationStrategy, type" }
    source: go-to-k/cdkd#6822
    evidence: seen
  - paths: [/ReplaceComputeEnvironment, /UpdatePolicy]
    when: *fargate
    then: keep
    always: true
    source: go-to-k/cdkd#6822
    evidence: seen
  - paths: [/ComputeResources/UpdateToLatestImageVersion]
    when: [{ path: /ComputeResources/AllocationStrategy, is: BEST_FIT }]
    repeated: true
    then: { reject: { on: update } }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/ComputeResources/UpdateToLatestImageVersion]
    when: [{ path: /ComputeResources/AllocationStrategy, is: BEST_FIT }]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::Batch::JobDefinition:
  - paths: [/ContainerProperties/FargatePlatformConfiguration]
    when: [{ path: /PlatformCapabilities/*, is: FARGATE }]
    then: { echo: { value: { PlatformVersion: LATEST } } }
    source: go-to-k/cdkd#8165
    evidence: seen
  - paths: [/ContainerProperties/FargatePlatformConfiguration]
    when: [{ path: /PlatformCapabilities/*, absent: true }]
    changed: [/PlatformCapabilities]
    then: { reject: { on: update, message: "fargatePlatformConfiguration not applicable for EC2" } }
    source: go-to-k/cdkd#8165
    evidence: seen
  - paths: [/EcsProperties/TaskProperties/*/PlatformVersion]
    when: [{ path: /PlatformCapabilities/*, is: FARGATE }]
    then: { echo: { value: LATEST } }
    source: go-to-k/cdkd#8165
    evidence: seen
  - paths: [/EcsProperties/TaskProperties/*/PlatformVersion]
    when: [{ path: /PlatformCapabilities/*, absent: true }]
    changed: [/PlatformCapabilities]
    then: { reject: { on: update, message: "platformVersion not applicable for EC2" } }
    source: go-to-k/cdkd#8165
    evidence: seen

AWS::Bedrock::Flow:
  - paths: [/Definition]
    when: [{ path: /DefinitionString, present: true }]
    then: { echo: { value: { Nodes: [], Connections: [] } } }
    source: go-to-k/cdkd#6819
    evidence: seen
  - paths: [/Definition]
    when: [{ path: /DefinitionString, present: true }]
    then: { reject: {} }
    source: go-to-k/cdkd#6819
    evidence: seen

AWS::Bedrock::Guardrail:
  - paths: [/SensitiveInformationPolicyConfig/RegexesConfig]
    then: { echo: { value: [] } }
    source: go-to-k/cdk-real-drift, test corpus
    evidence: seen

AWS::BedrockAgentCore::ApiKeyCredentialProvider:
  - paths: [/ApiKey]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/ApiKey]
    then: { side-effect: writes the secret }
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::BedrockAgentCore::OAuth2CredentialProvider:
  - paths: [/Oauth2ProviderConfigInput]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/Oauth2ProviderConfigInput]
    then: { side-effect: writes the secret }
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::Cassandra::Keyspace:
  - paths: [/ReplicationSpecification/RegionList]
    repeated: true
    then: { reject: { on: update, message: "No new replication region provided." } }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/ReplicationSpecification/RegionList]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::Cassandra::Table:
  - paths: [/WarmThroughput/ReadUnitsPerSecond]
    matching: ^(\d{1,4}|1[01]\d{3})$
    when: [{ path: /BillingMode, absent: true }]
    changed: [/BillingMode]
    then:
      reject: { on: update, message: "WarmThroughput ReadUnitsPerSecond cannot be less than on-demand default (12000)" }
    source: go-to-k/cdkd#8078
    evidence: seen

AWS::CloudFormation::Stack:
  # The handler passes the parameters of its model to UpdateStack as literals, so an update stores a mask that it keeps.
  - paths: [/TemplateBody]
    then: stack-template
    source: aws-cloudformation/aws-cloudformation-resource-providers-cloudformation, stack/Translator.java
    evidence: inferred

AWS::CloudFormation::StackSet:
  - paths: [/StackInstancesGroup]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-cloudformation, stackset/util/InstancesAnalyzer.java
    evidence: inferred

AWS::CloudFront::Distribution:
  - paths: [/DistributionConfig/ViewerCertificate/SslSupportMethod]
    when: [{ path: /DistributionConfig/ViewerCertificate/CloudFrontDefaultCertificate, is: true }]
    then:
      reject:
        on: update
        message: IamCertificateId or AcmCertificateArn can be specified only if SslSupportMethod must also be specified and vice-versa
    source: go-to-k/cdk-real-drift, src/revert/writers.ts
    evidence: seen
  - paths: [/DistributionConfig/ViewerCertificate/SslSupportMethod]
    siblings: [{ path: /CloudFrontDefaultCertificate, is: true }]
    then: { echo: { value: vip } }
    source: go-to-k/cdkd#8337
    evidence: seen

AWS::CloudFront::KeyValueStore:
  - paths: [/ImportSource]
    then: { reject: { on: update, code: NotUpdatable } }
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/ImportSource]
    then: keep
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::CloudFront::ResponseHeadersPolicy:
  - paths:
      - /ResponseHeadersPolicyConfig/SecurityHeadersConfig/ContentSecurityPolicy
      - /ResponseHeadersPolicyConfig/SecurityHeadersConfig/ContentTypeOptions
    then: { echo: { value: {} } }
    source: go-to-k/cdk-real-drift, test corpus; go-to-k/cdkd#7212
    evidence: seen

AWS::Cognito::UserPool:
  - paths: [/AcrConfiguration]
    then:
      echo:
        value:
          Level1: { AcrValue: "urn:cognito:loa:1" }
          Level2: { AcrValue: "urn:cognito:loa:2" }
          Level3: { AcrValue: "urn:cognito:loa:3" }
          Level4: { AcrValue: "urn:cognito:loa:4" }
    source: go-to-k/cdkd#8645
    evidence: seen
  - paths: [/AcrConfiguration]
    when: [{ path: /UserPoolTier, is: LITE }]
    then: { reject: {} }
    source: go-to-k/cdkd#8645
    evidence: seen
  - paths: [/VerificationMessageTemplate/EmailMessage]
    then: { copy: { of: /EmailVerificationMessage, undoes: [edit] } }
    source: go-to-k/cdkd#9692
    evidence: seen
  - paths: [/VerificationMessageTemplate/EmailSubject]
    then: { copy: { of: /EmailVerificationSubject, undoes: [edit] } }
    source: go-to-k/cdkd#9692
    evidence: seen
  - paths: [/VerificationMessageTemplate/SmsMessage]
    then: { copy: { of: /SmsVerificationMessage, undoes: [edit] } }
    source: go-to-k/cdkd#9692
    evidence: seen

AWS::Connect::User:
  - paths: [/Password]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-connect, user/UpdateHandler.java
    evidence: inferred
  # The schema requires a mode in each entry.
  - paths: [/VoiceEnhancementConfigs]
    then: { echo: { value: [{ Channel: VOICE }] } }
    source: go-to-k/cdkd#6820
    evidence: seen
  - paths: [/Password]
    repeated: true
    then: { reject: { on: update } }
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/AutoAcceptConfigs]
    then:
      copy: { of: /PhoneConfig/AutoAccept, undoes: [removal], value: [{ Channel: VOICE, AutoAccept: /PhoneConfig/AutoAccept }] }
    source: go-to-k/cdkd#8876
    evidence: seen

AWS::Connect::Workspace:
  - paths: [/Media]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/Media/*/Source]
    then: { side-effect: imports the media again }
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::DataSync::LocationAzureBlob:
  - paths: [/AzureBlobSasConfiguration]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::DataSync::LocationFSxONTAP:
  - paths: [/Protocol]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/Protocol/SMB/Password]
    then: { side-effect: adds a secret version }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/Protocol/SMB/Password]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::DataSync::Task:
  - paths: [/Name]
    then: { echo: { value: "" } }
    source: go-to-k/cdkd#6676
    evidence: seen
  - paths: [/Schedule]
    matching: ^\{\}$
    then: { reject: { on: update, message: "Value null at 'schedule.scheduleExpression' failed to satisfy constraint" } }
    source: go-to-k/cdkd#6676
    evidence: seen
  - paths: [/Schedule]
    then: { echo: { value: {} } }
    source: go-to-k/cdkd#6676
    evidence: seen

AWS::DMS::Endpoint:
  - paths: [/Password]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths:
      - /DocDbSettings
      - /GcpMySQLSettings
      - /KafkaSettings
      - /MicrosoftSqlServerSettings
      - /MongoDbSettings
      - /OracleSettings
      - /RedisSettings
      - /RedshiftSettings
      - /S3Settings
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths:
      - /DocDbSettings/SecretsManagerSecretId
      - /GcpMySQLSettings/Password
      - /KafkaSettings/SaslPassword
      - /MicrosoftSqlServerSettings/Password
      - /MongoDbSettings/Password
      - /OracleSettings/AsmPassword
      - /RedisSettings/AuthPassword
      - /RedshiftSettings/TruncateColumns
      - /S3Settings/ServerSideEncryptionKmsKeyId
    then: { side-effect: modifies the endpoint }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/Password]
    then: { side-effect: sets the password }
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/DatabaseName]
    when: [{ path: /EngineName, is: sqlserver }]
    then: { copy: { of: /MicrosoftSqlServerSettings/DatabaseName, undoes: [edit] } }
    source: go-to-k/cdkd#9692
    evidence: seen
  - paths: [/Port]
    when: [{ path: /EngineName, is: sqlserver }]
    then: { copy: { of: /MicrosoftSqlServerSettings/Port, undoes: [edit] } }
    source: go-to-k/cdkd#9692
    evidence: seen
  - paths: [/ServerName]
    when: [{ path: /EngineName, is: sqlserver }]
    then: { copy: { of: /MicrosoftSqlServerSettings/ServerName, undoes: [edit] } }
    source: go-to-k/cdkd#9692
    evidence: seen
  - paths: [/Username]
    when: [{ path: /EngineName, is: sqlserver }]
    then: { copy: { of: /MicrosoftSqlServerSettings/Username, undoes: [edit] } }
    source: go-to-k/cdkd#9692
    evidence: seen
  - paths: [/DatabaseName]
    when: [{ path: /EngineName, is: mongodb }]
    then: { copy: { of: /MongoDbSettings/DatabaseName, undoes: [edit] } }
    source: go-to-k/cdkd#9692
    evidence: seen
  - paths: [/Port]
    when: [{ path: /EngineName, is: mongodb }]
    then: { copy: { of: /MongoDbSettings/Port, undoes: [edit] } }
    source: go-to-k/cdkd#9692
    evidence: seen
  - paths: [/ServerName]
    when: [{ path: /EngineName, is: mongodb }]
    then: { copy: { of: /MongoDbSettings/ServerName, undoes: [edit] } }
    source: go-to-k/cdkd#9692
    evidence: seen
  - paths: [/Username]
    when: [{ path: /EngineName, is: mongodb }]
    then: { copy: { of: /MongoDbSettings/Username, undoes: [edit] } }
    source: go-to-k/cdkd#9692
    evidence: seen
  - paths:
      - /Password
      - /DocDbSettings/SecretsManagerSecretId
      - /GcpMySQLSettings/Password
      - /KafkaSettings/SaslPassword
      - /MicrosoftSqlServerSettings/Password
      - /MongoDbSettings/Password
      - /OracleSettings/AsmPassword
      - /RedisSettings/AuthPassword
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::DocDB::DBCluster:
  - paths: [/MasterUserPassword, /RotateMasterUserPassword]
    then: keep
    always: true
    source: DocumentDB API reference, ModifyDBCluster
    evidence: inferred
  - paths: [/MasterUserSecretKmsKeyId]
    when: [{ path: /ManageMasterUserPassword, is: true }]
    then: { echo: { value: "arn:aws:kms:us-east-1:123456789012:key/00000000-0000-4000-8000-000000000000" } }
    source: go-to-k/cdkd#8759
    evidence: seen
  - paths: [/MasterUserSecretKmsKeyId]
    when: [{ path: /RotateMasterUserPassword, is: true }]
    then:
      reject: { on: update, message: "A ManageMasterUserPassword value is required when MasterUserSecretKmsKeyId is specified" }
    source: go-to-k/cdkd#8759
    evidence: seen

AWS::DocDBElastic::Cluster:
  - paths: [/AdminUserPassword]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-docdbelastic, cluster/RequestTranslator.java
    evidence: inferred
  - paths: [/AdminUserPassword]
    then: { side-effect: sets the password }
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::DynamoDB::GlobalTable:
  # The schema lacks this member.
  - paths: [/Replicas/*/GlobalTableSettingsReplicationMode]
    then: { echo: { value: ENABLED_WITH_OVERRIDES } }
    source: go-to-k/cdkd#8334
    evidence: seen
  - paths: [/WriteProvisionedThroughputSettings/WriteCapacityAutoScalingSettings/SeedCapacity]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/WriteProvisionedThroughputSettings/WriteCapacityAutoScalingSettings/SeedCapacity]
    then: { side-effect: resets the scaling targets }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths:
      - /GlobalSecondaryIndexes/*/WriteProvisionedThroughputSettings/WriteCapacityAutoScalingSettings/SeedCapacity
      - /Replicas/*/ReadProvisionedThroughputSettings/ReadCapacityAutoScalingSettings/SeedCapacity
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::EC2::CapacityReservation:
  - paths: [/EndDate]
    when: [{ path: /EndDateType, is: unlimited }]
    then: { reject: { message: "EndDate cannot be specified if EndDateType is unlimited" } }
    source: go-to-k/cdk-real-drift, src/revert/plan.ts
    evidence: seen

AWS::EC2::NetworkInterface:
  - paths: [/Ipv4PrefixCount]
    matching: ^0$
    when: [{ path: /Ipv4Prefixes/*, present: true }]
    then: { reject: { on: create, message: A count cannot be specified beside its list } }
    source: EC2 API reference, CreateNetworkInterface
    evidence: inferred
  - paths: [/Ipv6PrefixCount]
    matching: ^0$
    when: [{ path: /Ipv6Prefixes/*, present: true }]
    then: { reject: { on: create, message: A count cannot be specified beside its list } }
    source: EC2 API reference, CreateNetworkInterface
    evidence: inferred
  - paths: [/Ipv6AddressCount]
    matching: ^0$
    when: [{ path: /Ipv6Addresses/*, present: true }]
    then: { reject: { on: create, message: A count cannot be specified beside its list } }
    source: EC2 API reference, CreateNetworkInterface
    evidence: inferred
  # AWS objects to the secondary addresses that it has assigned. The emulator assigns none, so it rejects any list.
  - paths: [/PrivateIpAddresses]
    when: [{ path: /SecondaryPrivateIpAddressCount, present: true }]
    changed: [/SecondaryPrivateIpAddressCount]
    unchanged: [/PrivateIpAddresses]
    then:
      reject: { on: update, message: "The count can only be assigned when no secondary private IP address is specified in PrivateIpAddresses" }
    source: go-to-k/cdkd, cc-read-model-rows.ts
    evidence: seen
  - paths: [/Ipv4Prefixes]
    then: { copy: { of: /Ipv4PrefixCount, undoes: [edit, removal], value: [{ Ipv4Prefix: 10.0.0.16/28 }] } }
    source: go-to-k/cdkd#9322
    evidence: seen
  - paths: [/Ipv6Prefixes]
    then: { copy: { of: /Ipv6PrefixCount, undoes: [edit, removal], value: [{ Ipv6Prefix: "2001:db8::/80" }] } }
    source: go-to-k/cdkd#9322
    evidence: seen
  - paths: [/Ipv4PrefixCount]
    then: { copy: { of: /Ipv4Prefixes, undoes: [removal] } }
    source: go-to-k/cdkd#8040
    evidence: seen
  - paths: [/Ipv6PrefixCount]
    then: { copy: { of: /Ipv6Prefixes, undoes: [removal] } }
    source: go-to-k/cdkd#8040
    evidence: seen
  - paths: [/Ipv6AddressCount]
    then: { copy: { of: /Ipv6Addresses, undoes: [removal] } }
    source: go-to-k/cdkd#8040
    evidence: seen

AWS::EC2::Route:
  - paths: [/GatewayId]
    matching: ^vpce-
    then: { derive: /VpcEndpointId }
    source: go-to-k/cdkd, cc-read-model-rows.ts
    evidence: seen
  - paths: [/GatewayId]
    matching: ^vpce-
    changed: [/VpcEndpointId]
    unchanged: [/GatewayId]
    then: { reject: { on: update, message: "The request must contain exactly one target" } }
    source: go-to-k/cdkd, cc-read-model-rows.ts
    evidence: seen

AWS::EC2::SecurityGroup:
  - paths: [/SecurityGroupIngress]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/SecurityGroupIngress/*/SourceSecurityGroupName]
    then: { side-effect: revokes and adds the rule }
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::EC2::TransitGatewayAttachment: &attachment
  - paths: [/TransitGatewayId]
    then:
      blocks: { type: AWS::EC2::TransitGateway, message: "{identifier} has non-deleted VPC Attachments: {blocker}." }
    source: carina-rs/carina#1523
    evidence: seen

AWS::EC2::TransitGatewayVpcAttachment: *attachment

AWS::EC2::Volume:
  - paths: [/Iops]
    when: [{ path: /VolumeType, is: gp3 }]
    then: { echo: { value: 3000 } }
    source: go-to-k/cdk-real-drift#1471
    evidence: seen
  - paths: [/Throughput]
    when: [{ path: /VolumeType, is: gp3 }]
    then: { echo: { value: 125 } }
    source: go-to-k/cdk-real-drift#1471
    evidence: seen
  - paths: [/Iops]
    when: [{ path: /VolumeType, is: [gp2, standard, st1, sc1] }]
    tags-only: false
    then: { reject: { message: "The parameter iops is not supported for this volume type." } }
    source: go-to-k/cdk-real-drift#1717; go-to-k/cdkd#7237; go-to-k/cdkd#8380
    evidence: seen
  - paths: [/Throughput]
    when: [{ path: /VolumeType, is: [gp2, standard, st1, sc1, io1, io2] }]
    then: { reject: { message: "The parameter throughput is not supported for this volume type." } }
    source: go-to-k/cdk-real-drift#1717
    evidence: seen
  - paths: [/Iops]
    when: [{ path: /VolumeType, is: gp2 }]
    then: { echo: { value: 100 } }
    source: go-to-k/cdkd#7237
    evidence: seen

AWS::EC2::VPNConnection:
  - paths: [/VpnTunnelOptionsSpecifications]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/VpnTunnelOptionsSpecifications/*/PreSharedKey]
    then: { side-effect: modifies the tunnels }
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::ECR::Repository:
  # The delete handler gets no write-only values, so EmptyOnDelete has no effect.
  - paths: [/Images]
    then:
      contents: { message: "The repository with name '{identifier}' cannot be deleted because it still contains images" }
    source: pulumi/pulumi-aws-native#1270; hashicorp/terraform-provider-awscc#1466
    evidence: seen

AWS::ECS::Service:
  - paths: [/DesiredCount]
    when: [{ path: /SchedulingStrategy, is: DAEMON }]
    then: { reject: { message: "The daemon scheduling strategy does not support a desired count for services" } }
    source: go-to-k/cdk-real-drift#1740
    evidence: seen

AWS::EFS::FileSystem:
  - paths: [/ReplicationConfiguration/Destinations/*/AvailabilityZoneName]
    repeated: true
    then: { reject: { on: update, message: "A replication configuration can only be created or deleted not modified" } }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/ReplicationConfiguration/Destinations/*/AvailabilityZoneName]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/ReplicationConfiguration/Destinations/*/KmsKeyId]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: inferred

AWS::EKS::Nodegroup:
  # AWS's release starts with the version, which stands in for it.
  - paths: [/ReleaseVersion]
    when: [{ path: /Version, present: true }]
    then: { derive: /Version }
    source: go-to-k/cdkd, cc-read-model-rows.ts
    evidence: seen
  - paths: [/ReleaseVersion]
    when: [{ path: /Version, present: true }]
    changed: [/Version]
    unchanged: [/ReleaseVersion]
    then: { reject: { on: update, message: "Requested release version is not valid for the kubernetes version" } }
    source: go-to-k/cdkd, cc-read-model-rows.ts
    evidence: seen

AWS::ElastiCache::ReplicationGroup:
  - paths: [/NodeGroupConfiguration, /NumNodeGroups]
    repeated: true
    then: { reject: { on: update } }
    source: go-to-k/cdkd#8739
    evidence: seen
  - paths: [/NodeGroupConfiguration, /NumNodeGroups]
    then: keep
    always: true
    source: go-to-k/cdkd#8739
    evidence: seen
  - paths: [/AuthToken]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/AuthToken]
    then: { side-effect: sets the token }
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::ElastiCache::User:
  - paths: [/Passwords]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/Passwords]
    then: { side-effect: sets the passwords }
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/Passwords]
    then: keep
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::ElasticBeanstalk::Environment:
  - paths: [/OptionSettings]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/OptionSettings]
    then: { side-effect: starts a deployment }
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::ElasticLoadBalancingV2::ListenerRule:
  - paths: [/Conditions/*/Values]
    then: { derive: /PathPatternConfig/Values }
    source: go-to-k/cdkd#6663
    evidence: seen
  - paths: [/Conditions/*/PathPatternConfig]
    siblings: [{ path: /Field, is: path-pattern }]
    then: { derive: { Values: /Values } }
    source: go-to-k/cdkd#6663
    evidence: inferred
  - paths: [/Conditions/*/Values]
    matching: ^(?!\[\]$)
    siblings: [{ path: /PathPatternConfig, present: true }]
    then: { reject: { message: "You cannot provide both Values and 'PathPatternConfig'" } }
    source: go-to-k/cdkd#6663
    evidence: seen
  - paths: [/Conditions/*/Values]
    then: { derive: /HostHeaderConfig/Values }
    source: go-to-k/cdkd#6663
    evidence: seen
  - paths: [/Conditions/*/HostHeaderConfig]
    siblings: [{ path: /Field, is: host-header }]
    then: { derive: { Values: /Values } }
    source: go-to-k/cdkd#6663
    evidence: inferred
  - paths: [/Conditions/*/Values]
    matching: ^(?!\[\]$)
    siblings: [{ path: /HostHeaderConfig, present: true }]
    then: { reject: { message: "You cannot provide both Values and 'HostHeaderConfig'" } }
    source: go-to-k/cdkd#6663
    evidence: seen

AWS::ElasticLoadBalancingV2::LoadBalancer:
  - paths: [/Name]
    matching: ^internal-
    then: { reject: { on: create, message: "The load balancer name cannot begin with 'internal-'" } }
    source: Elastic Load Balancing API reference, CreateLoadBalancer
    evidence: inferred

AWS::ElasticLoadBalancingV2::TargetGroup:
  - paths: [/Matcher]
    when: &network-group-with-http-check
      - { path: /Protocol, is: &network-protocols [TCP, TLS, UDP, TCP_UDP, GENEVE] }
      - { path: /HealthCheckProtocol, is: [HTTP, HTTPS] }
    then: { echo: { value: { HttpCode: 200-399 } } }
    source: go-to-k/cdk-real-drift#1717
    evidence: seen
  - paths: [/HealthCheckPath]
    when: *network-group-with-http-check
    then: { echo: { value: / } }
    source: go-to-k/cdk-real-drift#1717
    evidence: seen
  - paths: [/Matcher]
    when: [{ path: /Protocol, is: *network-protocols }, { path: /HealthCheckProtocol, is: TCP }]
    then: { reject: { message: "Health check matchers are not supported for TCP health checks" } }
    source: go-to-k/cdk-real-drift#1717
    evidence: seen

AWS::Elasticsearch::Domain:
  - paths: [/AdvancedSecurityOptions]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/AdvancedSecurityOptions/MasterUserOptions]
    then: { side-effect: writes the master user }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/AdvancedSecurityOptions/MasterUserOptions]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: inferred

AWS::Events::EventBusPolicy:
  - paths: [/Statement]
    then: { derive: { Effect: Allow, Principal: /Principal, Action: /Action, Resource: "*" } }
    source: go-to-k/cdkd#8046
    evidence: seen
  - paths: [/Statement]
    when: [{ path: /Action, present: true }]
    then: { reject: {} }
    source: go-to-k/cdkd#8046
    evidence: seen

AWS::FSx::StorageVirtualMachine:
  - paths: [/SvmAdminPassword]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/SvmAdminPassword]
    then: { side-effect: sets the password }
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::Glue::Job:
  # Seen on Glue's own API, not through Cloud Control.
  - paths: [/MaxCapacity, /AllocatedCapacity]
    when: [{ path: /WorkerType, present: true }]
    then: { reject: { message: "Please do not set Max Capacity if using Worker Type and Number of Workers." } }
    source: go-to-k/cdk-real-drift#266
    evidence: inferred
  - paths: [/AllocatedCapacity]
    when: [{ path: /MaxCapacity, present: true }]
    then: { reject: { message: "Please set only Allocated Capacity or Max Capacity." } }
    source: go-to-k/cdk-real-drift#1568
    evidence: inferred
  - paths: [/AllocatedCapacity]
    then: { copy: { of: /MaxCapacity, undoes: [removal] } }
    source: go-to-k/cdkd#8643
    evidence: seen
  - paths: [/MaxCapacity]
    then: { copy: { of: /AllocatedCapacity, undoes: [removal] } }
    source: go-to-k/cdkd#8643
    evidence: seen

AWS::GuardDuty::Detector:
  - paths: [/DataSources]
    when: [{ path: /Features, present: true }]
    then: { reject: { message: "The request failed because both data sources and features were provided. You can provide only one." } }
    source: go-to-k/cdk-real-drift#1752
    evidence: seen

AWS::ImageBuilder::DistributionConfiguration:
  - paths: [/Distributions/*/AmiDistributionConfiguration/TargetAccountIds]
    then: { echo: { value: [] } }
    source: go-to-k/cdk-real-drift#506
    evidence: seen
  - paths: [/Distributions/*/AmiDistributionConfiguration/TargetAccountIds]
    matching: ^\[\]$
    then: { reject: { on: update, message: "The value supplied for parameter 'targetAccountIds' is not valid" } }
    source: go-to-k/cdk-real-drift#506
    evidence: seen
  - paths: [/Distributions/*/AmiDistributionConfiguration/AmiTags]
    then: { echo: { value: {} } }
    source: go-to-k/cdkd#8219
    evidence: seen
  - paths: [/Distributions/*/FastLaunchConfigurations, /Distributions/*/LaunchTemplateConfigurations]
    then: { echo: { value: [] } }
    source: go-to-k/cdkd#8219
    evidence: seen
  - paths:
      - /Distributions/*/AmiDistributionConfiguration/AmiTags
      - /Distributions/*/FastLaunchConfigurations
      - /Distributions/*/LaunchTemplateConfigurations
    matching: ^(\{\}|\[\])$
    then: { reject: { on: update } }
    source: go-to-k/cdkd#8219
    evidence: seen

AWS::ImageBuilder::ImagePipeline:
  - paths: [/ImageTags]
    then: { echo: { value: {} } }
    source: go-to-k/cdkd#8779
    evidence: seen
  - paths: [/ImageTags]
    matching: ^\{\}$
    then: { reject: { on: update } }
    source: go-to-k/cdkd#8779
    evidence: seen

AWS::ImageBuilder::InfrastructureConfiguration:
  - paths: [/ResourceTags]
    then: { echo: { value: {} } }
    source: go-to-k/cdkd#6569
    evidence: seen
  - paths: [/ResourceTags]
    matching: ^\{\}$
    then: { reject: { on: update, message: resourceTags length must satisfy min_items 1 } }
    source: go-to-k/cdkd#6569
    evidence: seen

AWS::KinesisAnalyticsV2::Application:
  - paths: [/ApplicationConfiguration, /RunConfiguration]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6821
    evidence: seen
  - paths: [/ApplicationConfiguration/FlinkApplicationConfiguration]
    when: [{ path: /RuntimeEnvironment, is: [FLINK-1_15, FLINK-1_18, FLINK-1_19, FLINK-1_20] }]
    then: { echo: { value: {} } }
    source: go-to-k/cdkd#6821
    evidence: inferred
  - paths:
      - /ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration
      - /ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration
    then: { echo: { value: { ConfigurationType: DEFAULT } } }
    source: &flink-defaults Managed Service for Apache Flink API reference, FlinkApplicationConfiguration
    evidence: inferred
  - paths: [/ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/CheckpointInterval]
    siblings: &default-group [{ path: /ConfigurationType, is: DEFAULT }]
    then: { echo: { value: 60000 } }
    source: *flink-defaults
    evidence: inferred
  - paths:
      - /ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/CheckpointingEnabled
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/AutoScalingEnabled
    siblings: *default-group
    then: { echo: { value: true } }
    source: *flink-defaults
    evidence: inferred
  - paths: [/ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/MinPauseBetweenCheckpoints]
    siblings: *default-group
    then: { echo: { value: 5000 } }
    source: *flink-defaults
    evidence: inferred
  - paths: [/ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration/LogLevel]
    siblings: *default-group
    then: { echo: { value: INFO } }
    source: *flink-defaults
    evidence: inferred
  - paths: [/ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration/MetricsLevel]
    siblings: *default-group
    then: { echo: { value: APPLICATION } }
    source: *flink-defaults
    evidence: inferred
  - paths:
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/Parallelism
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/ParallelismPerKPU
    siblings: *default-group
    then: { echo: { value: 1 } }
    source: *flink-defaults
    evidence: inferred
  # In an update, this was seen only for the checkpoint values. The source gives no message.
  - paths:
      - /ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/CheckpointInterval
      - /ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/CheckpointingEnabled
      - /ApplicationConfiguration/FlinkApplicationConfiguration/CheckpointConfiguration/MinPauseBetweenCheckpoints
      - /ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration/LogLevel
      - /ApplicationConfiguration/FlinkApplicationConfiguration/MonitoringConfiguration/MetricsLevel
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/AutoScalingEnabled
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/Parallelism
      - /ApplicationConfiguration/FlinkApplicationConfiguration/ParallelismConfiguration/ParallelismPerKPU
    siblings: *default-group
    tags-only: false
    then: { reject: { message: Custom values need the configuration type CUSTOM } }
    source: go-to-k/cdkd#6821
    evidence: inferred

AWS::KinesisFirehose::DeliveryStream:
  - paths: [/ExtendedS3DestinationConfiguration]
    then: { derive: { BucketARN: /S3DestinationConfiguration/BucketARN, RoleARN: /S3DestinationConfiguration/RoleARN } }
    source: go-to-k/cdkd#8644
    evidence: seen
  - paths: [/ExtendedS3DestinationConfiguration]
    when: [{ path: /S3DestinationConfiguration, present: true }]
    then:
      reject: { message: "Exactly one of s3DestinationUpdate or extendedS3DestinationUpdate must be specified." }
    source: go-to-k/cdkd#8644
    evidence: seen

AWS::KinesisVideo::SignalingChannel:
  - paths: [/Tags]
    then: { echo: { value: [] } }
    source: go-to-k/cdk-real-drift, src/revert/writers.ts
    evidence: seen

AWS::KinesisVideo::Stream:
  - paths: [/Tags]
    then: { echo: { value: [] } }
    source: go-to-k/cdk-real-drift, src/revert/writers.ts
    evidence: seen

AWS::KMS::Key:
  - paths: [/RotationPeriodInDays]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-kms, key/BaseHandlerStd.java
    evidence: inferred

AWS::Lambda::EventInvokeConfig:
  - paths: [/DestinationConfig, /DestinationConfig/OnSuccess, /DestinationConfig/OnFailure]
    then: { echo: { value: {} } }
    source: go-to-k/cdk-real-drift#650
    evidence: seen

AWS::Lambda::EventSourceMapping:
  # The schema allows this empty object, but the handler does not.
  - paths: [/DestinationConfig, /DestinationConfig/OnFailure]
    when: [{ path: /StartingPosition, present: true }]
    then: { echo: { value: {} } }
    source: go-to-k/cdk-real-drift#1611
    evidence: seen
  - paths: [/DestinationConfig/OnFailure]
    matching: ^\{\}$
    then: { reject: { message: "The Destination field is required for an OnFailure configuration" } }
    source: go-to-k/cdk-real-drift#1611
    evidence: seen

AWS::Lambda::Function:
  - paths: [/Code]
    then: { echo: { value: {} } }
    always: true
    source: go-to-k/cdk-real-drift, test corpus
    evidence: seen
  - paths: [/Code]
    then: keep
    always: true
    source: go-to-k/cdk-real-drift#1596
    evidence: seen

AWS::Lightsail::Database:
  - paths: [/MasterUserPassword, /RotateMasterUserPassword]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-lightsail, database/Translator.java
    evidence: inferred

AWS::Logs::Delivery:
  - paths: [/S3SuffixPath]
    matching: ^$
    when: [{ path: /DeliveryDestinationType, is: CWL }]
    then: { reject: { on: update, message: Provided delivery configuration is invalid for the destination type } }
    source: go-to-k/cdkd#6588
    evidence: seen
  - paths: [/S3EnableHiveCompatiblePath]
    matching: ^false$
    when: [{ path: /DeliveryDestinationType, is: CWL }, { path: /S3SuffixPath, absent: true }]
    then: { reject: { on: update, message: "Provided delivery configuration is invalid for the destination type" } }
    source: go-to-k/cdkd#8333
    evidence: seen

AWS::MediaLive::Input:
  - paths: [/Destinations]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/Destinations/*/StaticIpAddress]
    then: { side-effect: updates the input }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/Destinations/*/StaticIpAddress]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::MemoryDB::User:
  - paths: [/AccessString, /AuthenticationMode]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-memorydb, user/UpdateHandler.java
    evidence: inferred
  - paths: [/AuthenticationMode]
    then: { side-effect: sets the passwords }
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::OpenSearchServerless::Index:
  - paths: [/Settings/Index/RefreshInterval]
    changed: [/Mappings]
    repeated: true
    then: { reject: { on: update } }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/Settings/Index/RefreshInterval]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/Settings/Index/KnnAlgoParamEfSearch]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: inferred

AWS::OpenSearchService::Domain:
  - paths: [/AIMLOptions/S3VectorsEngine]
    when: [{ path: /ClusterConfig/InstanceType, is: [t3.small.search, t3.medium.search] }]
    then: { reject: { on: update, message: S3 Vectors Engine features are only supported with Opensearch Optimized instance types } }
    source: go-to-k/cdkd#6676
    evidence: seen
  - paths: [/EngineVersion]
    matching: ^OpenSearch_2
    when: [{ path: /AIMLOptions/ServerlessVectorAcceleration, present: true }]
    then: { reject: { on: update, message: Serverless Vector Acceleration features are supported from OS 3.1 } }
    source: go-to-k/cdkd#6676
    evidence: seen
  - paths: [/AdvancedOptions]
    matching: '"override_main_response_version":"false"'
    then: { reject: { on: update } }
    source: go-to-k/cdkd#6676
    evidence: seen
  - paths: [/AdvancedSecurityOptions]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/AdvancedSecurityOptions/MasterUserOptions]
    then: { side-effect: writes the master user }
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::Organizations::Account:
  - paths: [/RoleName]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-organizations, account/UpdateHandler.java
    evidence: inferred

AWS::RDS::DBCluster:
  - paths: [/MasterUserPassword]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds, dbcluster/Translator.java
    evidence: inferred
  - paths: [/EnableGlobalWriteForwarding]
    when: [{ path: /GlobalClusterIdentifier, present: true }]
    then: { echo: { value: false } }
    source: go-to-k/cdkd#8719
    evidence: seen
  - paths: [/EnableGlobalWriteForwarding]
    when: [{ path: /GlobalClusterIdentifier, absent: true }]
    changed: [/GlobalClusterIdentifier]
    then: { reject: { on: update } }
    source: go-to-k/cdkd#8719
    evidence: seen
  - paths: [/MasterUserPassword]
    then: { side-effect: sets the password }
    source: go-to-k/cdkd#8749
    evidence: seen

AWS::RDS::DBInstance:
  - paths: [/UseDefaultProcessorFeatures]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds, dbinstance/Translator.java
    evidence: inferred
  # The handler compares these with its previous model, which lacks them because they are write-only.
  - paths: &restore-sources
      - /DBSnapshotIdentifier
      - /RestoreTime
      - /SourceDBInstanceAutomatedBackupsArn
      - /SourceDBInstanceIdentifier
      - /SourceDbiResourceId
    then: { reject: { on: update, code: NotUpdatable } }
    source: &immutability aws-cloudformation/aws-cloudformation-resource-providers-rds, dbinstance/util/ImmutabilityHelper.java
    evidence: inferred
  - paths: [/UseLatestRestorableTime]
    matching: ^true$
    then: { reject: { on: update, code: NotUpdatable } }
    source: *immutability
    evidence: inferred
  - paths: *restore-sources
    then: keep
    always: true
    source: *immutability
    evidence: inferred
  - paths: [/UseLatestRestorableTime]
    then: keep
    always: true
    source: *immutability
    evidence: inferred
  - paths: [/MasterUserPassword, /TdeCredentialPassword, /AutomaticBackupReplicationKmsKeyId]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-rds, dbinstance/Translator.java
    evidence: inferred
  - paths: [/Iops]
    when: [{ path: /Engine, is: postgres }, { path: /StorageType, is: gp3 }]
    then: { echo: { value: 3000 } }
    source: pulumi/pulumi-aws-native#968
    evidence: seen
  - paths: [/AllocatedStorage]
    matching: ^[1-3]?\d?\d$
    when: [{ path: /Engine, is: postgres }, { path: /StorageType, is: gp3 }, { path: /Iops, present: true }]
    then: { reject: { message: "You can't specify IOPS or storage throughput for engine postgres and a storage size less than 400." } }
    source: pulumi/pulumi-aws-native#968
    evidence: seen
  - paths: [/DomainFqdn]
    when: [{ path: /Domain, present: true }]
    then: { echo: { value: corp.example.com } }
    source: go-to-k/cdkd#8730
    evidence: seen
  - paths: [/DomainDnsIps]
    when: [{ path: /Domain, present: true }]
    then: { echo: { value: [10.0.0.5, 10.0.1.5] } }
    source: go-to-k/cdkd#8730
    evidence: seen
  - paths: [/DomainDnsIps, /DomainFqdn]
    matching: ^(?!\[\]$)
    when: [{ path: /Domain, present: true }]
    then: { reject: {} }
    source: go-to-k/cdkd#8730
    evidence: seen
  - paths: [/MasterUserAuthenticationType]
    unchanged: [/ManageMasterUserPassword, /MasterUserPassword]
    repeated: true
    then: { reject: { on: update } }
    source: go-to-k/cdkd#8749
    evidence: seen
  - paths: [/MasterUserAuthenticationType]
    then: keep
    always: true
    source: go-to-k/cdkd#8749
    evidence: seen
  - paths: [/MasterUserPassword]
    then: { side-effect: sets the password }
    source: go-to-k/cdkd#8749
    evidence: seen
  - paths: [/UseDefaultProcessorFeatures]
    then: { side-effect: modifies the instance }
    source: go-to-k/cdkd#8749
    evidence: seen

AWS::Redshift::Cluster:
  - paths: [/MasterUserPassword, /ManageMasterPassword]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift, cluster/Translator.java
    evidence: inferred
  - paths: [/MasterUserPassword]
    then: { side-effect: sets the password }
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::RedshiftServerless::ExpressConfiguration:
  - paths: [/LoggingConfiguration/LogDestinationType]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/LoggingConfiguration/LogDestinationType]
    then: { side-effect: sets up logging again }
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::RedshiftServerless::Namespace:
  - paths: [/AdminUserPassword, /ManageAdminPassword]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift-serverless, namespace/UpdateHandler.java
    evidence: inferred
  - paths: [/AdminUserPassword]
    then: { side-effect: sets the password }
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::RedshiftServerless::Workgroup:
  - paths: [/RecoveryPointId, /SnapshotArn, /SnapshotName]
    then: keep
    always: true
    source: aws-cloudformation/aws-cloudformation-resource-providers-redshift-serverless, workgroup/UpdateHandler.java
    evidence: inferred

AWS::Route53Resolver::FirewallDomainList:
  - paths: [/Domains]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::S3::Bucket:
  - paths: [/MetricsConfigurations/*/TagFilters, /IntelligentTieringConfigurations/*/TagFilters]
    then: { echo: { value: [null], beside: Prefix } }
    source: go-to-k/cdk-real-drift#641
    evidence: seen
  - paths: [/ObjectLockEnabled]
    when: [{ path: /ObjectLockConfiguration, absent: true }]
    then: ignore
    source: carina-rs/carina-provider-awscc#419
    evidence: seen
  - paths: [/MetadataConfiguration/JournalTableConfiguration/EncryptionConfiguration]
    repeated: true
    then: { reject: { on: update } }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/MetadataConfiguration/JournalTableConfiguration/EncryptionConfiguration]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/LifecycleConfiguration, /ReplicationConfiguration]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/LifecycleConfiguration/Rules/*/ExpiredObjectDeleteMarker, /ReplicationConfiguration/Rules/*/Prefix]
    then: { side-effect: writes the rules }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths:
      - /MetadataConfiguration/AnnotationTableConfiguration/EncryptionConfiguration
      - /MetadataConfiguration/InventoryTableConfiguration/EncryptionConfiguration
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: inferred

AWS::SageMaker::InferenceComponent:
  - paths: [/RuntimeConfig]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/RuntimeConfig/CopyCount]
    then: { side-effect: updates the component }
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/RuntimeConfig/CopyCount, /Specifications/*/Container/Image, /Specifications/*/DataCacheConfig]
    then: keep
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::Scheduler::Schedule:
  # The identifier is only the name, and the handlers look for it in the default group.
  - paths: [/GroupName]
    matching: ^(?!default$)
    then: not-found
    source: go-to-k/cdkd#961
    evidence: seen

AWS::SecretsManager::RotationSchedule:
  - paths: [/RotationRules/AutomaticallyAfterDays]
    when: [{ path: /RotationRules/ScheduleExpression, present: true }]
    then: { reject: { message: You cannot specify both rotation frequency and schedule expression together. } }
    source: go-to-k/cdkd#6497
    evidence: seen

AWS::SecretsManager::Secret:
  - paths: [/SecretString]
    when: [{ path: /GenerateSecretString, absent: true }]
    then: keep
    always: true
    source: Secrets Manager API reference, UpdateSecret
    evidence: inferred
  - paths: [/GenerateSecretString]
    when: [{ path: /SecretString, absent: true }]
    then: keep
    always: true
    source: Secrets Manager API reference, UpdateSecret
    evidence: inferred

AWS::SES::EmailIdentity:
  - paths: [/DkimSigningAttributes]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#8485
    evidence: seen
  - paths: [/DkimSigningAttributes/DomainSigningSelector]
    then: { side-effect: sets up signing again }
    source: go-to-k/cdkd#8485
    evidence: seen

AWS::SSM::Document:
  - paths: [/VersionName]
    changed: [/Content]
    unchanged: [/VersionName]
    then:
      reject: { on: update, message: "The version name has already been used for another version of this document" }
    source: go-to-k/cdkd#8876
    evidence: seen
  - paths: [/Attachments]
    unchanged: [/Content, /DocumentFormat, /TargetType, /VersionName]
    repeated: true
    then: { reject: { on: update, message: "Create-Only Property cannot be updated." } }
    source: go-to-k/cdkd#8748
    evidence: seen
  - paths: [/Attachments]
    unchanged: [/Content, /DocumentFormat, /TargetType, /VersionName]
    then: keep
    always: true
    source: go-to-k/cdkd#8748
    evidence: seen

AWS::SSM::Parameter:
  - paths: [/Name]
    matching: (?i)^/?(aws|ssm)
    then: { reject: { on: create, message: "Parameter name: can't be prefixed with \"aws\" or \"ssm\" (case-insensitive)." } }
    source: Systems Manager API reference, PutParameter
    evidence: inferred

AWS::StepFunctions::StateMachine:
  - paths: [/DefinitionString]
    then: { echo-json: /Definition }
    source: aws-cloudformation/aws-cloudformation-resource-providers-stepfunctions, statemachine/ResourceModelUtils.java
    evidence: inferred
  - paths: [/Definition, /DefinitionS3Location]
    when: [{ path: /DefinitionString, present: true }]
    then: { reject: { message: "Please use one of [DefinitionS3Location], [DefinitionString] or [Definition]" } }
    source: aws-cloudformation/aws-cloudformation-resource-providers-stepfunctions, statemachine/DefinitionProcessor.java
    evidence: inferred

AWS::StepFunctions::StateMachineAlias:
  - paths: [/RoutingConfiguration]
    then: { derive: [{ StateMachineVersionArn: /DeploymentPreference/StateMachineVersionArn, Weight: 100 }] }
    always: true
    source: go-to-k/cdkd#6818
    evidence: seen
  - paths: [/DeploymentPreference]
    when: [{ path: /RoutingConfiguration, present: true }]
    then: { reject: { message: "Specify exactly one of 'RoutingConfiguration' or 'DeploymentPreference', not both." } }
    source: go-to-k/cdkd#6818
    evidence: seen
  - paths: [/DeploymentPreference]
    then: keep
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::Synthetics::Canary:
  - paths: [/Code]
    tags-only: true
    then: ignore
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/Code/S3Bucket]
    then: { side-effect: deploys the code }
    source: go-to-k/cdkd#6788
    evidence: seen
  - paths: [/Code/S3Bucket, /Code/S3Key, /Code/S3ObjectVersion, /Code/Script]
    unchanged: [/Code, /RuntimeVersion]
    then: keep
    always: true
    source: go-to-k/cdkd#6788
    evidence: seen

AWS::VpcLattice::Rule:
  # forms/VpcLattice.yaml fills in the empty list.
  - paths: [/Match/HttpMatch/HeaderMatches]
    matching: ^\[\]$
    then: { reject: { on: update, message: "headerMatches must not be empty" } }
    source: go-to-k/cdk-real-drift#481
    evidence: seen

AWS::VpcLattice::ServiceNetworkVpcAssociation:
  - paths: [/DnsOptions]
    when: [{ path: /PrivateDnsEnabled, is: true }]
    then: { echo: { value: { PrivateDnsPreference: VERIFIED_DOMAINS_ONLY } } }
    source: go-to-k/cdkd#8055
    evidence: seen
  - paths: [/DnsOptions/PrivateDnsSpecifiedDomains]
    siblings: [{ path: /PrivateDnsPreference, is: [ALL_DOMAINS, VERIFIED_DOMAINS_ONLY] }]
    then: { echo: { value: ["*"] } }
    source: go-to-k/cdkd#8055
    evidence: seen
  - paths: [/DnsOptions/PrivateDnsSpecifiedDomains]
    siblings: [{ path: /PrivateDnsPreference, is: [ALL_DOMAINS, VERIFIED_DOMAINS_ONLY] }]
    then:
      reject: { message: "privateDnsSpecifiedDomains cannot be specified if privateDnsPreference is VERIFIED_DOMAINS_ONLY/ALL_DOMAINS" }
    source: go-to-k/cdkd#8055
    evidence: seen

AWS::WAFv2::IPSet: &empty-description
  - paths: [/Description]
    then: { echo: { value: "" } }
    source: go-to-k/cdk-real-drift, test corpus
    evidence: seen

AWS::WAFv2::RegexPatternSet: *empty-description

AWS::WAFv2::RuleGroup: *empty-description

AWS::WAFv2::WebACL: *empty-description
