#!/usr/bin/env python3
"""Run a provider against desired states from CloudFormation templates and from contract tests of AWS's handlers.

usage: desired_states.py PROVIDER DATA.jsonl[.gz] [--only RE] [--json OUT] [--at-least CASES] [-v]

Needs the Python package `pulumi`, and wire.py beside this file. A line of the data has `id`, `type`,
`create` (CloudFormation properties; a value that only a deployment knows is Pulumi's unknown) and optionally `name` (the logical
name), `invalid` (patterns of findings that are right), `refused` (a pattern of the desired states, as JSON with sorted keys, that
AWS refuses or ignores) and, for a pair, `update`, `replace`, `writeOnly`, `createOnly` and `filledIn` (what AWS adds to the model).
Names and types come from the provider's own package schema. The checks:
  shape    the SDK types can express the properties
  check    Check has no failure
  quiet    Check gives no warning
  create   Create sends the properties as they are, plus at most a generated name
  accepts  no request has a desired state that AWS refuses, unless the plan warned of it
  plan     Diff from `create` to `update` shows a change, and a replacement exactly if `replace`
  patch    the patch turns the model that AWS would return into `update`
The last line is the score. Exit status 0 only if every case holds, and there are --at-least that many (default 1).
"""

import argparse, collections, contextlib, gzip, json, re, sys
from pathlib import Path
from typing import Any

import rule_warnings, wire
from wire import P, UNKNOWN

STAND_INS = {"boolean": True, "integer": 1, "number": 1, "array": [], "object": {}}
# CloudFormation can manage a schedule in a group, and the checks should still reach its create.
# They should also reach the patch that removes a value which AWS keeps.
CONFIG = {"ignoreRules": '["kept-value", "unreadable-resource"]'}
EXPECTED = Path(__file__).resolve().parents[2] / "provider/compat/desired-states.tsv"


class Inexpressible(Exception):
    """The SDK has no way to write this value."""


def folded(name: str) -> str:
    return re.sub(r"[^a-z0-9]", "", name.lower())


class Package:
    def __init__(self, session: wire.Session) -> None:
        self.schema = json.loads(session.rpc("GetSchema", P.GetSchemaRequest(), 300).schema)
        self.tokens = {
            folded(t.replace(":configuration:", ":config:").removeprefix("aws-native")): t
            for t in self.schema["resources"]
        }

    def convert(self, spec: dict, value: Any, sdk: bool, fill: bool, path: str = "") -> Any:
        """Give scalars their type, as CloudFormation does; with `sdk` use SDK names; with `fill` put stand-ins for unknowns."""
        spec = self.schema["types"].get(spec.get("$ref", "").removeprefix("#/types/"), spec)
        kind = None if "oneOf" in spec else spec.get("type")
        members = spec.get("inputProperties", spec.get("properties"))
        if value == UNKNOWN:
            return STAND_INS.get(kind, "stand-in") if fill else value
        if "oneOf" in spec:
            fits = []
            for arm in spec["oneOf"]:
                with contextlib.suppress(Inexpressible):
                    fits.append(
                        (
                            self.convert(arm, value, False, False) != value,
                            len(fits),
                            self.convert(arm, value, sdk, fill),
                        )
                    )
            if fits:
                return min(fits)[2]
        elif isinstance(value, dict) and members is not None:
            names = {"id": "awsId"} if "awsId" in members else {}
            names |= {folded(name): name for name in members}
            if absent := [key for key in value if folded(key) not in names]:
                raise Inexpressible(f"no input {path}/{absent[0]}")
            return {
                names[folded(k)] if sdk else k: self.convert(members[names[folded(k)]], v, sdk, fill, f"{path}/{k}")
                for k, v in value.items()
                if v is not None
            }
        elif isinstance(value, dict) and kind in ("object", None):
            return {
                k: self.convert(spec.get("additionalProperties", {}), v, sdk, fill, f"{path}/*")
                for k, v in value.items()
            }
        elif isinstance(value, list) and kind in ("array", None):
            return [self.convert(spec.get("items", {}), v, sdk, fill, path) for v in value]
        elif kind is None:
            return value
        elif kind == "string" and not isinstance(value, (dict, list)):
            return value if isinstance(value, str) else json.dumps(value)
        elif kind == "boolean" and str(value).lower() in ("true", "false"):
            return str(value).lower() == "true"
        elif kind in ("integer", "number") and re.fullmatch(r"-?\d+(\.\d+)?", str(value)):
            return float(value) if "." in str(value) else int(value)
        raise Inexpressible(f"{path} is {type(value).__name__}, the SDK wants {kind or 'another variant'}")


