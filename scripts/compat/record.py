#!/usr/bin/env python3
"""Record what a provider binary answers to a fixed set of requests, as a corpus for replay.py.

usage: record.py BINARY OUT.jsonl.gz --facts DIR [--only REGEX] [--times]
  BINARY   any aws-native provider plugin
  --only   record only requests whose id matches, e.g. '^check/.*s3:Bucket/'
  --facts  folder with metadata-facts.json.gz and schema-facts.json.gz
  --times  print the requests that took longer than a second
Needs the PyPI packages `pulumi` and `grpcio`; no AWS account and no network.

The requests are generated from the facts alone, so the same facts give the same requests. The provider runs with a bare
environment, its AWS endpoints point at a scripted HTTP stub, its engine address at a log collector; both live in this
process. Tokens, ports and delays become placeholders: two recordings of one binary are byte-identical.

The first line of a corpus is a header with the provider configurations by name. Every other line is one request:
  id      group/subject/case
  conf    configuration of the process that gets the request; null = a fresh, unconfigured process
  rpc     method of pulumirpc.ResourceProvider
  req     the request with the field names of provider.proto; bytes as hex; `{token}` = the last continuation token seen
  stub    script for the AWS stub, see class Stub (absent = defaults)
  res     the answer: {"ok": response} | {"error": {code, text, detail?}} | {"crash": true} | {"timeout": true}
  aws     requests the stub received (absent = none), JSON documents inside them parsed
  log     messages sent to the engine: [severity, text] (absent = none)
"""

import argparse, base64, collections, gzip, json, os, re, shutil, subprocess, tempfile, time
import grpc
from google.protobuf import empty_pb2
from pulumi.runtime.proto import (
    engine_pb2 as E,
    errors_pb2 as ERR,
    provider_pb2 as P,
    provider_pb2_grpc as G,
    status_pb2 as STATUS,
)
import wire
from wire import OPTS, SIG, UNKNOWN, secret

SEED = "5e" * 32
NAME = "conf"
TAGS = {"cost-center": "42", "env": "dev"}
CONFIGS = {  # values as the engine passes them: strings, compound ones as JSON; {endpoint} is the stub's address
    "plain": {},
    "tags": {"defaultTags": json.dumps({"tags": TAGS})},
    "trim": {"autoNaming": json.dumps({"autoTrim": True, "randomSuffixMinLength": 3})},
    "longsuffix": {"autoNaming": json.dumps({"randomSuffixMinLength": 12})},
    "role": {"roleArn": "arn:aws:iam::123456789012:role/Deploy"},
    "china": {"region": "cn-north-1"},
}
ENDPOINTS = json.dumps(
    {s: "{endpoint}" for s in ("cloudcontrol", "cloudformation", "ec2", "lambda", "s3", "ssm", "sts")}
)
BASE = {
    "region": "us-east-1",
    "accessKey": "test",
    "secretKey": "test",
    "skipCredentialsValidation": "true",
    "endpoints": ENDPOINTS,
}


def urn(token, name=NAME):
    return f"urn:pulumi:dev::corpus::{token}::{name}"


# ---- protobuf <-> JSON ------------------------------------------------------------------------------------------------


def build(msg, d):
    """Fill a protobuf message from the JSON form of a request."""
    for k, v in d.items():
        f = msg.DESCRIPTOR.fields_by_name[k]
        if f.message_type and f.message_type.full_name == "google.protobuf.Struct":
            s = getattr(msg, k)
            s.SetInParent()
            for n, x in v.items():
                wire.put(s.fields[n], x)
        elif isinstance(v, dict) and f.message_type.GetOptions().map_entry:
            getattr(msg, k).update(v)
        elif isinstance(v, dict):
            getattr(msg, k).SetInParent()
            build(getattr(msg, k), v)
        elif isinstance(v, list):
            getattr(msg, k).extend(v)
        else:
            setattr(msg, k, bytes.fromhex(v) if f.type == f.TYPE_BYTES else v)
    return msg


def plain(msg):
    """The JSON form of a response: set fields only, enumerations by name, check failures sorted."""
    out = {}
    for f, v in msg.ListFields():
        if f.message_type and f.message_type.full_name == "google.protobuf.Struct":
            out[f.name] = wire.unstruct(v)
        elif f.message_type and f.message_type.GetOptions().map_entry:
            out[f.name] = {k: plain(v[k]) for k in sorted(v)}
        elif f.enum_type:
            out[f.name] = f.enum_type.values_by_number[v].name
        elif f.name == "failures":
            out[f.name] = sorted([x.property, x.reason] for x in v)
        elif f.message_type:
            out[f.name] = [plain(x) for x in v] if hasattr(v, "extend") else plain(v)
        elif hasattr(v, "extend"):
            out[f.name] = list(v)
        else:
            out[f.name] = v
    return {"changes": "DIFF_UNKNOWN", **out} if isinstance(msg, P.DiffResponse) else out


# ---- AWS stub ---------------------------------------------------------------------------------------------------------


class Stub(wire.Cloud):
    """Scripted AWS endpoints. One request is in flight at a time; `begin` sets its script, `seen` has the calls since.

    Script members, all optional:
      id          identifier of a created resource (default "id-1")
      model       what GetResource returns; default: the last DesiredState, with `merge` laid over it
      before      what GetResource returns if it is the first call
      free        a GetResource that is the first call gets NotFound, and is left out of the calls seen
      events      progress events: first for the mutating call, then for each status call, the last one repeats; fields
                  laid over {OperationStatus: SUCCESS, Identifier, RequestToken}; null removes a field
      hooks       hook events that status calls return
      get         answers of successive GetResource calls: "ok" or [http status, code, message]; the last one repeats
      fail        [http status, code, message] for every other Cloud Control call
      pages       ListResources pages (lists of identifiers)
      zones, parameters {name: [type, value]}, exports [pages of [name, value]]
    """

    account = "123456789012"

    def begin(self, script):
        self.reset()
        self.script, self.seen, self.created, self.event, self.n = script, [], {}, {}, collections.Counter()

    def next(self, kind, default):
        """The next entry of a scripted list; the last one repeats."""
        seq = self.script.get(kind) or [default]
        self.n[kind] += 1
        return seq[min(self.n[kind], len(seq)) - 1]

    def run(self, op, request):
        if self.script.get("free") and len(self.calls) == 1 and op == "GetResource":
            raise wire.Err("ResourceNotFoundException")
        if request.service == "query":
            return self.query(op, request)
        call = {"op": op, **request.body}
        for k in ("DesiredState", "PatchDocument", "ResourceModel"):
            if isinstance(call.get(k), str):
                try:
                    call[k] = json.loads(call[k])
                except ValueError:
                    pass
        if "ClientToken" in call:
            call["ClientToken"] = "{uuid}" if re.fullmatch(r"[0-9a-f-]{36}", call["ClientToken"]) else "{odd}"
        self.seen.append(call)
        fail = self.next("get", "ok") if op == "GetResource" else self.script.get("fail")
        if fail and fail != "ok":
            raise wire.Err(fail[1], fail[2], fail[0])
        return self.json_answer(op, call)

    def json_answer(self, op, call):
        s = self.script
        if op == "GetParameter":
            kind, value = s.get("parameters", {}).get(call["Name"], ["String", "value"])
            return {"Parameter": {"Name": call["Name"], "Type": kind, "Value": value}}
        if op == "GetResource":
            model = s.get("model", {**self.created, **s.get("merge", {})})
            if len(self.seen) == 1:
                model = s.get("before", model)
            return {
                "TypeName": call["TypeName"],
                "ResourceDescription": {"Identifier": call["Identifier"], "Properties": json.dumps(model)},
            }
        if op == "ListResources":
            pages, i = s.get("pages", [[]]), int(call.get("NextToken", "n0")[1:])
            out = {
                "TypeName": call["TypeName"],
                "ResourceDescriptions": [{"Identifier": x, "Properties": "{}"} for x in pages[i]],
            }
            return {**out, **({"NextToken": f"n{i + 1}"} if i + 1 < len(pages) else {})}
        if op == "CreateResource":
            self.created = call["DesiredState"]
        if op != "GetResourceRequestStatus":
            self.event = {
                "Operation": op.replace("Resource", "").upper(),
                "OperationStatus": "SUCCESS",
                "RequestToken": "request-1",
                "TypeName": call["TypeName"],
                "Identifier": call.get("Identifier", s.get("id", "id-1")),
            }
        event = {**self.event, **self.next("events", {})}
        out = {"ProgressEvent": {k: v for k, v in event.items() if v is not None}}
        return {**out, "HooksProgressEvent": s["hooks"]} if "hooks" in s and op == "GetResourceRequestStatus" else out

    def query(self, op, request):
        # The Go provider has no registry. Ours asks once in a process, so the call belongs to no particular record.
        if op in ("DescribeType", "ListTypes"):
            raise wire.Err("AccessDenied", "no", 403)
        form = {k: v for k, v in request.body.items() if k not in ("Action", "Version")}
        scope = re.search(r"Credential=[^/]+/\d+/([^,]+)", request.headers.get("authorization", ""))
        self.seen.append({"op": op, **form, "agent": request.headers.get("user-agent"), "scope": scope and scope.group(1)})
        s = self.script
        if op in s.get("refuse", ()):
            raise wire.Err("AccessDenied", "no", 403)
        if op == "GetCallerIdentity":
            return self.on_GetCallerIdentity(request)
        if op == "AssumeRole":
            return (
                "<Credentials><AccessKeyId>AKIA</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t"
                "</SessionToken><Expiration>2099-01-01T00:00:00Z</Expiration></Credentials>"
            )
        if op == "DescribeAvailabilityZones":
            items = "".join(
                f"<item><zoneName>{z}</zoneName></item>" for z in s.get("zones", ["us-east-1b", "us-east-1a"])
            )
            return f"<availabilityZoneInfo>{items}</availabilityZoneInfo>"
        if op == "ListExports":
            pages, i = s.get("exports", [[]]), int(form.get("NextToken", "n0")[1:])
            items = "".join(f"<member><Name>{n}</Name><Value>{v}</Value></member>" for n, v in pages[i])
            more = f"<NextToken>n{i + 1}</NextToken>" if i + 1 < len(pages) else ""
            return f"<Exports>{items}</Exports>{more}"
        raise wire.Err("InvalidAction", "no script")


