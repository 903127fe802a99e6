"""Trials of kinds that the recordings lack. Their reads are assumed, not recorded."""

from collections.abc import Iterator
from typing import Any

import live_models
from edits.documents import Json

from .changes import BUCKET, GONE, Change
from .oracle import History, Trial

NAME = "assumed"
KEY_ID = "11111111-2222-3333-4444-555555555555"
KEY = f"arn:aws:kms:us-east-1:111111111111:key/{KEY_ID}"
ROLE = "arn:aws:iam::111111111111:role/"


def trials() -> Iterator[Trial]:
    read = policy(Action="s3:GetObject", Resource=f"{BUCKET}/*")
    condition = {"ArnLike": {"aws:PrincipalArn": f"{ROLE}*"}}
    role = {
        "Description": "reader",
        "Policies": [{"PolicyName": "p", "PolicyDocument": read}],
        "AssumeRolePolicyDocument": policy(Action="sts:AssumeRole", Principal={"AWS": "*"}, Condition=condition),
    }
    for path in (
        ("Policies", 0, "PolicyDocument", "Statement", 0, "Resource"),
        ("AssumeRolePolicyDocument", "Statement", 0, "Condition", "ArnLike", "aws:PrincipalArn"),
    ):
        yield from case("IAM::Role", role, Change("policy-wildcard", path, "*"))
    yield from case("SSM::Parameter", {"Type": "String", "Value": BUCKET}, Change("name-arn", ("Value",), "reports"))

    key, foreign_alias = "KmsMasterKeyId", "arn:aws:kms:us-east-1:999999999999:alias/app"
    yield from case("SQS::Queue", {key: "alias/app"}, Change("kms-key", (key,), KEY))
    yield from case("SNS::Topic", {key: foreign_alias}, Change("kms-key", (key,), "alias/app"))

    functions, stages = ["authorize", "fetch"], [{"DurationInMinutes": 5}, {"DurationInMinutes": 30}]
    resolver: Json = {"ApiId": "a", "TypeName": "Query", "FieldName": "f", "Kind": "PIPELINE"}
    resolver["PipelineConfig"] = {"Functions": functions}
    yield from case("AppSync::Resolver", resolver, Change("reorder", ("PipelineConfig", "Functions"), functions[::-1]))
    plan = {"ContactId": "c", "Stages": stages}
    yield from case("SSMContacts::Plan", plan, Change("reorder", ("Stages",), stages[::-1]))

    trail = {"IsLogging": True, "S3BucketName": "logs", "KMSKeyId": "alias/audit"}
    yield from case("CloudTrail::Trail", trail, Change("same-read", ("KMSKeyId",), KEY), KMSKeyId=KEY)
    yield from case("SQS::Queue", {key: KEY_ID}, Change("same-read", (key,), KEY), KmsMasterKeyId=KEY)
    crawler = {"Role": f"{ROLE}crawler", "Targets": {"S3Targets": [{"Path": "s3://reports"}]}}
    yield from case("Glue::Crawler", crawler, Change("same-read", ("Role",), "crawler"), Role="crawler")
    cluster = {"Engine": "aurora-postgresql", "EngineVersion": "16"}
    yield from case("RDS::DBCluster", cluster, Change("same-read", ("EngineVersion",), "16.4"), EngineVersion="16.3")
    yield from case("SNS::Topic", {"DeliveryStatusLogging": []}, Change("same-read", ("DeliveryStatusLogging",), GONE))


def case(type_name: str, program: Json, change: Change, **rewritten: Any) -> Iterator[Trial]:
    """`rewritten` has the properties that the first read returns in another form."""
    row = {"type": f"AWS::{type_name}", "id": NAME, "declared": program, "live": program | rewritten, "drift": []}
    recording = live_models.Recording(row)
    for history in (History.CREATED, History.SWITCHED, History.PROGRAM):
        yield Trial(recording, history, change)


def policy(**statement: Any) -> Json:
    return {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", **statement}]}
