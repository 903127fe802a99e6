"""Plays the facts about updates that were measured on AWS, and compares the failures with the disputed ones.

FACTS/tools/measured.py is the player, and describes FACTS/reference/measured.jsonl.gz. It prints a line for each
failed fact, and then its score. provider/compat/measured.tsv has the facts that may fail.
"""

import argparse
import subprocess
import sys
from pathlib import Path

DISPUTED = Path(__file__).resolve().parents[2] / "provider/compat/measured.tsv"
# A fact whose first program the provider rejects is not scored, so a stricter Check could hide failures.
MIN_SCORED = 4247


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("provider", type=Path)
    parser.add_argument("facts", type=Path)
    parser.add_argument("--only", default="", metavar="NAMES", help="only these kinds or types, with commas")
    parser.add_argument("--peer", type=Path, metavar="DIR", help="also run the provider in DIR, without judging it")
    args = parser.parse_args()

    player = [sys.executable, "-B", args.facts / "tools/measured.py", args.provider.parent, "--only", args.only]

    def play(label: str, *options: str | Path) -> tuple[set[tuple[str, ...]], int]:
        lines = subprocess.run([*player, *options], stdout=subprocess.PIPE, text=True, check=False).stdout.splitlines()
        if not lines or " of " not in lines[-1]:
            sys.exit(f"{label}: the player ended without a score")
        print(*(line for line in lines[:-1] if not line.startswith("FAIL")), f"{label}: {lines[-1]}", sep="\n")
        return {tuple(line.split()[2:5]) for line in lines if line.startswith("FAIL")}, int(lines[-1].split()[-1])

    failed, scored = play("provider")
    if args.peer:
        play("peer", "--provider", args.peer / args.provider.name)

    disputed = {tuple(line.split("\t")[:3]) for line in DISPUTED.read_text().splitlines() if not line.startswith("#")}
    problems = [f"fails: {' '.join(fact)}" for fact in sorted(failed - disputed)]
    if not args.only:
        problems += [f"passes, so remove it from {DISPUTED.name}: {' '.join(it)}" for it in sorted(disputed - failed)]
        if scored < MIN_SCORED:
            problems.append(f"only {scored} facts are scored, instead of at least {MIN_SCORED}")
    for problem in problems:
        print(problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
