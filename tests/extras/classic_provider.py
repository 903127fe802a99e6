"""A stand-in for the plugin of the `aws` package, for programs that pass its roles to this provider.

It stores nothing. Its first argument is the version that it reports.
"""

import sys
from concurrent.futures import ThreadPoolExecutor

import grpc
from google.protobuf.empty_pb2 import Empty
from pulumi.runtime.proto import plugin_pb2, provider_pb2, provider_pb2_grpc


class Provider(provider_pb2_grpc.ResourceProviderServicer):
    def GetPluginInfo(self, request, context):
        return plugin_pb2.PluginInfo(version=sys.argv[1])

    def Check(self, request, context):
        return provider_pb2.CheckResponse(inputs=request.news)

    CheckConfig = Check

    def Diff(self, request, context):
        return provider_pb2.DiffResponse()

    DiffConfig = Diff

    def Configure(self, request, context):
        return provider_pb2.ConfigureResponse()

    def Create(self, request, context):
        request.properties.update({"name": request.name, "arn": f"arn:aws:iam::123456789012:role/{request.name}"})
        return provider_pb2.CreateResponse(id=request.name, properties=request.properties)

    def Cancel(self, request, context):
        return Empty()


server = grpc.server(ThreadPoolExecutor())
provider_pb2_grpc.add_ResourceProviderServicer_to_server(Provider(), server)
port = server.add_insecure_port("127.0.0.1:0")
server.start()
print(port, flush=True)
server.wait_for_termination()
