#!/usr/bin/env python3
"""Measure a provider against resource models that real AWS returned.

usage: live_models.py PROVIDER FACTS [--only RE] [--json OUT] [--at-least PERCENT] [-v]
       live_models.py EMULATOR FACTS --emulator='SWITCHES' [the same options]

FACTS has the corpus, reference/live-models.jsonl.gz, and reference/metadata-facts.json.gz.
Needs the Python package `pulumi`. A line of the corpus has `type`, `id` (the recording's name), `declared` (a desired state
that AWS accepted), `live` (what GetResource returned) and `drift` (paths that somebody really changed in between).
The data is from github.com/go-to-k/cdk-real-drift (Apache-2.0).

The program is `declared` in SDK names and types. A stub on the loopback interface serves `live`. The checks:
  check      Check has no failure
  quiet      Check gives no warning
  create     Create sends `declared`
  settled    Diff after Create is empty
  refresh    Diff after Read shows nothing but true drift
  drift      Diff after Read shows all true drift
  live-edit  one declared scalar is changed in AWS: Diff after Read shows it
  live-add   an element is added in AWS to a declared list that AWS had not extended: Diff after Read shows it
  live-order a list whose order matters is reversed in AWS: Diff after Read shows it
             In these four, a create-only value must instead get a warning and no diff, and no plan may replace.
  edit       one scalar is changed in the program: Diff shows it
  patch      the patch of that edit applies to `live` and changes nothing else, write-only values aside
  import     Read without state gives inputs that keep the declared values and give an empty Diff
  deployed   Check reports nothing about those inputs but a deprecated runtime, also under `strictValidation`
  adopt      Diff of the imported state against the program removes and replaces nothing
An emulator gets two checks: `accepts` (it creates `declared`) and `keys` (it returns every top-level key of `live`).

A patch also removes defaults beside the edit and values that AWS rejects, and a foreign entry of a shared list is not drift, so
provider/compat/live-models.tsv lists those, and the adoptions that replace, for each recording. Any other path fails, and an entry that does not match fails the run.

The last line is the score: the recordings that pass every check. Exit status 0 only if it reaches --at-least (default 100),
and the SDK can express every recording.
"""

import argparse, collections, contextlib, copy, functools, gzip, http.client, json, random, re, subprocess, sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

import resource_types, rule_warnings, wire
from wire import P, plain

Steps = tuple[str | int, ...]
Verdicts = dict[str, str]  # check -> "" when it passes, else "kind: detail"

FACTS: dict = {}  # filled by load_facts
TOKENS: dict[str, str] = {}
REMOVALS = Path(__file__).resolve().parents[2] / "provider/compat/live-models.tsv"
IMPORT_MARK = "__unclaimed"
ACCOUNT, REGION = "111111111111", "us-east-1"
STRICT = {"strictValidation": "true"}
ORDERED = {
    "CacheBehaviors",
    "Columns",
    "Command",
    "EntryPoint",
    "Layers",
    "PlacementStrategies",
    "Stages",
    "TerminationPolicies",
}
CHECKS = "check quiet create settled refresh drift live-edit live-add live-order edit patch import deployed adopt accepts keys".split()


def load_facts(folder: Path) -> None:
    FACTS.update(json.load(gzip.open(folder / "reference/metadata-facts.json.gz")))
    TOKENS.update({facts["cf"]: token for token, facts in FACTS["resources"].items()})
    # The facts take two key schemas of a table for objects. In AWS and in the published SDK they are lists, as that of a global index is.
    table = "aws-native:dynamodb:Table"
    as_list = FACTS["types"][table + "GlobalSecondaryIndex"]["properties"]["keySchema"]
    FACTS["resources"][table]["inputs"]["keySchema"] = as_list
    FACTS["types"][table + "LocalSecondaryIndex"]["properties"]["keySchema"] = as_list


# ---- CloudFormation values as a program writes them


class Inexpressible(Exception):
    """The SDK has no way to write this value."""


