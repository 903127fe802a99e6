"""Serves the program in the current folder with the Automation API's inline language host, until stdin closes.

`Stack.up()` would also start the engine. The server does that itself, so that it can interrupt it.
"""

import runpy
import sys
from concurrent.futures import ThreadPoolExecutor

import grpc
from pulumi.automation._server import LanguageServer
from pulumi.runtime.proto import language_pb2_grpc


def program() -> None:
    runpy.run_path("__main__.py")


server = grpc.server(ThreadPoolExecutor(4), options=[("grpc.max_receive_message_length", -1)])
language_pb2_grpc.add_LanguageRuntimeServicer_to_server(LanguageServer(program), server)
port = server.add_insecure_port("127.0.0.1:0")
server.start()
print(port, flush=True)
sys.stdin.read()
