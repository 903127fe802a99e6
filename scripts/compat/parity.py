#!/usr/bin/env python3
"""Compares what the generator makes with reference facts about the published provider. `make parity` runs it.

usage: parity.py GENERATOR FACTS [SNAPSHOT]
  GENERATOR  the pulumi-gen-aws-native binary
  FACTS      folder with reference/{schema-facts,metadata-facts}.json.gz
  SNAPSHOT   folder of the schemas that the published provider was generated from; its digests are compared too

Exit status 0 only when every difference stands in codegen/compat/ with its reason and every entry there has an effect.
"""
import pathlib
import shutil
import subprocess
import sys
import tempfile

COMPAT = pathlib.Path(__file__).resolve().parents[2] / "codegen/compat"


def export(generator, what, file, *options):
    subprocess.run([generator, "export", what, "-o", file, *options], check=True)
    return file


def reference_options(generator: str) -> list[str]:
    """Prepares a checkout that pins the schemas of the reference facts, and returns the options that select it."""
    root = pathlib.Path(generator).parent / "parity"
    for name in ("cf-schemas/overlays", "cf-schemas/semantics"):
        shutil.rmtree(root / name, ignore_errors=True)
        shutil.copytree(COMPAT.parent.parent / name, root / name)
    shutil.copy(COMPAT / "reference-lock.json", root / "cf-schemas/lock.json")
    return ["--root", str(root), "--without-lock"]


def compare(facts: pathlib.Path, ours: pathlib.Path, reference: str, *lists: str) -> bool:
    """Runs the comparison of documents; true when nothing differs but what is allowed."""
    tool = pathlib.Path(__file__).with_name("compare_package.py")
    allowed = ours.with_suffix(".tsv")
    allowed.write_text("".join((COMPAT / name).read_text() for name in lists))
    command = [sys.executable, tool, ours, "--facts", facts / "reference" / reference, "--allow", allowed]
    return subprocess.run(command).returncode == 0


def check_snapshot(generator, snapshot, folder):
    """True when the digests of the snapshot are the known ones."""
    options = ["--source", snapshot, "--supported", COMPAT / "snapshot-types.txt", "--without-lock"]
    found = export(generator, "digests", folder / "digests.tsv", *options).read_text().splitlines()
    known = (COMPAT / "snapshot-digests.tsv").read_text().splitlines()
    differ = sorted(set(found) ^ set(known))
    print(f"snapshot: {len(known)} digests known, {len(differ)} differ")
    for row in differ:
        print(f"  {'ours' if row in found else 'known'}: {row}")
    return not differ


def main():
    generator, facts, *snapshot = sys.argv[1:]
    facts = pathlib.Path(facts).resolve()
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        options = reference_options(generator)
        schema = export(generator, "schema", folder / "schema.json", *options)
        metadata = export(generator, "metadata", folder / "metadata.json", *options)
        results = [
            compare(facts, schema, "schema-facts.json.gz", "differences.tsv", "additions.tsv"),
            compare(facts, metadata, "metadata-facts.json.gz", "differences.tsv"),
        ]
        results += [check_snapshot(generator, pathlib.Path(source), folder) for source in snapshot]
    sys.exit(0 if all(results) else "parity: not everything agrees")


if __name__ == "__main__":
    main()
