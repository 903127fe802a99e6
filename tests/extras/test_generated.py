"""Imports resources, and deploys the printed program on a generated Python SDK. scripts/check-sdk.sh runs it.

It has the environment of test_extras.py. INTERPRETER has the generated SDK in place of the published one.
"""

import json
import os
import shutil
import subprocess
import unittest

from test_extras import BINARIES, HERE, PLUGIN, Project

BUCKET = "arn:aws:s3tables:eu-west-1:123456789012:bucket/lake"
POLICY = {
    "Version": "2012-10-17",
    "Statement": [
        {
            "Effect": "Allow",
            "Principal": {"AWS": "arn:aws:iam::123456789012:root"},
            "Action": ["s3tables:GetTable"],
            "Resource": f"{BUCKET}/table/*",
            "Condition": {"StringEquals": {"aws:PrincipalTag/cost_center": "data"}},
        }
    ],
}
TABLE = {
    "TableName": "orders",
    "AttributeDefinitions": [{"AttributeName": "pk", "AttributeType": "S"}],
    "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"}],
    "BillingMode": "PAY_PER_REQUEST",
    "StreamSpecification": {"StreamViewType": "NEW_AND_OLD_IMAGES"},
    "Replicas": [{"Region": "eu-west-1"}, {"Region": "us-west-2"}],
}
# AWS returns this for the replicas of a table in several regions, although its schema's enum lacks it.
MODE = "ENABLED_WITH_OVERRIDES"
EXPORTS = """
pulumi.export("policy", policy.resource_policy)
pulumi.export("modes", orders.replicas.apply(lambda all: [each.global_table_settings_replication_mode for each in all]))
"""


class Importer(Project):
    def __init__(self, cleanup):
        super().__init__(cleanup)
        (self.folder / "Pulumi.yaml").write_text("name: extras\nruntime: python\n")
        self.install(BINARIES / PLUGIN)
        # An official release of the CLI uses its own host, which takes the interpreter from PATH.
        self.env["PATH"] = os.pathsep.join([os.path.dirname(os.environ["INTERPRETER"]), self.env["PATH"]])

    def use_host(self, *command):
        """Replaces the language host, because one stand-in prints programs and another runs them."""
        shutil.rmtree(self.root / "home/plugins/language-python-v1.0.0", ignore_errors=True)
        self.install(*command, name="language-python", version="1.0.0")

    def pulumi(self, *arguments):
        command = ["pulumi", "--non-interactive", *arguments]
        result = subprocess.run(
            command, cwd=self.folder, env=self.env, capture_output=True, text=True, timeout=300, check=False
        )
        if result.returncode != 0:
            raise AssertionError(f"{command} exited with {result.returncode}:\n{result.stdout}{result.stderr}")
        return result.stdout

    def emulator(self, path, body=None):
        encoded = body and json.dumps(body).encode()
        return json.loads(self.request("POST" if body else "GET", f"_emu/{path}", encoded))


class Import(unittest.TestCase):
    """The tests share one history, because each run of the engine takes seconds."""

    @classmethod
    def setUpClass(cls):
        project = Importer(cls.addClassCleanup)
        scope = "resources/123456789012/eu-west-1"
        project.emulator(
            f"{scope}/AWS::S3Tables::TableBucketPolicy", {"TableBucketARN": BUCKET, "ResourcePolicy": POLICY}
        )
        project.emulator(f"{scope}/AWS::DynamoDB::GlobalTable", TABLE)
        paths = [f"/Replicas/{index}/GlobalTableSettingsReplicationMode" for index in (0, 1)]
        patch = [{"op": "add", "path": path, "value": MODE} for path in paths]
        project.emulator("drift", {"type": "AWS::DynamoDB::GlobalTable", "identifier": "orders", "patch": patch})
        resources = [
            {"type": "aws-native:s3tables:TableBucketPolicy", "name": "policy", "id": BUCKET},
            {"type": "aws-native:dynamodb:GlobalTable", "name": "orders", "id": "orders"},
        ]
        (project.folder / "import.json").write_text(json.dumps({"resources": resources}))

        printer = project.root / "pulumi-language-python"
        printer.symlink_to(HERE.parents[1] / "bin/tools/gen-sdk")
        project.use_host(printer)
        project.pulumi("stack", "init", "dev")
        project.pulumi("import", "--yes", "--skip-preview", "--file", "import.json", "--out", "__main__.py")

        program = project.folder / "__main__.py"
        program.write_text(program.read_text() + EXPORTS)
        project.use_host(os.environ["INTERPRETER"], HERE / "language_host.py")
        cls.log = project.pulumi("up", "--yes", "--skip-preview")
        cls.outputs = project.state()["pulumi:pulumi:Stack::extras-dev"]["outputs"]
        cls.operations = {call["operation"] for call in project.emulator("log")}

    def test_printed_program_writes_nothing(self):
        self.assertEqual(self.operations, {"GetResource"}, self.log)

    def test_outputs_have_the_values_that_aws_returns(self):
        self.assertEqual(self.outputs, {"policy": POLICY, "modes": [MODE, MODE]})


if __name__ == "__main__":
    unittest.main()
