// Names what programs for earlier SDKs name. It is type-checked, and never run.
import * as aws from "@pulumi/aws-native";
import enums = aws.types.enums;
import input = aws.types.input;
import output = aws.types.output;

/** Compiles if `Owner` accepts the class for its property `Key`. */
type Accepts<Owner, Key extends keyof Owner, Class extends Owner[Key]> = Class;

// The classes of free-form documents, which remain as an arm of a union.
export type Inputs = [
    Accepts<input.bedrock.AgentPromptConfigurationArgs, "additionalModelRequestFields", input.bedrock.AgentAdditionalModelRequestFieldsArgs>,
    Accepts<input.bedrock.FlowKnowledgeBaseOrchestrationConfigurationArgs, "additionalModelRequestFields", input.bedrock.FlowAdditionalModelRequestFieldsArgs>,
    Accepts<input.bedrock.PromptVariantArgs, "additionalModelRequestFields", input.bedrock.PromptAdditionalModelRequestFieldsArgs>,
    Accepts<aws.lex.ResourcePolicyArgs, "policy", input.lex.ResourcePolicyPolicyArgs>,
    Accepts<aws.s3tables.TableBucketPolicyArgs, "resourcePolicy", input.s3tables.TableBucketPolicyResourcePolicyArgs>,
    Accepts<aws.s3tables.TablePolicyArgs, "resourcePolicy", input.s3tables.TablePolicyResourcePolicyArgs>,
    Accepts<aws.s3vectors.VectorBucketPolicyArgs, "policy", input.s3vectors.VectorBucketPolicyPolicyArgs>,
    Accepts<aws.sagemaker.ModelPackageArgs, "customerMetadataProperties", input.sagemaker.ModelPackageCustomerMetadataPropertiesArgs>,
    Accepts<input.sagemaker.ModelPackageContainerDefinitionArgs, "environment", input.sagemaker.ModelPackageEnvironmentArgs>,
    Accepts<aws.stepfunctions.StateMachineArgs, "definition", input.stepfunctions.StateMachineDefinitionArgs>,
];
export type Outputs = [
    output.bedrock.AgentAdditionalModelRequestFields,
    output.bedrock.FlowAdditionalModelRequestFields,
    output.bedrock.PromptAdditionalModelRequestFields,
    output.lex.ResourcePolicyPolicy,
    output.s3tables.TableBucketPolicyResourcePolicy,
    output.s3tables.TablePolicyResourcePolicy,
    output.s3vectors.VectorBucketPolicyPolicy,
    output.sagemaker.ModelPackageCustomerMetadataProperties,
    output.sagemaker.ModelPackageEnvironment,
    output.stepfunctions.StateMachineDefinition,
];

// Members of enums that have gained values since. Each keeps its value.
enums.dynamodb.GlobalTableReplicaSpecificationGlobalTableSettingsReplicationMode.Enabled satisfies "ENABLED";
enums.ec2.Ec2FleetSpotOptionsRequestAllocationStrategy.LowestPrice satisfies "lowest-price";
enums.ec2.Ec2FleetSpotOptionsRequestAllocationStrategy.PriceCapacityOptimized satisfies "priceCapacityOptimized";
enums.ec2.SpotFleetRequestConfigDataExcessCapacityTerminationPolicy.NoTermination satisfies "NoTermination";
enums.eks.NodegroupCapacityType.OnDemand satisfies "ON_DEMAND";
enums.s3.BucketNoncurrentVersionTransitionStorageClass.Glacier satisfies "GLACIER";
enums.s3.BucketTransitionStorageClass.Glacier satisfies "GLACIER";
enums.ses.ConfigurationSetEventDestinationDimensionConfigurationDimensionValueSource.MessageTag satisfies "MESSAGE_TAG";
