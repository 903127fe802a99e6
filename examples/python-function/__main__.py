import aws_native_extras as extras
import pulumi
import pulumi_aws_native as aws

role = aws.iam.Role(
    "greeter",
    assume_role_policy_document={
        "Version": "2012-10-17",
        "Statement": [
            {"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}
        ],
    },
    managed_policy_arns=["arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"],
)


def greeter(name: str, provider: aws.Provider | None = None) -> aws.lambda_.Function:
    opts = pulumi.ResourceOptions(provider=provider)
    bucket = aws.s3.Bucket(name, opts=opts)
    code = extras.function_code(name, opts, bucket=bucket, path="./code", exclude=[".env*", ".venv", "__pycache__"])
    return aws.lambda_.Function(name, opts, runtime="python3.13", handler="index.handler", role=role.arn, code=code)


oregon = aws.Provider("oregon", region="us-west-2")
pulumi.export("home", greeter("home").arn)
pulumi.export("away", greeter("away", oregon).arn)