def cfn_name(name: str, owner: dict) -> str:
    return owner.get("irreversibleNames", {}).get(name) or name[0].upper() + name[1:]


def convert(spec: dict, value: Any, rename: bool) -> Any:
    """Give scalars their SDK type, as CloudFormation does before it calls a handler; with `rename`, use SDK names."""
    spec = FACTS["types"].get(spec.get("$ref", "").removeprefix("#/types/"), spec)
    kind, members = spec.get("type"), spec.get("inputs", spec.get("properties"))
    if "oneOf" in spec:
        fits = []
        for arm in spec["oneOf"]:
            with contextlib.suppress(Inexpressible):
                fits.append((convert(arm, value, False) != value, len(fits), convert(arm, value, rename)))
        if fits:
            return min(fits)[2]
    elif isinstance(value, dict) and members is not None:
        sdk = {spelling: name for name in members for spelling in (name, cfn_name(name, spec))}
        if unknown := sorted(value.keys() - sdk.keys()):
            raise Inexpressible(f"no such input: {unknown}")
        return {sdk[k] if rename else k: convert(members[sdk[k]], v, rename) for k, v in value.items()}
    elif isinstance(value, dict) and kind == "object":
        return {k: convert(spec.get("additionalProperties", {}), v, rename) for k, v in value.items()}
    elif isinstance(value, list) and kind == "array":
        return [convert(spec["items"], v, rename) for v in value]
    elif kind is None:
        return value
    elif kind == "string" and not isinstance(value, (dict, list)):
        return value if isinstance(value, str) else json.dumps(value)
    elif kind in ("boolean", "integer", "number") and re.fullmatch(r"true|false|-?[\d.]+", str(value).lower()):
        return json.loads(str(value).lower())
    raise Inexpressible(f"other shape: {json.dumps(value)[:60]} is no {kind}")


# ---- JSON documents


def leaves(value: Any, path: Steps = ()) -> Iterator[tuple[Steps, Any]]:
    if isinstance(value, (dict, list)):
        for key, member in value.items() if isinstance(value, dict) else enumerate(value):
            yield from leaves(member, (*path, key))
    else:
        yield path, value


@functools.cache
def names(path: Steps) -> Steps:
    """A path without indexes and case, so that SDK paths and CloudFormation paths compare."""
    return tuple(step.lower() for step in path if isinstance(step, str) and step != "*" and not step.isdigit())


def steps(path: str) -> Steps:
    return tuple(re.findall(r'[^./\[\]"]+', path))


def below(path: Steps, prefixes: list[Steps]) -> bool:
    return any(names(path)[: len(names(prefix))] == names(prefix) for prefix in prefixes)


def overlap(a: Steps, b: Steps) -> bool:
    return below(a, [b]) or below(b, [a])


def contents(value: Any) -> set[tuple[Steps, Any]]:
    return {(names(path), leaf) for path, leaf in leaves(value)}


def value_at(document: Any, path: Steps) -> Any:
    return value_at(document[path[0]], path[1:]) if path else document


def replaced(document: Any, path: Steps, value: Any) -> Any:
    if not path:
        return value
    result = copy.copy(document)
    result[path[0]] = replaced(document[path[0]], path[1:], value)
    return result


def differences(old: Any, new: Any, path: str = "") -> dict[str, str]:
    if isinstance(old, list) and isinstance(new, list):
        old, new = dict(enumerate(old)), dict(enumerate(new))
    if isinstance(old, dict) and isinstance(new, dict):
        return {p: kind for k in old | new for p, kind in differences(old.get(k), new.get(k), f"{path}.{k}").items()}
    return {} if old == new else {path[1:]: "ADD" if old is None else "DELETE" if new is None else "UPDATE"}


