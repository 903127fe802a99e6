"""Makes edits from the history of public CloudFormation templates, and checks that each reaches Cloud Control.

A line of FACTS/reference/real-edits.jsonl.gz has `id`, `type`, `old` and `new` (CloudFormation properties), and from the
type's schema `sets`, `defaults`, `writeOnly` and `createOnly`.

Each edit is made in both directions, against a Cloud Control that returns what it gets, apart from write-only values.
The provider gets the calls of a deployment, and has its default settings. The handler must get the model that a fresh
create sends, and the next plan must be empty. A replacement passes only if a create-only value changed, and a warning
only if it names the property. A replacement may stop, and the consent that its error prints must let it pass.
So may the removal of a value that AWS keeps, and the edit must pass once that input is restored.
Each edit of a policy is repeated after someone has added a Deny to it, which the update must not remove.
The exceptions, in provider/compat/real-edits.tsv, would delete a resource for a successor that violates its schema.
"""

import argparse
import copy
import gzip
import itertools
import json
import random
import re
import sys
from collections import Counter
from pathlib import Path
from typing import Any, NamedTuple

import desired_states
import engine
import live_models
import wire
import yaml
from edits.documents import Json
from engine import State

SAMPLE_PAIRS = 350
CONSENTED = "replaced with a consent"
INVALID = "stopped for an invalid successor"
KEPT_WARNS, KEPT_FAILS = "updated with a warning about a kept value", "failed once for a lasting value"
KEPT_STOPS = {
    "stopped for a kept grant": re.compile(r"removing (\S+) would not end the access"),
    "stopped for a kept reference": re.compile(r"keep using the value of (.+?) after its removal"),
}
KEPT = (KEPT_WARNS, KEPT_FAILS, *KEPT_STOPS)
DENY_KEPT, DENY_STOPS = "kept an added Deny", "stopped for an added Deny"
DENY = {"Sid": "AddedByHand", "Effect": "Deny", "Action": "*", "Resource": "*"}
PASSING = ("updated", "updated with a warning", "equivalent", "replaced", CONSENTED, "lost with a warning", *KEPT)
CONSENT = re.compile(r"pulumi config set --path 'aws-native:allowDataLossOnce\.(\w+)' '(.+)' --stack ")
RUNS = itertools.count()

ROOT = Path(__file__).resolve().parents[2]
EXCEPTIONS = (ROOT / "provider/compat/real-edits.tsv").read_text().splitlines()
EXPECTED_STOPS = {tuple(line.split("\t")[:2]) for line in EXCEPTIONS if not line.startswith("#")}
SETS = yaml.safe_load((ROOT / "cf-schemas/semantics/sets.yaml").read_text())
# Not sets, whatever the schema states.
ORDERED = {(row["type"], row["path"]) for row in SETS["exceptions"]}
POLICY_LIST = re.compile(r"/Statement(/\*/((Not)?(Action|Resource)|(Not)?Principal/\w+|Condition/[^/]+/[^*]+))?$")
POLICY_ACTION = re.compile(r"/Statement/\*/(Not)?Action/\*$")
# The services take these values as strings.
TEXT = re.compile(r"/Statement/\*/Condition/|^/Parameters/[^/]+$")
# Write-only values that an update may omit if they are unchanged, because the handler would act on them again.
SENT_ONCE = [
    "BlockDeviceMappings",
    "Code",
    "DBSnapshotIdentifier",
    "MasterUserPassword",
    "SecretString",
    "SourceDBInstanceIdentifier",
    "StackInstancesGroup",
]
# The values that an update must send in place of a removed write-only one, as CloudFormation does.
RESETS = {"AccessControl": "Private"}


class Created(NamedTuple):
    program: Json
    identifier: str
    state: State
    model: Json  # As the create sent it.


class Verdict(NamedTuple):
    kind: str
    detail: object = ""


class Rejected(Exception):
    """Check has reported failures."""


