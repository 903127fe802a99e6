// Command check uses the Go SDK; it is built and never run.
package main

import (
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/devopsagent"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/s3tables"
	"github.com/pulumi/pulumi-aws-native/sdk/go/aws/sqs"
	"github.com/pulumi/pulumi/sdk/v3/go/pulumi"
	"github.com/pulumi/pulumi/sdk/v3/go/pulumi/config"
)

// Two of the three enums whose published members broke SDKs. The third is in a package that takes minutes to compile, and
// gen-sdk looks for names that are declared twice in all of them.
const (
	_ = devopsagent.ServiceMcpServerSigV4AuthorizationConfigRoleArnEmpty
	_ = devopsagent.ServiceMcpServerSigV4AuthorizationConfigRoleArn1Empty
)

func main() {
	pulumi.Run(func(ctx *pulumi.Context) error {
		timeout := config.RequireInt(ctx, "timeout")
		queue, err := sqs.NewQueue(ctx, "jobs", &sqs.QueueArgs{VisibilityTimeout: pulumi.Int(timeout)})
		if err != nil {
			return err
		}
		ctx.Export("arn", queue.Arn)
		return declarePolicy(ctx)
	})
}

// declarePolicy writes a free-form document whose released class has no fields.
func declarePolicy(ctx *pulumi.Context) error {
	bucket := config.Require(ctx, "bucket")
	_, err := s3tables.NewTableBucketPolicy(ctx, "policy", &s3tables.TableBucketPolicyArgs{
		TableBucketArn: pulumi.String(bucket),
		ResourcePolicy: pulumi.Map{
			"Version": pulumi.String("2012-10-17"),
			"Statement": pulumi.Array{pulumi.Map{
				"Effect":    pulumi.String("Deny"),
				"Principal": pulumi.String("*"),
				"Action":    pulumi.String("s3tables:DeleteTable"),
				"Resource":  pulumi.Sprintf("%s/table/*", bucket),
			}},
		},
	})
	return err
}
