"""Deploys programs with a companion package, in the real engine on the emulator. scripts/check-extras.sh runs it.

The environment has BINARIES, the SDK_VERSION, and the INTERPRETER and the PROGRAM of one language.
"""

import base64
import hashlib
import io
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
import urllib.request
import zipfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "scripts"))
import pulumi_env

HERE = Path(__file__).resolve().parent
BINARIES = Path(os.environ["BINARIES"])
VERSION = os.environ["SDK_VERSION"]
PLUGIN = "pulumi-resource-aws-native"
SECRET = "4dabf18193072939515e22adb298388d"


class Project:
    """A stack with its own Pulumi home, backend and emulator."""

    def __init__(self, cleanup):
        temporary = tempfile.TemporaryDirectory()
        cleanup(temporary.cleanup)
        self.root = Path(temporary.name)
        self.folder = self.root / "program"
        (self.folder / "code").mkdir(parents=True)
        (self.folder / "code/index.js").write_text("exports.run = () => 1;\n")

        emulator = subprocess.Popen(
            [BINARIES / "cloudcontrol-emulator", "--port", "0"], stdout=subprocess.PIPE, text=True
        )
        cleanup(emulator.communicate)
        cleanup(emulator.terminate)
        self.url = re.search(r"http://127\.0\.0\.1:\d+", emulator.stdout.readline())[0]
        self.env = {name: value for name, value in os.environ.items() if not name.startswith(("AWS_", "PULUMI_"))} | {
            **pulumi_env.variables(),
            "PATH": f"{HERE.parents[1] / 'bin/tools'}{os.pathsep}{os.environ['PATH']}",
            "PULUMI_HOME": str(self.root / "home"),
            "PULUMI_BACKEND_URL": self.root.as_uri(),
            "PULUMI_CONFIG_PASSPHRASE": "test",
            "PULUMI_IGNORE_AMBIENT_PLUGINS": "true",
            "AWS_ENDPOINT_URL": self.url,
            "AWS_REGION": "eu-west-1",
        }

    def install(self, *command, name="resource-aws-native", version=VERSION):
        plugin = self.root / f"home/plugins/{name}-v{version}/pulumi-{name}"
        plugin.parent.mkdir(parents=True)
        plugin.write_text(f'#!/bin/sh\nexec {shlex.join(map(str, command))} "$@"\n')
        plugin.chmod(0o755)

    def run(self, *arguments, status=0):
        command = [os.environ["INTERPRETER"], os.environ["PROGRAM"], *arguments]
        result = subprocess.run(
            command, cwd=self.folder, env=self.env, capture_output=True, text=True, timeout=300, check=False
        )
        if result.returncode != status:
            raise AssertionError(f"{arguments} exited with {result.returncode}:\n{result.stdout}{result.stderr}")
        return result.stdout

    def request(self, method, path, body=None):
        request = urllib.request.Request(
            f"{self.url}/{path}", body, {"Content-Type": "application/json"}, method=method
        )
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
            return response.read()

    def files(self, code):
        """Returns the contents of the zip file that a function's `code` or a layer's `content` names."""
        with zipfile.ZipFile(io.BytesIO(self.request("GET", f"{code['s3Bucket']}/{code['s3Key']}"))) as archive:
            return {name: archive.read(name).decode() for name in archive.namelist()}

    def state(self):
        """Returns the resources by their URNs, without the stack's and the package's name."""
        checkpoint = json.loads((self.root / ".pulumi/stacks/extras/dev.json").read_bytes())["checkpoint"]
        resources = checkpoint["latest"].get("resources", [])
        return {each["urn"].split("::", 2)[2].replace("aws-native:", ""): each for each in resources}


