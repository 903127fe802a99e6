"""Runs the sweeps with two provider binaries, and lists every response, request to AWS and message that differs.

The sweeps are `replay`, `real-edits`, `drift` and `unplanned-writes`, and `schema` requests each binary's package
schema. They change one thing at a time, which hardly tests how list entries are paired, so `lists` adds trials with
several changes at once. The comparison covers the responses with their secret values, the requests to AWS, the messages
to the engine, and standard error. No rule accepts a difference; exact/normalize.py has the few values that are
replaced. The command also fails if a sweep or a provider crashes, an RPC times out, or a sweep runs no trial.

Differences are grouped by their path, and strings also by their changed words. The output has a count and an example
for the largest groups of each kind. --work, which is target/compare for `make compare`, has the rest:

  groups.txt         Every group.
  differences.jsonl  Every difference, with its group's number, its case and both values.
  recordings         A cache, keyed by the binary, the scripts, the data and the options. Nothing prunes it.

Check's warnings about deprecated runtimes depend on the date, so delete the cache if one of those differs.
If the two files are identical, the second is recorded anew, which shows whether the sweeps are deterministic.
With PROVIDER=FILE, `make compare` takes that binary and builds nothing.

The exit status is 0 without a difference, 1 with one, and 2 if a sweep failed or recorded nothing.
"""

import argparse
import gc
import json
import os
import re
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from exact import cache, calls
from exact.differences import findings
from exact.report import Report
from exact.sweeps import SWEEPS, Selection

GROUPS_PER_FAMILY = 8
GROUPS, DIFFERENCES = "groups.txt", "differences.jsonl"

# The files of the baseline and the provider, by sweep.
Recordings = dict[str, tuple[Path, Path]]


def record(args: argparse.Namespace, scratch: Path) -> Recordings:
    # Errors have the binary's path and are cut at a length, so the two paths must be equally long.
    baseline = cache.Binary(args.baseline, scratch / "baseline")
    provider = cache.Binary(args.provider, scratch / "provider")
    selection, folder = Selection(args.facts.resolve(), args.sample, args.only), args.work / "recordings"
    folder.mkdir(exist_ok=True)

    def of_provider(sweep: str) -> Path:
        if provider.digest == baseline.digest:
            return cache.record(provider, sweep, selection, scratch / f"{sweep}.gz")
        return cache.cached(provider, sweep, selection, folder)

    # A sweep is sequential, and often waits for the provider's pauses.
    with ThreadPoolExecutor((os.cpu_count() or 1) + 2) as pool:
        jobs = {
            sweep: (pool.submit(cache.cached, baseline, sweep, selection, folder), pool.submit(of_provider, sweep))
            for sweep in args.sweeps
        }
        try:
            return {sweep: (old.result(), new.result()) for sweep, (old, new) in jobs.items()}
        finally:
            pool.shutdown(cancel_futures=True)


def compare(recordings: Recordings, work: Path) -> int:
    """Returns the number of differences."""
    report, summaries = Report(), []
    with (work / DIFFERENCES).open("w") as lines:
        for sweep, files in recordings.items():
            baseline, provider = map(calls.load, files)
            earlier = report.total()
            for finding in findings(baseline, provider):
                print(json.dumps(report.add(sweep, finding)), file=lines)
            summaries.append(f"{sweep}: {counts(provider)}; {report.total() - earlier} differences")

    (work / GROUPS).write_text("".join(f"{line}\n" for line in report.lines()), "utf-8", "backslashreplace")
    print(*report.lines(GROUPS_PER_FAMILY), *summaries, sep="\n")
    if report.groups:
        print(f"{report.total()} differences in {len(report.groups)} groups; see {work / GROUPS} and {DIFFERENCES}")
    else:
        print("no differences")
    return report.total()


def counts(recording: calls.Recording) -> str:
    rpcs = [call for case in recording.cases.values() for call in case]
    return (
        f"{sum(not case.startswith(calls.SETUP) for case in recording.cases)} cases, "
        f"{sum(call.request is not None for call in rpcs)} RPCs, "
        f"{sum(len(call.aws) for call in rpcs)} requests to AWS, {sum(len(call.logs) for call in rpcs)} messages"
    )


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("baseline", type=Path)
    parser.add_argument("provider", type=Path)
    parser.add_argument("facts", type=Path)
    parser.add_argument("--work", type=Path, required=True, metavar="DIR", help="the folder for recordings and results")
    parser.add_argument("--sweeps", default=",".join(SWEEPS), metavar="NAMES", help="default: %(default)s")
    parser.add_argument("--sample", type=int, metavar="N", help="only a sample of each sweep, which N selects")
    parser.add_argument("--only", default="", metavar="REGEX", help="only the cases that each sweep's --only selects")
    args = parser.parse_args()

    args.sweeps, args.work = list(dict.fromkeys(args.sweeps.split(","))), args.work.resolve()
    if unknown := [sweep for sweep in args.sweeps if sweep not in SWEEPS]:
        parser.error(f"unknown sweep {unknown[0]!r}; the sweeps are {', '.join(SWEEPS)}")
    for binary in (args.baseline, args.provider):
        if not binary.is_file() or not os.access(binary, os.X_OK):
            parser.error(f"{binary} is not an executable file")
    if not (args.facts / "reference").is_dir():
        parser.error(f"{args.facts} has no folder `reference`; see Recordings in docs/dev/testing.md")
    try:
        re.compile(args.only)
    except re.error as error:
        parser.error(f"--only is not a regular expression: {error}")
    return args


def main() -> int:
    args = parse_arguments()
    args.work.mkdir(parents=True, exist_ok=True)
    for result in (GROUPS, DIFFERENCES):
        (args.work / result).unlink(missing_ok=True)
    # The recordings are millions of objects without cycles, which the collector would scan again and again.
    gc.disable()
    try:
        with tempfile.TemporaryDirectory(dir=args.work) as scratch:
            return 1 if compare(record(args, Path(scratch)), args.work) else 0
    except calls.RecordingError as error:
        print(f"compare: {error}", file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
