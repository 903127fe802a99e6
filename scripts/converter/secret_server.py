"""Stands in for Secrets Manager: every secret exists and has the same value, which the evaluator knows.

It is also the secrets provider of the stacks, as Vault's transit engine, and returns their data key as it is. With a
passphrase, every Pulumi command would first derive a key.
"""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import cast


class SecretServer(ThreadingHTTPServer):
    value = ""

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.server_port}"


class _Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.headers["X-Amz-Target"] == "secretsmanager.ListSecrets":
            self._respond({"SecretList": []})
            return
        value = cast(SecretServer, self.server).value
        self._respond({"ARN": request["SecretId"], "VersionId": "1", "SecretString": value})

    def do_PUT(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self._respond({"data": {"plaintext": request["ciphertext"]}})

    def _respond(self, response: object) -> None:
        body = json.dumps(response).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        pass


@contextmanager
def secret_server() -> Iterator[SecretServer]:
    with SecretServer(("127.0.0.1", 0), _Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()