def echoed(declared: Any, live: Any, here: Steps = (), there: Steps = ()) -> Iterator[tuple[Steps, Steps, Any]]:
    """Declared scalars that AWS returned as they are, with their paths in both documents."""
    if isinstance(declared, dict) and isinstance(live, dict):
        for key in sorted(declared.keys() & live.keys()):
            yield from echoed(declared[key], live[key], (*here, key), (*there, key))
    elif isinstance(declared, list) and isinstance(live, list) and live:
        for i, element in enumerate(declared):
            j = max(range(len(live)), key=lambda j: len(contents(element) & contents(live[j])))
            yield from echoed(element, live[j], (*here, i), (*there, j))
    elif declared == live and isinstance(declared, (str, int, float)):
        yield here, there, declared


def another(value: Any) -> Any:
    if isinstance(value, dict):
        return {k: another(v) if isinstance(v, (str, int, dict)) else v for k, v in value.items()}
    if isinstance(value, str):
        return re.sub(r"[^\W_](?=[\W_]*$)", lambda m: ("78" if m[0].isdigit() else "qz")[m[0].lower() in "7q"], value)
    return not value if isinstance(value, bool) else value + 1


def without_stack_tags(value: Any) -> Any:
    """CloudFormation made the recorded resources. One that the provider makes does not have its tags; an imported one may."""
    mark = "aws:cloudformation:"
    if isinstance(value, dict):
        return {k: without_stack_tags(v) for k, v in value.items() if not k.startswith(mark)}
    if isinstance(value, list):
        return [
            without_stack_tags(v)
            for v in value
            if not (isinstance(v, dict) and str(v.get("Key", v.get("TagKey"))).startswith(mark))
        ]
    return value


# ---- the checks


class State(NamedTuple):
    inputs: dict
    outputs: dict


def fault(kind: str, detail: Any) -> str:
    return f"{kind}: {json.dumps(detail)}" if detail else ""


def unwanted(plan: dict[str, str], otherwise: str = "update") -> str:
    return fault("REPLACE" if any("REPLACE" in kind for kind in plan.values()) else otherwise, plan)


def missed(plan: dict[str, str], paths: list[Steps]) -> str:
    return fault("missed", [path for path in paths if not any(overlap(path, steps(p)) for p in plan)])


class Recording:
    def __init__(self, row: dict) -> None:
        if row["type"] not in TOKENS:
            raise Inexpressible("no such type")
        self.name, self.token = row["id"], TOKENS[row["type"]]
        self.recorded, self.live = row["live"], without_stack_tags(row["live"])
        self.facts = facts = FACTS["resources"][self.token]
        self.declared, self.drift = convert(facts, row["declared"], False), [steps(p) for p in row["drift"]]
        self.write_only, self.create_only = ([steps(p) for p in facts.get(k, [])] for k in ("writeOnly", "createOnly"))
        known = {names(path): value for path, value in leaves(self.declared | self.live)}
        self.identifier = "|".join(str(known.get(names(steps(p)), "id")) for p in facts["primaryIdentifier"])
        self.before_drift = {path[0]: self.declared[path[0]] for path in self.drift}

    def scalar(self, avoid: list[Steps]) -> tuple[Steps, Steps, Any] | None:
        """A scalar to change and its new value; if possible in a property that AWS rewrote, where hiding too much is likely."""
        found = [
            (here, there, another(v))
            for here, there, v in echoed(self.declared, self.live)
            if another(v) != v and not below(here, avoid) and not str(v).lstrip().startswith(("{", "["))
        ]
        found = [f for f in found if self.declared[f[0][0]] != self.live[f[0][0]]] or found
        return random.Random(self.name).choice(found) if found and not self.drift else None

    def lists(self) -> dict[Steps, list]:
        """Declared lists to which AWS added nothing, by their path in the live model."""
        return {
            there[:i]: value_at(self.live, there[:i])
            for here, there, _ in echoed(self.declared, self.live)
            for i, step in enumerate(here)
            if isinstance(step, int)
            and not self.drift
            and not below(here, self.write_only)
            and len(value_at(self.declared, here[:i])) == len(value_at(self.live, there[:i]))
        }