class Lifecycle(unittest.TestCase):
    """The tests share one history, because each run of the engine takes seconds."""

    @classmethod
    def setUpClass(cls):
        project = Project(cls.addClassCleanup)
        project.install(BINARIES / PLUGIN)
        secret = {
            "account": "123456789012",
            "region": "eu-west-1",
            "type": "AWS::SecretsManager::Secret",
            "model": {"Name": "db", "SecretString": "hunter2"},
        }
        project.request("POST", "_emu/resources", json.dumps(secret).encode())

        project.run("up", "recipes")
        cls.with_recipes = project.state()
        cls.switch_log = project.run("up", "switched")
        cls.switched = project.state()
        cls.preview_log = project.run("preview", "shop")
        project.run("up", "shop")
        cls.created = project.state()

        (project.folder / "code/index.js").write_text("exports.run = () => 2;\n")
        cls.update_log = project.run("up", "shop")
        cls.updated = project.state()

        audit = cls.created["test:index:App$s3:Bucket$s3:Bucket::audit"]["id"]
        project.request("PUT", f"{audit}/record", b"kept")
        project.request("PUT", f"{cls.created['s3:Bucket::uploads']['id']}/foreign", b"lost")
        cls.failed_destroy_log = project.run("destroy", "shop", status=1)
        cls.record = project.request("GET", f"{audit}/record")
        project.request("DELETE", f"{audit}/record")
        project.run("destroy", "shop")
        cls.destroyed = project.state()
        cls.buckets = json.loads(project.request("GET", "_emu/resources?type=AWS::S3::Bucket"))

    def test_switch_from_the_recipes_changes_nothing(self):
        self.assertRegex(self.switch_log, r"Resources:\s+6 unchanged")
        for key in ["id", "inputs", "provider"]:
            before, after = (
                {urn: each.get(key) for urn, each in state.items()} for state in [self.with_recipes, self.switched]
            )
            self.assertEqual(before, after)

    def test_default_provider_is_that_of_the_sdk(self):
        providers = {urn.rpartition("::")[2] for urn in self.created if urn.startswith("pulumi:providers:")}
        self.assertEqual(providers, {f"default_{VERSION.replace('.', '_')}", "west"})

    def test_preview_plans_every_resource(self):
        self.assertRegex(self.preview_log, r"\+ 12 to create\s+6 unchanged")

    def test_force_destroy_empties_only_the_named_buckets(self):
        emptied = {urn for urn, each in self.created.items() if "forceDestroy" in each.get("inputs", {})}
        self.assertEqual(emptied, {"s3:Bucket::uploads", "s3:Bucket::far", "test:index:App$s3:Bucket::scratch"})
        self.assertIn("test:index:App$s3:Bucket$s3:Bucket::scratch", self.created)
        self.assertRegex(self.failed_destroy_log, r"audit \*\*deleting failed")
        self.assertEqual(self.record, b"kept")
        self.assertEqual((self.destroyed, self.buckets), ({}, []))

    def test_bucket_object_takes_resource_options(self):
        note = self.created["test:index:App$s3:Bucket$s3:BucketObject::note"]
        self.assertEqual(sorted(note["inputs"].keys() & {"opts", "key"}), ["key"])
        self.assertEqual((note["retainOnDelete"], note["ignoreChanges"]), (True, ["cacheControl"]))
        self.assertEqual({urn.rpartition("::")[2] for urn in note["dependencies"]}, {"audit", "scratch"})
        self.assertEqual(
            self.created["test:index:App$s3:Bucket$s3:BucketObject$sqs:Queue::child"]["parent"], note["urn"]
        )
        for urn in ["s3:Bucket::far", "s3:Bucket$s3:BucketObject::inherited", "s3:BucketObject::farCode"]:
            self.assertIn("::west::", self.created[urn]["provider"])

    def test_outputs_and_lookups(self):
        outputs = dict(self.created["pulumi:pulumi:Stack::extras-dev"]["outputs"])
        for name in ["password", "login"]:
            self.assertIn(SECRET, outputs.pop(name))
        expected = {
            "table": self.created["dynamodb:Table::orders"]["id"],
            "architecture": "arm64",
            "zone": "us-west-2a",
            "inheritedZone": "us-west-2a",
            "files": ["index.js"],
            "found": ["far"],
            "actions": ["ec2:DescribeImages"],
            "sha256": base64.b64encode(hashlib.sha256(b"note").digest()).decode(),
            "versioning": "Enabled",
        }
        self.assertEqual(outputs, expected)

    def test_changed_file_updates_the_function_before_its_old_code_is_deleted(self):
        self.assertRegex(self.update_log, r"~ 2 updated\s+\+-2 replaced")
        for function, code in [("handler", "code"), ("farHandler", "farCode")]:
            old, new = (state[f"s3:BucketObject::{code}"]["outputs"] for state in [self.created, self.updated])
            self.assertNotEqual(old["key"], new["key"])
            self.assertEqual(
                self.updated[f"lambda:Function::{function}"]["inputs"]["code"],
                {"s3Bucket": new["bucket"], "s3Key": new["key"]},
            )
            self.assertLess(
                self.update_log.index(f" {function} updated"), self.update_log.index(f" {code} deleting original")
            )

    def test_rename_needs_the_printed_consent_and_a_destroy_needs_none(self) -> None:
        project = Project(self.addCleanup)
        project.install(BINARIES / PLUGIN)

        def queues() -> set[str]:
            found = json.loads(project.request("GET", "_emu/resources?type=AWS::SQS::Queue"))
            return {each["model"]["QueueName"] for each in found}

        project.run("up", "queues")
        # The first has the default provider, and the second an explicit one.
        for name in ["near-old", "far-old"]:
            log = project.run("up", "renamed", status=1)
            self.assertIn(f"/{name} and lose its data", log)
            self.assertIn(name, queues())
            step = re.search(r"as `setConfig` does with `path` on:\s+pulumi config set --path '(\S+)' '(\S+)'", log)
            assert step, log
            project.env["CONSENT"] = " ".join(step.groups())
        project.run("up", "renamed")
        self.assertEqual(queues(), {"near-new", "far-new"})
        project.run("destroy", "renamed")
        self.assertEqual(queues(), set())


