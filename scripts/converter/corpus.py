"""The corpus of public templates, and the directories in which the checks convert them."""

import hashlib
import os
import re
import sys
import tarfile
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import TypeVar

ROOT = Path(__file__).resolve().parents[2]
TOOLS = ROOT / "bin/tools"
SUFFIXES = (".json", ".yaml", ".yml")

Item = TypeVar("Item")
Result = TypeVar("Result")


@dataclass(frozen=True)
class Case:
    name: str
    """The template's path in the corpus."""
    template: Path
    directory: Path
    """Holds everything that the checks generate from the template."""

    @property
    def pcl(self) -> Path:
        return self.directory / "pcl"

    def sources(self) -> str:
        """Returns the PCL of the project and its components."""
        return "".join(path.read_text() for path in sorted(self.pcl.rglob("*.pp")))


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
    return [case(str(path.relative_to(top)), path, work) for path in paths]


def case(name: str, template: Path, work: Path) -> Case:
    stem = re.sub(r"[^A-Za-z0-9]+", "-", template.name.split(".")[0])[:40]
    return Case(name, template, work / "cases" / f"{stem}-{hashlib.sha256(name.encode()).hexdigest()[:4]}")


def sample(cases: Iterable[Case], count: int, seed: int) -> list[Case]:
    """Returns a seeded sample, in order. Adding or removing a template changes at most one member."""
    return sorted(shuffled(cases, seed)[:count], key=lambda case: case.name)


def shuffled(cases: Iterable[Case], seed: int) -> list[Case]:
    return sorted(cases, key=lambda case: hashlib.sha256(f"{seed} {case.name}".encode()).digest())


def in_parallel(label: str, function: Callable[[Item], Result], items: Sequence[Item]) -> list[Result]:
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


def print_by_cause(failures: Iterable[Failure]) -> None:
    groups = defaultdict(list)
    for failure in failures:
        groups[failure.cause].append(failure)
    for cause, members in sorted(groups.items(), key=lambda group: (-len(group[1]), group[0])):
        print(f"  {len(members)} {cause}")
        for failure in members:
            print(f"      {failure.case.name} [{failure.case.directory.name}]")
            if failure.detail:
                print(f"          {' '.join(failure.detail.split())[:300]}")


def cause_of(message: str) -> str:
    """Reduces an error message to its kind, by removing the place, quoted names and numbers."""
    message = re.sub(r"^\S+:\d+(:\d+)?:? ", "", message.strip().splitlines()[0].removeprefix("error: "))
    return re.sub(r"`[^`]*`|\"[^\"]*\"|'[^']*'|\b\d+\b", "_", message.removeprefix("error: "))[:90]


def meets_floor(label: str, passed: int, total: int, floor: float) -> bool:
    """Prints a score, and returns whether it is at least `floor` percent."""
    percent = 100 * passed / total if total else 0
    verdict = "" if percent >= floor else f"; FAILED: expected at least {floor:g}%"
    print(f"{label}: {passed} of {total} ({percent:.1f}%){verdict}", flush=True)
    return not verdict