# ---- provider processes -----------------------------------------------------------------------------------------------


class Provider:
    def __init__(self, binary, engine, home):
        env = {"PATH": "/usr/bin:/bin", "HOME": home, "AWS_EC2_METADATA_DISABLED": "true"}
        address = f"127.0.0.1:{engine.port}"
        self.err = tempfile.TemporaryFile()
        self.proc = subprocess.Popen(
            [binary, address], stdout=subprocess.PIPE, stderr=self.err, env=env, cwd=home
        )
        line = self.proc.stdout.readline().strip()
        if not line.isdigit():
            raise SystemExit(f"{binary} did not print its port: {line!r} {self.last_words()}")
        self.port = int(line)
        self.channel = grpc.insecure_channel(f"127.0.0.1:{self.port}", options=OPTS)
        self.stub = G.ResourceProviderStub(self.channel)
        try:
            self.stub.Handshake(P.ProviderHandshakeRequest(engine_address=address), wait_for_ready=True)
        except grpc.RpcError as e:
            if e.code() != grpc.StatusCode.UNIMPLEMENTED:
                raise

    def died(self):
        try:
            self.proc.wait(3)
        except subprocess.TimeoutExpired:
            return False
        return True

    def last_words(self):
        self.err.seek(0)
        lines = self.err.read().decode(errors="replace").splitlines()
        return next((x for x in lines if x.startswith(("panic:", "fatal", "thread "))), lines[-1] if lines else "")

    def close(self):
        self.channel.close()
        self.proc.kill()
        self.proc.wait()
        self.proc.stdout.close()
        self.err.close()


class Runner:
    """Sends requests to a binary, one process per configuration, and notes everything observable."""

    def __init__(self, binary, configs):
        self.binary, self.configs = os.path.abspath(binary), configs
        self.home = tempfile.mkdtemp()
        self.stub, self.engine, self.live, self.token, self.last_words = Stub(), wire.Engine(), {}, "none", ""
        self.stub.begin({})

    def provider(self, conf):
        if conf not in self.live:
            p = self.live[conf] = Provider(self.binary, self.engine, self.home)
            if conf is not None:
                values = {k: v.replace("{endpoint}", self.stub.url) for k, v in self.configs[conf].items()}
                try:
                    p.stub.Configure(build(P.ConfigureRequest(), configure(values)), timeout=60)
                except grpc.RpcError as e:
                    raise SystemExit(f"configuration {conf!r} refused: {e.details()}") from e
        return self.live[conf]

    def drop(self, conf):
        if conf in self.live:
            self.live.pop(conf).close()

    def close(self):
        for conf in list(self.live):
            self.drop(conf)
        self.engine.server.stop(None)
        self.stub.server.shutdown()
        shutil.rmtree(self.home, ignore_errors=True)

    def clean(self, text):
        """Replace what differs between runs in a message."""
        text = (
            text.replace(self.stub.url, "{endpoint}")
            .replace(self.stub.url[7:], "{endpoint}")
            .replace(self.home, "{home}")
        )
        text = re.sub(r"127\.0\.0\.1:\d+->", "", re.sub(r"0x[0-9a-f]{6,}", "{ptr}", text))
        return re.sub(r"waiting [0-9.]+[a-zµ]+", "waiting {delay}", text)

    def send(self, rec):
        """Send one record's request; returns {"res": …, "aws": …, "log": …}."""
        conf, rpc = rec["conf"], rec["rpc"]
        if conf is None:
            self.drop(None)
        p = self.provider(conf)
        self.stub.begin(rec.get("stub", {}))
        self.engine.logs.clear()
        req = json.loads(json.dumps(rec["req"]).replace("{token}", self.token).replace("{endpoint}", self.stub.url))
        msg = build(
            empty_pb2.Empty()
            if rpc in ("Cancel", "GetPluginInfo")
            else getattr(P, REQUESTS.get(rpc, rpc + "Request"))(),
            req,
        )
        try:
            answer = getattr(p.stub, rpc)(msg, timeout=120)
            res = {"ok": self.events(answer) if rpc == "List" else plain(answer)}
        except grpc.RpcError as e:
            res = self.failure(e, p)
            if "error" not in res:
                self.last_words = p.last_words()
                self.drop(conf)
        out = {"res": res}
        if self.stub.seen:
            out["aws"] = self.stub.seen
        if self.engine.logs:
            out["log"] = [
                [E.LogSeverity.Name(s).lower() + " status" * is_status, self.clean(t)] for s, t, is_status in self.engine.logs
            ]
        return out

    def events(self, stream):
        out = []
        try:
            for m in stream:
                kind = m.WhichOneof("response")
                if kind == "continuation":
                    self.token = m.continuation.continuation_token
                    out.append({"continuation": "{token}"})
                else:
                    out.append({kind: plain(getattr(m, kind))})
        except grpc.RpcError as e:
            if not out:
                raise
            out.append({"error": self.clean(e.details() or "")})
        return out

    def failure(self, e, p):
        if e.code() == grpc.StatusCode.UNAVAILABLE and p.died():
            return {"crash": True}
        if e.code() == grpc.StatusCode.DEADLINE_EXCEEDED:
            return {"timeout": True}
        err = {"code": e.code().name, "text": self.clean(e.details() or "")}
        if err["code"] == "INVALID_ARGUMENT":
            err["text"] = "; ".join(sorted(err["text"].split("; ")))  # reasons of a List query
        for k, v in e.trailing_metadata() or ():
            if k == "grpc-status-details-bin":
                for d in STATUS.Status.FromString(v).details:
                    name = d.type_url.rsplit("/", 1)[-1]
                    m = getattr(ERR, name.rsplit(".", 1)[-1], None) or getattr(P, name.rsplit(".", 1)[-1], None)
                    body = plain(m.FromString(d.value)) if m else base64.b64encode(d.value).decode()
                    if isinstance(body, dict) and "reasons" in body:
                        body["reasons"] = [self.clean(t) for t in body["reasons"]]
                    err.setdefault("detail", []).append({name: body})
        return {"error": err}


REQUESTS = {"CheckConfig": "CheckRequest", "DiffConfig": "DiffRequest"}


def configure(values):
    return {
        "variables": {f"aws-native:config:{k}": v for k, v in values.items()},
        "args": dict(values),
        "acceptSecrets": True,
        "acceptResources": True,
        "sends_old_inputs": True,
        "sends_old_inputs_to_delete": True,
    }


# ---- models made from the facts ---------------------------------------------------------------------------------------


class Facts:
    def __init__(self, folder):
        def load(name):
            return json.load(gzip.open(os.path.join(folder, name)))

        meta, schema = load("metadata-facts.json.gz"), load("schema-facts.json.gz")
        self.resources, self.types, self.functions = meta["resources"], meta["types"], meta["functions"]
        self.enums = {t: [e["value"] for e in v["enum"]] for t, v in schema["types"].items() if "enum" in v}
        self.required = {t: v.get("required", []) for t, v in schema["types"].items()}

    def object_type(self, spec):
        t = self.types.get(spec.get("$ref", "").removeprefix("#/types/"))
        return t if t and t.get("properties") else None

    def value(self, spec, name, full=False, depth=2, level=0):
        """A valid value: required members only, or with `full` every member down to `depth` levels."""
        ref = spec.get("$ref", "")
        if ref.endswith("#/Any"):
            if "polic" in name.lower():
                return {
                    "Version": "2012-10-17",
                    "Statement": [{"Effect": "Allow", "Action": "s3:Get*", "Resource": "*"}],
                }
            return {"someKey": name, "UPPERKey": {"n": 1}}
        if ref:
            token = ref.removeprefix("#/types/")
            if token in self.enums:
                return self.enums[token][0]
            t = self.types.get(token, {})
            if not t.get("properties"):
                return {} if t.get("type") == "object" else name + "-v"
            need = self.required.get(token, [])
            return {
                k: self.value(v, k, full, depth, level + 1)
                for k, v in sorted(t["properties"].items())
                if (k in need and level < 8) or (full and level < depth)
            }
        if "oneOf" in spec:
            return self.value(spec["oneOf"][-1 if full else 0], name, full, depth, level)
        kind = spec.get("type")
        if kind == "array":
            return [self.value(spec.get("items", {}), name, full, depth, level)] if level < 8 else []
        if kind == "object":
            return (
                {"Key-1": self.value(spec["additionalProperties"], name, full, depth, level + 1)}
                if "additionalProperties" in spec
                else {}
            )
        return {"string": name + "-v", "boolean": True, "integer": 3, "number": 1.5}.get(kind, name + "-v")

    def other(self, spec, v):
        """A valid value that differs from v."""
        token = spec.get("$ref", "").removeprefix("#/types/")
        if v == self.enums.get(token, [None])[0]:
            return (self.enums[token] * 2)[1] if len(self.enums[token]) > 1 else v + "X"
        if isinstance(v, bool):
            return not v
        if isinstance(v, (int, float)):
            return v + 1
        if isinstance(v, str):
            return v + "-2"
        if isinstance(v, list):
            return (
                [self.other(spec.get("items", {}), x) for x in v] if v else [self.value(spec.get("items", {}), "more")]
            )
        t = self.object_type(spec)
        props = t["properties"] if t else {}
        if not v:
            return {k: self.value(s, k) for k, s in sorted(props.items())[:1]} or {"zz": "zz"}
        k = min(v)
        return {**v, k: self.other(props.get(k, spec.get("additionalProperties", {})), v[k])}

    def distinct(self, spec, name, n):
        """An array value with n different elements."""
        item = spec.get("items", {})
        first = self.value(item, name)
        if isinstance(first, dict) and not first:
            first = self.value(item, name, True, 1)
        out = [first]
        while len(out) < n:
            out.append(self.other(item, out[-1]))
        if isinstance(first, str) and len(set(out)) < n:
            out = [f"{first}{i}" for i in range(n)]
        return out

    def at(self, r, path):
        """A model of one top-level input that reaches the nested array at a path, and the array's spec; None if it cannot."""
        first, *rest = path.split("/")
        spec = r["inputs"].get(first)
        if not spec or "*" in path.rsplit("/", 1)[-1]:
            return None
        top = {first: self.value(spec, first, True, len(rest) + 1, 1)}
        v = top[first]
        for i, k in enumerate(rest):
            t = self.object_type(spec)
            spec = spec.get("items") if k == "*" else t["properties"].get(k) if t else None
            if spec is None or not isinstance(v, (list, dict)) or not v:
                return None
            if i == len(rest) - 1:
                return (top, v, k, spec) if spec.get("type") == "array" and isinstance(v, dict) else None
            v = v[0] if k == "*" and isinstance(v, list) else v.get(k) if isinstance(v, dict) else None

    def inputs(self, r, full=False, depth=2):
        return {
            k: self.value(v, k, full, depth, 1)
            for k, v in sorted(r["inputs"].items())
            if full or k in r.get("required", [])
        }

    def read_only(self, r):
        return {k: self.value(v, k) for k, v in sorted(r["outputs"].items()) if k not in r["inputs"]}

    def state(self, r, inputs, extra=()):
        """The recorded outputs after a create: inputs, read-only values and the checkpoint."""
        return {**inputs, **self.read_only(r), **dict(extra), "__inputs": secret(inputs)}

    def cfn(self, spec, v):
        """A value in CloudFormation casing."""
        t = self.object_type(spec)
        if "oneOf" in spec:
            return next(
                (
                    self.cfn(s, v)
                    for s in spec["oneOf"]
                    if (t := self.object_type(s)) and isinstance(v, dict) and set(v) <= set(t["properties"])
                ),
                v,
            )
        if t and isinstance(v, dict):
            return self.cfn_map(t["properties"], t, v)
        if isinstance(v, list):
            return [self.cfn(spec.get("items", {}), x) for x in v]
        if isinstance(v, dict) and isinstance(spec.get("additionalProperties"), dict):
            return {k: self.cfn(spec["additionalProperties"], x) for k, x in v.items()}
        return v

    def cfn_map(self, props, owner, v):
        names = owner.get("irreversibleNames", {})
        return {names.get(k, k[:1].upper() + k[1:]): self.cfn(props.get(k, {}), x) for k, x in v.items()}

    def live(self, r, values):
        """The model a service would return for SDK-cased values: write-only members left out, read-only ones added."""
        v = json.loads(json.dumps({**values, **self.read_only(r)}))
        for p in r.get("writeOnly", []):
            remove(v, p.split("/"))
        return self.cfn_map({**r["outputs"], **r["inputs"]}, r, v)


