"""Programs on the published SDK and its companion package. Usage: python program.py up|preview|destroy PROGRAM...

`program.ts` declares the same resources. The file passes `mypy --strict`, which reports a `type: ignore` that is unused.
"""

import asyncio
import os
import runpy
import sys
from collections.abc import Callable
from pathlib import Path

import aws_native_extras as extras
import pulumi
import pulumi_aws_native as aws
from pulumi import ResourceOptions, automation

ROLE = "arn:aws:iam::123456789012:role/app"


def recipes() -> None:
    runpy.run_path(str(Path(__file__).with_name("recipes.py")))


def table() -> extras.Table:
    return extras.Table(
        "orders",
        billing_mode="PAY_PER_REQUEST",
        attribute_definitions=[{"attribute_name": "pk", "attribute_type": "S"}],
        key_schema=[{"attribute_name": "pk", "key_type": "HASH"}],
    )


def switched() -> None:
    uploads = extras.Bucket("uploads", force_destroy=True)
    extras.BucketObject(
        "page", bucket=uploads.id, source=pulumi.StringAsset("hello"), content_type="text/html", tags={"team_name": "a"}
    )
    code = extras.function_code("code", bucket=uploads, path="./code")
    aws.lambda_.Function("handler", runtime="nodejs22.x", handler="index.run", role=ROLE, code=code)
    pulumi.export("table", table().table_name)
    pulumi.export("password", extras.get_secret_version_output(secret_id="db").secret_string)


def shop() -> None:
    switched()
    shared = ResourceOptions(parent=pulumi.ComponentResource("test:index:App", "app"))
    scratch = extras.Bucket(
        "scratch",
        shared,
        force_destroy=True,
        versioning_configuration={"status": aws.s3.BucketVersioningConfigurationStatus.ENABLED},
    )
    aws.s3.Bucket("sibling", opts=shared)
    audit = aws.s3.Bucket("audit", opts=ResourceOptions(parent=scratch))
    extras.Bucket("scratch", opts=ResourceOptions.merge(shared, ResourceOptions(parent=scratch)))
    options = ResourceOptions(
        parent=scratch, depends_on=[audit], retain_on_delete=True, ignore_changes=["cache_control"]
    )
    note = extras.BucketObject("note", options, bucket=scratch.id, key="note.txt", source=pulumi.StringAsset("note"))
    aws.sqs.Queue("child", opts=ResourceOptions(parent=note))

    west = aws.Provider("west", region=aws.Region.US_WEST2)
    far = extras.Bucket("far", aws.s3.BucketArgs(bucket_name="far"), ResourceOptions(provider=west), force_destroy=True)
    extras.BucketObject("inherited", ResourceOptions(parent=far), bucket=far.id, source=pulumi.StringAsset("far"))
    options = ResourceOptions(provider=west, delete_before_replace=True)
    code = extras.function_code("farCode", options, bucket=far.id, path=Path("code"))
    aws.lambda_.Function(
        "farHandler",
        runtime="nodejs22.x",
        handler="index.run",
        role=ROLE,
        code=code,
        opts=ResourceOptions(provider=west),
    )

    image = extras.get_ami(owners=["amazon"], most_recent=True, filters=[{"name": "architecture", "values": ["arm64"]}])
    after_far = pulumi.InvokeOutputOptions(parent=far, depends_on=[far])
    pulumi.export("architecture", image.architecture)
    pulumi.export("zone", extras.get_default_vpc(opts=pulumi.InvokeOptions(provider=west)).subnets[0].availability_zone)
    pulumi.export(
        "inheritedZone",
        extras.get_default_vpc_output(opts=after_far).apply(lambda vpc: vpc.subnets[0].availability_zone),
    )
    pulumi.export("files", extras.list_files(path="code").files)
    pulumi.export(
        "found",
        extras.find_resources_output(
            type="aws-native:s3:Bucket", properties={"bucketName": far.id}, opts=after_far
        ).ids,
    )
    pulumi.export("actions", extras.get_permissions(types=["aws-native:ec2:getAmi"]).actions)
    pulumi.export("login", extras.get_authorization_token_output().password)
    pulumi.export("sha256", note.sha256)
    pulumi.export("versioning", scratch.versioning_configuration.apply(lambda value: value.status if value else None))


def handler(code: aws.lambda_.FunctionCodeArgs, opts: ResourceOptions | None = None) -> aws.lambda_.Function:
    return aws.lambda_.Function("handler", opts, runtime="nodejs22.x", handler="index.run", role=ROLE, code=code)