class Trial:
    """One recording against a provider, with the calls that the engine would make."""

    def __init__(
        self, session: wire.Session, strict: wire.Session, recording: Recording, kind: resource_types.ResourceType
    ) -> None:
        self.strict = strict
        self.session, self.r, self.kind, self.autonames = session, recording, kind, {}
        self.created: State | None = None
        self.verdicts: Verdicts = {}

    def serve(self, live: dict) -> wire.Cloud:
        """Every read returns `live`, and every write succeeds without changing it."""
        cloud = self.session.cloud.reset()
        cloud.live["*"] = live
        for operation in ("CreateResource", "UpdateResource"):
            cloud.script[operation] = lambda _: wire.event("SUCCESS", Identifier=self.r.identifier)
        return cloud

    def program(self, declared: dict | None = None) -> dict:
        return convert(self.r.facts, declared or self.r.declared, True) | self.autonames

    def check(self, news: dict, olds: dict) -> tuple[dict, list[dict]]:
        """Refused inputs go on as they are, so that one fault does not fail every check."""
        inputs, failures = self.session.check(self.r.token, news, olds, seed=bytes(33))
        return news if failures else inputs, [{"property": name, "reason": reason} for name, reason in failures]

    def plan(self, state: State, program: dict) -> dict[str, str]:
        news = self.check(program, state.inputs)[0]
        answer = self.session.diff(self.r.token, self.r.identifier, state.outputs, state.inputs, news)
        # The engine then compares inputs, and SDKs ask to replace on create-only paths.
        if answer.changes == P.DiffResponse.DIFF_UNKNOWN:
            found = differences(plain(state.inputs), plain(news))
            return {p: kind + "_REPLACE" * below(steps(p), self.r.create_only) for p, kind in found.items()}
        if wire.nothing(answer):
            return {}
        detailed = {p: P.PropertyDiff.Kind.Name(d.kind) for p, d in sorted(answer.detailedDiff.items())}
        return detailed or dict.fromkeys(answer.diffs or ["?"], "UPDATE") | dict.fromkeys(answer.replaces, "UPDATE_REPLACE")

    def read(self, live: dict, old: State = State({}, {})) -> State:
        self.serve(live)
        _, outputs, inputs = self.session.read(self.r.token, self.r.identifier, old.outputs, old.inputs)
        return State(inputs, outputs)

    def accepted(self) -> str:
        """Where the provider makes up a name, the program gets the recorded one; if there is none, the resource gets the new one."""
        program = self.program()
        self.session.engine.logs.clear()
        inputs, failures = self.check(program, {})
        self.autonames = {
            k: self.r.live.get(cfn_name(k, self.r.facts), v)
            for k, v in inputs.items()
            if k not in program and isinstance(v, str)
        }
        self.r.live |= {
            cfn_name(k, self.r.facts): v for k, v in self.autonames.items() if not below((k,), self.r.write_only)
        }
        return fault("refused", failures)

    def create(self) -> str:
        cloud = self.serve(self.r.live | self.r.before_drift)
        inputs = self.check(self.program(), {})[0]
        self.created = State(inputs, self.session.create(self.r.token, inputs)[1])
        sent = cloud.desired()
        wanted = self.r.declared | {cfn_name(k, self.r.facts): v for k, v in self.autonames.items()}
        other = set(leaves(sent)) - set(leaves(wanted))
        if other and contents(sent) == contents(wanted) and other <= set(leaves(self.r.live)):
            return ""  # names in the case in which AWS itself returns them
        return fault("differs", differences(wanted, sent))

    def refreshed(self, live: dict) -> dict[str, str]:
        return self.plan(self.read(live, self.created), self.program())

    def is_immutable(self, path: Steps) -> bool:
        marked = self.kind.paths("createOnlyProperties") + self.kind.paths("primaryIdentifier")
        return "update" not in self.kind.schema.get("handlers", {}) or below(path, marked)

    def drifted(self, live: dict, paths: list[Steps]) -> str:
        """The plan after a refresh shows each changed path, except that a create-only one gets a warning instead."""
        self.session.engine.logs.clear()
        plan = self.refreshed(live)
        is_warned = any("changed in AWS" in warning for warning in self.session.engine.warnings())
        immutable = [path for path in paths if self.is_immutable(path)]
        return (
            unwanted({p: k for p, k in plan.items() if "REPLACE" in k or any(overlap(steps(p), path) for path in immutable)})
            or fault("no warning", not is_warned and immutable)
            or missed(plan, [path for path in paths if path not in immutable])
        )

    def patch(self, here: Steps, there: Steps, value: Any) -> str:
        declared, live = replaced(self.r.declared, here, value), replaced(self.r.live, there, value)
        cloud = self.serve(self.r.live)
        news = self.check(self.program(declared), self.created.inputs)[0]
        self.session.update(self.r.token, self.r.identifier, self.created.outputs, self.created.inputs, news)
        patch = cloud.patch()
        try:
            got = contents(wire.apply_patch(self.r.live, patch))
        except wire.PatchError:
            return fault("does not apply", patch)
        if not patch or (names(here), value) not in got:
            return fault("edit lost", [here, patch])
        # The list that holds the edit may be sent whole, as the program has it.
        whole = [here[:i] for i, step in enumerate(here) if isinstance(step, int)]
        free = {leaf for leaf in contents(declared) ^ contents(live) if below(leaf[0], whole)}
        stray = sorted(
            {".".join(path) for path, _ in (got ^ contents(live)) - free if not below(path, self.r.write_only)}
        )
        return fault("touches more", stray and {"paths": stray, "edit": here, "patch": patch})

    def imported(self) -> str:
        state = self.read(self.r.recorded)
        have = [path for path, _ in leaves(plain(state.inputs))]
        lost = {
            here[0]
            for here, _, v in echoed(self.r.declared, self.r.live)
            if v != "" and not below(here, self.r.write_only) and not any(below(p, [here[:1]]) for p in have)
        }
        return fault("lost", sorted(lost)) or unwanted(self.plan(state, state.inputs))

    def unreported(self) -> str:
        """The Check of the import itself, and those of a program that repeats its inputs, before and after the first `up`."""
        imported = self.read(self.r.recorded).inputs
        program = {name: value for name, value in imported.items() if name != IMPORT_MARK}
        findings: list[str] = []
        for session in (self.session, self.strict):
            session.engine.logs.clear()
            for news, olds in ((imported, imported), (program, imported), (program, program)):
                findings += [reason for _, reason in session.check(self.r.token, news, olds)[1]]
            findings += session.engine.warnings() + rule_warnings.unproven(session.engine, self.r.recorded)
        return fault("finding", sorted(set(findings)))

    def adopted(self) -> str:
        plan = self.plan(self.read(self.r.recorded | self.r.before_drift), self.program())
        return unwanted({p: kind for p, kind in plan.items() if kind not in ("ADD", "UPDATE")}, "removal")

    def judge(self, name: str, check: Callable[[], str], after_create: bool = True) -> None:
        try:
            self.verdicts[name] = "not reached: Create failed" if after_create and not self.created else check()
        except wire.Failure as error:
            self.verdicts[name] = f"error: {error}"

    def run(self) -> Verdicts:
        r = self.r
        self.judge("check", self.accepted, after_create=False)
        warnings = self.session.engine.warnings() + rule_warnings.unproven(self.session.engine, r.declared)
        self.judge("quiet", lambda: fault("warning", warnings), after_create=False)
        self.judge("create", self.create, after_create=False)
        self.judge("settled", lambda: unwanted(self.plan(self.created, self.program())))
        self.judge(
            "refresh",
            lambda: unwanted(
                {p: k for p, k in self.refreshed(r.live).items() if not any(overlap(steps(p), d) for d in r.drift)}
            ),
        )
        if r.drift:
            self.judge("drift", lambda: self.drifted(r.live, r.drift))
        if scalar := r.scalar(r.write_only + [steps(p) for p in r.facts["primaryIdentifier"]]):
            here, there, value = scalar
            self.judge("live-edit", lambda: self.drifted(replaced(r.live, there, value), [here]))
        if longer := [
            (p, [*v, another(v[0])])
            for p, v in r.lists().items()
            if not isinstance(v[0], list) and another(v[0]) not in v
        ]:
            there, value = random.Random(r.name).choice(longer)
            self.judge("live-add", lambda: self.drifted(replaced(r.live, there, value), [there]))
        if turned := [(p, v[::-1]) for p, v in r.lists().items() if p[-1] in ORDERED and v != v[::-1]]:
            there, value = turned[0]
            self.judge("live-order", lambda: self.drifted(replaced(r.live, there, value), [there]))
        if scalar := r.scalar(r.write_only + r.create_only):
            here, there, value = scalar
            self.judge(
                "edit", lambda: missed(self.plan(self.created, self.program(replaced(r.declared, here, value))), [here])
            )
            self.judge("patch", lambda: self.patch(here, there, value))
        self.judge("import", self.imported, after_create=False)
        self.judge("deployed", self.unreported, after_create=False)
        self.judge("adopt", self.adopted, after_create=False)
        return self.verdicts


