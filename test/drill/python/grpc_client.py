"""A gRPC client for the `grpc` drill, built on grpcio and protobuf alone.

Usage: grpc_client.py DESCRIPTOR_SET ADDRESS [ROOT_CERTIFICATE]
Each line of standard input is a call as JSON, and each line of standard output is its outcome.
"""

import base64
import json
import sys
from pathlib import Path

import grpc
from google.protobuf import any_pb2, descriptor_pb2, descriptor_pool, empty_pb2, json_format
from google.protobuf.message_factory import MessageFactory

POOL = descriptor_pool.DescriptorPool()
FACTORY = MessageFactory(POOL)


def as_json(message):
    return json_format.MessageToDict(message)


def status_of(serialized):
    """Decodes a google.rpc.Status by its field numbers."""
    unknown = empty_pb2.Empty.FromString(serialized)
    fields = {each.field_number: each.data for each in unknown.UnknownFields()}
    packed = any_pb2.Any.FromString(fields[3])
    problem = FACTORY.GetPrototype(POOL.FindMessageTypeByName(packed.TypeName()))
    return {"number": fields[1], "problem": as_json(problem.FromString(packed.value))}


def failure_of(error):
    trailers = dict(error.trailing_metadata() or ())
    details = trailers.pop("grpc-status-details-bin", None)
    return {
        "status": error.code().name,
        "text": error.details(),
        "metadata": dict(error.initial_metadata() or ()) | trailers,
        **(status_of(details) if details else {}),
    }


def call(channel, command):
    method = POOL.FindMethodByName(command["method"])
    request = json_format.ParseDict(command["request"], FACTORY.GetPrototype(method.input_type)())
    path = f"/{method.containing_service.full_name}/{method.name}"
    entries = [tuple(each) for each in command["metadata"]]
    # One request and one response look the same on the wire if the method is a stream.
    try:
        first, outcome = channel.unary_unary(path).with_call(
            request.SerializeToString(), metadata=entries, timeout=command["timeout"]
        )
    except grpc.RpcError as error:
        return failure_of(error)
    response = as_json(FACTORY.GetPrototype(method.output_type).FromString(first))
    files = response.get("fileDescriptorResponse", {}).get("fileDescriptorProto", [])
    return {
        "status": "OK",
        "body": response,
        "metadata": dict(outcome.initial_metadata()),
        "files": [as_json(descriptor_pb2.FileDescriptorProto.FromString(base64.b64decode(each))) for each in files],
    }


def main():
    descriptors, address, *root = sys.argv[1:]
    for each in descriptor_pb2.FileDescriptorSet.FromString(Path(descriptors).read_bytes()).file:
        POOL.Add(each)
    options = [("grpc.enable_http_proxy", 0)]
    if root:
        credentials = grpc.ssl_channel_credentials(Path(root[0]).read_bytes())
        channel = grpc.secure_channel(address, credentials, options)
    else:
        channel = grpc.insecure_channel(address, options)
    for line in sys.stdin:
        print(json.dumps(call(channel, json.loads(line))), flush=True)


if __name__ == "__main__":
    main()
