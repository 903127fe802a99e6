#!/usr/bin/env python3
"""Send the recorded requests to a provider binary and compare every answer with the Go provider's. `make replay` runs it.

usage: replay.py PROVIDER FACTS [--group NAME]... [--only REGEX] [--list N]
  FACTS    folder with reference/{recorded.jsonl,metadata-facts.json}.gz; record.py makes the first
  --group  only these groups, the first parts of the ids (default: all)
  --only   only requests whose id matches, e.g. s3:Bucket/
  --list   print the first N differences that are not allowed (default 40)

The recording shows what the Go provider does, not what is right. Where the design improves on it on purpose (true
detailed diffs, minimal patches, stricter validation, other error texts), the difference belongs in
provider/compat/differences.tsv. Where the Go provider crashed the only demand is that this one does not.

Answers are compared as values: order of object members and of check failures does not matter, all else does, including
the Cloud Control requests the provider sends and its messages to the engine. Kinds of difference:
  crash, timeout           the process ended, or gave no answer in two minutes
  extra failure            an error where success is recorded, or a check failure that is not recorded
  missing failure          success where an error is recorded, or a recorded check failure is absent
  status code, text        of an error, or of a check failure on the same property
  error detail             the status detail, e.g. ErrorResourceInitFailed
  inputs, outputs, id      differ at the path
  diff kind, diff detail   DIFF_NONE, DIFF_SOME or DIFF_UNKNOWN; any other member of a diff response
  calls                    other Cloud Control operations than recorded
  desired state, patch, call field    of the operation at the path
  log, answer              messages to the engine; any other member of the response
Exit status 0 only when every answer is identical or allowed, and every entry has an effect.
"""

import argparse, collections, gzip, json, pathlib, re, sys
import record, replay_updates

ABSENT = "(absent)"
GROUPS = ["check", "tags", "naming", "crud", "diff", "config", "invoke", "list"]
ALLOWED = pathlib.Path(__file__).resolve().parents[2] / "provider/compat/differences.tsv"


def differences(theirs, ours, path=""):
    """(path, theirs, ours) for every leaf that differs."""
    if isinstance(theirs, dict) and isinstance(ours, dict):
        for k in sorted({**theirs, **ours}):
            yield from differences(theirs.get(k, ABSENT), ours.get(k, ABSENT), f"{path}.{k}" if path else k)
    elif isinstance(theirs, list) and isinstance(ours, list) and len(theirs) == len(ours):
        for i, (x, y) in enumerate(zip(theirs, ours)):
            yield from differences(x, y, f"{path}[{i}]")
    elif theirs != ours or isinstance(theirs, bool) != isinstance(ours, bool):
        yield path, theirs, ours


def compare_failures(theirs, ours):
    theirs, ours = [f for f in theirs if f not in ours], [f for f in ours if f not in theirs]
    for prop, reason in theirs:
        same = next((f for f in ours if f[0] == prop), None)
        if same:
            ours.remove(same)
            yield "text", prop, reason, same[1]
        else:
            yield "missing failure", prop, reason, ABSENT
    for prop, reason in ours:
        yield "extra failure", prop, ABSENT, reason


def compare_ok(rpc, theirs, ours):
    if rpc == "List":
        theirs, ours = {"answers": theirs}, {"answers": ours}
    for k in sorted({**theirs, **ours}):
        x, y = theirs.get(k, ABSENT), ours.get(k, ABSENT)
        if k == "failures" or (k == "inputs" and "failures" in {**theirs, **ours}):
            continue
        kind = {"inputs": "inputs", "properties": "outputs", "return": "outputs", "id": "id"}.get(k)
        if "Diff" in rpc:
            kind = "diff kind" if k == "changes" else "diff detail"
        for d in differences(x, y, k):
            yield kind or "answer", *d
    yield from compare_failures(theirs.get("failures", []), ours.get("failures", []))


def compare_calls(theirs, ours):
    x, y = [c["op"] for c in theirs], [c["op"] for c in ours]
    if x != y:
        yield "calls", "", x, y
        return
    for c, d in zip(theirs, ours):
        for p, v, w in differences(c, d):
            kind = (
                "desired state"
                if p.startswith("DesiredState")
                else "patch"
                if p.startswith("PatchDocument")
                else "call field"
            )
            yield kind, f"{c['op']}.{p}", v, w


