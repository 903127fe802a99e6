"""Reads tests/pulumi.env, the variables that every test harness gives the Pulumi CLI."""

from pathlib import Path

FILE = Path(__file__).resolve().parents[1] / "tests/pulumi.env"


def variables() -> dict[str, str]:
    lines = FILE.read_text(encoding="utf-8").splitlines()
    return dict(line.split("=", 1) for line in lines if line and not line.startswith("#"))
