"""The comparison must fail without a complete recording, and must reuse only a recording that still applies."""

import contextlib
import gc
import io
import json
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import compare_binaries
from exact import cache, calls
from exact.sweeps import Selection

# A provider that runs a statement in GetSchema, and returns empty messages.
PROVIDER = """#!{python}
import concurrent.futures, os, sys, urllib.request
import grpc

def log(text):
    grpc.insecure_channel(sys.argv[1]).unary_unary("/pulumirpc.Engine/Log")(b"\\x08\\x02\\x12" + bytes([len(text)]) + text)

def send(body):
    urllib.request.urlopen(os.environ["AWS_ENDPOINT_URL"], b"Action=GetCallerIdentity&" + body)

def get_schema(request, context):
    {statement}
    return b""

methods = dict.fromkeys(["GetPluginInfo", "Configure"], lambda request, context: b"") | {{"GetSchema": get_schema}}
handlers = {{name: grpc.unary_unary_rpc_method_handler(method) for name, method in methods.items()}}
server = grpc.server(concurrent.futures.ThreadPoolExecutor(1))
server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler("pulumirpc.ResourceProvider", handlers)])
port = server.add_insecure_port("127.0.0.1:0")
server.start()
print(port, flush=True)
server.wait_for_termination()
"""


class Comparison(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "reference").mkdir()
        self.addCleanup(gc.enable)

    def compare(self, baseline: str, provider: str) -> tuple[int, str]:
        """Takes each provider's statement, and returns the exit status and the output."""
        files = [self.folder / "baseline", self.folder / "provider"]
        for file, statement in zip(files, (baseline, provider)):
            file.write_text(PROVIDER.format(python=sys.executable, statement=statement))
            file.chmod(0o755)
        arguments = ["compare", *map(str, files), str(self.folder), f"--work={self.folder}", "--sweeps=schema"]
        output = io.StringIO()
        with mock.patch("sys.argv", arguments), contextlib.redirect_stdout(output), contextlib.redirect_stderr(output):
            return compare_binaries.main(), output.getvalue()

    def test_effects_are_compared_and_the_baseline_is_recorded_once(self) -> None:
        baseline = "log(b'a'); send(b'x=1')"
        status, output = self.compare(baseline, f"{baseline}  # The same.")
        self.assertEqual((status, output.count("recording schema")), (0, 2), output)
        self.assertIn("schema: 1 cases, 2 RPCs, 1 requests to AWS, 1 messages; 0 differences", output)

        status, output = self.compare(baseline, r"log(b'b'); send(b'x=2'); os.write(2, b'c'); return b'\n\1d'")
        self.assertEqual((status, output.count("recording schema")), (1, 1), output)
        lines = (self.folder / compare_binaries.DIFFERENCES).read_text().splitlines()
        paths = ["aws[0].GetCallerIdentity.body", "messages[0].warning.text", "response.schema", "stderr"]
        self.assertEqual([json.loads(line)["path"] for line in lines], paths)

    def test_an_identical_binary_is_recorded_again(self) -> None:
        self.assertEqual(self.compare(*["log(os.urandom(8).hex().encode())"] * 2)[0], 1)

    def test_a_crash_fails_even_in_both_binaries_and_is_not_cached(self) -> None:
        status, output = self.compare("os._exit(1)", "os._exit(1)")
        self.assertEqual(status, 2)
        self.assertIn("the provider crashed in GetSchema", output)
        self.assertEqual(list((self.folder / "recordings").iterdir()), [])

    def test_an_exception_in_a_sweep_fails(self) -> None:
        status, output = self.compare(*["context.abort(grpc.StatusCode.UNAVAILABLE, 'busy')"] * 2)
        self.assertEqual(status, 2)
        # The provider still runs, so the sweep gets its error.
        self.assertIn("wire.Failure: UNAVAILABLE: busy", output)

    def test_a_recording_needs_a_trial_and_its_end(self) -> None:
        file, end = self.folder / "recording", calls.Context("provider", 0)
        setup, trial = calls.Call(f"{calls.SETUP} bucket", "Check"), calls.Call("trial", "Check")

        def load(*entries: calls.Call | calls.Context) -> calls.Recording:
            with calls.writer(file) as write:
                for entry in entries:
                    write(entry)
            return calls.load(file)

        self.assertEqual(load(setup, trial, end).cases["trial"], [trial])
        for entries in ((), (end,), (setup, end), (setup, trial)):
            with self.assertRaises(calls.RecordingError):
                load(*entries)

    def test_the_key_covers_the_binary_the_options_the_scripts_and_the_data(self) -> None:
        whole = Selection(self.folder, None, "")

        def key(binary: str = "a", sweep: str = "drift", selection: Selection = whole) -> str:
            return cache.key(binary, sweep, selection, self.folder)

        keys = [key(), key("b"), key(sweep="replay")]
        keys += [key(selection=whole._replace(sample=0)), key(selection=whole._replace(only="a"))]
        for name in ("wire.py", "reference/recorded.jsonl.gz"):
            for content in ("a", "b"):
                (self.folder / name).write_text(content)
                keys.append(key())
        self.assertEqual(len(set(keys)), len(keys))

        (self.folder / "test_rules.py").write_text("a")
        self.assertEqual(key(), keys[-1])