def canonical(value: Any, pair: Json, path: str = "") -> Any:
    """Sorts sets, and omits schema defaults and empty lists.

    In a policy, lists are sets, one value stands for a list of it, and actions have no case.
    """
    if POLICY_LIST.search(path):
        entries = [canonical(entry, pair, f"{path}/*") for entry in (value if isinstance(value, list) else [value])]
        return sorted({repr(entry): entry for entry in entries}.values(), key=repr)
    if isinstance(value, list):
        entries = [canonical(entry, pair, f"{path}/*") for entry in value]
        is_set = path in pair["sets"] and (pair["type"], path[1:]) not in ORDERED
        return sorted(entries, key=repr) if is_set or path.endswith("/Tags") else entries
    if isinstance(value, dict):
        return {
            name: canonical(child, pair, f"{path}/{name}")
            for name, child in sorted(value.items())
            if child != pair["defaults"].get(f"{path}/{name}", [])
        }
    if isinstance(value, str):
        return value.lower() if POLICY_ACTION.search(path) else value
    return json.dumps(value) if TEXT.search(path) else value


def without(model: Json, paths: list[str]) -> Json:
    model = copy.deepcopy(model)
    for path in paths:
        wire.drop(model, path.split("/"))
    return model


def changed(old: Json, new: Json, paths: list[str]) -> list[str]:
    """Those of the paths at which the models differ."""
    return [path for path in paths if select(old, path.split("/")) != select(new, path.split("/"))]


def select(value: Any, path: list[str]) -> list[Any]:
    if not path:
        return [value]
    if isinstance(value, list):
        return [found for entry in value for found in select(entry, path[1:] if path[0] == "*" else path)]
    return select(value[path[0]], path[1:]) if isinstance(value, dict) and path[0] in value else []


def mentions(message: str, difference: str) -> bool:
    """Whether the message names the top-level property of a difference such as `/Code/S3Key: want ...`."""
    name = re.split("[/:]", difference)[1]
    return bool(re.search(rf"\b{name}\b", message, re.IGNORECASE))


def add_deny(live: Any, wanted: Any) -> bool:
    """Adds the statement to the first policy of `live` that the edit changes and keeps. Returns whether there is one."""
    if live == wanted:
        return False
    if isinstance(live, dict) and isinstance(wanted, dict):
        if "Statement" in live and "Statement" in wanted:
            statements = live["Statement"]
            live["Statement"] = [*(statements if isinstance(statements, list) else [statements]), DENY]
            return True
        # Another name makes it another policy, whose removal the plan shows.
        is_same = live.get("PolicyName") == wanted.get("PolicyName")
        return is_same and any(add_deny(value, wanted.get(name)) for name, value in live.items())
    return isinstance(live, list) and isinstance(wanted, list) and any(map(add_deny, live, wanted))


