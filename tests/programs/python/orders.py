"""Runs `pulumi up` on a key, a table that depends on it, and a function that names the table."""

import argparse
from importlib.metadata import version

import pulumi_aws_native as aws
from pulumi import CustomResource, ResourceOptions, automation

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("table")
parser.add_argument("--import-id")
parser.add_argument("--key-description", default="first")
parser.add_argument("--table-class")
parser.add_argument("--continue-on-error", action="store_true")
arguments = parser.parse_args()


def program() -> None:
    key = aws.kms.Key("key", description=arguments.key_description)
    # The published `dynamodb.Table` rejects a list for `key_schema`. The version keeps all entries on one provider.
    table = CustomResource(
        "aws-native:dynamodb:Table",
        "orders",
        {
            "tableName": arguments.table,
            "tableClass": arguments.table_class,
            "billingMode": "PAY_PER_REQUEST",
            "attributeDefinitions": [{"attributeName": "id", "attributeType": "S"}],
            "keySchema": [{"attributeName": "id", "keyType": "HASH"}],
        },
        opts=ResourceOptions(depends_on=[key], import_=arguments.import_id, version=version("pulumi_aws_native")),
    )
    aws.lambda_.Function(
        "user",
        role="arn:aws:iam::123456789012:role/service",
        runtime="python3.13",
        handler="index.handler",
        code={"zip_file": "pass"},
        environment={"variables": {"TABLE": arguments.table}},
        opts=ResourceOptions(depends_on=[table]),
    )


workspace = automation.LocalWorkspaceOptions(work_dir=".")
stack = automation.select_stack("dev", project_name="python", program=program, opts=workspace)
stack.up(continue_on_error=arguments.continue_on_error, on_output=print)