def differences(want: Any, got: Any, path: str = "") -> list[str]:
    if isinstance(want, list) and isinstance(got, list) and len(want) == len(got):
        return [d for a, b in zip(want, got) for d in differences(a, b, path)]
    if isinstance(want, dict) and isinstance(got, dict):
        return [
            d
            for key in want | got
            for d in differences(want.get(key, "(absent)"), got.get(key, "(absent)"), f"{path}/{key}")
        ]
    same = want == got and isinstance(want, bool) == isinstance(got, bool)
    return [] if same else [f"{path}: want {json.dumps(want)[:80]}, got {json.dumps(got)[:80]}"]


def unordered(value: Any) -> Any:
    """Without the order of lists and without empty containers, which a patch may leave behind."""
    if isinstance(value, dict):
        return {k: v for k, v in ((k, unordered(v)) for k, v in value.items()) if v not in ({}, [])}
    return (
        sorted(map(unordered, value), key=lambda v: json.dumps(v, sort_keys=True)) if isinstance(value, list) else value
    )


def run(case: dict, session: wire.Session, package: Package, found: dict[str, Any]) -> None:
    """Fills `found` with a list of faults for each check that was reached."""
    token, name, cloud = (
        package.tokens[folded(case["type"].removeprefix("AWS"))],
        case.get("name", "res"),
        session.cloud.reset(),
    )

    def form(state: str, sdk: bool, fill: bool) -> dict:
        return package.convert(package.schema["resources"][token] | {"properties": {}}, case[state], sdk, fill)

    def false(findings: list[str]) -> list[str]:
        return [f for f in findings if not any(re.search(pattern, f) for pattern in case.get("invalid", []))]

    def accepts(state: dict) -> None:
        if "refused" in case:
            text = json.dumps(state, sort_keys=True)
            found["accepts"] = [f"AWS refuses {text[-300:]}"] * bool(
                re.search(case["refused"], text) and not session.engine.warnings()
            )

    found["shape"] = []
    program, filled = form("create", True, False), form("create", True, True)
    found["check"] = []
    session.engine.logs.clear()
    failures = session.check(token, program, name=name)[1]
    found["check"], found["quiet"] = (
        false([f"{p}: {reason}" for p, reason in failures]),
        false(session.engine.warnings() + rule_warnings.unproven(session.engine, case["create"])),
    )
    inputs, refused = session.check(token, filled, name=name)
    if failures or refused:
        return
    found["create"], cloud.hide, cloud.extra = [], case.get("writeOnly", []), case.get("filledIn", {})
    identifier, outputs = session.create(token, inputs, name=name)
    want, sent, added = form("create", False, True), cloud.desired(), {folded(k) for k in inputs.keys() - filled.keys()}
    generated = found["generated"] = {k: v for k, v in sent.items() if folded(k) in added}
    found["create"] = differences(want | generated, sent)
    if "update" not in case:
        return accepts(sent)
    found["plan"] = []
    session.engine.logs.clear()
    news, refused = session.check(token, form("update", True, True), inputs, name=name)
    if refused:
        return
    plan, target = (
        session.diff(token, identifier, outputs, inputs, news, name=name),
        generated | form("update", False, True),
    )
    if plan.changes != P.DiffResponse.DIFF_UNKNOWN:
        replace = bool(wire.replaced(plan))
    else:  # the engine compares inputs, and SDKs ask to replace where the package schema says so
        replace = any(
            spec.get("replaceOnChanges") and wire.plain(inputs.get(k)) != wire.plain(news.get(k))
            for k, spec in package.schema["resources"][token]["properties"].items()
        )
    if "refused" in case and replace:
        return
    if replace != case["replace"] or wire.nothing(plan) and unordered(sent) != unordered(target):
        found["plan"] = [f"want {'replace' if case['replace'] else 'update'}, got {wire.show(plan)}"]
    if replace or case["replace"] or wire.nothing(plan):
        return
    found["patch"], live = [], json.loads(json.dumps(cloud.live[identifier]))
    session.update(token, identifier, outputs, inputs, news, name=name)
    got, target = wire.apply_patch(live, cloud.patch()), json.loads(json.dumps(target))
    if "refused" in case:  # a write-only value that did not change may be left out
        found["patch"] = [
            f"/{k} is lost"
            for k, v in target.items()
            if v != sent.get(k) and k not in got and not session.engine.warnings()
        ]
        return accepts(got)
    for path in set(case["writeOnly"]) & set(case["createOnly"]) if cloud.patch() else case["writeOnly"]:
        wire.drop(target, path.split("/"))
    found["patch"] = differences(unordered(target), unordered(got))