def compare(rec, got):
    """(kind, path, theirs, ours) for every difference between a recorded and a fresh answer."""
    theirs, ours = rec["res"], got["res"]
    for bad in ("crash", "timeout"):
        if bad in ours:
            yield bad, "", theirs, ABSENT
        if bad in ours or bad in theirs:
            return
    if "ok" in theirs and "ok" in ours:
        yield from compare_ok(rec["rpc"], theirs["ok"], ours["ok"])
    elif "ok" in theirs:
        yield "extra failure", "", ABSENT, ours["error"]["text"]
    elif "ok" in ours:
        yield "missing failure", "", theirs["error"]["text"], ABSENT
    else:
        x, y = theirs["error"], ours["error"]
        if x["code"] != y["code"]:
            yield "status code", "", x["code"], y["code"]
        if x["text"] != y["text"]:
            yield "text", "", x["text"], y["text"]
        for p, v, w in differences(x.get("detail", ABSENT), y.get("detail", ABSENT)):
            yield "error detail", p, v, w
    yield from compare_calls(rec.get("aws", []), got.get("aws", []))
    if rec.get("log", []) != got.get("log", []):
        yield "log", "", rec.get("log", []), got.get("log", [])


def short(v):
    return v if v == ABSENT else json.dumps(v, ensure_ascii=False)


def allowances():
    for line in ALLOWED.read_text().splitlines():
        if line and not line.startswith("#"):
            pattern, _, reason = line.partition("\t")
            if not reason.strip():
                sys.exit(f"{ALLOWED.name}: an entry without a reason: {pattern}")
            yield re.compile(pattern)


def answers(provider, facts, groups, only):
    """(record, fresh answer) for every selected request, made comparable."""
    with gzip.open(facts / "reference/recorded.jsonl.gz", "rt", encoding="utf-8") as corpus:
        updates = replay_updates.Updates(facts)
        runner = record.Runner(provider, json.loads(next(corpus))["configs"])
        try:
            for rec in map(json.loads, corpus):
                if rec["id"].split("/")[0] not in groups:
                    continue
                updates.prepare(rec)
                if not re.search(only, rec["id"]):
                    continue
                # This provider reads an explicitly named resource before it creates it. The recorded script would return
                # the finished resource, or use up an error that is meant for the read after the create.
                if rec["rpc"] == "Create":
                    rec.setdefault("stub", {})["free"] = True
                got = runner.send(rec)
                updates.align(rec, got)
                yield rec, got
        finally:
            runner.close()
    print(f"{updates.compared} patches compared")


def main():
    ap = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    ap.add_argument("provider")
    ap.add_argument("facts", type=pathlib.Path)
    ap.add_argument("--group", action="append", choices=GROUPS)
    ap.add_argument("--only", default="")
    ap.add_argument("--list", type=int, default=40)
    a = ap.parse_args()
    wanted, rules = a.group or GROUPS, list(allowances())
    verdicts, used, left = collections.defaultdict(collections.Counter), set(), []
    for rec, got in answers(a.provider, a.facts, wanted, a.only):
        verdict = "identical"
        for kind, path, theirs, ours in compare(rec, got):
            text = f"{rec['id']}: {kind}: {path}: {short(theirs)} => {short(ours)}"
            rule = next((rule for rule in rules if rule.search(text)), None)
            used.add(rule)
            if rule is None:
                left.append(text)
                verdict = "differs"
            elif verdict == "identical":
                verdict = "differs as allowed"
        verdicts[rec["id"].split("/")[0]][verdict] += 1
    for group, counts in verdicts.items():
        print(f"{group}: {', '.join(f'{verdict} {count}' for verdict, count in sorted(counts.items()))}")
    for text in left[: a.list]:
        print(f"  {text[:600]}")
    # An entry can only be judged when everything that it may be for was sent.
    idle = [rule.pattern for rule in rules if rule not in used] if set(wanted) >= set(GROUPS) and not a.only else []
    for pattern in idle:
        print(f"without effect: {pattern}")
    sys.exit(bool(left or idle or not verdicts))


if __name__ == "__main__":
    main()
