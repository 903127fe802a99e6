"""Reads outputs through the installed Python SDK, on the engine's mocks: values that an enum lacks, and untyped ones."""

import asyncio
import copy
import enum
import pickle
import unittest
from typing import Any

import pulumi
from pulumi_aws_native import dynamodb, s3, s3tables

Json = dict[str, Any]
NEW = "added-by-AWS"
KEY_SCHEMA = [{"attributeName": "pk", "keyType": "HASH"}]
POLICY = {"Version": "2012-10-17", "Statement": [{"Condition": {"Bool": {"aws:PrincipalTag/is_admin": "true"}}}]}
BUCKET = {
    "abacStatus": NEW,
    "lifecycleConfiguration": {"rules": [{"status": "Enabled", "transitions": [{"storageClass": NEW}]}]},
    "corsConfiguration": {"corsRules": [{"allowedMethods": ["GET", NEW], "allowedOrigins": ["*"]}]},
}
RESULTS: dict[str, Json] = {
    "aws-native:s3:getBucket": BUCKET,
    "aws-native:dynamodb:getTable": {"keySchema": KEY_SCHEMA, "billingMode": "PAY_PER_REQUEST"},
    "aws-native:s3tables:getTableBucketPolicy": {"resourcePolicy": POLICY},
}


class Cloud(pulumi.runtime.Mocks):
    """Records the inputs of each resource by its name. The bucket `newer` has outputs that its enums lack."""

    def __init__(self) -> None:
        self.inputs: dict[str, Json] = {}

    def new_resource(self, args: pulumi.runtime.MockResourceArgs) -> tuple[str, Json]:
        self.inputs[args.name] = args.inputs
        return "id", BUCKET if args.name == "newer" else args.inputs

    def call(self, args: pulumi.runtime.MockCallArgs) -> tuple[Json, list[tuple[str, str]]]:
        return RESULTS[args.token], []


class Outputs(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        asyncio.get_running_loop().set_debug(False)
        self.cloud = Cloud()
        pulumi.runtime.set_mocks(self.cloud, project="check", stack="sdk")

    def check_unlisted(self, status: Any, lifecycle: Any, cors: Any) -> None:
        for value, kind in [
            (status, s3.BucketAbacStatus),
            (lifecycle.rules[0].transitions[0].storage_class, s3.BucketTransitionStorageClass),
            (cors.cors_rules[0].allowed_methods[1], s3.BucketCorsRuleAllowedMethodsItem),
        ]:
            self.assertEqual((value, value.value, hash(value)), (NEW, NEW, hash(NEW)))
            for base in (kind, str, enum.Enum):
                self.assertIsInstance(value, base)
            self.assertNotIn(NEW, [*kind, *kind.__members__])
        self.assertIs(lifecycle.rules[0].status, s3.BucketRuleStatus.ENABLED)

    async def test_resource_has_values_that_its_enums_lack(self) -> None:
        bucket = s3.Bucket("newer")
        outputs = [bucket.abac_status, bucket.lifecycle_configuration, bucket.cors_configuration]
        self.check_unlisted(*[await output.future() for output in outputs])

    async def test_function_returns_values_that_its_enums_lack(self) -> None:
        for bucket in [s3.get_bucket("newer"), await s3.get_bucket_output("newer").future()]:
            self.check_unlisted(bucket.abac_status, bucket.lifecycle_configuration, bucket.cors_configuration)

    async def test_unlisted_value_is_sent_as_its_string(self) -> None:
        bucket = s3.Bucket("newer")
        follower = s3.Bucket("follower", abac_status=bucket.abac_status, cors_configuration=bucket.cors_configuration)
        await follower.urn.future()
        self.assertEqual(
            self.cloud.inputs["follower"], {key: BUCKET[key] for key in ("abacStatus", "corsConfiguration")}
        )

    def test_unlisted_value_can_be_copied(self) -> None:
        value = s3.BucketAbacStatus(NEW)
        self.assertEqual([copy.deepcopy(value), pickle.loads(pickle.dumps(value))], [NEW, NEW])

    def test_enum_rejects_a_value_of_another_type(self) -> None:
        for value in (None, 1, [NEW]):
            self.assertRaises(ValueError, s3.BucketAbacStatus, value)

    async def test_function_returns_an_untyped_list_and_the_string_of_a_union(self) -> None:
        for table in [dynamodb.get_table("orders"), await dynamodb.get_table_output("orders").future()]:
            self.assertEqual((table.key_schema, table.billing_mode), (KEY_SCHEMA, "PAY_PER_REQUEST"))

    async def test_document_keeps_every_key(self) -> None:
        policy = s3tables.TableBucketPolicy("policy", table_bucket_arn="arn", resource_policy=POLICY)
        self.assertEqual(await policy.resource_policy.future(), POLICY)
        self.assertEqual(self.cloud.inputs["policy"]["resourcePolicy"], POLICY)
        self.assertEqual(s3tables.get_table_bucket_policy("arn").resource_policy, POLICY)

    async def test_released_class_of_a_document_is_still_accepted(self) -> None:
        empty = s3tables.TableBucketPolicyResourcePolicyArgs()
        await s3tables.TableBucketPolicy("policy", table_bucket_arn="arn", resource_policy=empty).urn.future()
        self.assertEqual(self.cloud.inputs["policy"]["resourcePolicy"], {})


if __name__ == "__main__":
    # Retired resources warn when their module is imported.
    unittest.main(warnings="ignore")
