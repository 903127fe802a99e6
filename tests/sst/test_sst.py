"""Follows the section on SST in docs/user/beside-classic.md, whose command and settings it reads from there."""

import re
import signal
import unittest
from contextlib import ExitStack

from sst_app import ROOT, SDK_VERSION, App

MEMORY, QUEUE, VPC = "AWS::BedrockAgentCore::Memory", "AWS::SQS::Queue", "AWS::EC2::VPC"
REFUSAL = "which `protectData` forbids"
LOCK_ERROR = "invalid config value for 'maxRetryRateTokens'"

CHAT = 'new awsnative.bedrockagentcore.Memory("Chat", { name: "chat", eventExpiryDuration: 30 });'
NETWORK = 'new awsnative.ec2.Vpc("Network", { cidrBlock: "10.0.0.0/16" });'
EAST = 'const east = new awsnative.Provider("East", { region: "us-east-1" });'
AUDIT = EAST + 'new awsnative.sqs.Queue("Audit", { queueName: "audit" }, { provider: east });'


def from_manual(pattern: str) -> str:
    section = (ROOT / "docs/user/beside-classic.md").read_text().partition("\n## SST\n")[2]
    return re.sub(r"\b1\.\d+\.\d+", SDK_VERSION, re.findall(pattern, section, re.DOTALL)[0])


INSTALL = from_manual(r"```sh\n(.*?)\n```")
UNINSTALL = INSTALL.replace(" install ", " uninstall ")
SETTINGS = from_manual(r'"aws-native": (\{.*?\})')
UNSWITCHED = {"version": SDK_VERSION, "region": "eu-west-1"}


def settings_with(more: str) -> str:
    return f"{{ ...{SETTINGS}, {more} }}"