def without_expected(case_id: str, found: dict[str, Any], expected: list[list[str]]) -> None:
    """Removes the case's expected findings, and adds a fault for each one that is absent."""
    for _, check, finding, _ in (row for row in expected if row[0] == case_id):
        faults = found.setdefault(check, [])
        if finding in faults:
            faults.remove(finding)
        else:
            faults.append(f"the entry in {EXPECTED.name} matches nothing")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("provider")
    parser.add_argument("data", type=Path)
    for option in ("--only", "--json"):
        parser.add_argument(option)
    parser.add_argument("--at-least", type=int, default=1, metavar="CASES")
    parser.add_argument("-v", action="store_true")
    args = parser.parse_args()
    with (gzip.open if args.data.suffix == ".gz" else open)(args.data, "rt") as lines:
        cases = [c for c in map(json.loads, lines) if re.search(args.only or "", f"{c['type']} {c['id']}")]
    expected = [line.split("\t") for line in EXPECTED.read_text().splitlines() if not line.startswith("#")]
    cloud, engine = wire.Cloud(), wire.Engine()
    session, results, reached, failed = (
        wire.Session(args.provider, cloud, engine, CONFIG, start_timeout=120),
        {},
        collections.Counter(),
        collections.Counter(),
    )
    try:
        package = Package(session)
        for case in cases:
            found = results[case["id"]] = {}
            try:
                if folded(case["type"].removeprefix("AWS")) not in package.tokens:
                    raise Inexpressible("no such type")
                run(case, session, package, found)
            except Inexpressible as error:
                found["shape"] = [str(error)]
            except (wire.Failure, wire.PatchError) as error:
                found[[k for k in found if k != "generated"][-1]] = [f"error {error}"]
                if not session.alive():
                    session.close()
                    session = wire.Session(args.provider, cloud, engine, CONFIG, start_timeout=120)
            without_expected(case["id"], found, expected)
            for check, faults in found.items():
                if check != "generated":
                    reached[check] += 1
                    failed[check] += bool(faults)
                    if faults and args.v:
                        print(check, case["type"], case["id"], "; ".join(faults)[:400])
    finally:
        session.close()
    if args.json:
        Path(args.json).write_text(json.dumps(results))
    for check, count in reached.items():
        print(f"{check:8}{count - failed[check]:6} of {count}")
    passed = sum(
        not any(faults for check, faults in found.items() if check != "generated") for found in results.values()
    )
    if passed < args.at_least:
        print(f"expected at least {args.at_least} cases to hold")
    unknown = [] if args.only else sorted({row[0] for row in expected} - results.keys())
    for case_id in unknown:
        print(f"{EXPECTED.name}: the data does not have {case_id}")
    print(f"{passed} of {len(cases)} cases hold")
    return bool(unknown) or passed != len(cases) or passed < args.at_least


if __name__ == "__main__":
    sys.exit(main())
