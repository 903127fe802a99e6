"""Deploys examples/package with generated SDKs. Usage: main.py INTERVAL [ID_TO_IMPORT]"""

import json
import sys

import pulumi
import pulumi_aws_native as aws
from pulumi import automation
from pulumi_acme import acmestatus


def program() -> None:
    alerts = aws.sns.Topic("alerts")
    shop = acmestatus.Monitor(
        "shop",
        target_url="https://shop.example.com/health",
        interval_seconds=int(sys.argv[1]),
        alert=acmestatus.MonitorAlertArgs(
            topic_arn=alerts.topic_arn, severity=acmestatus.MonitorAlertSeverity.CRITICAL
        ),
    )
    pulumi.export("interval", acmestatus.get_monitor_output(id=shop.id).interval_seconds)
    if len(sys.argv) > 2:
        options = pulumi.ResourceOptions(import_=sys.argv[2])
        acmestatus.Monitor("blog", name="blog", target_url="https://blog.example.com", opts=options)


workspace = automation.LocalWorkspaceOptions(work_dir=".")
stack = automation.select_stack("dev", project_name="package-example", program=program, opts=workspace)
print(json.dumps(stack.up().summary.resource_changes))
