// Command released names what programs for earlier SDKs name. It is type-checked, because its packages take minutes to build.
package main

import (
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/bedrock"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/dynamodb"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/ec2"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/eks"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/lex"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/s3"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/s3tables"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/s3vectors"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/sagemaker"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/ses"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/stepfunctions"
)

// The classes of free-form documents, which remain as an arm of a union.
var (
	_ = bedrock.AgentPromptConfigurationArgs{AdditionalModelRequestFields: bedrock.AgentAdditionalModelRequestFieldsArgs{}}
	_ = bedrock.FlowKnowledgeBaseOrchestrationConfigurationArgs{AdditionalModelRequestFields: bedrock.FlowAdditionalModelRequestFieldsArgs{}}
	_ = bedrock.PromptVariantArgs{AdditionalModelRequestFields: bedrock.PromptAdditionalModelRequestFieldsArgs{}}
	_ = lex.ResourcePolicyArgs{Policy: lex.ResourcePolicyPolicyArgs{}}
	_ = s3tables.TableBucketPolicyArgs{ResourcePolicy: s3tables.TableBucketPolicyResourcePolicyArgs{}}
	_ = s3tables.TablePolicyArgs{ResourcePolicy: s3tables.TablePolicyResourcePolicyArgs{}}
	_ = s3vectors.VectorBucketPolicyArgs{Policy: s3vectors.VectorBucketPolicyPolicyArgs{}}
	_ = sagemaker.ModelPackageArgs{CustomerMetadataProperties: sagemaker.ModelPackageCustomerMetadataPropertiesArgs{}}
	_ = sagemaker.ModelPackageContainerDefinitionArgs{Environment: sagemaker.ModelPackageEnvironmentArgs{}}
	_ = stepfunctions.StateMachineArgs{Definition: stepfunctions.StateMachineDefinitionArgs{}}
)

// Their plain and output types.
var (
	_, _ = bedrock.AgentAdditionalModelRequestFields{}, bedrock.AgentAdditionalModelRequestFieldsPtrOutput{}
	_, _ = bedrock.FlowAdditionalModelRequestFields{}, bedrock.FlowAdditionalModelRequestFieldsPtrOutput{}
	_, _ = bedrock.PromptAdditionalModelRequestFields{}, bedrock.PromptAdditionalModelRequestFieldsPtrOutput{}
	_, _ = lex.ResourcePolicyPolicy{}, lex.ResourcePolicyPolicyPtrOutput{}
	_, _ = s3tables.TableBucketPolicyResourcePolicy{}, s3tables.TableBucketPolicyResourcePolicyPtrOutput{}
	_, _ = s3tables.TablePolicyResourcePolicy{}, s3tables.TablePolicyResourcePolicyPtrOutput{}
	_, _ = s3vectors.VectorBucketPolicyPolicy{}, s3vectors.VectorBucketPolicyPolicyPtrOutput{}
	_, _ = sagemaker.ModelPackageCustomerMetadataProperties{}, sagemaker.ModelPackageCustomerMetadataPropertiesPtrOutput{}
	_, _ = sagemaker.ModelPackageEnvironment{}, sagemaker.ModelPackageEnvironmentPtrOutput{}
	_, _ = stepfunctions.StateMachineDefinition{}, stepfunctions.StateMachineDefinitionPtrOutput{}
)

// Members of enums that have gained values since.
const (
	_ = dynamodb.GlobalTableReplicaSpecificationGlobalTableSettingsReplicationModeEnabled
	_ = ec2.Ec2FleetSpotOptionsRequestAllocationStrategyLowestPrice
	_ = ec2.Ec2FleetSpotOptionsRequestAllocationStrategyPriceCapacityOptimized
	_ = ec2.SpotFleetRequestConfigDataExcessCapacityTerminationPolicyNoTermination
	_ = eks.NodegroupCapacityTypeOnDemand
	_ = s3.BucketNoncurrentVersionTransitionStorageClassGlacier
	_ = s3.BucketTransitionStorageClassGlacier
	_ = ses.ConfigurationSetEventDestinationDimensionConfigurationDimensionValueSourceMessageTag
)

func main() {}