def run_trials(binary: str, recordings: list[Recording], kinds: dict[str, resource_types.ResourceType]) -> dict[str, Verdicts]:
    cloud = wire.Cloud()
    cloud.account = ACCOUNT
    session = wire.Session(binary, cloud, wire.Engine())
    strict = wire.Session(binary, cloud, session.engine, STRICT)
    results = {}
    try:
        for r in recordings:
            if not strict.alive():
                strict.close()
                strict = wire.Session(binary, cloud, session.engine, STRICT)
            if not session.alive():
                session.close()
                session = wire.Session(binary, cloud, session.engine)
            results[r.name] = Trial(session, strict, r, kinds[r.token]).run()
    finally:
        session.close()
        strict.close()
    return results


def emulate(url: str, r: Recording, keys: collections.Counter) -> Verdicts:
    """One recording against an empty emulator; `keys` counts the top-level keys of what it accepts."""

    def post(operation: str, path: str = "/", **body: str) -> dict:
        with contextlib.closing(http.client.HTTPConnection(url.removeprefix("http://"), timeout=60)) as connection:
            connection.request(
                "POST",
                path,
                json.dumps(body).encode(),
                {
                    "X-Amz-Target": f"CloudApiService.{operation}",
                    "Content-Type": "application/x-amz-json-1.0",
                    "Authorization": f"AWS4-HMAC-SHA256 Credential={ACCOUNT}/20260101/{REGION}/cloudcontrolapi/aws4_request, SignedHeaders=host, Signature=0",
                }
                if operation
                else {},
            )
            answer = json.loads(connection.getresponse().read() or "{}")
            return answer.get("ProgressEvent", answer)

    post("", "/_emu/reset")
    event = post("CreateResource", TypeName=r.facts["cf"], DesiredState=json.dumps(r.declared))
    while event.get("OperationStatus") in ("PENDING", "IN_PROGRESS"):
        event = post("GetResourceRequestStatus", RequestToken=event["RequestToken"])
    if event.get("OperationStatus") != "SUCCESS":
        return {"accepts": fault("refused", event.get("StatusMessage", event))}
    answer = post("GetResource", TypeName=r.facts["cf"], Identifier=event["Identifier"])
    model = json.loads(answer.get("ResourceDescription", {}).get("Properties", "{}"))
    inputs = {cfn_name(name, r.facts) for name in r.facts["inputs"]}
    for key in r.live:
        for group in ("all", "declared" if key in r.declared else "filled in by AWS" if key in inputs else "read-only"):
            keys[group, key in model] += 1
    return {"accepts": "", "keys": fault("absent", sorted(r.live.keys() - model.keys()))}