class Releases(unittest.TestCase):
    """A function below a protected component gets two releases and a rollback."""

    VERSIONS = ("first", "second", "third", "second")
    CODE = "test:index:Service$s3:BucketObject::code"
    FUNCTION = "test:index:Service$lambda:Function::handler"

    @classmethod
    def setUpClass(cls):
        cls.project = project = Project(cls.addClassCleanup)
        project.install(BINARIES / PLUGIN)
        subprocess.run(["git", "init", "--quiet", project.folder], check=True)
        code = project.folder / "code"
        for folder in ["shared", "packages", "code/.venv"]:
            (project.folder / folder).mkdir()
        (project.folder / "shared/util.py").write_text("shared")
        (code / "util.py").symlink_to("../shared/util.py")
        (code / ".venv/python").symlink_to(BINARIES / "cloudcontrol-emulator")
        (code / ".env").write_text("PASSWORD=hunter2")
        alias = project.folder / "packages/alias.js"
        for file in [alias, alias.with_name("real.js")]:
            file.write_text("package")

        cls.preview_log = project.run("preview", "service")
        cls.states = []
        cls.deployed = []
        for version in cls.VERSIONS:
            (code / "index.js").write_text(version)
            # The first object is stored as protected, as the package of 1.85.1002 left it.
            project.run("up", "service" if cls.states else "protectedCode")
            cls.states.append(project.state())
            cls.deployed.append(project.files(cls.states[-1][cls.FUNCTION]["inputs"]["code"]))
            alias.unlink()
            alias.symlink_to("real.js")

    def uploaded(self, name):
        outputs = self.states[-1][f"s3:BucketObject::{name}"]["outputs"]
        return self.project.files({"s3Bucket": outputs["bucket"], "s3Key": outputs["key"]})

    def test_copy_that_becomes_a_link_is_uploaded(self):
        self.assertEqual(self.uploaded("archive"), {"alias.js": "real.js", "real.js": "package"})

    def test_function_gets_each_version_with_linked_files_and_without_excluded_ones(self):
        self.assertEqual(self.deployed, [{"index.js": version, "util.py": "shared"} for version in self.VERSIONS])
        self.assertEqual(len({state[self.FUNCTION]["id"] for state in self.states}), 1)

    def test_old_objects_are_deleted(self):
        bucket = self.states[-1][self.CODE]["outputs"]["bucket"]
        keys = re.findall(r"<Key>(code-.*?)</Key>", self.project.request("GET", f"{bucket}?list-type=2").decode())
        self.assertEqual(keys, [self.states[-1][self.CODE]["outputs"]["key"]])

    def test_code_is_protected_only_by_its_own_option(self):
        protected = [
            {urn.rpartition("::")[2] for urn, each in state.items() if each.get("protect")} for state in self.states
        ]
        inherited = {"service", "artifacts", "handler"}
        self.assertEqual(protected, [inherited | {"code"}, inherited, inherited, inherited])

    def test_preview_accepts_unknown_sources(self):
        self.assertRegex(self.preview_log, r"\+ 11 to create")

    def test_outputs_promises_and_assets_are_uploaded(self):
        state = self.states[-1]
        self.assertEqual(
            self.project.files(state["lambda:LayerVersion::layer"]["inputs"]["content"]), {"python/util.py": "shared"}
        )
        self.assertEqual(self.uploaded("promised"), {"util.py": "shared"})
        self.assertEqual(self.project.request("GET", state["s3:BucketObject::asset"]["id"]), b"shared")

    def test_secret_path_stays_secret_and_is_uploaded_once(self):
        first, *_, last = (state["test:index:Service$s3:BucketObject::secret"] for state in self.states)
        self.assertIn("ciphertext", last["inputs"]["source"])
        self.assertNotIn("shared", json.dumps([last["inputs"], last["outputs"]]))
        self.assertEqual(first["id"], last["id"])

    def test_call_needs_either_path_or_source(self):
        errors = self.states[-1]["pulumi:pulumi:Stack::extras-dev"]["outputs"]
        self.assertIn('"neither" has neither `path` nor `source`; set either', errors["neither"])
        self.assertIn('"both" has both `path` and `source`; set either', errors["both"])


