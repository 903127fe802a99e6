"""The raw recording of one sweep against one binary, and its file."""

import contextlib
import gzip
import pickle
from collections import defaultdict
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

# The case of the calls that belong to no trial, such as the first Configure.
SETUP = "setup"


class RecordingError(Exception):
    """A sweep has left no complete recording."""


class Message(NamedTuple):
    type_name: str
    data: bytes


class Status(NamedTuple):
    code: str
    text: str
    details: bytes


class AwsRequest(NamedTuple):
    path: str
    headers: dict[str, str]
    body: bytes


class Log(NamedTuple):
    severity: str
    is_status: bool
    text: str
    urn: str


class Call(NamedTuple):
    """An RPC and its effects. The method `exit` has the process's standard error, and any effects after its last RPC."""

    case: str
    method: str
    request: Message | None = None
    responses: tuple[Message, ...] = ()
    error: Status | None = None
    aws: tuple[AwsRequest, ...] = ()
    logs: tuple[Log, ...] = ()
    stderr: bytes = b""
    # In Unix seconds.
    began: float = 0
    ended: float = 0


class Context(NamedTuple):
    """The values that are particular to a run. It is the last entry of a file."""

    binary: str
    # In Unix seconds.
    began: float
    version: str = ""
    aws_address: str = ""


class Recording(NamedTuple):
    context: Context
    cases: dict[str, list[Call]]


@contextlib.contextmanager
def writer(file: Path) -> Iterator[Callable[[Call | Context], None]]:
    with gzip.open(file, "wb", compresslevel=1) as stream:
        yield lambda entry: pickle.dump(entry, stream)


def load(file: Path) -> Recording:
    """Raises `RecordingError` if the file is incomplete, or has no call of a trial."""
    cases = defaultdict(list)
    try:
        with gzip.open(file) as stream:
            while isinstance(entry := pickle.load(stream), Call):
                cases[entry.case].append(entry)
    except (OSError, EOFError, pickle.UnpicklingError) as error:
        raise RecordingError(f"{file} is incomplete, so delete it: {error}") from error
    if all(case.startswith(SETUP) for case in cases):
        raise RecordingError(f"{file.name} has no trial; if ONLY matches none in that sweep, omit it from SWEEPS")
    return Recording(entry, dict(cases))
