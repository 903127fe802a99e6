"""Plumbing for checks over gRPC: a scripted AWS (HTTP), a stand-in for the engine (logs), a provider process.

Independent of the project: it speaks the published gRPC contract with the stubs of the `pulumi` Python package.
"""

import copy, json, os, re, socket, subprocess, tempfile, threading, time, urllib.parse, uuid
from concurrent import futures
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
import grpc
from google.protobuf import struct_pb2, empty_pb2
from pulumi.runtime.proto import provider_pb2 as P, provider_pb2_grpc as G, engine_pb2 as E, engine_pb2_grpc as EG

SIG = "4dabf18193072939515e22adb298388d"
SECRET_SIG = "1b47061264138c4ac30d75fd1eb44270"
UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
OPTS = [
    ("grpc.max_receive_message_length", 400 * 1024 * 1024),
    ("grpc.max_metadata_size", 16 * 1024 * 1024),
    ("grpc.max_send_message_length", 400 * 1024 * 1024),
    ("grpc.so_reuseport", 0),
]


# ---------------------------------------------------------------- property values


def secret(v):
    return {SIG: SECRET_SIG, "value": v}


def is_secret(v):
    return isinstance(v, dict) and v.get(SIG) == SECRET_SIG


def plain(v):
    """The value without secret wrappers, at any depth."""
    if is_secret(v):
        return plain(v.get("value"))
    if isinstance(v, dict):
        return {k: plain(x) for k, x in v.items()}
    if isinstance(v, list):
        return [plain(x) for x in v]
    return v


def put(pb, v):
    if v is None:
        pb.null_value = 0
    elif isinstance(v, bool):
        pb.bool_value = v
    elif isinstance(v, (int, float)):
        pb.number_value = v
    elif isinstance(v, str):
        pb.string_value = v
    elif isinstance(v, dict):
        pb.struct_value.SetInParent()
        for k, x in v.items():
            put(pb.struct_value.fields[k], x)
    else:
        pb.list_value.SetInParent()
        for x in v:
            put(pb.list_value.values.add(), x)


def struct(d):
    s = struct_pb2.Struct()
    for k, x in (d or {}).items():
        put(s.fields[k], x)
    return s


def get(pb):
    k = pb.WhichOneof("kind")
    if k is None or k == "null_value":
        return None
    if k == "number_value":
        n = pb.number_value
        return int(n) if n == n and abs(n) < 2**63 and n == int(n) else n
    if k == "struct_value":
        return unstruct(pb.struct_value)
    if k == "list_value":
        return [get(x) for x in pb.list_value.values]
    return getattr(pb, k)


def unstruct(s):
    return {k: get(s.fields[k]) for k in sorted(s.fields)}


def state(outputs, inputs):
    """Recorded state as the engine holds it: outputs plus the secret input checkpoint."""
    return {**copy.deepcopy(outputs), "__inputs": secret(copy.deepcopy(inputs))}


# ---------------------------------------------------------------- RFC 6902, strict as Cloud Control


class PatchError(Exception):
    pass


def pointer(p):
    if p == "":
        return []
    if not p.startswith("/"):
        raise PatchError(f"bad pointer {p!r}")
    return [s.replace("~1", "/").replace("~0", "~") for s in p[1:].split("/")]


def apply_patch(doc, ops):
    doc = copy.deepcopy(doc)
    for op in ops:
        path = pointer(op["path"])
        if not path:
            raise PatchError("whole document")
        cur = doc
        for s in path[:-1]:
            if isinstance(cur, list) and s.isdigit() and int(s) < len(cur):
                cur = cur[int(s)]
            elif isinstance(cur, dict) and s in cur:
                cur = cur[s]
            else:
                raise PatchError(f"noSuchPath in source, path provided: {op['path']}")
        k = path[-1]
        o = op["op"]
        if isinstance(cur, list):
            if o == "add":
                if k == "-":
                    cur.append(op["value"])
                elif k.isdigit() and int(k) <= len(cur):
                    cur.insert(int(k), op["value"])
                else:
                    raise PatchError(f"bad index {op['path']}")
            elif k.isdigit() and int(k) < len(cur):
                if o == "remove":
                    del cur[int(k)]
                elif o == "replace":
                    cur[int(k)] = op["value"]
                elif o == "test" and cur[int(k)] != op["value"]:
                    raise PatchError(f"test failed {op['path']}")
            else:
                raise PatchError(f"bad index {op['path']}")
        elif isinstance(cur, dict):
            if o == "add":
                cur[k] = op["value"]
            elif k not in cur:
                raise PatchError(f"noSuchPath in source, path provided: {op['path']} ({o})")
            elif o == "remove":
                del cur[k]
            elif o == "replace":
                cur[k] = op["value"]
            elif o == "test" and cur[k] != op["value"]:
                raise PatchError(f"test failed {op['path']}")
        else:
            raise PatchError(f"not a container: {op['path']}")
    return doc


