#!/usr/bin/env python3
"""Compare a Pulumi package schema with the reference facts, member by member, descriptions left out.

usage: compare_package.py OURS.json --facts FILE [--allow differences.tsv] [--list N] [--only REGEX]
  OURS.json   package schema (plain JSON, or .gz)
  --facts     schema-facts.json.gz, or metadata-facts.json.gz if OURS.json is the runtime metadata
  --allow     tab-separated: regular expression on the path, reason; matching differences are counted apart. A line without
              a reason, one that matches any path, or one that has no effect is an error
Prints, per section, how many entries are identical, differ, are missing or are extra; then the first N differences.
Exit status 0 only when every difference is allowed.
"""

import argparse, collections, gzip, json, re, sys

ap = argparse.ArgumentParser()
ap.add_argument("ours")
ap.add_argument("--facts", required=True)
ap.add_argument("--allow")
ap.add_argument("--list", type=int, default=40)
ap.add_argument("--only", default="")
a = ap.parse_args()


def load(p):
    return json.load(gzip.open(p) if p.endswith(".gz") else open(p))


TEXT = ("description", "deprecationMessage")


def diff(path, x, y, out):
    """Append (path, theirs, ours) for every leaf that differs; a free-text description is no difference."""
    if isinstance(x, dict) and isinstance(y, dict):
        for k in sorted(set(x) | set(y)):
            if k in TEXT and isinstance(x.get(k, ""), str) and isinstance(y.get(k, ""), str):
                continue
            if k not in y:
                out.append((f"{path}/{k}", x[k], None))
            elif k not in x:
                out.append((f"{path}/{k}", None, y[k]))
            else:
                diff(f"{path}/{k}", x[k], y[k], out)
    elif isinstance(x, list) and isinstance(y, list):
        if path.rsplit("/", 1)[-1] in ("required", "requiredInputs", "oneOf", "enum"):
            key = lambda v: json.dumps(
                {k: w for k, w in v.items() if k not in TEXT} if isinstance(v, dict) else v, sort_keys=True
            )
            x, y = sorted(x, key=key), sorted(y, key=key)
        if len(x) != len(y):
            out.append((path, x, y))
        else:
            for i, (p, q) in enumerate(zip(x, y)):
                diff(f"{path}/{i}", p, q, out)
    elif x != y:
        out.append((path, x, y))


theirs, ours = load(a.facts), load(a.ours)
allow = []
for l in open(a.allow) if a.allow else ():
    if not l.strip() or l.startswith("#"):
        continue
    pattern, _, reason = l.rstrip("\n").partition("\t")
    if not reason.strip():
        sys.exit(f"allowance without a reason: {l.strip()}")
    if re.search(pattern, "resources/any:thing:At/all"):
        sys.exit(f"allowance that matches anything: {l.strip()}")
    allow.append((re.compile(pattern), l))
used, shown, bad = collections.Counter(), 0, 0
for sec in ("resources", "types", "functions"):
    x, y = theirs.get(sec, {}), ours.get(sec, {})
    same = allowed = differ = 0
    lines = []
    for tok in sorted(x):
        if a.only and not re.search(a.only, tok):
            continue
        out = []
        if tok in y:
            diff(f"{sec}/{tok}", x[tok], y[tok], out)
        else:
            out.append((f"{sec}/{tok}", "present", None))
        left = []
        for d in out:
            hit = next((l for r, l in allow if r.search(d[0])), None)
            if hit:
                used[hit] += 1
            else:
                left.append(d)
        same += not out
        allowed += bool(out and not left)
        differ += bool(left)
        lines += left
    extra = [t for t in y if t not in x]
    print(
        f"{sec}: {len(x)} in the facts, {same} identical, {allowed} differ as allowed, {differ} differ; {len(extra)} only in ours"
    )
    bad += differ
    for p, q, r in lines:
        if shown < a.list:
            shown += 1
            print(f"  {p}\n    facts {json.dumps(q)[:300]}\n    ours  {json.dumps(r)[:300]}")
out = []
for sec in ("config", "provider", "language", "keywords"):
    diff(sec, theirs.get(sec), ours.get(sec), out)
for d in out:
    for r, l in allow:
        if r.search(d[0]):
            used[l] += 1
out = [d for d in out if not any(r.search(d[0]) for r, _ in allow)]
print(f"package level: {len(out)} differences")
for p, q, r in out[: a.list]:
    print(f"  {p}\n    facts {json.dumps(q)[:200]}\n    ours  {json.dumps(r)[:200]}")
idle = [] if a.only else [l for r, l in allow if not used[l]]
for l in idle:
    print(f"allowance without effect: {l.strip()}")
sys.exit(bool(bad or out or idle))
