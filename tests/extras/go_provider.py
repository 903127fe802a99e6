"""A stand-in for the Go provider, whose errors for an unknown function and an unknown type it has.

The real one also rejects an unknown input in Check. This one accepts it, so that only the companion package can stop
that run.
"""

import os
from concurrent.futures import ThreadPoolExecutor

import grpc
from google.protobuf.empty_pb2 import Empty
from pulumi.runtime.proto import plugin_pb2, provider_pb2, provider_pb2_grpc


class Provider(provider_pb2_grpc.ResourceProviderServicer):
    def GetPluginInfo(self, request, context):
        return plugin_pb2.PluginInfo(version=os.environ["SDK_VERSION"])

    def CheckConfig(self, request, context):
        return provider_pb2.CheckResponse(inputs=request.news)

    def Check(self, request, context):
        if request.type == "aws-native:s3:BucketObject":
            context.abort(grpc.StatusCode.UNKNOWN, f"resource type {request.type} not found")
        return provider_pb2.CheckResponse(inputs=request.news)

    def DiffConfig(self, request, context):
        return provider_pb2.DiffResponse()

    Diff = DiffConfig

    def Configure(self, request, context):
        return provider_pb2.ConfigureResponse()

    def Invoke(self, request, context):
        context.abort(grpc.StatusCode.UNKNOWN, f"unknown function '{request.tok}'")

    def Create(self, request, context):
        return provider_pb2.CreateResponse(id="id")

    def Cancel(self, request, context):
        return Empty()

    Delete = Cancel


server = grpc.server(ThreadPoolExecutor())
provider_pb2_grpc.add_ResourceProviderServicer_to_server(Provider(), server)
port = server.add_insecure_port("127.0.0.1:0")
server.start()
print(port, flush=True)
server.wait_for_termination()