class Trial:
    """One pair against a provider, with the calls that the engine would make."""

    def __init__(self, session: Any, pair: Json) -> None:
        self.session, self.cloud, self.pair = session, session.cloud, pair
        self.token = live_models.TOKENS[pair["type"]]
        self.facts = live_models.FACTS["resources"][self.token]

    def run(self) -> dict[str, Verdict]:
        try:
            old, new = self.create(self.pair["old"]), self.create(self.pair["new"])
            verdicts = {}
            for direction, (first, second) in {"forward": (old, new), "back": (new, old)}.items():
                verdicts[direction] = self.edit(first, second)
                if verdicts[direction].kind.startswith("updated") and (verdict := self.edit_beside_deny(first, second)):
                    verdicts[f"{direction} with a Deny"] = verdict
            return verdicts
        except (wire.Failure, Rejected) as error:
            return dict.fromkeys(("forward", "back"), Verdict("error", str(error)))

    def create(self, program: Json) -> Created:
        self.begin_run()
        inputs = self.check(program)
        self.reset("|".join(str(wire.plain(inputs).get(name, "id-1")) for name in self.facts["primaryIdentifier"]))
        identifier, outputs = self.session.create(self.token, inputs)
        return Created(program, identifier, State(inputs, outputs), self.cloud.desired())

    def edit(self, old: Created, fresh: Created) -> Verdict:
        """Deploys the program of `fresh` over `old`."""
        # Where the program leaves the name to the provider, the resource keeps the one that it has.
        generated = (fresh.model.keys() - fresh.program.keys()) & old.model.keys()
        wanted = fresh.model | {name: old.model[name] for name in generated}
        edits = self.differences(wanted, old.model)

        create_only = self.pair["createOnly"]
        causes = changed(old.model, wanted, create_only)
        self.begin_run()
        try:
            step, state = self.deploy(old, fresh.program)
        except Rejected as error:
            return Verdict("stopped", str(error))
        except wire.Failure as error:
            if causes and "AWS is likely to reject the new resource" in error.text:
                return Verdict(INVALID, error.text)
            if not causes and (verdict := self.kept_value(old, fresh, error)):
                return verdict
            consent = CONSENT.search(error.text)
            if not (consent and causes):
                return Verdict("stopped", error.text)
            problem = self.replace_with_consent(old, fresh.program, {consent[1]: consent[2]})
            return Verdict("stopped despite its consent", problem) if problem else Verdict(CONSENTED, causes)

        if step == "replace":
            return Verdict("replaced", causes) if causes else Verdict("needless replacement", edits)
        if causes := changed(canonical(old.model, self.pair), canonical(wanted, self.pair), create_only):
            return Verdict("not replaced", causes)

        faults, warnings = self.faults(old.model, wanted), self.session.engine.warnings()
        excuses = " ".join(warning for warning in warnings if not re.search("may (reject|fail)", warning))
        if silent := [fault for fault in faults if not mentions(excuses, fault)]:
            return Verdict("not planned" if step == "same" else "wrong model", silent)
        if faults:
            return Verdict("lost with a warning", faults + warnings)

        self.begin_run()
        repeated = self.check(fresh.program, state.inputs)
        if engine.plan(self.session, self.token, old.identifier, state, repeated) != "same":
            return Verdict("not settled")
        if not edits:
            return Verdict("equivalent", warnings)
        if any("AWS keeps the current value" in warning for warning in warnings):
            return Verdict(KEPT_WARNS, warnings)
        return Verdict("updated with a warning" if warnings else "updated", warnings)

    def kept_value(self, old: Created, fresh: Created, error: wire.Failure) -> Verdict | None:
        """Judges an error about a removed value that AWS keeps, and takes its step."""
        if error.init_failed and "the update is complete, but" in error.text:
            return Verdict(KEPT_FAILS, error.text)
        found = {kind: ", ".join(pattern.findall(error.text)) for kind, pattern in KEPT_STOPS.items()}
        named = {re.split(r"[.[]", path)[0].lower() for paths in found.values() for path in paths.split(", ")}
        restored = {name: value for name, value in old.program.items() if name.lower() in named}
        if not restored or self.cloud.of("UpdateResource") or fresh.program | restored == fresh.program:
            return None
        verdict = self.edit(old, self.create(fresh.program | restored))
        kind = next(kind for kind, paths in found.items() if paths)
        return Verdict(kind, list(restored)) if verdict.kind in PASSING else verdict

    def edit_beside_deny(self, old: Created, fresh: Created) -> Verdict | None:
        live = without(old.model, self.pair["writeOnly"])
        # A resource's own `Statement` is a single one, and no policy.
        if not any(add_deny(value, fresh.model.get(name)) for name, value in live.items()):
            return None
        self.begin_run()
        try:
            self.deploy(old._replace(model=live), fresh.program)
        except wire.Failure as error:
            is_stop = "would overwrite changes" in error.text and not self.cloud.of("UpdateResource")
            return Verdict(DENY_STOPS) if is_stop else Verdict("failed beside a Deny", error.text)
        sent = wire.apply_patch(live, self.cloud.patch()) if self.cloud.of("UpdateResource") else live
        return Verdict(DENY_KEPT) if str(DENY["Sid"]) in json.dumps(sent) else Verdict("removed a Deny", sent)

    def deploy(self, old: Created, program: Json) -> tuple[engine.Step, State]:
        self.reset(old.identifier)
        self.cloud.live[old.identifier] = without(old.model, self.pair["writeOnly"])
        news = self.check(program, old.state.inputs)
        # A finding about a value does not excuse losing it.
        self.session.engine.logs.clear()

        step, outputs = engine.plan(self.session, self.token, old.identifier, old.state, news), old.state.outputs
        if step == "update":
            outputs = self.session.update(self.token, old.identifier, outputs, old.state.inputs, news)
        elif step == "replace":
            news = self.check(program)
        return step, State(news, outputs)

    def replace_with_consent(self, old: Created, program: Json, consent: Json) -> str:
        """Repeats a refused deployment up to its Delete, in a provider that has the consent. Returns what went wrong."""
        with engine.restart(self.session, {"allowDataLossOnce": json.dumps(consent)}) as session:
            try:
                step, _ = Trial(session, self.pair).deploy(old, program)
                if step != "replace":
                    return f"the plan is {step}"
                session.delete(self.token, old.identifier, old.state.outputs, old.state.inputs)
            except (wire.Failure, Rejected) as error:
                return str(error)
            return "" if session.cloud.of("DeleteResource") else "nothing was deleted"

    def begin_run(self) -> None:
        """Gives the resource a new parent. A provider remembers each URN's calls, and a process per run would be slow."""
        self.session.parent_type = f"edits:index:Run{next(RUNS)}$"

    def faults(self, old: Json, wanted: Json) -> list[str]:
        """The differences between `wanted` and the model that the last deployment has left."""
        write_only, actual = self.pair["writeOnly"], old
        if self.cloud.of("UpdateResource"):
            actual = wire.apply_patch(without(old, write_only), self.cloud.patch())
        wanted = wanted | {name: value for name, value in RESETS.items() if name in old and name not in wanted}

        sent_once = SENT_ONCE + self.pair["createOnly"]
        optional = [live_models.steps(path) for path in sent_once if not changed(old, wanted, [path])]
        unsent = [path for path in write_only if live_models.below(live_models.steps(path), optional)]
        return self.differences(without(wanted, unsent), without(actual, unsent))

    def differences(self, wanted: Json, actual: Json) -> list[str]:
        return list(desired_states.differences(canonical(wanted, self.pair), canonical(actual, self.pair)))

    def check(self, program: Json, olds: Json | None = None) -> Json:
        inputs, failures = self.session.check(self.token, live_models.convert(self.facts, program, True), olds)
        if failures:
            raise Rejected(f"Check rejects {failures}")
        return dict(inputs)

    def reset(self, identifier: str) -> None:
        self.cloud.reset()
        self.cloud.ident, self.cloud.hide = identifier, self.pair["writeOnly"]


