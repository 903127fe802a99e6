"""Runs Pulumi's language conformance suite against a YAML host, and fails if a supported test fails."""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import grpc
from harness import HOST, ROOT, TOOLS, progress, server
from pulumi.runtime.proto.testing import language_pb2 as testing_pb2

UNSUPPORTED = ROOT / "crates/yaml/tests/conformance/unsupported.tsv"
GRPC_OPTIONS = [("grpc.max_receive_message_length", 1 << 30), ("grpc.enable_http_proxy", 0)]
TIMEOUT_SECONDS = 180


class Suite:
    """The suite's server, connected to a host."""

    def __init__(self, host: Path, testdata: Path, cleanup: ExitStack) -> None:
        work = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        self.snapshots = work / "snapshots"
        environment = {
            "PULUMI_ACCEPT": "1",
            "PULUMI_HOME": str(work),
            "PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION": "1",
        }
        address = cleanup.enter_context(server([TOOLS / "pulumi-test-language"], os.environ | environment))
        self.channel = cleanup.enter_context(grpc.insecure_channel(address, GRPC_OPTIONS))
        port = cleanup.enter_context(server([host, address]))
        self.token = self.call(
            "PrepareLanguageTests",
            language_plugin_name="yaml",
            language_plugin_target=f"127.0.0.1:{port}",
            temporary_directory=str(work / "tests"),
            snapshot_directory=str(self.snapshots),
            providers_directory=str(testdata / "providers"),
        ).token

    def call(self, method: str, **fields: object) -> Any:
        # The published client stub has a broken import.
        request = getattr(testing_pb2, f"{method}Request")(**fields).SerializeToString()
        response = self.channel.unary_unary(f"/pulumirpc.testing.LanguageTest/{method}")(request, TIMEOUT_SECONDS)
        return getattr(testing_pb2, f"{method}Response").FromString(response)

    def failure(self, test: str) -> str | None:
        try:
            result = self.call("RunLanguageTest", token=self.token, test=test, skip_convert_tests=True)
        except grpc.RpcError as error:
            return str(error.details())
        return None if result.success else "\n".join([*result.messages, result.stdout, result.stderr])[:4000]

    def different_snapshots(self, testdata: Path) -> Iterator[Path]:
        """Compares the generated package declarations with the snapshots that the reference host has."""
        for generated in self.snapshots.glob("sdks/*/*.yaml"):
            expected = testdata / generated.relative_to(self.snapshots)
            if expected.exists() and expected.read_bytes() != generated.read_bytes():
                yield expected


def reference_testdata() -> Path:
    command = ["go", "mod", "download", "-json", "github.com/pulumi/pulumi-yaml"]
    module = json.loads(subprocess.check_output(command, cwd=ROOT / "tools/yaml-host"))
    return Path(module["Dir"], "cmd", HOST, "testdata")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("host", type=Path)
    parser.add_argument("--only", metavar="REGEX", help="run the matching tests, even unsupported ones")
    arguments = parser.parse_args()
    unsupported = [row.split("\t")[0] for row in UNSUPPORTED.read_text().splitlines()[1:]]
    testdata = reference_testdata()
    failed = 0
    with ExitStack() as cleanup:
        suite = Suite(arguments.host.resolve(), testdata, cleanup)
        tests = sorted(suite.call("GetLanguageTests").tests)
        if unknown := set(unsupported) - set(tests):
            sys.exit(f"{UNSUPPORTED} lists tests that the suite does not have: {sorted(unknown)}")
        if arguments.only:
            selected = [test for test in tests if re.search(arguments.only, test)]
        else:
            selected = [test for test in tests if test not in unsupported]
        for index, test in enumerate(selected, 1):
            progress(f"{index}/{len(selected)} {test}")
            if (failure := suite.failure(test)) is not None:
                failed += 1
                print(f"FAILED {test}: {failure}", flush=True)
        different = list(suite.different_snapshots(testdata))
    for snapshot in different:
        print(f"FAILED: the generated package declaration differs from {snapshot}")
    print(f"{len(selected) - failed} passed, {failed} failed, {len(tests) - len(selected)} not run, of {len(tests)}")
    return 1 if failed or different or not selected else 0


if __name__ == "__main__":
    sys.exit(main())
