#!/usr/bin/env python3
"""Send the recorded requests to a provider binary and compare every answer with the Go provider's. `make replay` runs it.

usage: replay.py PROVIDER FACTS [--group NAME]... [--only REGEX] [--list N] [--work DIR [--reuse]] [--update]
  FACTS    folder with reference/{recorded.jsonl,metadata-facts.json}.gz; record.py makes the first
  --group  only these groups, the first parts of the ids (default: all)
  --only   only requests whose id matches, e.g. s3:Bucket/
  --list   print the first N differences that are not allowed (default 40)
  --work   keep the answers that differ in this folder, and list every difference in its matches.txt with its rule's line
  --reuse  check the answers in --work instead of sending the requests, e.g. after a rule was edited
  --update write the number of matches of each rule to the table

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
Exit status 0 only when every answer is identical or allowed, and every rule has exactly its count of matches.
"""

import argparse, collections, gzip, itertools, json, pathlib, re, sys
import conditions, record, replay_updates, resource_types, rules
from rules import ABSENT

GROUPS = ["check", "tags", "naming", "crud", "diff", "config", "invoke", "list"]
ALLOWED = pathlib.Path(__file__).resolve().parents[2] / "provider/compat/differences.tsv"


def differences(theirs, ours, path=""):
    """(path, theirs, ours) for every leaf that differs."""
    if isinstance(theirs, dict) and isinstance(ours, dict) and (record.SIG in theirs) == (record.SIG in ours):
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


def compare_names(field, theirs, ours):
    """One difference for each name that only one side lists, so that a rule must account for every name."""
    x, y = collections.Counter(theirs), collections.Counter(ours)
    yield from ((field, name, ABSENT) for name in (x - y).elements())
    yield from ((field, ABSENT, name) for name in (y - x).elements())


def compare_logs(theirs, ours):
    """One difference for each line that only one side has; lines of one severity are paired in order."""

    def lines(log, severity):
        texts = [text for s, text in log if s == severity]
        # Status lines count as one, because the number of retries is random. A quoted pattern may contain a line break.
        return (
            ["\n".join(texts)] * bool(texts)
            if severity.endswith(" status")
            else [line for text in texts for line in re.split(r"\n(?=\w)", text)]
        )

    if theirs != ours and sorted(theirs) == sorted(ours):
        yield "log", "order", theirs, ours
    for severity in sorted({severity for severity, _ in theirs + ours}):
        x, y = collections.Counter(lines(theirs, severity)), collections.Counter(lines(ours, severity))
        for v, w in itertools.zip_longest((x - y).elements(), (y - x).elements(), fillvalue=ABSENT):
            yield "log", severity, v, w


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
        if k == "detailedDiff":
            found = differences({} if x == ABSENT else x, {} if y == ABSENT else y, k)
        elif k in ("replaces", "diffs", "stables"):
            found = compare_names(k, [] if x == ABSENT else x, [] if y == ABSENT else y)
        else:
            found = differences(x, y, k)
        for d in found:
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
    yield from compare_logs(rec.get("log", []), got.get("log", []))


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
                # A run does not delete what it has recovered from an interrupted create, and these cases share one id.
                if rec["id"].startswith("crud/special/delete-"):
                    runner.drop(rec["conf"])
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
    ap.add_argument("--work", type=pathlib.Path)
    ap.add_argument("--reuse", action="store_true")
    ap.add_argument("--update", action="store_true")
    a = ap.parse_args()
    groups = a.group or GROUPS
    complete = set(groups) == set(GROUPS) and not a.only
    saved = a.work and a.work / "answers.jsonl"
    if (a.update or a.reuse) and not complete:
        ap.error("--update and --reuse need all records; omit --group and --only")
    if a.reuse and not (saved and saved.exists()):
        ap.error("--reuse needs the answers of a complete run in --work; run once without it")
    try:
        table = rules.Table(ALLOWED, conditions.conditions(resource_types.load(a.facts)))
    except rules.TableError as error:
        sys.exit(str(error))
    source = map(json.loads, saved.open()) if a.reuse else answers(a.provider, a.facts, groups, a.only)
    verdicts, left, matches, differing = collections.defaultdict(collections.Counter), [], [], []
    for rec, got in source:
        found = [rules.Difference(rec, got, *d) for d in compare(rec, got)]
        matched = [(table.match(d), d) for d in found]
        matches += [f"{rule.line if rule else '-'}\t{d}\n" for rule, d in matched]
        unmatched = [str(d) for rule, d in matched if not rule]
        left += unmatched
        verdict = "differs" if unmatched else "differs as allowed" if found else "identical"
        verdicts[rec["id"].split("/")[0]][verdict] += 1
        if found and not a.reuse:
            differing.append(json.dumps([rec, got]) + "\n")
    if a.work:
        a.work.mkdir(parents=True, exist_ok=True)
        (a.work / "matches.txt").write_text("".join(matches), encoding="utf-8")
        if complete and not a.reuse:
            saved.write_text("".join(differing))
    if not verdicts and not a.reuse:
        sys.exit("no record matches --group and --only; an ID looks like check/aws-native:s3:Bucket/full")
    for group, counts in verdicts.items():
        print(f"{group}: {', '.join(f'{verdict} {count}' for verdict, count in sorted(counts.items()))}")
    print(f"{len(table.matches)} of {len(table.rules)} rules accept {table.matches.total()} differences")
    if left:
        print(f"No rule accepts these {len(left)} differences. Fix the provider, or add a rule to {ALLOWED.name}:")
        print(*(f"  {text[:600]}" for text in left[: a.list]), sep="\n")
    if wrong := table.wrong_counts(is_complete=complete):
        print("These rules have another number of matches:", *wrong, sep="\n  ")
        if a.update and not left:
            table.write_counts()
            print("Wrote the new counts.")
            wrong = [rule for rule in table.rules if not table.matches[rule]]
        else:
            print(
                f"{a.work or '--work DIR'}/matches.txt lists the matches by line. If they are intended, and every difference has a rule,"
            )
            print("`make replay REUSE=1 UPDATE=1` writes the counts of the last complete run.")
    sys.exit(bool(left or wrong or not verdicts))


if __name__ == "__main__":
    main()
