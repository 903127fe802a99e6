"""Keeps each recording under a digest of everything that it depends on."""

import hashlib
import importlib.metadata
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from engine import PLUGIN

from .calls import RecordingError
from .sweeps import Selection

SCRIPTS = Path(__file__).resolve().parents[1]
# These only judge or compare finished calls. Any other script may change what a sweep sends.
UNUSED_IN_RECORDING = [
    "test_*.py",
    "compare_binaries.py",
    "conditions.py",
    "rules.py",
    *(f"exact/{name}.py" for name in ("__init__", "differences", "normalize", "report")),
]
# The files of the repository that decide which calls a sweep makes.
TABLES = {"real-edits": [SCRIPTS.parents[1] / "cf-schemas/semantics/sets.yaml"]}


class Binary:
    """A copy of a provider in `folder`, so that a build cannot replace it during a sweep."""

    def __init__(self, source: Path, folder: Path) -> None:
        folder.mkdir()
        self.source, self.file = source, Path(shutil.copy(source, folder / PLUGIN))
        self.digest = digest(self.file)


def digest(file: Path) -> str:
    with file.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()


def key(binary_digest: str, sweep: str, selection: Selection, scripts: Path = SCRIPTS) -> str:
    unused = {file for pattern in UNUSED_IN_RECORDING for file in scripts.glob(pattern)}
    code, data = set(scripts.rglob("*.py")) - unused, (selection.facts / "reference").glob("*.gz")
    files = [(file.name, digest(file)) for file in [*sorted(code), *sorted(data), *TABLES.get(sweep, [])]]
    tools = [sys.version, *map(importlib.metadata.version, ("grpcio", "protobuf", "pulumi"))]
    parts = [binary_digest, sweep, selection.sample, selection.only, files, tools]
    return hashlib.sha256(json.dumps(parts).encode()).hexdigest()[:24]


def cached(binary: Binary, sweep: str, selection: Selection, folder: Path) -> Path:
    """Returns the recording's file, and runs the sweep if there is none."""
    file = folder / f"{sweep}-{key(binary.digest, sweep, selection)}.gz"
    return file if file.exists() else record(binary, sweep, selection, file)


def record(binary: Binary, sweep: str, selection: Selection, file: Path) -> Path:
    """Creates the file only if the sweep runs to its end, and otherwise raises `RecordingError`."""
    print(f"recording {sweep} with {binary.source}", flush=True)
    with tempfile.TemporaryDirectory(dir=file.parent) as scratch:
        partial = Path(scratch) / file.name
        # The order of Python's sets must not vary, and the caller's variables must not reach the provider.
        env = {name: os.environ[name] for name in ("PATH", "LD_LIBRARY_PATH", "TMPDIR") if name in os.environ}
        env |= {"PYTHONHASHSEED": "0", "PYTHONUTF8": "1"}
        command = [sys.executable, "-B", "-m", "exact.sweeps", sweep, str(partial), str(binary.file)]
        result = subprocess.run(
            [*command, *selection.arguments()], cwd=SCRIPTS, env=env, capture_output=True, check=False
        )
        if result.returncode:
            reason = result.stderr.decode(errors="replace")[-2000:].strip()
            raise RecordingError(f"{sweep} failed with {binary.source}, status {result.returncode}:\n{reason}")
        return partial.replace(file)