class Sst(unittest.TestCase):
    def setUp(self) -> None:
        self.app = App(self.enterContext(ExitStack()))

    def deploy(self, program: str, settings: object = SETTINGS) -> str:
        self.app.write(program, settings)
        return self.app.run("sst deploy")

    def refused_consent(self, program: str) -> str:
        """Returns the line for `sst.config.ts` that a refused deployment prints."""
        self.app.write(program, SETTINGS)
        output = self.app.run("sst deploy", status=1)
        self.assertNotIn("pulumi config", output)
        consents = set(re.findall(r"allowDataLossOnce: \{.*\}", output))
        self.assertEqual(len(consents), 1, output)
        return str(consents.pop())

    def test_deploy_loses_data_only_with_the_printed_consent(self) -> None:
        app = self.app
        # The recipe leaves `protectData` unset in this stage.
        app.environment["SST_STAGE"] = "dev"
        app.run(INSTALL)
        self.deploy(CHAT + AUDIT)
        talk, trail = CHAT.replace('"chat"', '"talk"'), AUDIT.replace('"audit"', '"trail"')
        # Each provider gets a rename and a removal.
        for program, name in [(talk + AUDIT, "chat"), (talk + trail, "audit"), (trail, "talk"), (NETWORK, "trail")]:
            consent = self.refused_consent(program)
            self.assertIn(name, app.identifiers())
            self.deploy(program, settings_with(consent))
            self.assertNotIn(name, app.identifiers())

        self.deploy(CHAT + AUDIT)
        app.run("sst remove")
        self.assertEqual(app.count(MEMORY, QUEUE), [0, 0])

    def test_only_store_needs_consent_in_a_deploy_and_none_in_a_remove(self) -> None:
        app = self.app
        app.environment["SST_STAGE"] = "dev"
        app.run(INSTALL)
        for program in (CHAT, AUDIT):
            self.deploy(program)
            consent = self.refused_consent("")
            self.assertEqual(sum(app.count(MEMORY, QUEUE)), 1)
            self.deploy("", settings_with(consent))
            self.assertEqual(app.count(MEMORY, QUEUE), [0, 0])

        self.deploy(CHAT)
        self.refused_consent("")
        app.run("sst remove")
        self.assertEqual(app.count(MEMORY), [0])

    def test_refused_remove_prints_the_step_that_lifts_the_protection(self) -> None:
        app = self.app
        app.run(INSTALL)
        self.deploy(CHAT + AUDIT)
        output = app.run("sst remove", status=1)
        self.assertEqual(app.count(MEMORY, QUEUE), [1, 1])
        step = re.search(r"set `(protectData: .*?)` for it in sst.config.ts, and run `(.*?)` first", output)
        assert step, output
        app.write(CHAT + AUDIT, settings_with(step[1]))
        app.run(step[2])
        app.run("sst remove")
        self.assertEqual(app.count(MEMORY, QUEUE), [0, 0])

    def test_remove_loses_only_data_with_a_deployed_exemption(self) -> None:
        app = self.app
        app.run(INSTALL)
        self.deploy(CHAT + AUDIT)
        app.write(CHAT + AUDIT, settings_with('allowDataLoss: ["Chat", "Audit"]'))
        for name in ("Chat", "Audit"):
            self.assertIn(REFUSAL, app.run(f"sst remove --target {name}", status=1))
        self.assertEqual(app.count(MEMORY, QUEUE), [1, 1])

        self.deploy(CHAT + AUDIT, settings_with('allowDataLoss: ["Chat"]'))
        app.run("sst remove --target Chat")
        self.assertIn(REFUSAL, app.run("sst remove", status=1))
        self.assertEqual(app.count(MEMORY, QUEUE), [0, 1])

        self.deploy(AUDIT, settings_with('allowDataLoss: ["Audit"]'))
        app.run("sst remove")
        self.assertEqual(app.count(QUEUE), [0])

    def test_short_lived_stage_shows_warnings_and_can_be_removed(self) -> None:
        app = self.app
        app.environment["SST_STAGE"] = "pr-1"
        app.run(INSTALL)
        output = self.deploy(CHAT + AUDIT, settings_with('protectDta: "true"'))
        self.assertEqual(len(re.findall("warning: .*protectDta", output)), 1, output)

        app.write(CHAT.replace('"chat"', '"talk"') + AUDIT, settings_with('protectData: "false"'))
        output = app.run("sst diff")
        self.assertEqual(output.count('warning: resource "Chat": a change of name would replace'), 1, output)

        # The setting is not deployed.
        app.write(CHAT + AUDIT, settings_with('protectData: "true"'))
        app.run("sst remove")
        self.assertEqual(app.count(MEMORY, QUEUE), [0, 0])

    def test_killed_creates_are_resumed(self) -> None:
        app = self.app
        app.run(INSTALL)
        app.write(NETWORK + EAST + 'new awsnative.sqs.Queue("Jobs", {}, { provider: east });', SETTINGS)
        app.admin("rules", "POST", {"when": {"operation": "create", "times": 2}, "then": {"stuck": {}}})

        def is_creating() -> bool:
            # SST copies the state some seconds after the engine has written it.
            return len(app.admin("requests")) == 2 and all(name in app.state() for name in ("::Network", "::Jobs"))

        with app.started("sst deploy", until=is_creating):
            requests = app.admin("requests")
        for request in requests:
            app.admin(f"requests/{request['token']}/release", "POST")
        app.run("sst unlock")
        app.run("sst deploy")
        self.assertEqual(app.count(VPC, QUEUE), [1, 1])

    def test_lock_stops_the_go_provider_until_the_way_back(self) -> None:
        app = self.app
        self.deploy(CHAT + AUDIT, UNSWITCHED)
        app.run(INSTALL)
        self.assertIn("No changes", app.run("sst diff"))
        self.deploy(CHAT + AUDIT)

        app.run(UNINSTALL)
        for command in ("sst remove", "sst deploy"):
            self.assertIn(LOCK_ERROR, app.run(command, status=1))

        app.run(INSTALL)
        self.deploy(CHAT + AUDIT, UNSWITCHED)
        self.assertNotRegex(app.state(), "protectData|rust-provider-only")
        app.run(UNINSTALL)
        app.run("sst deploy")
        self.assertEqual(len(app.admin("requests")), 2, "only the first deployment may write")
        app.run("sst remove")
        self.assertEqual(app.count(MEMORY, QUEUE), [0, 0])


if __name__ == "__main__":
    # The first process of a PID namespace receives only the signals that it handles.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    unittest.main()
