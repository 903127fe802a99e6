#!/usr/bin/env python3
"""Merges the output of dist.py from several platforms into one release, and prints a note about each that it lacks.

A platform is withheld if its files fail their checksums, or if its schema or companion packages differ from the majority's.

SHA256SUMS lists only the published files, and the release notes name each missing platform.
"""

import argparse
import hashlib
import json
import shutil
import sys
from collections import Counter
from pathlib import Path

PLATFORMS = [
    f"{system}-{architecture}" for system in ("darwin", "linux", "windows") for architecture in ("amd64", "arm64")
]
# File name -> SHA-256.
Checksums = dict[str, str]


def verified_checksums(folder: Path) -> Checksums:
    """Raises an error unless the folder has every file of its SHA256SUMS, unchanged."""
    checksums = {}
    for line in (folder / "SHA256SUMS").read_text(encoding="utf-8").splitlines():
        digest, name = line.split("  ", 1)
        if hashlib.sha256((folder / name).read_bytes()).hexdigest() != digest:
            raise ValueError(f"{name} does not match its checksum")
        checksums[name] = digest
    return checksums


def shared_files(checksums: Checksums) -> frozenset[tuple[str, str]]:
    """The files that must be the same on every platform."""
    return frozenset((name, digest) for name, digest in checksums.items() if not name.endswith(".tar.gz"))


def select(platforms: Path) -> dict[Path, Checksums]:
    """Returns the folders to publish."""
    intact = {}
    for folder in sorted(platforms.glob("*")):
        try:
            intact[folder] = verified_checksums(folder)
        except (OSError, ValueError) as error:
            print(f"merge_dist: withholding {folder}: {error}", file=sys.stderr)
    if not intact:
        sys.exit(f"merge_dist: {platforms} has no complete build; see the logs of the builds")
    (majority, count), *others = Counter(map(shared_files, intact.values())).most_common()
    if others and others[0][1] == count:
        sys.exit("merge_dist: no schema and companion packages have a majority; compare the platforms' SHA256SUMS")
    selected = {}
    for folder, checksums in intact.items():
        if differing := sorted({name for name, _ in shared_files(checksums) ^ majority}):
            print(
                f"merge_dist: withholding {folder}: the other platforms have another {', '.join(differing)}",
                file=sys.stderr,
            )
        else:
            selected[folder] = checksums
    return selected


def merge(tag: str, platforms: Path, out: Path) -> None:
    selected = select(platforms)
    version = json.loads((next(iter(selected)) / "schema.json").read_bytes())["version"]
    if tag != f"v{version}":
        sys.exit(
            f"merge_dist: the tag is {tag}, but the provider's version is {version}; tag it v{version}, or change Cargo.toml"
        )
    out.mkdir()
    merged: Checksums = {}
    for folder, checksums in selected.items():
        for name, digest in checksums.items():
            if merged.setdefault(name, digest) != digest:
                sys.exit(f"merge_dist: two platforms have built {name}; check the architectures of the runners")
            shutil.copyfile(folder / name, out / name)
    (out / "SHA256SUMS").write_text(
        "".join(f"{digest}  {name}\n" for name, digest in sorted(merged.items())), newline="\n"
    )
    for platform in PLATFORMS:
        if f"pulumi-resource-aws-native-{tag}-{platform}.tar.gz" not in merged:
            print(f"This release has no archives for {platform}, because their build or its checks failed.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tag", help="the release's tag, vVERSION")
    parser.add_argument("platforms", type=Path, help="a directory with one subdirectory for each platform")
    parser.add_argument("out", type=Path, help="the directory to create")
    arguments = parser.parse_args()
    try:
        merge(arguments.tag, arguments.platforms, arguments.out)
    except OSError as error:
        sys.exit(f"merge_dist: {error}")


if __name__ == "__main__":
    main()