def measure(label: str, binary: Path, pairs: list[Json], verbose: bool) -> set[str]:
    """Prints the failures and the number of each verdict, and returns the ids of the pairs that fail."""
    counts, stops, failed = Counter[str](), Counter[tuple[str, str]](), set()
    with engine.start(binary, engine.PROVIDER_ID) as session:
        for pair in pairs:
            for direction, (kind, detail) in Trial(session, pair).run().items():
                counts[kind] += 1
                if kind in (CONSENTED, INVALID, *KEPT):
                    stops[kind, pair["type"]] += 1
                passes = (
                    kind == INVALID
                    if (pair["id"], direction) in EXPECTED_STOPS
                    else kind in (*PASSING, DENY_KEPT, DENY_STOPS)
                )
                if not passes:
                    failed.add(pair["id"])
                if not passes or (verbose and detail):
                    print(label, kind, pair["type"], pair["id"], direction, json.dumps(detail)[:800], sep="\t")

    for (kind, type_name), count in sorted(stops.items()):
        print(label, kind, type_name, count, sep="\t")
    kept, stopped = counts.pop(DENY_KEPT, 0), counts.pop(DENY_STOPS, 0)
    print(f"{label}, with an added Deny: {stopped} edits stop, and {kept} keep it")
    summary = ", ".join(f"{counts[kind]} {kind}" for kind in dict.fromkeys([*PASSING, *counts]))
    print(f"{label}, {counts.total()} edits: {summary}")
    return failed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("provider", type=Path)
    parser.add_argument("facts", type=Path)
    parser.add_argument("--sample", type=int, metavar="N", help=f"only {SAMPLE_PAIRS} pairs, which N selects")
    parser.add_argument("--only", default="", metavar="REGEX", help="only the pairs whose type or id matches")
    parser.add_argument("--peer", type=Path, metavar="DIR", help="also run the provider in DIR, without judging it")
    parser.add_argument("--verbose", action="store_true", help="also print every replacement, stop and warning")
    args = parser.parse_args()

    live_models.load_facts(args.facts)
    with gzip.open(args.facts / "reference/real-edits.jsonl.gz") as lines:
        pairs = [pair for pair in map(json.loads, lines) if re.search(args.only, f"{pair['type']} {pair['id']}")]
    if args.sample is not None:
        pairs = random.Random(args.sample).sample(pairs, min(SAMPLE_PAIRS, len(pairs)))

    failed = measure("provider", args.provider, pairs, args.verbose)
    if args.peer:
        peer = args.peer / engine.PLUGIN
        measure("peer on the failures", peer, [pair for pair in pairs if pair["id"] in failed], args.verbose)
        measure("peer on every tenth pair", peer, pairs[::10], args.verbose)
    print(f"{len(pairs) - len(failed)} of {len(pairs)} pairs pass")
    return 0 if pairs and not failed else 1


if __name__ == "__main__":
    sys.exit(main())