def remove(v, path):
    for k in (
        (range(len(v)) if isinstance(v, list) else list(v))
        if path[0] == "*" and isinstance(v, (dict, list))
        else [path[0]]
    ):
        if isinstance(v, dict) and len(path) == 1:
            v.pop(k, None)
        elif len(path) > 1 and isinstance(v, (dict, list)):
            try:
                remove(v[k], path[1:])
            except (KeyError, IndexError, TypeError):
                pass


def create_only(r, k):
    return any(p == k or p.startswith(k + "/") for p in r.get("createOnly", []))


def pick(seq, n):
    """About n entries, evenly spread."""
    seq = list(seq)
    return seq if len(seq) <= n else [seq[i * len(seq) // n] for i in range(n)]


def own_tags(r, token_values):
    return (
        dict(token_values)
        if r["tagsStyle"] == "stringMap"
        else [{"key": k, "value": v} for k, v in token_values.items()]
    )


# ---- request groups ---------------------------------------------------------------------------------------------------


def check_req(token, news, olds=None, name=NAME, seed=SEED, **more):
    return {
        "urn": urn(token, name),
        "name": name,
        "type": token,
        "olds": olds or {},
        "news": news,
        "randomSeed": seed,
        **more,
    }


def group_check(F):
    for token, r in sorted(F.resources.items()):

        def case(name, news):
            return {"id": f"check/{token}/{name}", "conf": "plain", "rpc": "Check", "req": check_req(token, news)}

        small, big = F.inputs(r), F.inputs(r, True)
        yield case("empty", {})
        yield case("minimal", small)
        yield case("full", big)
        keys = r.get("required") or sorted(r["inputs"])
        if keys:
            yield case("unknown", {**small, keys[0]: UNKNOWN})
            yield case("secret", {**small, keys[-1]: secret(F.value(r["inputs"][keys[-1]], keys[-1]))})
        for k, spec in sorted(r["inputs"].items()):
            if "oneOf" not in spec and not spec.get("$ref", "").endswith("#/Any"):
                yield case(
                    "wrong-type",
                    {**small, k: "text" if spec.get("type") in ("boolean", "integer", "number", "array") else 7},
                )
                break
        wrong, spot = json.loads(json.dumps(big)), None
        for k, spec in sorted(r["inputs"].items()):
            holder = wrong[k][0] if isinstance(wrong[k], list) and wrong[k] else wrong[k]
            t = F.object_type(spec) or F.object_type(spec.get("items", {}))
            if t and isinstance(holder, dict):
                for n, s in sorted(t["properties"].items()):
                    if s.get("type") == "string" and n in holder:
                        holder[n], spot = 7, holder
                        break
            if spot is not None:
                spot["zzTypo"] = 1
                break
        if spot is not None:
            yield case("wrong-nested", wrong)
        yield case("typo", {**small, "zzTypo": "x"})
    for token in pick(sorted(F.resources), 12):
        r = F.resources[token]
        k = sorted(r["inputs"])[0]

        def case(name, news, /, **kw):
            return {"id": f"check/{token}/{name}", "conf": "plain", "rpc": "Check", "req": check_req(token, news, **kw)}

        yield case("one-null", {**F.inputs(r), "zzNull": None, "zzList": [None, {"a": None}]})
        yield case("only-null", {k: None})
        yield case("defaults-key", {**F.inputs(r), "__defaults": []})
        yield case("secret-typo", {**F.inputs(r), k: secret({"zz": [UNKNOWN, None]})})
    bad = [
        ("unknown-type", "aws-native:s3:Nothing", {}),
        ("asset", "aws-native:s3:Bucket", {"bucketName": {SIG: "c44067f5952c0a294b673a41bacd8c17", "text": "t"}}),
        ("archive", "aws-native:s3:Bucket", {"bucketName": {SIG: "0def7320c3a5731c473e5ecbe6d01bc7", "assets": {}}}),
        ("secret-without-value", "aws-native:s3:Bucket", {"bucketName": {SIG: "1b47061264138c4ac30d75fd1eb44270"}}),
        ("odd-signature", "aws-native:s3:Bucket", {"bucketName": {SIG: "ffff"}}),
        (
            "output-known",
            "aws-native:s3:Bucket",
            {"bucketName": {SIG: "d0e6a833031e9bbcd3f4e8bde6ca49a4", "value": "n"}},
        ),
        (
            "output-secret",
            "aws-native:s3:Bucket",
            {"bucketName": {SIG: "d0e6a833031e9bbcd3f4e8bde6ca49a4", "value": "n", "secret": True}},
        ),
        ("output-unknown", "aws-native:s3:Bucket", {"bucketName": {SIG: "d0e6a833031e9bbcd3f4e8bde6ca49a4"}}),
        (
            "reference",
            "aws-native:s3:Bucket",
            {"bucketName": {SIG: "5cf8f73096256a8f31e491e813e4eb8e", "urn": urn("a:b:C"), "id": "r1"}},
        ),
        (
            "reference-no-id",
            "aws-native:s3:Bucket",
            {"bucketName": {SIG: "5cf8f73096256a8f31e491e813e4eb8e", "urn": urn("a:b:C")}},
        ),
        ("unknown-bool", "aws-native:s3:Bucket", {"objectLockEnabled": "1c4a061d-8072-4f0a-a4cb-0ff528b18fe7"}),
        ("fraction", "aws-native:logs:LogGroup", {"retentionInDays": 1.5}),
        ("text-number", "aws-native:logs:LogGroup", {"retentionInDays": "3"}),
    ]
    for name, token, news in bad:
        yield {"id": f"check/codec/{name}", "conf": "plain", "rpc": "Check", "req": check_req(token, news)}
    ext, emu = "aws-native:index:ExtensionResource", "aws-native:cloudformation:CustomResourceEmulator"
    props = {"type": "AWS::X::Y", "properties": {"Name": "n", "Secret": secret("s"), "List": [1, UNKNOWN]}}
    fn = "arn:aws:lambda:us-east-1:123456789012:function:f"
    for name, news in [
        ("empty", {}),
        ("plain", props),
        ("bad-style", {**props, "tagsStyle": "odd"}),
        ("map", {**props, "tagsStyle": "stringMap"}),
        ("none", {**props, "tagsStyle": "none", "tagsProperty": "Labels"}),
        ("list", {**props, "tagsProperty": "Labels"}),
        ("typo", {**props, "zzTypo": 1}),
        ("wrong", {"type": 7, "properties": "x"}),
        ("named", {**props, "autoNaming": {"propertyName": "Name", "maxLength": 20}}),
        (
            "own-tags",
            {"type": "AWS::X::Y", "tagsProperty": "Tags", "properties": {"Tags": [{"Key": "env", "Value": "own"}]}},
        ),
    ]:
        for conf in ("plain", "tags"):
            yield {"id": f"check/{ext}/{name}-{conf}", "conf": conf, "rpc": "Check", "req": check_req(ext, news)}
    full = {
        "bucketName": "b",
        "bucketKeyPrefix": "p",
        "serviceToken": fn,
        "resourceType": "Custom::X",
        "customResourceProperties": {"a": secret(1)},
    }
    for name, news in [
        ("empty", {}),
        ("full", full),
        ("stack", {**full, "stackId": "s"}),
        ("bad-token", {**full, "serviceToken": "arn:x"}),
        ("version", {**full, "serviceToken": fn + ":3"}),
        ("latest", {**full, "serviceToken": fn + ":$LATEST"}),
        ("unknown-token", {**full, "serviceToken": UNKNOWN}),
        ("secret-token", {**full, "serviceToken": secret(fn)}),
    ]:
        yield {"id": f"check/{emu}/{name}", "conf": "plain", "rpc": "Check", "req": check_req(emu, news)}


def group_tags(F):
    for token, r in sorted(F.resources.items()):
        k = r.get("tagsProperty")
        if not k:
            continue

        def case(name, news):
            return {"id": f"tags/{token}/{name}", "conf": "tags", "rpc": "Check", "req": check_req(token, news)}

        small = {n: v for n, v in F.inputs(r).items() if n != k}
        yield case("none", small)
        style = r.get("tagsStyle", "")
        if k not in r["inputs"]:
            continue
        tags = (
            own_tags(r, {"own": "1", "env": "prod"})
            if style == "stringMap" or style.startswith("keyValueArray")
            else F.value(r["inputs"][k], k)
        )
        yield case("own", {**small, k: tags})
        yield case("unknown", {**small, k: UNKNOWN})
    for style in (
        "stringMap",
        "keyValueArray",
        "keyValueArrayCreateOnly",
        "keyValueArrayWithExtraProperties",
        "keyValueArrayWithAlternateType",
        "untyped",
    ):
        for token in pick(
            [
                t
                for t, r in sorted(F.resources.items())
                if r.get("tagsStyle") == style and r["tagsProperty"] in r["inputs"]
            ],
            6,
        ):
            r = F.resources[token]
            k = r["tagsProperty"]
            small = F.inputs(r)

            def case(name, tags):
                return {
                    "id": f"tags/{token}/{name}",
                    "conf": "tags",
                    "rpc": "Check",
                    "req": check_req(token, {**small, k: tags}),
                }

            for name, tags in [
                ("null", None),
                ("empty-list", []),
                ("empty-map", {}),
                ("secret", secret(own_tags(r, {"own": "1"}))),
                ("text", "x"),
                ("number", 3),
                ("element-text", ["x"]),
                ("element-unknown", [UNKNOWN]),
                ("element-secret", [secret({"key": "env", "value": "v"})]),
                ("no-value", [{"key": "env"}]),
                ("null-value", [{"key": "env", "value": None}]),
                ("upper", [{"Key": "env", "Value": "v"}]),
                ("secret-key", [{"key": secret("env"), "value": "v"}]),
                ("unknown-key", [{"key": UNKNOWN, "value": "v"}]),
                ("secret-value", [{"key": "env", "value": secret("v")}]),
                ("map-null", {"env": None}),
                ("map-secret", {"env": secret("v")}),
                ("map-unknown", {"env": UNKNOWN}),
            ]:
                yield case(name, tags)


def group_naming(F):
    named = sorted(t for t, r in F.resources.items() if "autoNamingSpec" in r)

    def bound(key):
        return pick([t for t in named if F.resources[t]["autoNamingSpec"].get(key)], 20)

    short = [t for t in named if 0 < F.resources[t]["autoNamingSpec"].get("maxLength", 999) < 25]
    chosen = sorted(
        set(
            pick(named, 60)
            + bound("minLength")
            + bound("maxLength")
            + pick(short, 20)
            + ["aws-native:sqs:Queue", "aws-native:s3:Bucket", "aws-native:logs:LogGroup"]
        )
    )
    long = "aVeryLongLogicalNameThatGoesOnAndOnUntilItHitsEveryLimitThereIs"
    for token in chosen:
        r = F.resources[token]
        spec = r["autoNamingSpec"]
        k = spec["sdkName"]
        small = {n: v for n, v in F.inputs(r).items() if n != k}

        def case(name, news=small, /, conf="plain", **kw):
            return {"id": f"naming/{token}/{name}", "conf": conf, "rpc": "Check", "req": check_req(token, news, **kw)}

        def auto(mode, name=""):
            return {"autonaming": {"mode": mode, "proposed_name": name}}

        yield case("propose", **auto(0, "prop-osed"))
        over = min(spec.get("maxLength", 60), 300) + 1
        yield case("propose-long", **auto(0, "p" * over))
        yield case("propose-short", **auto(0, "p" * max(1, min(spec.get("minLength", 1), 300) - 1)))
        yield case("enforce", **auto(1, "en-forced"))
        yield case("enforce-long", **auto(1, "e" * over))
        yield case("disabled", **auto(2))
        yield case("olds", olds={**small, k: "old-name"})
        yield case("olds-secret", olds={**small, k: secret("old-name")})
        yield case("olds-propose", olds={**small, k: "old-name"}, **auto(0, "prop-osed"))
        yield case("given", {**small, k: "my-name"}, olds={**small, k: "old-name"})
        yield case("unknown", {**small, k: UNKNOWN})
        yield case("long-name", name=long)
        yield case("trim", conf="trim")
        yield case("trim-long", conf="trim", name=long)
        yield case("trim-conflict", conf="trim", **auto(0, "prop-osed"))
        yield case("long-suffix", conf="longsuffix")
    for i in range(24):
        yield {
            "id": f"naming/seed/{i}",
            "conf": "longsuffix",
            "rpc": "Check",
            "req": check_req(
                "aws-native:s3:Bucket",
                {},
                name=f"n{i}",
                seed=bytes((i * 37 + j * 11) % 256 for j in range(16 + i)).hex(),
            ),
        }
    for name, news in [
        ("fifo", {"fifoQueue": True}),
        ("fifo-unknown", {"fifoQueue": UNKNOWN}),
        ("fifo-secret", {"fifoQueue": secret(True)}),
        ("not-fifo", {"fifoQueue": False}),
    ]:
        for mode, auto in [
            ("default", {}),
            ("propose", {"autonaming": {"mode": 0, "proposed_name": "q"}}),
            ("propose-suffixed", {"autonaming": {"mode": 0, "proposed_name": "q.fifo"}}),
            ("enforce", {"autonaming": {"mode": 1, "proposed_name": "q"}}),
        ]:
            yield {
                "id": f"naming/aws-native:sqs:Queue/{name}-{mode}",
                "conf": "plain",
                "rpc": "Check",
                "req": check_req("aws-native:sqs:Queue", news, **auto),
            }


def nested(path, leaf):
    for k in reversed(path):
        leaf = [leaf] if k == "*" else {k: leaf}
    return leaf


def group_diff(F):
    for token, r in sorted(F.resources.items()):

        def case(name, old, news, state=None, /, **extra):
            return {
                "id": f"diff/{token}/{name}",
                "conf": "plain",
                "rpc": "Diff",
                "req": {
                    "id": "id-1",
                    "urn": urn(token),
                    "name": NAME,
                    "type": token,
                    "olds": state or F.state(r, old, extra),
                    "old_inputs": old,
                    "news": news,
                },
            }

        small, big, ins = F.inputs(r), F.inputs(r, True, 1), sorted(r["inputs"])
        yield case("same", small, small)
        yield case("same-full", big, big)
        free = [k for k in ins if not create_only(r, k) and k not in r.get("writeOnly", [])]
        fixed = [k for k in ins if create_only(r, k)]
        hidden = [k for k in ins if k in r.get("writeOnly", [])]
        for name, keys in (("update", free), ("replace", fixed), ("write-only", hidden)):
            if not keys:
                continue
            k = keys[len(keys) // 2]
            v = F.value(r["inputs"][k], k)
            yield case(name, {**small, k: v}, {**small, k: F.other(r["inputs"][k], v)})
        if free:
            k = free[0]
            v = F.value(r["inputs"][k], k)
            with_k = {**small, k: v}
            w = F.other(r["inputs"][k], v)
            yield case("add", {n: x for n, x in small.items() if n != k}, with_k)
            yield case("remove", with_k, {n: x for n, x in small.items() if n != k})
            yield case("secret", with_k, {**small, k: secret(v)})
            yield case("secret-both", {**small, k: secret(v)}, {**small, k: secret(v)})
            yield case("unknown", with_k, {**small, k: UNKNOWN})
            yield case("drift", with_k, with_k, **{k: w})
        spare = [k for k in ins if k not in small]
        if spare:
            yield case("unowned", small, small, **{spare[-1]: F.value(r["inputs"][spare[-1]], spare[-1])})
        loose = [
            p for p in r.get("unorderedCollections", []) if p in r["inputs"] and r["inputs"][p].get("type") == "array"
        ]
        for k in loose[:2]:
            v = F.distinct(r["inputs"][k], k, 3)
            yield case(f"permuted-{k}", {**small, k: v}, {**small, k: [v[2], v[0], v[1]]})
            yield case(f"surplus-{k}", {**small, k: v[:2]}, {**small, k: v[:2]}, **{k: v})
        for k in [k for k in ins if r["inputs"][k].get("type") == "array" and k not in loose][:1]:
            v = F.distinct(r["inputs"][k], k, 3)
            yield case(f"reordered-{k}", {**small, k: v}, {**small, k: [v[2], v[0], v[1]]})
            yield case(f"longer-{k}", {**small, k: v[:2]}, {**small, k: v[:2]}, **{k: v})
        for p in [p for p in r.get("unorderedCollections", []) if "/" in p][:3]:
            if not (found := F.at(r, p)):
                continue
            top, holder, leaf, spec = found

            def with_leaf(v):
                holder[leaf] = v
                return json.loads(json.dumps({**small, **top}))

            v = F.distinct(spec, leaf, 3)
            old, new = with_leaf(v), with_leaf([v[2], v[0], v[1]])
            yield case(f"deep-{p.replace('/', '.')}", old, new)
            yield case(f"deep-changed-{p.replace('/', '.')}", old, with_leaf([v[2], v[0], v[0]]))
        k = r.get("tagsProperty")
        if k in r["inputs"] and (
            r.get("tagsStyle") == "stringMap" or r.get("tagsStyle", "").startswith("keyValueArray")
        ):
            own, more = (
                own_tags(r, {"b": "1", "a": "2"}),
                own_tags(r, {"a": "2", "aws:cloudformation:stack": "s", "b": "1"}),
            )
            yield case("own-tags", {**small, k: own}, {**small, k: own})
            yield case("managed-tags", {**small, k: own}, {**small, k: own}, **{k: more})
            yield case(
                "managed-tags-last",
                {**small, k: own},
                {**small, k: own},
                **{k: own_tags(r, {"b": "1", "a": "2", "aws:x": "s"})},
            )
            yield case(
                "managed-tags-changed", {**small, k: own}, {**small, k: own_tags(r, {"b": "1", "a": "3"})}, **{k: more}
            )
        for p in sorted(r.get("propertyTransforms", {})):
            path = p.split("/")
            for name, x, y in (
                ("case", "MiXed", "mixed"),
                ("upper", "mixed", "MIXED"),
                ("arn", "arn:aws:x:us-east-1:123456789012:y/Name", "Name"),
                ("text", "5", 5),
                ("prefix", "5.8.1", "5.8"),
            ):
                old, new = nested(path[1:], x), nested(path[1:], y)
                yield case(
                    f"transform-{p.replace('/', '.')}-{name}",
                    {**small, path[0]: new},
                    {**small, path[0]: new},
                    **{path[0]: old},
                )
    role, stmt = (
        "aws-native:iam:Role",
        {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": "123456789012"}},
    )
    variants = {
        "list-action": {**stmt, "Action": ["sts:AssumeRole"]},
        "effect-case": {**stmt, "Effect": "allow"},
        "root-arn": {**stmt, "Principal": {"AWS": "arn:aws:iam::123456789012:root"}},
        "other-action": {**stmt, "Action": "sts:TagSession"},
        "sid": {**stmt, "Sid": "x"},
        "condition": {**stmt, "Condition": {"StringEquals": {"a": ["x"]}}},
        "principal-list": {**stmt, "Principal": {"AWS": ["123456789012"], "Service": []}},
    }

    def role_case(name, old, new):
        return {
            "id": f"diff/{role}/policy-{name}",
            "conf": "plain",
            "rpc": "Diff",
            "req": {
                "id": "r",
                "urn": urn(role),
                "name": NAME,
                "type": role,
                "olds": {"assumeRolePolicyDocument": old, "__inputs": secret({"assumeRolePolicyDocument": new})},
                "old_inputs": {"assumeRolePolicyDocument": new},
                "news": {"assumeRolePolicyDocument": new},
            },
        }

    doc = {"Version": "2012-10-17", "Statement": [stmt]}
    for name, s in sorted(variants.items()):
        yield role_case(name, doc, {**doc, "Statement": [s]})
    yield role_case("text", doc, json.dumps(doc))
    yield role_case("single", doc, {**doc, "Statement": stmt})
    yield role_case(
        "order", {**doc, "Statement": [stmt, variants["sid"]]}, {**doc, "Statement": [variants["sid"], stmt]}
    )
    yield role_case("version", doc, {**doc, "Version": "2008-10-17"})
    yield role_case("no-version", doc, {"Statement": [stmt]})
    b = "aws-native:s3:Bucket"
    for name, olds in [
        ("no-checkpoint", {"bucketName": "b", "arn": "a"}),
        ("plain-checkpoint", {"bucketName": "b", "__inputs": {"bucketName": "b"}}),
        ("double-secret", {"bucketName": "b", "__inputs": secret(secret({"bucketName": "b"}))}),
        ("empty", {}),
        ("null-checkpoint", {"bucketName": "b", "__inputs": None}),
    ]:
        yield {
            "id": f"diff/checkpoint/{name}",
            "conf": "plain",
            "rpc": "Diff",
            "req": {
                "id": "b",
                "urn": urn(b),
                "name": NAME,
                "type": b,
                "olds": olds,
                "old_inputs": {"bucketName": "b"},
                "news": {"bucketName": "b"},
            },
        }
    strings = {"type": "string"}
    token, k = next(
        (t, p)
        for t, r in sorted(F.resources.items())
        for p in r.get("unorderedCollections", [])
        if r["inputs"].get(p, {}).get("items") == strings and not r.get("propertyTransforms")
    )
    many = [f"e{i}" for i in range(257)]
    for name, old, new in [
        ("duplicates", ["A", "A", "B"], ["B", "A", "A"]),
        ("other-duplicates", ["A", "A", "B"], ["A", "B", "B"]),
        ("256", many[1:], many[:0:-1]),
        ("257", many, many[::-1]),
        ("secret-element", [secret("A"), "B"], ["B", secret("A")]),
        ("secret", secret(["A", "B"]), secret(["B", "A"])),
        ("unknown", ["A", UNKNOWN], [UNKNOWN, "A"]),
        ("one-secret", ["A", "B"], secret(["B", "A"])),
        ("shorter", ["A", "B"], ["A"]),
    ]:
        small = F.inputs(F.resources[token])
        was, now = {**small, k: old}, {**small, k: new}
        yield {
            "id": f"diff/unordered/{name}",
            "conf": "plain",
            "rpc": "Diff",
            "req": {
                "id": "b",
                "urn": urn(token),
                "name": NAME,
                "type": token,
                "olds": F.state(F.resources[token], was),
                "old_inputs": was,
                "news": now,
            },
        }
    yield {
        "id": "diff/unknown-type/x",
        "conf": "plain",
        "rpc": "Diff",
        "req": {"id": "b", "urn": urn("aws-native:s3:Nothing"), "olds": {}, "news": {}},
    }


def diverse(F, n):
    """Types that between them show every feature of the metadata."""

    def nested_in(r, key):
        return any("/" in p for p in r.get(key, []))

    def kinds(r):
        return json.dumps(r["inputs"])

    features = [
        lambda r: r.get("writeOnly"),
        lambda r: nested_in(r, "writeOnly"),
        lambda r: nested_in(r, "createOnly"),
        lambda r: nested_in(r, "readOnly"),
        lambda r: len(r["primaryIdentifier"]) > 1,
        lambda r: len(r["primaryIdentifier"]) > 2,
        lambda r: r.get("tagsStyle") == "stringMap",
        lambda r: r.get("tagsStyle") == "keyValueArrayCreateOnly",
        lambda r: r.get("irreversibleNames"),
        lambda r: "#/Any" in kinds(r),
        lambda r: "oneOf" in kinds(r),
        lambda r: "additionalProperties" in kinds(r),
        lambda r: nested_in(r, "unorderedCollections"),
        lambda r: r.get("propertyTransforms"),
        lambda r: "awsId" in r["outputs"],
        lambda r: "awsId" in r["inputs"],
        lambda r: set(r.get("writeOnly", [])) & set(r.get("createOnly", [])),
        lambda r: not r.get("required"),
        lambda r: '"integer"' in kinds(r),
    ]
    tokens = sorted(F.resources)
    return sorted({t for f in features for t in pick([t for t in tokens if f(F.resources[t])], n // len(features) + 1)})


def drifted(F, r, big):
    """The inputs as found in the cloud: one value changed, arrays reversed."""
    out = {k: v[::-1] if isinstance(v, list) else v for k, v in big.items()}
    k = next(
        (
            k
            for k in big
            if not create_only(r, k) and k not in r.get("writeOnly", []) and isinstance(big[k], (str, int))
        ),
        None,
    )
    if k:
        out[k] = F.other(r["inputs"][k], big[k])
    return out


def group_crud(F):
    for token in diverse(F, 160):
        r = F.resources[token]
        small, big = F.inputs(r), F.inputs(r, True)
        ident = "|".join(f"part{i}" for i in range(len(r["primaryIdentifier"])))
        live = F.live(r, big)
        base = {"urn": urn(token), "name": NAME, "type": token}
        outs = {**{k: v for k, v in big.items()}, **F.read_only(r)}
        free = [k for k in sorted(big) if not create_only(r, k)]

        def case(name, rpc, req, /, **stub):
            rec = {"id": f"crud/{token}/{name}", "conf": "plain", "rpc": rpc, "req": {**base, **req}}
            return {**rec, "stub": stub} if stub else rec

        def update(name, old, new, model, /, **more):
            state = {**old, **F.read_only(r), "__inputs": secret(old)}
            return case(
                name, "Update", {"id": ident, "olds": state, "old_inputs": old, "news": new, **more}, model=model
            )

        merge = F.cfn_map(r["outputs"], r, F.read_only(r))
        yield case("create-preview", "Create", {"properties": big, "preview": True})
        yield case("create-preview-minimal", "Create", {"properties": small, "preview": True})
        first = next(iter(big), None)
        wrapped = {k: secret(v) if i % 2 else v for i, (k, v) in enumerate(big.items())}
        if first:
            yield case("create-preview-unknown", "Create", {"properties": {**big, first: UNKNOWN}, "preview": True})
            yield case("create-preview-secret", "Create", {"properties": wrapped, "preview": True})
        yield case("create-minimal", "Create", {"properties": small}, id=ident, merge=merge)
        yield case("create", "Create", {"properties": big}, id=ident, model=live)
        yield case("create-secret", "Create", {"properties": wrapped}, id=ident, model=live)
        yield case("read-import", "Read", {"id": ident}, model=live)
        yield case(
            "read-same",
            "Read",
            {"id": ident, "properties": {**outs, "__inputs": secret(big)}, "inputs": big},
            model=live,
        )
        yield case(
            "read-secret",
            "Read",
            {"id": ident, "properties": {**outs, "__inputs": secret(wrapped)}, "inputs": wrapped},
            model=live,
        )
        yield case("read-minimal", "Read", {"id": ident, "properties": F.state(r, small), "inputs": small}, model=live)
        found = F.live(r, drifted(F, r, big))
        found["SurpriseKEY"] = {"SubKey": 1}
        yield case(
            "read-drift",
            "Read",
            {"id": ident, "properties": {**outs, "__inputs": secret(big)}, "inputs": big},
            model=found,
        )
        yield case(
            "read-gone",
            "Read",
            {"id": ident, "properties": F.state(r, small), "inputs": small},
            get=[[400, "ResourceNotFoundException", "gone"]],
        )
        t = r.get("tagsProperty")
        if t in big and (r.get("tagsStyle") == "stringMap" or r.get("tagsStyle", "").startswith("keyValueArray")):
            own = {**big, t: own_tags(r, {"b": "1", "a": "2"})}
            seen = {**big, t: own_tags(r, {"b": "1", "a": "2", "aws:x": "s"})}
            yield case(
                "read-managed-tags",
                "Read",
                {"id": ident, "properties": {**outs, **own, "__inputs": secret(own)}, "inputs": own},
                model=F.live(r, seen),
            )
            mixed = {**big, t: own_tags(r, {"a": "2", "aws:x": "s", "b": "1"})}
            yield case(
                "read-managed-tags-mixed",
                "Read",
                {"id": ident, "properties": {**outs, **own, "__inputs": secret(own)}, "inputs": own},
                model=F.live(r, mixed),
            )
            yield update(
                "update-managed-tags",
                own,
                {**own, t: own_tags(r, {"b": "1", "c": "3"})},
                F.live(r, seen),
                olds={**outs, **seen, "__inputs": secret(own)},
            )
            yield update(
                "update-managed-tags-same", own, own, F.live(r, seen), olds={**outs, **seen, "__inputs": secret(own)}
            )
        yield update("update-same", big, big, live)
        if free:
            k = free[len(free) // 2]
            new = {**big, k: F.other(r["inputs"][k], big[k])}
            yield update("update-one", big, new, F.live(r, new))
            yield update("update-preview", big, new, live, preview=True)
            yield update("update-preview-unknown", big, {**big, k: UNKNOWN}, live, preview=True)
            yield update("update-secret", big, {**new, k: secret(new[k])}, F.live(r, new))
            yield update(
                "update-all", big, {n: F.other(r["inputs"][n], v) if n in free else v for n, v in big.items()}, live
            )
            loose = [
                n for n in free if n in r.get("unorderedCollections", []) and r["inputs"][n].get("type") == "array"
            ]
            if loose:
                v = F.distinct(r["inputs"][loose[0]], loose[0], 3)
                yield update("update-permuted", {**big, loose[0]: v}, {**new, loose[0]: v[::-1]}, live)
            rest = {n: v for n, v in big.items() if n != k}
            yield update("update-remove", big, rest, F.live(r, rest))
            yield update("update-add", rest, big, live)
        yield case("delete", "Delete", {"id": ident, "properties": F.state(r, small), "old_inputs": small})
    chosen = set(diverse(F, 160))
    for token, r in sorted(F.resources.items()):  # every other type: names and shapes in both directions
        if token in chosen:
            continue
        big = next((m for m in (F.inputs(r, True, d) for d in (3, 2, 1)) if len(json.dumps(m)) < 30000), F.inputs(r))
        base = {"urn": urn(token), "name": NAME, "type": token}
        live = F.live(r, big)
        changed = {k: v if create_only(r, k) else F.other(r["inputs"][k], v) for k, v in big.items()}
        for name, rpc, req in (
            ("create", "Create", {"properties": big}),
            ("read-import", "Read", {"id": "id-1"}),
            ("update-all", "Update", {"id": "id-1", "olds": F.state(r, big), "old_inputs": big, "news": changed}),
        ):
            yield {
                "id": f"crud/{token}/{name}",
                "conf": "plain",
                "rpc": rpc,
                "req": {**base, **req},
                "stub": {"model": live},
            }
    yield from group_crud_special(F)


def group_crud_special(F):
    token = "aws-native:logs:LogGroup"
    base = {"urn": urn(token), "name": NAME, "type": token}
    ins = {"logGroupName": "g", "retentionInDays": 3}
    state = {**ins, "arn": "arn-v", "__inputs": secret(ins)}
    model = {"LogGroupName": "g", "RetentionInDays": 3, "Arn": "arn-v"}
    new = {**ins, "retentionInDays": 5}
    failed = {"OperationStatus": "FAILED", "ErrorCode": "NotStabilized", "StatusMessage": "never settled"}
    hooks = [
        {"HookTypeName": "Acme::Ok", "HookStatus": "HOOK_COMPLETE_SUCCEEDED"},
        {
            "HookTypeName": "Acme::Guard",
            "HookTypeArn": "arn:hook",
            "HookTypeVersionId": "3",
            "HookStatus": "HOOK_COMPLETE_FAILED",
            "HookStatusMessage": "not allowed",
            "HookEventTime": 1700000000,
        },
        {"HookTypeName": "Acme::Soft", "HookStatus": "HOOK_FAILED"},
    ]
    gone, running = [400, "ResourceNotFoundException", "gone"], {"OperationStatus": "IN_PROGRESS"}
    denied = [400, "AccessDeniedException", "no"]

    def code(c):
        return {**failed, "ErrorCode": c}

    create, update, delete, read = (
        {"properties": ins},
        {"id": "g", "olds": state, "old_inputs": ins, "news": new},
        {"id": "g", "properties": state, "old_inputs": ins},
        {"id": "g", "properties": state, "inputs": ins},
    )
    cases = [
        ("create-polled", "Create", create, {"events": [running, running, {}], "model": model}),
        ("create-pending", "Create", create, {"events": [{"OperationStatus": "PENDING"}, {}], "model": model}),
        ("create-not-stable", "Create", create, {"events": [failed], "model": model}),
        ("create-not-stable-later", "Create", create, {"events": [running, failed], "model": model}),
        ("create-not-stable-unreadable", "Create", create, {"events": [failed], "get": [denied]}),
        ("create-no-identifier", "Create", create, {"events": [{**failed, "Identifier": None}]}),
        ("create-success-no-identifier", "Create", create, {"events": [{"Identifier": None}]}),
        ("create-exists", "Create", create, {"events": [code("AlreadyExists")], "model": model}),
        ("create-denied", "Create", create, {"fail": denied}),
        ("create-hooks", "Create", create, {"events": [{**failed, "Identifier": None}], "hooks": hooks}),
        ("create-no-request-token", "Create", create, {"events": [{**running, "RequestToken": None}]}),
        (
            "create-failed-no-token",
            "Create",
            create,
            {"events": [{**failed, "RequestToken": None, "Identifier": None}]},
        ),
        ("create-cancelled", "Create", create, {"events": [{"OperationStatus": "CANCEL_COMPLETE"}]}),
        (
            "create-throttled",
            "Create",
            create,
            {"events": [{**code("Throttling"), "Identifier": None}] * 2 + [{}], "model": model},
        ),
        ("create-late-read", "Create", create, {"get": [gone, "ok"], "model": model}),
        ("create-unreadable", "Create", create, {"get": [denied]}),
        ("create-bad-value", "Create", {"properties": {"retentionInDays": "x"}}, {}),
        ("create-null-value", "Create", {"properties": {"retentionInDays": None}}, {}),
        ("create-unknown-value", "Create", {"properties": {"logGroupName": UNKNOWN}}, {"model": model}),
        ("create-undeclared", "Create", {"properties": {**ins, "zz": 1}}, {"model": model}),
        ("create-null-model", "Create", create, {"model": {"LogGroupName": None, "Arn": "a", "Odd": None}}),
        ("update-polled", "Update", update, {"events": [running, {}], "model": model}),
        ("update-large", "Update", {**update, "news": {**ins, "retentionInDays": 3000000000}}, {"model": model}),
        ("create-large", "Create", {"properties": {"retentionInDays": 3000000000}}, {"model": model}),
        ("update-failed", "Update", update, {"events": [code("InvalidRequest")], "model": model}),
        ("update-denied", "Update", update, {"fail": denied}),
        ("update-unreadable", "Update", update, {"get": [gone]}),
        (
            "update-no-checkpoint",
            "Update",
            {**update, "olds": {"logGroupName": "g", "retentionInDays": 3}},
            {"model": model},
        ),
        ("update-plain-checkpoint", "Update", {**update, "olds": {**ins, "__inputs": ins}}, {"model": model}),
        ("delete-polled", "Delete", delete, {"events": [running, {}]}),
        ("delete-gone-event", "Delete", delete, {"events": [code("NotFound")]}),
        ("delete-gone-call", "Delete", delete, {"fail": gone}),
        ("delete-failed", "Delete", delete, {"events": [code("ResourceConflict")]}),
        ("delete-no-inputs", "Delete", {"id": "g", "properties": state}, {}),
        ("read-404", "Read", read, {"get": [[404, "UnknownOperationException", "odd"]]}),
        ("read-denied", "Read", read, {"get": [denied]}),
        ("read-type-missing", "Read", read, {"get": [[400, "TypeNotFoundException", "no type"]]}),
        ("read-empty-properties", "Read", {"id": "g", "properties": {}, "inputs": {}}, {"model": model}),
        (
            "read-plain-checkpoint",
            "Read",
            {"id": "g", "properties": {**ins, "__inputs": ins}, "inputs": ins},
            {"model": model},
        ),
        ("read-import-gone", "Read", {"id": "g"}, {"get": [gone]}),
    ]
    for name, rpc, req, stub in cases:
        yield {"id": f"crud/special/{name}", "conf": "plain", "rpc": rpc, "req": {**base, **req}, "stub": stub}
    yield {
        "id": "crud/special/create-role",
        "conf": "role",
        "rpc": "Create",
        "req": {**base, **create},
        "stub": {"model": model},
    }
    for rpc, req in (("Create", create), ("Read", read), ("Update", update), ("Delete", delete)):
        yield {
            "id": f"crud/special/unknown-type-{rpc.lower()}",
            "conf": "plain",
            "rpc": rpc,
            "req": {**req, "urn": urn("aws-native:s3:Nothing"), "name": NAME},
        }
    ext = "aws-native:index:ExtensionResource"
    base = {"urn": urn(ext), "name": NAME, "type": ext}
    ins = {
        "type": "AWS::X::Y",
        "properties": {"Name": "n", "Size": 1, "List": [1, 2], "Secret": secret("s"), "A": {"B": "c"}},
        "writeOnly": ["Secret"],
        "createOnly": ["Name"],
    }
    out = {"Name": "n", "Size": 1, "List": [1, 2], "A": {"B": "c"}, "Arn": "a"}
    state = {"outputs": {**out, "Secret": "s"}, "__inputs": secret(ins)}
    new = {**ins, "properties": {**ins["properties"], "Size": 2, "List": [2, 3, 4], "A": {"B": "d", "E": 1}}}
    for name, rpc, req, stub in [
        ("create", "Create", {"properties": ins}, {"model": out}),
        ("create-preview", "Create", {"properties": ins, "preview": True}, {}),
        ("create-failed", "Create", {"properties": ins}, {"events": [failed], "model": out}),
        ("import", "Read", {"id": "n"}, {"model": out}),
        ("read-same", "Read", {"id": "n", "properties": state, "inputs": ins}, {"model": out}),
        ("read-drift", "Read", {"id": "n", "properties": state, "inputs": ins}, {"model": {**out, "Size": 7}}),
        ("read-gone", "Read", {"id": "n", "properties": state, "inputs": ins}, {"get": [gone]}),
        ("update", "Update", {"id": "n", "olds": state, "old_inputs": ins, "news": new}, {"model": out}),
        (
            "update-type",
            "Update",
            {"id": "n", "olds": state, "old_inputs": ins, "news": {**ins, "type": "AWS::X::Z"}},
            {"model": out},
        ),
        ("update-preview", "Update", {"id": "n", "olds": state, "old_inputs": ins, "news": new, "preview": True}, {}),
        ("diff-same", "Diff", {"id": "n", "olds": state, "old_inputs": ins, "news": ins}, {}),
        ("diff", "Diff", {"id": "n", "olds": state, "old_inputs": ins, "news": new}, {}),
        ("delete", "Delete", {"id": "n", "properties": state, "old_inputs": ins}, {}),
        ("delete-no-inputs", "Delete", {"id": "n", "properties": state}, {}),
    ]:
        yield {"id": f"crud/{ext}/{name}", "conf": "plain", "rpc": rpc, "req": {**base, **req}, "stub": stub}


def group_invoke(F):
    n = "aws-native:index:"

    def case(name, tok, args, conf="plain", /, **stub):
        rec = {
            "id": f"invoke/{tok.removeprefix('aws-native:')}/{name}",
            "conf": conf,
            "rpc": "Invoke",
            "req": {"tok": tok, "args": args},
        }
        return {**rec, "stub": stub} if stub else rec

    yield case("refused", n + "getAccountId", {}, "role", refuse=["GetCallerIdentity"])
    for f in ("getAccountId", "getRegion", "getUrlSuffix", "getPartition"):
        yield case("plain", n + f, {})
        yield case("extra", n + f, {"zz": 1})
        yield case("china", n + f, {}, "china")
    yield case("plain", n + "getAzs", {})
    yield case("other", n + "getAzs", {"region": "eu-west-1"}, zones=["eu-west-1a"])
    yield case("number", n + "getAzs", {"region": 3})
    yield case("unknown", n + "getAzs", {"region": UNKNOWN})
    yield case("null", n + "getAzs", {"region": None})
    yield case("refused", n + "getAzs", {}, refuse=["DescribeAvailabilityZones"])
    blocks = [
        ("10.20.0.0/22", 3, 8),
        ("10.1.2.77/26", 2, 5),
        ("fd00:1::/62", 4, 64),
        ("192.168.1.0/24", 5, 6),
        ("192.168.0.0/24", 6, 36),
        ("0.0.0.0/8", 1, 8),
        ("::/48", 1, 64),
        ("10.0.0.0/24", 1, 16),
        ("10.0.0.0/24", 256, 0),
        ("10.0.0.0/24", 0, 4),
        ("10.0.0.0/24", 257, 4),
        ("10.0.0.0/24", 1.5, 4),
        ("10.0.0.0/24", 1, -1),
        ("10.0.0.0/33", 1, 4),
        ("text", 1, 4),
        ("10.0.0.0", 1, 4),
        (7, 1, 4),
        ("10.0.0.0/24", "1", 4),
        ("10.0.0.0/24", 1, "4"),
        ("10.0.0.0/24", 1, 32),
        ("10.0.0.0/24", 1, 33),
        ("fd00::/8", 2, 128),
        ("fd00::/8", 1, 129),
        ("255.255.255.0/24", 4, 6),
        ("255.255.255.0/24", 5, 6),
        (UNKNOWN, 1, 1),
        (secret("10.0.0.0/24"), 1, 1),
    ]
    for i, (b, c, m) in enumerate(blocks):
        yield case(f"{i}", n + "cidr", {"ipBlock": b, "count": c, "cidrBits": m})
    for k in ("ipBlock", "count", "cidrBits"):
        yield case(
            f"no-{k}",
            n + "cidr",
            {x: v for x, v in {"ipBlock": "10.0.0.0/24", "count": 1, "cidrBits": 4}.items() if x != k},
        )
    ssm = {
        "parameters": {
            "s": ["String", "v"],
            "l": ["StringList", "a,b,,c"],
            "x": ["SecureString", "v"],
            "e": ["StringList", ""],
        }
    }
    for f in ("getSsmParameterString", "getSsmParameterList"):
        for name, args in [
            ("string", {"name": "s"}),
            ("list", {"name": "l"}),
            ("secure", {"name": "x"}),
            ("empty", {"name": "e"}),
            ("missing", {}),
            ("number", {"name": 1}),
            ("secret", {"name": secret("s")}),
            ("unknown", {"name": UNKNOWN}),
        ]:
            yield case(name, n + f, args, **ssm)
        yield case("not-found", n + f, {"name": "s"}, fail=[400, "ParameterNotFound", "none"])
    exports = {"exports": [[["a", "1"]], [["b", "2"], ["c", "3"]]]}
    for name, args in [
        ("first", {"name": "a"}),
        ("second", {"name": "c"}),
        ("none", {"name": "zz"}),
        ("missing", {}),
        ("number", {"name": 1}),
        ("null", {"name": None}),
    ]:
        yield case(name, n + "importValue", args, **exports)
    yield case("x", n + "noSuchFunction", {})
    yield case("x", "aws-native:s3:getNothing", {})
    yield case("x", "aws-native:s3:Bucket", {})
    fs = sorted(F.functions)
    of_cf = {r["cf"]: r for r in F.resources.values()}
    named = [
        f
        for f in fs
        if len(F.functions[f]["ids"]) > 1 or "awsId" in of_cf.get(F.functions[f]["cf"], {"outputs": {}})["outputs"]
    ]
    for tok in sorted(set(pick(fs, 40) + pick(named, 20))):
        f = F.functions[tok]
        r = of_cf.get(f["cf"])
        if not r:
            continue
        args = {k: f"{k}-v" for k in f["ids"]}
        yield case("ok", tok, args, model=F.live(r, F.inputs(r, True)))
        yield case("odd", tok, args, model={"Id": "x", "Doc": {"Version": "1", "ARNs": [{"VPCId": "v"}]}, "None": None})
        yield case("gone", tok, args, get=[[400, "ResourceNotFoundException", "gone"]])
        yield case("missing", tok, {})
        yield case("number", tok, {k: 1 for k in args})
        yield case("secret", tok, {k: secret(v) for k, v in args.items()}, model={})
        yield case("unknown", tok, {k: UNKNOWN for k in args}, model={})
        yield case("extra", tok, {**args, "zz": [1]}, model={"A": 1})
    yield case("denied", "aws-native:s3:getBucket", {"bucketName": "b"}, get=[[400, "AccessDeniedException", "no"]])


def group_list(F):
    def case(name, token, pages=(), /, **req):
        rec = {"id": f"list/{token}/{name}", "conf": "plain", "rpc": "List", "req": {"token": token, **req}}
        return {**rec, "stub": {"pages": list(pages)}} if pages else rec

    listed = sorted(t for t, r in F.resources.items() if r.get("hasListHandler"))
    queried = [t for t in listed if F.resources[t].get("listInputs", {}).get("properties")]
    plain_ = [t for t in listed if t not in queried]
    renamed = [t for t in queried if F.resources[t].get("listIrreversibleNames")]
    two = [["a", "b"], ["c"]]
    for token in sorted(set(pick(plain_, 20) + pick(queried, 30) + renamed)):
        r = F.resources[token]
        spec = r.get("listInputs", {})
        props = spec.get("properties", {})
        q = {k: F.value(v, k, True) for k, v in sorted(props.items())}
        yield case("all", token, two, query=q)
        yield case("typo", token, query={**q, "zzTypo": 1})
        yield case("none", token, two)
        if props:
            k = sorted(props)[0]
            yield case("required", token, two, query={k: v for k, v in q.items() if k in spec.get("required", [])})
            yield case("wrong", token, query={**q, k: 7 if props[k].get("type") == "string" else "text"})
            yield case("unknown", token, query={**q, k: UNKNOWN})
            yield case("secret", token, two, query={**q, k: secret(q[k])})
            yield case("null", token, two, query={k: None for k in q})
    b = "aws-native:s3:Bucket"
    yield case("paged-1", b, two, page_size=2)
    yield case("paged-2", b, two, page_size=2, continuation_token="{token}")
    yield case("paged-3", b, two, page_size=2, continuation_token="{token}")
    yield case("limit", b, two, limit=1)
    yield case("limit-2", b, [["a"], ["b"], ["c"]], limit=2)
    yield case("small-1", b, two, page_size=1)
    yield case("small-2", b, two, page_size=1, continuation_token="{token}")
    yield case("small-3", b, two, page_size=5, continuation_token="{token}")
    yield case("limited-1", b, [["a", "b"], ["c", "d"]], page_size=2, limit=3)
    yield case("limited-2", b, [["a", "b"], ["c", "d"]], page_size=2, limit=3, continuation_token="{token}")
    yield case("limit-big", b, two, limit=250)
    yield case("limit-page", b, two, limit=50, page_size=75)
    yield case("other-1", b, two, page_size=2)
    yield case("other-limit", b, two, page_size=2, limit=9, continuation_token="{token}")
    yield case("other-type", "aws-native:logs:LogGroup", two, page_size=2, continuation_token="{token}")
    yield case("bad-token", b, two, continuation_token="nope")
    yield case("empty", b, [[]])
    for name, req in [
        ("limit-negative", {"limit": -1}),
        ("page-negative", {"page_size": -1}),
        ("page-large", {"page_size": 101}),
        ("page-max", {"page_size": 100}),
        ("both-negative", {"limit": -1, "page_size": -1}),
    ]:
        yield case(name, b, two, **req)
    yield case("empty-identifier", b, [["a", ""]])
    yield {
        "id": f"list/{b}/denied",
        "conf": "plain",
        "rpc": "List",
        "req": {"token": b},
        "stub": {"fail": [400, "AccessDeniedException", "no"]},
    }
    for token in [
        "aws-native:s3:Nothing",
        "",
        "aws-native:index:ExtensionResource",
        "aws-native:cloudformation:CustomResourceEmulator",
    ] + pick(sorted(set(F.resources) - set(listed)), 5):
        yield case("refused", token)


def group_config(F):
    def check(name, news, olds=None):
        return {
            "id": f"config/check/{name}",
            "conf": "plain",
            "rpc": "CheckConfig",
            "req": {"urn": urn("pulumi:providers:aws-native"), "olds": olds or {}, "news": news},
        }

    def diff(name, olds, news):
        return {
            "id": f"config/diff/{name}",
            "conf": "plain",
            "rpc": "DiffConfig",
            "req": {"urn": urn("pulumi:providers:aws-native"), "olds": olds, "news": news},
        }

    def conf(name, values, /, **stub):
        rec = {"id": f"config/configure/{name}", "conf": None, "rpc": "Configure", "req": configure(values)}
        return {**rec, "stub": stub} if stub else rec

    yield check("empty", {})
    yield check("good", {"region": "eu-west-1", "version": "1.0.0", "zz": 1})
    flags = ("skipGetEc2Platforms", "skipMetadataApiCheck", "skipRegionValidation")
    for k in ("ignoreTags", "insecure", "skipRequestingAccountId", "skipCredentialsValidation") + flags:
        for name, v in [
            ("true", True),
            ("false", False),
            ("text", "true"),
            ("text-false", "false"),
            ("text-empty", ""),
            ("number", 1),
            ("unknown", UNKNOWN),
            ("null", None),
            ("secret", secret(True)),
            ("map", {"a": 1}),
        ]:
            yield check(f"{k}-{name}", {"region": "us-east-1", k: v})
    yield check(
        "several", {"insecure": True, "ignoreTags": {}, "skipRequestingAccountId": False, "skipRegionValidation": False}
    )
    yield diff("none", {}, {})
    yield diff("same", {"region": "a", "x": 1}, {"region": "a", "x": 1})
    yield diff("region", {"region": "a", "x": 1}, {"region": "b", "x": 1})
    yield diff("add", {"region": "a"}, {"region": "a", "y": 1})
    yield diff("remove", {"region": "a", "y": 1}, {"region": "a"})
    yield diff("unknown", {"region": "a"}, {"region": UNKNOWN})
    yield diff("secret", {"accessKey": "a"}, {"accessKey": secret("a")})
    yield diff("nested", {"defaultTags": {"tags": {"a": "1"}}}, {"defaultTags": {"tags": {"a": "2"}}})
    yield diff("null", {"region": "a"}, {"region": "a", "profile": None})
    yield conf("good", BASE)
    yield conf("empty", {})
    yield conf("no-region", {k: v for k, v in BASE.items() if k != "region"})
    yield conf("empty-region", {**BASE, "region": ""})
    for k in ("endpoints", "assumeRole", "allowedAccountIds", "forbiddenAccountIds", "defaultTags", "autoNaming"):
        for name, v in [
            ("bad-json", "{"),
            ("text", '"x"'),
            ("number", "3"),
            ("list", "[1]"),
            ("map", '{"a": 1}'),
            ("null", "null"),
            ("empty", ""),
        ]:
            yield conf(f"{k}-{name}", {**BASE, k: v})
    for k in ("maxRetries", "maxRetryRateTokens"):
        for v in ("3", "0", "-1", "x", "1.5", "", "99999999999999999999"):
            yield conf(f"{k}-{v or 'empty'}", {**BASE, k: v})
    yield conf("default-tags-bare", {**BASE, "defaultTags": '{"a": "b"}'})
    yield conf("default-tags-text", {**BASE, "defaultTags": '{"tags": "x"}'})
    yield conf("profile-missing", {**BASE, "profile": "nobody"})
    yield conf("credentials-file-missing", {**BASE, "sharedCredentialsFile": "{home}/none"})
    ask = {**BASE, "skipCredentialsValidation": "false"}
    yield conf("identity", ask)
    yield conf("identity-refused", ask, refuse=["GetCallerIdentity"])
    yield conf("allowed", {**ask, "allowedAccountIds": '["123456789012"]'})
    yield conf("not-allowed", {**ask, "allowedAccountIds": '["1"]'})
    yield conf("forbidden", {**ask, "forbiddenAccountIds": '["123456789012"]'})
    yield conf("not-forbidden", {**ask, "forbiddenAccountIds": '["1"]'})
    yield conf("empty-allowed", {**ask, "allowedAccountIds": "[]", "forbiddenAccountIds": '["1"]'})
    yield conf("skipped-guard", {**BASE, "allowedAccountIds": '["1"]'})
    role = {
        "roleArn": "arn:aws:iam::1:role/r",
        "sessionName": "s",
        "durationSeconds": 1800,
        "externalId": "e",
        "policy": "{}",
        "policyArns": ["arn:p"],
        "tags": {"t": "v"},
        "transitiveTagKeys": ["t"],
    }
    yield conf("assume-role", {**ask, "assumeRole": json.dumps(role)})
    yield conf(
        "assume-role-minimal", {**ask, "assumeRole": json.dumps({"roleArn": role["roleArn"], "sessionName": "s"})}
    )
    yield conf("assume-role-no-arn", {**ask, "assumeRole": '{"sessionName": "s"}'})
    for rpc, req in [
        ("Check", check_req("aws-native:logs:LogGroup", {})),
        ("Diff", {"id": "g", "urn": urn("aws-native:logs:LogGroup"), "olds": {}, "news": {}}),
        ("Create", {"urn": urn("aws-native:logs:LogGroup"), "properties": {}}),
        ("Read", {"id": "g", "urn": urn("aws-native:logs:LogGroup")}),
        ("Delete", {"id": "g", "urn": urn("aws-native:logs:LogGroup")}),
        ("Invoke", {"tok": "aws-native:index:getRegion"}),
        ("Invoke", {"tok": "aws-native:index:getAccountId"}),
        ("List", {"token": "aws-native:logs:LogGroup"}),
        ("Call", {"tok": "x"}),
        ("Construct", {"type": "x", "name": "n"}),
        ("GetMapping", {"key": "k"}),
        ("GetMappings", {"key": "k"}),
        ("Cancel", {}),
        ("GetSchema", {"version": 1}),
    ]:
        yield {
            "id": f"config/unconfigured/{rpc}{'-' + req['tok'].rsplit(':', 1)[-1] if rpc == 'Invoke' else ''}",
            "conf": None,
            "rpc": rpc,
            "req": req,
        }


GROUPS = [group_check, group_tags, group_naming, group_diff, group_crud, group_invoke, group_list, group_config]


def main():
    ap = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    ap.add_argument("binary")
    ap.add_argument("out")
    ap.add_argument("--only", default="")
    ap.add_argument("--times", action="store_true")
    ap.add_argument("--facts", required=True)
    a = ap.parse_args()
    configs = {k: {**BASE, **v} for k, v in CONFIGS.items()}
    facts, runner, count, crashes = Facts(a.facts), Runner(a.binary, configs), collections.Counter(), []
    # The Go client drops a connection on which the answer overtakes the end of its own write; the request is then sent again.
    runner.stub.delay = 0.001
    with open(a.out, "wb") as file, gzip.GzipFile("", "wb", 9, file, mtime=0) as out:

        def line(d):
            out.write(json.dumps(d, separators=(",", ":"), ensure_ascii=False).encode() + b"\n")

        line({"corpus": 1, "configs": configs})
        try:
            for rec in (rec for group in GROUPS for rec in group(facts)):
                if a.only and not re.search(a.only, rec["id"]):
                    continue
                t = time.perf_counter()
                got = runner.send(rec)
                t = time.perf_counter() - t
                if a.times and t > 1:
                    print(f"{t:5.1f}s {rec['id']}")
                if "error" not in got["res"] and "ok" not in got["res"]:
                    crashes.append(rec["id"])
                    print(
                        f"{'crash' if 'crash' in got['res'] else 'timeout'}: {rec['id']}: {runner.last_words[:160]}",
                        flush=True,
                    )
                line({**rec, **got})
                count[rec["id"].split("/")[0]] += 1
        finally:
            runner.close()
    print(
        ", ".join(f"{k} {v}" for k, v in count.items()),
        f"| {sum(count.values())} requests, {len(crashes)} crashes or timeouts, {os.path.getsize(a.out) / 1e6:.1f} MB",
    )


if __name__ == "__main__":
    main()
