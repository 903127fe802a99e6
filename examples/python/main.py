"""Deploys a queue and a parameter with the published SDK. Usage: python main.py up|preview|destroy"""

import argparse
from pathlib import Path

import pulumi
import pulumi_aws_native as aws
from pulumi import automation


def program() -> None:
    account = aws.get_account_id().account_id
    region = aws.get_region().region
    queue = aws.sqs.Queue("orders", visibility_timeout=60)
    parameter = aws.ssm.Parameter("queueUrl", type=aws.ssm.ParameterType.STRING, value=queue.queue_url)

    pulumi.export("location", f"{account}/{region}")
    # The `_output` form of a function waits until its arguments are known.
    pulumi.export("queueUrl", aws.get_ssm_parameter_string_output(name=parameter.id).value)
    pulumi.export("visibilityTimeout", aws.sqs.get_queue_output(queue_url=queue.queue_url).visibility_timeout)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", choices=["up", "preview", "destroy"])
    command = parser.parse_args().command
    workspace = automation.LocalWorkspaceOptions(work_dir=str(Path(__file__).parent))
    stack = automation.create_or_select_stack("dev", project_name="python-example", program=program, opts=workspace)
    getattr(stack, command)(on_output=print)


if __name__ == "__main__":
    main()
