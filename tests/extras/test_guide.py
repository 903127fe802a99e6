"""Deploys the tutorial of examples/typescript-function or python-function. It has the environment of test_extras.py.

`pulumi up` runs the program if the language's host is on PATH, as with an official release. The CLI that
scripts/tools.sh builds has no such host, so the Automation API then runs the same files.
"""

import json
import os
import re
import shutil
import subprocess
import tarfile
import unittest
from pathlib import Path
from unittest import mock

from test_extras import BINARIES, HERE, PLUGIN, VERSION, Project

EXAMPLES = HERE.parents[1] / "examples"
INTERPRETER = os.environ["INTERPRETER"]
IS_NODEJS = INTERPRETER == "node"
RUNTIME = "nodejs" if IS_NODEJS else "python"
HOST = shutil.which(f"pulumi-language-{RUNTIME}")
HANDLER = "index.mjs" if IS_NODEJS else "index.py"
REGIONS = {"home": "eu-west-1", "away": "us-west-2"}


class Example(Project):
    """A copy of the example, with the packages that scripts/check-extras.sh has installed."""

    def __init__(self, cleanup):
        # A function's code is write-only, so the emulator would mask it.
        with mock.patch.dict(os.environ, CLOUDCONTROL_EMULATOR_SHOW_SECRETS="true"):
            super().__init__(cleanup)
        # As in the tutorial, only the stack's configuration has the region.
        del self.env["AWS_REGION"]
        self.folder = self.root / "example"
        source = EXAMPLES / ("typescript-function" if IS_NODEJS else "python-function")
        shutil.copytree(source, self.folder, ignore=shutil.ignore_patterns("node_modules", "venv", "Pulumi.*.yaml"))
        if IS_NODEJS:
            (self.folder / "node_modules").symlink_to(Path(os.environ["PROGRAM"]).parents[1] / "node_modules")
            self.command("node_modules/.bin/tsc")
            # The host would check the types again in each run.
            self.env["PULUMI_NODEJS_TRANSPILE_ONLY"] = "true"
        else:
            (self.folder / "venv").symlink_to(Path(INTERPRETER).parents[1])
        if HOST:
            # The engine ignores PATH here, so that no other provider can serve the SDK.
            link = self.root / f"home/plugins/language-{RUNTIME}-v1.0.0" / Path(HOST).name
            link.parent.mkdir(parents=True)
            link.symlink_to(HOST)

    def command(self, *command, **variables):
        result = subprocess.run(
            command, cwd=self.folder, env=self.env | variables, capture_output=True, text=True, timeout=300, check=False
        )
        if result.returncode != 0:
            raise AssertionError(f"{command} exited with {result.returncode}:\n{result.stdout}{result.stderr}")
        return result.stdout

    def switch_and_clone(self):
        """Removes the project's binary after the switch, because a clone lacks it."""
        self.command(BINARIES / PLUGIN, "switch", "--as", VERSION)
        shutil.rmtree(self.folder / ".pulumi")

    def install_as_the_workflow_does(self):
        archive = self.root / "provider.tar.gz"
        with tarfile.open(archive, "w:gz", compresslevel=0) as file:
            file.add(BINARIES / PLUGIN, PLUGIN)
        workflow = (EXAMPLES / "ci/deploy.yml").read_text()
        (script,) = re.findall(r"- run: \|\n((?: {10}.*\n)+)", workflow)
        self.command("bash", "-ec", script, ARCHIVE_URL=archive.as_uri(), RUST_PROVIDER=str(self.root / "rust"))
        self.command(self.root / "rust" / PLUGIN, "install", "--project")

    def up(self):
        if HOST:
            return self.command("pulumi", "up", "--yes", "--skip-preview")
        return self.command(INTERPRETER, HERE / ("inline.js" if IS_NODEJS else "inline.py"))

    def resources(self, query=""):
        return json.loads(self.request("GET", f"_emu/resources?{query}"))

    def functions(self):
        """Returns each region's only function: its ARN, and the files of the archive that its code refers to."""
        found = {}
        for name, region in REGIONS.items():
            (function,) = self.resources(f"type=AWS::Lambda::Function&region={region}")
            (bucket,) = self.resources(f"type=AWS::S3::Bucket&region={region}")
            code = function["model"]["Code"]
            files = self.files({"s3Bucket": code["S3Bucket"], "s3Key": code["S3Key"]})
            found[name] = {
                "arn": function["model"]["Arn"],
                "files": files,
                "is_code_local": code["S3Bucket"] == bucket["identifier"],
            }
        return found


class Guide(unittest.TestCase):
    """The tests share one history, because each run of the engine takes seconds."""

    @classmethod
    def setUpClass(cls):
        example = Example(cls.addClassCleanup)
        handler = example.folder / "code" / HANDLER
        cls.source = handler.read_text()
        for name in (".env", ".env.local"):
            (example.folder / "code" / name).write_text("TOKEN=local\n")
        example.command("pulumi", "stack", "init", "dev")
        example.command("pulumi", "config", "set", "aws-native:region", REGIONS["home"])
        example.command("pulumi", "config", "set", "aws-native:protectData", "true")
        example.switch_and_clone()
        example.install_as_the_workflow_does()

        example.up()
        cls.report = example.command(BINARIES / PLUGIN, "doctor", "--strict")
        cls.created = example.functions()
        cls.outputs = json.loads(example.command("pulumi", "stack", "output", "--json"))

        handler.write_text(cls.source.replace("Hello", "Welcome"))
        cls.release_log = example.up()
        cls.released = example.functions()

        handler.write_text(cls.source)
        example.up()
        cls.rolled_back = example.functions()

        example.command("pulumi", "config", "set", "aws-native:protectData", "false")
        example.command("pulumi", "destroy", "--yes", "--skip-preview")
        example.command("pulumi", "stack", "rm", "dev", "--yes")
        cls.remaining = example.resources()

    def test_each_region_has_a_function_with_its_own_bucket(self):
        for name, region in REGIONS.items():
            self.assertRegex(self.outputs[name], f"^arn:aws:lambda:{region}:")
            self.assertEqual(self.created[name]["arn"], self.outputs[name])
            self.assertTrue(self.created[name]["is_code_local"])

    def test_first_deployment_is_protected_and_locked(self):
        self.assertRegex(self.report, r"protectData +on\nlock +locked\n")

    def test_code_is_the_folder_without_the_excluded_file(self):
        for function in self.created.values():
            self.assertEqual(function["files"], {HANDLER: self.source})

    def test_release_updates_the_functions_in_place(self):
        self.assertRegex(self.release_log, r"~ 2 updated\s+\+-2 replaced")
        for name, function in self.released.items():
            self.assertEqual(function["arn"], self.created[name]["arn"])
            self.assertIn("Welcome", function["files"][HANDLER])

    def test_rollback_restores_the_code(self):
        self.assertEqual(self.rolled_back, self.created)

    def test_destroy_leaves_nothing(self):
        self.assertEqual(self.remaining, [])


if __name__ == "__main__":
    unittest.main()
