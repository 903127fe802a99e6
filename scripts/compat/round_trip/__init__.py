"""Imports resources with the Pulumi CLI, and checks the programs that it prints."""

import sys
from pathlib import Path

# The converter's checks have the Pulumi sandbox, the emulator's client and the type checkers.
sys.path.append(str(Path(__file__).resolve().parents[2] / "converter"))
