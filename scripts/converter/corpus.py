"""The corpus of public templates, and the directories in which the checks convert them."""

import hashlib
import os
import re
import sys
import tarfile
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TOOLS = ROOT / "bin/tools"
SUFFIXES = (".json", ".yaml", ".yml")


@dataclass(frozen=True)
class Case:
    name: str
    """The template's path in the corpus."""
    template: Path
    directory: Path
    """Holds everything that the checks generate from the template."""
    rank: int = 0
    """The template's position in a fixed shuffle of the corpus."""

    @property
    def pcl(self) -> Path:
        return self.directory / "pcl"

    def sources(self) -> str:
        """Returns the PCL of the project and its components."""
        return "".join(path.read_text() for path in sorted(self.pcl.rglob("*.pp")))

    def placeholder(self) -> str | None:
        """Returns the note of the first placeholder. A check of the config is none."""
        notes = (rest.split('")')[0] for rest in self.sources().split('notImplemented("')[1:])
        return next((note for note in notes if not note.startswith("invalid config: ")), None)


def load(facts: Path, work: Path) -> list[Case]:
    """Unpacks the corpus into `work`, unless it is there already, and returns its templates in order."""
    archive = facts / "reference/templates.tar.gz"
    unpacked = work / f"templates-{hashlib.sha256(archive.read_bytes()).hexdigest()[:8]}"
    if not unpacked.exists():
        partial = unpacked.with_suffix(".partial")
        with tarfile.open(archive) as tar:
            tar.extractall(partial, filter="data")
        partial.rename(unpacked)
    paths = sorted(path for path in unpacked.rglob("*") if path.suffix in SUFFIXES and path.is_file())
    top = Path(os.path.commonpath(paths))
    cases = [case(str(path.relative_to(top)), path, work) for path in paths]
    ranks = {it: rank for rank, it in enumerate(_shuffled(cases, 0))}
    return [replace(it, rank=ranks[it]) for it in cases]


def case(name: str, template: Path, work: Path) -> Case:
    stem = re.sub(r"[^A-Za-z0-9]+", "-", template.name.split(".")[0])[:40]
    return Case(name, template, work / "cases" / f"{stem}-{hashlib.sha256(name.encode()).hexdigest()[:4]}")


def in_sample_order(cases: Sequence[Case], seed: int, pool: int = sys.maxsize) -> list[Case]:
    """A sample is a prefix of the result: the templates with a rank below `pool` in seeded order, then the others by rank.

    A step's pool has the templates for which expected-failures.tsv is known to be complete.
    """
    others = sorted((case for case in cases if case.rank >= pool), key=lambda case: case.rank)
    return _shuffled((case for case in cases if case.rank < pool), seed) + others


def from_rank(cases: Sequence[Case], seed: int, rank: int) -> list[Case]:
    """Returns the templates from `rank` on in seeded order, for a sample that expected-failures.tsv was not written for."""
    return _shuffled((case for case in cases if case.rank >= rank), seed)


def _shuffled(cases: Iterable[Case], seed: int) -> list[Case]:
    return sorted(cases, key=lambda case: hashlib.sha256(f"{seed} {case.name}".encode()).digest())


def in_parallel[Item, Result](label: str, function: Callable[[Item], Result], items: Sequence[Item]) -> list[Result]:
    """Maps `function` over `items` with a thread per core, and shows progress on a terminal."""
    results = []
    pool = ThreadPoolExecutor(os.cpu_count())
    try:
        for result in pool.map(function, items):
            results.append(result)
            if sys.stderr.isatty():
                print(f"\r\x1b[K{label} {len(results)}/{len(items)}", end="", file=sys.stderr, flush=True)
    finally:
        pool.shutdown(cancel_futures=True)
        if sys.stderr.isatty():
            print("\r\x1b[K", end="", file=sys.stderr, flush=True)
    return results


@dataclass(frozen=True)
class Failure:
    case: Case
    cause: str
    detail: str = ""
    part: str = ""
    """The value or reference that fails, unless the whole template does."""

    @property
    def record(self) -> str:
        return f"{self.case.name}#{self.part}" if self.part else self.case.name


def print_by_cause(failures: Iterable[Failure]) -> None:
    groups = defaultdict(list)
    for failure in failures:
        groups[failure.cause].append(failure)
    for cause, members in sorted(groups.items(), key=lambda group: (-len(group[1]), group[0])):
        print(f"  {len(members)} {cause}")
        for failure in members:
            print(f"      {failure.record} [{failure.case.directory.name}]")
            if failure.detail:
                print(f"          {' '.join(failure.detail.split())[:300]}")


def cause_of(message: str) -> str:
    """Reduces an error message to its kind, by removing the place, quoted names and numbers."""
    message = re.sub(r"^\S+:\d+(:\d+)?:? ", "", message.strip().splitlines()[0].removeprefix("error: "))
    return re.sub(r"`[^`]*`|\"[^\"]*\"|'[^']*'|\b\d+\b", "_", message.removeprefix("error: "))[:90]


def all_pass(label: str, passed: int, total: int) -> bool:
    """Prints the score of a check without exceptions, and returns whether it is complete."""
    is_complete = 0 < total == passed
    print(f"{label}: {passed} of {total}{'' if is_complete else '; FAILED'}", flush=True)
    return is_complete