@unittest.skipUnless(os.environ["INTERPRETER"] == "node", "only Node.js loops on such a stack trace")
class FailedRegistration(unittest.TestCase):
    def test_error_is_printed_with_the_frames_of_the_program(self):
        result = subprocess.run(
            ["node", HERE / "failed_registration.js"], capture_output=True, text=True, timeout=120, check=False
        )
        self.assertEqual(result.returncode, 1, result.stderr)
        self.assertRegex(result.stdout, r"no such folder\n +at main ")


class GoProvider(unittest.TestCase):
    def setUp(self):
        self.project = Project(self.addCleanup)
        self.project.install(sys.executable, HERE / "go_provider.py")

    def test_additions_fail_with_the_cause_and_the_rest_deploys(self):
        features = {
            "bucket": "s3:Bucket.forceDestroy",
            "code": "s3:BucketObject",
            "direct": "ec2:getDefaultVpc",
            "output": "ec2:getDefaultVpc",
            "explicit": "s3:Bucket.forceDestroy",
        }
        # The Automation API skips the preview, which would fail first. No program but the first declares the table.
        first, *logs = self.project.run("up", "portable", *features, status=1).split("\n== ")
        self.assertIn("portable: succeeded", first)
        self.project.env["TARGETS"] = "**::uploads **::orders"
        logs.append(self.project.run("up", "bucket", status=1).removeprefix("== "))
        for (name, feature), log in zip([*features.items(), ("bucket", features["bucket"])], logs, strict=True):
            self.assertTrue(log.startswith(f"{name}: failed"), log)
            self.assertIn(f"aws-native:{feature} needs the Rust aws-native provider", log)
            self.assertIn(f"switch --as {VERSION}` in the project, or `install --as {VERSION}", log)
        resources = {urn: each for urn, each in self.project.state().items() if each["type"].startswith("aws-native:")}
        self.assertEqual(resources.keys(), {"s3:Bucket::uploads", "dynamodb:Table::orders"})
        self.assertNotIn("forceDestroy", resources["s3:Bucket::uploads"].get("inputs", {}))


if __name__ == "__main__":
    unittest.main()