# ---------------------------------------------------------------- scripted AWS


class Err(Exception):
    """A service error: code, message, HTTP status."""

    def __init__(self, code, message="", http=400, headers=None):
        self.code, self.message, self.http, self.headers = code, message, http, headers or {}


class Call:
    def __init__(self, service, op, body, headers, path):
        self.service, self.op, self.body, self.headers, self.path, self.t = (
            service,
            op,
            body,
            headers,
            path,
            time.monotonic(),
        )

    def __repr__(self):
        return f"{self.service}.{self.op} {json.dumps(self.body)[:300] if isinstance(self.body, dict) else self.body}"


def merge(a, b):
    a = copy.deepcopy(a)
    for k, v in b.items():
        a[k] = merge(a[k], v) if isinstance(v, dict) and isinstance(a.get(k), dict) else copy.deepcopy(v)
    return a


def event(status, **kw):
    return {
        "ProgressEvent": {
            "OperationStatus": status,
            "RequestToken": kw.pop("token", "rt-0"),
            "EventTime": time.time(),
            **kw,
        }
    }


class Cloud:
    """Cloud Control and the caller's identity. An entry of `script` or an `on_` method answers the operation that it names."""

    account = "111122223333"
    delay = 0  # seconds before an answer that is longer than one packet

    def __init__(self):
        self.reset()
        cloud = self

        class H(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True
            wbufsize = -1

            def log_message(self, *a):
                pass

            def setup(self):
                self.request.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                super().setup()

            def go(self):
                try:
                    raw = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                    status, body, headers = cloud.answer(self.path, {k.lower(): v for k, v in self.headers.items()}, raw)
                    if cloud.delay and len(body) > 2000:
                        time.sleep(cloud.delay)
                    self.send_response(status)
                    headers = {"Content-Length": str(len(body)), "x-amzn-RequestId": "req-1", **headers}
                    for k, v in headers.items():
                        self.send_header(k, v)
                    self.end_headers()
                    if self.command != "HEAD":
                        self.wfile.write(body)
                    self.wfile.flush()
                except (BrokenPipeError, ConnectionResetError, ValueError):
                    self.close_connection = True

            do_GET = do_POST = do_PUT = do_HEAD = do_DELETE = go

        class S(ThreadingHTTPServer):
            daemon_threads = True
            request_queue_size = 128

            def handle_error(self, *a):
                pass

        self.server = S(("127.0.0.1", 0), H)
        self.url = f"http://127.0.0.1:{self.server.server_address[1]}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def reset(self):
        self.calls, self.script, self.live = [], {}, {}
        self.ident, self.extra, self.hide, self.patch_error = "id-1", {}, [], None
        return self

    # what the tests ask
    def of(self, op):
        return [c for c in self.calls if c.op == op]

    def patch(self):
        """Operations of the one UpdateResource since reset; [] when none was sent."""
        u = self.of("UpdateResource")
        if not u:
            return []
        assert len(u) == 1, f"{len(u)} UpdateResource calls"
        return json.loads(u[0].body["PatchDocument"]) or []

    def desired(self):
        c = self.of("CreateResource")
        assert c, "no CreateResource call"
        return json.loads(c[-1].body["DesiredState"])

    # plumbing
    def answer(self, path, headers, raw):
        target = headers.get("x-amz-target", "")
        if target:
            service, op = target.split(".")[0].split("_")[0], target.split(".")[-1]
            try:
                body = json.loads(raw or b"{}")
            except ValueError:
                body = {"raw": raw}
            return self.json_call(service, op, body, headers, path)
        body = dict(urllib.parse.parse_qsl(raw.decode("utf8", "replace")))
        return self.query_call(body.get("Action", "?"), body, headers, path)

    def run(self, op, call):
        return self.script.get(op, getattr(self, "on_" + op, self.unknown))(call)

    def json_call(self, service, op, body, headers, path):
        call = Call(service, op, body, headers, path)
        self.calls.append(call)
        try:
            r = self.run(op, call)
            if isinstance(r, dict) and "ProgressEvent" in r:
                r["ProgressEvent"].setdefault("TypeName", body.get("TypeName", ""))
                r["ProgressEvent"].setdefault(
                    "Operation", op[:6].upper() if op[:6] in ("Create", "Update", "Delete") else ""
                )
                if not r["ProgressEvent"]["Operation"]:
                    del r["ProgressEvent"]["Operation"]
        except (KeyError, TypeError, ValueError, AttributeError) as e:
            b = json.dumps(
                {
                    "__type": "com.amazon.coral.validate#ValidationException",
                    "Message": f"1 validation error detected: {e}",
                }
            ).encode()
            return 400, b, {"Content-Type": "application/x-amz-json-1.0", "x-amzn-ErrorType": "ValidationException"}
        except Err as e:
            b = json.dumps(
                {"__type": f"com.amazonaws.cloudcontrol#{e.code}", "Message": e.message, "message": e.message}
            ).encode()
            return e.http, b, {"Content-Type": "application/x-amz-json-1.0", "x-amzn-ErrorType": e.code, **e.headers}
        return 200, json.dumps(r).encode(), {"Content-Type": "application/x-amz-json-1.0"}

    def unknown(self, call):
        raise Err("UnknownOperationException", call.op, 404)

    def on_CreateResource(self, call):
        d = json.loads(call.body["DesiredState"])
        if not call.body.get("TypeName") or not isinstance(d, dict):
            raise Err(
                "ValidationException",
                "1 validation error detected: TypeName or DesiredState failed to satisfy constraint",
            )
        model = merge(d, self.extra)
        for p in self.hide:
            drop(model, p.split("/"))
        self.live[self.ident] = model
        return event("SUCCESS", Identifier=self.ident, TypeName=call.body["TypeName"], Operation="CREATE")

    def on_UpdateResource(self, call):
        i = call.body["Identifier"]
        try:
            m = apply_patch(self.live.get(i, {}), json.loads(call.body["PatchDocument"]) or [])
        except PatchError as e:
            self.patch_error = str(e)
            return event("FAILED", ErrorCode="InvalidRequest", StatusMessage=str(e), Identifier=i)
        for p in self.hide:
            drop(m, p.split("/"))
        self.live[i] = m
        return event("SUCCESS", Identifier=i, TypeName=call.body["TypeName"], Operation="UPDATE")

    def on_DeleteResource(self, call):
        self.live.pop(call.body["Identifier"], None)
        return event("SUCCESS", Identifier=call.body["Identifier"], TypeName=call.body["TypeName"], Operation="DELETE")

    def on_GetResource(self, call):
        i = call.body["Identifier"]
        m = self.live.get(i, self.live.get("*"))
        if m is None:
            t = call.body["TypeName"]
            raise Err(
                "ResourceNotFoundException",
                f"{t} Handler returned status FAILED: Resource of type '{t}' with identifier '{i}' was not found. (HandlerErrorCode: NotFound, RequestToken: {uuid.uuid4()})",
            )
        return {
            "TypeName": call.body["TypeName"],
            "ResourceDescription": {"Identifier": i, "Properties": json.dumps(m)},
        }

    def on_GetCallerIdentity(self, call):
        return f"<Account>{self.account}</Account><Arn>arn:aws:iam::{self.account}:user/u</Arn><UserId>U</UserId>"

    def query_call(self, action, body, headers, path):
        call = Call("query", action, body, headers, path)
        self.calls.append(call)
        is_ec2 = action.startswith("Describe")
        try:
            r = self.run(action, call)
        except Err as e:
            x = f"<Error><Code>{e.code}</Code><Message>{e.message}</Message></Error>"
            x = f"<Response><Errors>{x}</Errors></Response>" if is_ec2 else f"<ErrorResponse>{x}</ErrorResponse>"
            return e.http, x.encode(), {"Content-Type": "text/xml"}
        r = r if is_ec2 else f"<{action}Result>{r}</{action}Result>"
        return 200, f"<{action}Response>{r}</{action}Response>".encode(), {"Content-Type": "text/xml"}


def drop(model, path):
    """Remove a CFN path (with * for elements) from a model; parents that become empty go too."""
    if not path:
        return
    if path[0] == "*":
        for x in model if isinstance(model, list) else model.values() if isinstance(model, dict) else []:
            drop(x, path[1:])
        return
    if not isinstance(model, dict) or path[0] not in model:
        return
    if len(path) == 1:
        del model[path[0]]
        return
    drop(model[path[0]], path[1:])
    if model[path[0]] == {}:
        del model[path[0]]


# ---------------------------------------------------------------- stand-in for the engine


class Engine(EG.EngineServicer):
    def __init__(self):
        self.logs = []
        self.server = grpc.server(futures.ThreadPoolExecutor(4))
        EG.add_EngineServicer_to_server(self, self.server)
        check = grpc.unary_unary_rpc_method_handler(lambda r, c: b"\x08\x01")
        self.server.add_generic_rpc_handlers(
            (grpc.method_handlers_generic_handler("grpc.health.v1.Health", {"Check": check}),)
        )
        self.port = self.server.add_insecure_port("127.0.0.1:0")
        self.server.start()

    def Log(self, r, c):
        # The logical name that starts each warning is neither a difference nor the mention of a property.
        name = re.escape(r.urn.split("::", 3)[-1])
        message = re.sub(rf'(?m)^(resource|provider) "{name}": ', "", r.message)
        self.logs.append((r.severity, message, r.ephemeral))
        return empty_pb2.Empty()

    def GetRootResource(self, r, c):
        return E.GetRootResourceResponse()

    def SetRootResource(self, r, c):
        return E.SetRootResourceResponse()

    def warnings(self):
        """Messages of level warning or above, status lines and rule_warnings() excluded."""
        kept = ([line for line in m.split("\n") if "(cfn-lint rule " not in line] for s, m, e in self.logs if s >= 2)
        return ["\n".join(lines) for lines in kept if lines]

    def rule_warnings(self):
        """The lines from cfn-lint's rules. They are about the program, so they excuse nothing that the provider does."""
        return [line for s, m, e in self.logs if s >= 2 for line in m.split("\n") if "(cfn-lint rule " in line]


# ---------------------------------------------------------------- provider process


class Failure(Exception):
    """An RPC that ended with an error status."""

    def __init__(self, e):
        self.code, self.text = e.code(), e.details() or ""
        md = {k: v for k, v in (e.trailing_metadata() or ())}
        self.details = md.get("grpc-status-details-bin", b"")
        super().__init__(f"{self.code.name}: {self.text[:600]}")

    @property
    def init_failed(self):
        return b"ErrorResourceInitFailed" in self.details


class Session:
    """One provider process, started and configured; `alive()` tells whether it still runs."""

    def __init__(
        self,
        binary,
        cloud,
        engine,
        config=None,
        env=None,
        args=(),
        configure=True,
        region="us-east-1",
        keys=True,
        start_timeout=20,
        provider_id=None,
    ):
        self.provider_id = provider_id
        self.parent_type = ""  # In URNs, with its "$".
        self.binary, self.cloud, self.engine = binary, cloud, engine
        self.home = tempfile.mkdtemp(prefix="hold-")
        e = {k: v for k, v in os.environ.items() if not k.startswith(("AWS_", "PULUMI_"))}
        e.update(
            HOME=self.home,
            AWS_EC2_METADATA_DISABLED="true",
            AWS_ENDPOINT_URL=cloud.url,
            NO_PROXY="127.0.0.1,localhost",
            no_proxy="127.0.0.1,localhost",
        )
        for k in ("HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy", "ALL_PROXY", "all_proxy"):
            e.pop(k, None)
        if keys:
            e.update(AWS_ACCESS_KEY_ID="AKIATESTTESTTESTTEST", AWS_SECRET_ACCESS_KEY="testsecret")
        e.update(env or {})
        self.err = open(os.path.join(self.home, "stderr"), "w+b")
        self.proc = subprocess.Popen(
            [binary, *args, f"127.0.0.1:{engine.port}"],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=self.err,
            env=e,
        )
        line = []
        t = threading.Thread(target=lambda: line.append(self.proc.stdout.readline()), daemon=True)
        t.start()
        t.join(start_timeout)
        if not line or not line[0].strip().isdigit():
            self.proc.kill()
            raise RuntimeError(f"no port from {binary}: {line} {self.stderr()[-500:]}")
        threading.Thread(
            target=lambda: [None for _ in iter(lambda: self.proc.stdout.read(4096), b"")], daemon=True
        ).start()
        self.port = int(line[0])
        self.ch = grpc.insecure_channel(f"127.0.0.1:{self.port}", options=OPTS)
        self.stub = G.ResourceProviderStub(self.ch)
        self.config = {
            "skipCredentialsValidation": "true",
            "endpoints": json.dumps(
                {s: cloud.url for s in ("cloudcontrol", "sts", "ssm", "ec2", "s3", "lambda", "cloudformation")}
            ),
            "s3UsePathStyle": "true",
        }
        if region:
            self.config["region"] = region
        self.config.update(config or {})
        self.config = {k: v for k, v in self.config.items() if v is not None}
        if configure:
            try:
                self.configure()
            except Failure:
                self.close()
                raise

    def configure(self, timeout=30):
        return self.rpc(
            "Configure",
            P.ConfigureRequest(
                acceptSecrets=True,
                acceptResources=True,
                sends_old_inputs=True,
                sends_old_inputs_to_delete=True,
                variables={f"aws-native:config:{k}": v for k, v in self.config.items()},
                args=struct(self.config),
                id=self.provider_id,
            ),
            timeout,
        )

    def alive(self):
        return self.proc.poll() is None

    def stderr(self):
        self.err.flush()
        with open(self.err.name, "rb") as f:
            return f.read().decode("utf8", "replace")

    def close(self):
        self.ch.close()
        if self.alive():
            self.proc.terminate()
            try:
                self.proc.wait(3)
            except subprocess.TimeoutExpired:
                self.proc.kill()
                self.proc.wait()
        self.err.close()
        subprocess.run(["rm", "-rf", self.home])

    def rpc(self, method, request, timeout=25):
        try:
            return getattr(self.stub, method)(
                request, timeout=timeout, wait_for_ready=method in ("GetPluginInfo", "Configure")
            )
        except grpc.RpcError as e:
            raise Failure(e) from None

    @staticmethod
    def urn(tok, name):
        return f"urn:pulumi:dev::proj::{tok}::{name}"

    def head(self, tok, name):
        return dict(urn=self.urn(self.parent_type + tok, name), name=name, type=tok)

    def check(self, tok, news, olds=None, name="res", seed=b"0123456789abcdef0123456789abcdef"):
        r = self.rpc(
            "Check",
            P.CheckRequest(
                **self.head(tok, name),
                olds=struct(olds) if olds is not None else None,
                news=struct(news),
                randomSeed=seed,
            ),
        )
        return unstruct(r.inputs), [(f.property, f.reason) for f in r.failures]

    def diff(self, tok, id, olds, old_inputs, news, name="res", ignore=()):
        return self.rpc(
            "Diff",
            P.DiffRequest(
                **self.head(tok, name),
                id=id,
                olds=struct(olds),
                old_inputs=struct(old_inputs),
                news=struct(news),
                ignoreChanges=list(ignore),
            ),
        )

    def create(self, tok, props, preview=False, name="res", timeout=0, rpc_timeout=40):
        r = self.rpc(
            "Create",
            P.CreateRequest(**self.head(tok, name), properties=struct(props), preview=preview, timeout=timeout),
            rpc_timeout,
        )
        return r.id, unstruct(r.properties)

    def read(self, tok, id, olds=None, old_inputs=None, name="res"):
        r = self.rpc(
            "Read",
            P.ReadRequest(
                **self.head(tok, name),
                id=id,
                properties=struct(olds) if olds is not None else None,
                inputs=struct(old_inputs) if old_inputs is not None else None,
            ),
        )
        return r.id, unstruct(r.properties), unstruct(r.inputs)

    def update(self, tok, id, olds, old_inputs, news, preview=False, name="res", timeout=0, ignore=()):
        r = self.rpc(
            "Update",
            P.UpdateRequest(
                **self.head(tok, name),
                id=id,
                olds=struct(olds),
                old_inputs=struct(old_inputs),
                news=struct(news),
                preview=preview,
                timeout=timeout,
                ignoreChanges=list(ignore),
            ),
            40,
        )
        return unstruct(r.properties)

    def delete(self, tok, id, olds, old_inputs, name="res"):
        self.rpc(
            "Delete",
            P.DeleteRequest(**self.head(tok, name), id=id, properties=struct(olds), old_inputs=struct(old_inputs)),
            40,
        )


REPLACE_KINDS = (P.PropertyDiff.ADD_REPLACE, P.PropertyDiff.DELETE_REPLACE, P.PropertyDiff.UPDATE_REPLACE)


def replaced(d):
    """Top-level names that a DiffResponse says force a replacement (by `replaces` or by a *_REPLACE kind)."""
    top = lambda p: re.split(r"[.\[]", p)[0]
    return {top(p) for p in d.replaces} | {top(k) for k, v in d.detailedDiff.items() if v.kind in REPLACE_KINDS}


def nothing(d):
    """DIFF_NONE. An unknown answer is not a no."""
    return d.changes == P.DiffResponse.DIFF_NONE


def show(d):
    return f"{P.DiffResponse.DiffChanges.Name(d.changes)} replaces={list(d.replaces)} detailed={ {k: P.PropertyDiff.Kind.Name(v.kind) for k, v in d.detailedDiff.items()} }"
