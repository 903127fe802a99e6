"""Chooses among the candidates of a scenario, so that each recording adds only a few updates to the run."""

import hashlib
from collections.abc import Iterable


def shuffled[Candidate](seed: str, candidates: Iterable[Candidate]) -> list[Candidate]:
    """The order is the same in every run, and that of two candidates does not depend on the others."""
    return sorted(candidates, key=lambda candidate: hashlib.sha256(f"{seed} {candidate}".encode()).digest())