def accept_removals(results: dict[str, Verdicts]) -> list[str]:
    """Clears the faults that REMOVALS lists; gives the recordings whose entry does not match."""
    listed = [line.split("\t") for line in REMOVALS.read_text().splitlines() if not line.startswith("#")]
    unused = []
    for record, check, paths, _reason in listed:
        kind, _, detail = results.get(record, {}).get(check, "").partition(": ")
        is_removal = kind == "touches more" and json.loads(detail)["paths"] == paths.split()
        is_replacement = kind == "REPLACE" and list(json.loads(detail)) == paths.split()
        if is_removal or is_replacement or (kind == "missed" and json.loads(detail) == [paths.split("/")]):
            results[record][check] = ""
        else:
            unused.append(record)
    return unused


def summary(label: str, verdicts: list[str]) -> str:
    kinds = collections.Counter(v.partition(":")[0] for v in verdicts if v)
    return f"{label:10}{verdicts.count(''):4} of {len(verdicts):3}  " + ", ".join(
        f"{n} {kind}" for kind, n in kinds.most_common()
    )


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("binary", type=lambda p: str(Path(p).resolve()))
    parser.add_argument("facts", type=Path)
    parser.add_argument("--only", default="", metavar="RE", help="only recordings whose id or type matches")
    parser.add_argument("--json", type=Path, metavar="OUT", help="write every verdict to this file")
    parser.add_argument("--at-least", type=float, default=100, metavar="PERCENT")
    parser.add_argument(
        "--emulator", metavar="SWITCHES", help="the binary is the emulator; start it with these switches"
    )
    parser.add_argument("-v", action="store_true", help="print every fault")
    args = parser.parse_args()
    load_facts(args.facts)
    recordings, skipped, results, unused, keys = [], {}, {}, [], collections.Counter()
    for row in map(json.loads, gzip.open(args.facts / "reference/live-models.jsonl.gz")):
        if re.search(args.only, row["id"]) or re.search(args.only, row["type"]):
            try:
                recordings.append(Recording(row))
            except Inexpressible as reason:
                skipped[row["id"]] = str(reason)
    if args.emulator is None:
        results = run_trials(args.binary, recordings, resource_types.load(args.facts))
        unused = [record for record in accept_removals(results) if record in results or not args.only]
    else:
        command = [args.binary, "--json", *args.emulator.split()]
        with subprocess.Popen(command, env={}, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as child:
            try:
                url = json.loads(child.stdout.readline() or sys.exit(f"{args.binary} did not start"))["url"]
                results = {r.name: emulate(url, r, keys) for r in recordings}
            finally:
                child.kill()
    if args.json:
        args.json.write_text(json.dumps({"results": results, "skipped": skipped}, indent=1))
    if args.v:
        print(
            *(f"{name} {check} {why[:600]}" for name, v in results.items() for check, why in v.items() if why), sep="\n"
        )
    for record, reason in skipped.items():
        print(f"{record} is not in the SDK: {reason}")
    for record in unused:
        print(f"{REMOVALS.name}: the entry for {record} does not match")
    print(summary("in the SDK", [""] * len(results) + list(skipped.values())))
    for check in CHECKS:
        if verdicts := [v[check] for v in results.values() if check in v]:
            print(summary(check, verdicts))
    for group in sorted({group for group, _ in keys}):
        print(f"keys returned, {group}: {keys[group, True]} of {keys[group, True] + keys[group, False]}")
    passed = sum(not any(v.values()) for v in results.values())
    score = 100 * passed / max(len(results), 1)
    print(f"{passed} of {len(results)} recordings pass every check ({score:.1f}%)")
    return 0 if results and score >= args.at_least and not unused and not skipped else 1


if __name__ == "__main__":
    sys.exit(main())