def service(protect: bool | None = None) -> None:
    below = ResourceOptions(
        parent=pulumi.ComponentResource("test:index:Service", "service", opts=ResourceOptions(protect=True))
    )
    bucket = extras.Bucket("artifacts", below)
    # Like the result of a build step, these are unknown in the first preview.
    built = bucket.id.apply(lambda _: Path("code"))
    prefixed = bucket.id.apply(lambda _: pulumi.AssetArchive({"python": pulumi.FileArchive("shared")}))
    options = ResourceOptions.merge(below, ResourceOptions(protect=protect))
    handler(extras.function_code("code", options, bucket=bucket, path=built, exclude=[".venv", ".env"]), below)
    aws.lambda_.LayerVersion("layer", content=extras.function_code("layer", bucket=bucket, source=prefixed))

    extras.function_code("secret", below, bucket=bucket, path=pulumi.Output.secret("shared"))
    extras.function_code("promised", bucket=bucket, path=asyncio.sleep(0, "shared"))
    extras.function_code("archive", bucket=bucket, path=pulumi.FileArchive("packages"))
    extras.function_code("asset", bucket=bucket, source=pulumi.FileAsset("shared/util.py"))
    for name, path, source in [("neither", None, None), ("both", "code", prefixed)]:
        try:
            extras.function_code(name, bucket=bucket, path=path, source=source)
        except pulumi.RunError as error:
            pulumi.export(name, str(error))


def type_errors() -> None:
    extras.function_code("source", bucket="a", source="./code")  # type: ignore[arg-type]
    extras.function_code("path", bucket="a", path=1)  # type: ignore[arg-type]
    extras.Bucket("typo", bucket_nam="a")  # type: ignore[call-overload]
    extras.Bucket("nested", versioning_configuration={"state": "Enabled"})  # type: ignore[call-overload]
    extras.BucketObject("source", bucket="a", source="./code")  # type: ignore[arg-type]
    extras.Table("typo", billing="a")  # type: ignore[call-overload]
    extras.get_ami()  # type: ignore[call-arg]
    extras.get_secret_version(secret_id="db")  # type: ignore[attr-defined]


def explicit() -> None:
    parent = pulumi.ComponentResource(
        "test:index:App", "app", opts=ResourceOptions(providers=[aws.Provider("go", region=aws.Region.US_WEST2)])
    )
    extras.Bucket("uploads", ResourceOptions(parent=parent), force_destroy=True)


def queues(suffix: str) -> None:
    west = aws.Provider("west", region=aws.Region.US_WEST2)
    near = aws.sqs.Queue("near", queue_name=f"near-{suffix}")
    aws.sqs.Queue("far", queue_name=f"far-{suffix}", opts=ResourceOptions(provider=west, depends_on=[near]))


PROGRAMS: dict[str, Callable[[], object]] = {
    "recipes": recipes,
    "switched": switched,
    "shop": shop,
    "service": service,
    "protectedCode": lambda: service(protect=True),
    "bucket": lambda: pulumi.export("id", extras.Bucket("uploads", force_destroy=True).id),
    "code": lambda: pulumi.export("arn", handler(extras.function_code("code", bucket="uploads", path="code")).arn),
    "direct": extras.get_default_vpc,
    "output": lambda: pulumi.export("id", aws.s3.Bucket("named", bucket_name=extras.get_default_vpc_output().id).id),
    "explicit": explicit,
    "portable": lambda: [extras.Bucket("uploads"), table()],
    "queues": lambda: queues("old"),
    "renamed": lambda: queues("new"),
}


def run(command: str, name: str) -> bool:
    def program() -> None:
        PROGRAMS[name]()

    workspace = automation.LocalWorkspaceOptions(work_dir=".")
    stack = automation.create_or_select_stack("dev", project_name="extras", program=program, opts=workspace)
    if consent := os.environ.get("CONSENT"):
        key, value = consent.split()
        stack.set_config(key, automation.ConfigValue(value), path=True)
    try:
        print(f"== {name}: succeeded\n{getattr(stack, command)(target=os.environ.get('TARGETS', '').split()).stdout}")
    except automation.CommandError as error:
        print(f"== {name}: failed\n{error}")
        return False
    return True


if __name__ == "__main__":
    results = [run(sys.argv[1], name) for name in sys.argv[2:]]
    sys.exit(0 if all(results) else 1)
