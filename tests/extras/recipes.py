"""The recipes that the manual had before the companion package, which deployed programs still contain."""

import os

import pulumi
import pulumi_aws_native as aws_native

VERSION = os.environ["SDK_VERSION"]


def force_destroy(name):
    def transform(args):
        if args.type_ == "aws-native:s3:Bucket" and args.name == name:
            return pulumi.ResourceTransformResult({**args.props, "forceDestroy": True}, args.opts)
        return None

    return transform


class BucketObject(pulumi.CustomResource):
    def __init__(self, name, **inputs):
        outputs = dict.fromkeys(["key", "sha256", "versionId"])
        super().__init__("aws-native:s3:BucketObject", name, outputs | inputs, pulumi.ResourceOptions(version=VERSION))


class Table(pulumi.CustomResource):
    def __init__(self, name, **inputs):
        outputs = dict.fromkeys(["arn", "tableName"])
        super().__init__("aws-native:dynamodb:Table", name, outputs | inputs, pulumi.ResourceOptions(version=VERSION))


uploads = aws_native.s3.Bucket("uploads", opts=pulumi.ResourceOptions(transforms=[force_destroy("uploads")]))
BucketObject(
    "page",
    bucket=uploads.bucket_name,
    source=pulumi.StringAsset("hello"),
    contentType="text/html",
    tags={"team_name": "a"},
)
code = BucketObject("code", bucket=uploads.bucket_name, source=pulumi.FileArchive("./code"))
aws_native.lambda_.Function(
    "handler",
    runtime="nodejs22.x",
    handler="index.run",
    role="arn:aws:iam::123456789012:role/app",
    code={"s3_bucket": code.bucket, "s3_key": code.key},
)
orders = Table(
    "orders",
    billingMode="PAY_PER_REQUEST",
    attributeDefinitions=[{"attributeName": "pk", "attributeType": "S"}],
    keySchema=[{"attributeName": "pk", "keyType": "HASH"}],
)
pulumi.export("table", orders.tableName)
options = pulumi.InvokeOutputOptions(version=VERSION)
secret = pulumi.runtime.invoke_output("aws-native:secretsmanager:getSecretVersion", {"secretId": "db"}, options)
pulumi.export("password", secret["secretString"])
