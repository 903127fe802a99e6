#!/usr/bin/env python3
"""Packs built binaries into release archives, with checksums, license notices, schema.json and the companion packages."""

import argparse
import gzip
import hashlib
import io
import json
import platform
import re
import struct
import subprocess
import sys
import tarfile
import zipfile
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from extras.archives import write_packages

ROOT = Path(__file__).resolve().parent.parent
PLUGIN = "pulumi-resource-aws-native"
YAML_HOST = "pulumi-language-yaml"
CONVERTER = "pulumi-converter-cloudformation"
# Archive name -> {installed name: built name}. Pulumi derives a plugin's URL from the archive name.
ARCHIVES = {
    PLUGIN: {PLUGIN: PLUGIN},
    YAML_HOST: {YAML_HOST: YAML_HOST},
    CONVERTER: {CONVERTER: CONVERTER},
    "aws-native-tools": {
        "cf2pulumi": CONVERTER,
        "cloudcontrol-emulator": "cloudcontrol-emulator",
        "lumi-resource-aws-native": PLUGIN,
        "pulumi-gen-aws-native": "pulumi-gen-aws-native",
        "ubx-pulumi": "ubx-pulumi",
    },
}
EXE_SUFFIX = ".exe" if sys.platform == "win32" else ""
LICENSE_FILE = re.compile(r"(^|/)(LICEN[CS]E|COPYING|NOTICE)[^/]*$", re.IGNORECASE)


def run(*command: str | Path) -> bytes:
    return subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout


def host_tuple() -> str:
    return run("rustc", "--print", "host-tuple").decode().strip()


def host_platform() -> str:
    """Returns the operating system and architecture as Pulumi spells them."""
    # Under Git Bash on Windows for arm64, `platform.machine()` can report AMD64.
    machine = host_tuple().split("-")[0]
    architecture = {"x86_64": "amd64", "aarch64": "arm64"}.get(machine, machine)
    return f"{platform.system().lower()}-{architecture}"


def crate_licenses() -> Iterator[tuple[str, bytes]]:
    """Yields each license file of each third-party crate, including those of bundled C libraries."""
    host = host_tuple()
    metadata = json.loads(run("cargo", "metadata", "--locked", "--format-version=1", "--filter-platform", host))
    for package in metadata["packages"]:
        if package["source"] is None:
            continue
        name = f"{package['name']} {package['version']} ({package['license']})"
        paths = sorted(Path(package["manifest_path"]).parent.rglob("*"))
        files = [path for path in paths if LICENSE_FILE.search(path.name) and path.is_file()]
        for path in files:
            yield name, path.read_bytes()
        if not files:
            yield name, f"This crate has no license file. See {package['repository']}".encode()


def data_licenses() -> Iterator[tuple[str, bytes]]:
    """Yields the license files of the packages that the embedded schemas and descriptions come from."""
    lock = json.loads((ROOT / "cf-schemas/lock.json").read_bytes())
    with zipfile.ZipFile(ROOT / "cf-schemas/download/package.whl") as wheel:
        for name in wheel.namelist():
            if ".dist-info/" in name and LICENSE_FILE.search(name):
                yield "{package} {version}".format(**lock), wheel.read(name)
    with tarfile.open(ROOT / "cf-schemas/download/documentation.tgz") as archive:
        for member in archive:
            if LICENSE_FILE.search(member.name) and (file := archive.extractfile(member)):
                yield "{package} {version}".format(**lock["documentation"]), file.read()


def system_licenses() -> Iterator[tuple[str, bytes]]:
    """Yields the notice of the C library that the Linux binaries link statically."""
    name, version = platform.libc_ver()
    if name == "glibc":
        yield f"The GNU C Library {version} (LGPL-2.1-or-later)", (ROOT / "scripts/glibc-notice.txt").read_bytes()


def notices() -> bytes:
    """Lists each distinct license once, below the packages that use it."""
    packages_by_license: dict[str, set[str]] = defaultdict(set)
    for package, contents in [*data_licenses(), *crate_licenses(), *system_licenses()]:
        packages_by_license[contents.decode(errors="replace").strip()].add(package)
    sections = (
        "\n".join(["=" * 80, *sorted(packages), "", text, ""]) for text, packages in packages_by_license.items()
    )
    return "\n".join(sections).encode()


def write_archive(path: Path, executables: dict[str, bytes], documents: dict[str, bytes], level: int) -> None:
    """Writes a .tar.gz without timestamps or owners, so that equal files give equal checksums."""
    with gzip.GzipFile(path, "wb", level, mtime=0) as file, tarfile.open(fileobj=file, mode="w") as archive:
        for name, contents in (executables | documents).items():
            member = tarfile.TarInfo(name)
            member.size = len(contents)
            member.mode = 0o755 if name in executables else 0o644
            archive.addfile(member, io.BytesIO(contents))


def has_interpreter(binary: bytes) -> bool:
    """Whether a 64-bit ELF file has a PT_INTERP segment, which names the dynamic loader."""
    if not binary.startswith(b"\x7fELF\x02\x01"):
        return False
    offset, size, count = struct.unpack_from("<Q14xHH", binary, 0x20)
    return any(struct.unpack_from("<I", binary, offset + index * size) == (3,) for index in range(count))


def require_static(binaries: Path) -> None:
    for name in sorted({built for names in ARCHIVES.values() for built in names.values()}):
        if has_interpreter((binaries / (name + EXE_SUFFIX)).read_bytes()):
            sys.exit(
                f"dist: {binaries / name} is linked dynamically, so it would not start on other Linux systems; "
                "unset RUSTFLAGS and CARGO_ENCODED_RUSTFLAGS, which replace the flags of scripts/static.toml, "
                "and run `make dist` again"
            )


def pack(binaries: Path, out: Path, level: int) -> list[Path]:
    schema = run(binaries / (PLUGIN + EXE_SUFFIX), "schema")
    version = json.loads(schema)["version"]
    documents = {"LICENSE": (ROOT / "LICENSE").read_bytes(), "THIRD-PARTY-NOTICES.txt": notices()}
    out.mkdir(parents=True, exist_ok=True)
    files = [out / "schema.json"]
    files[0].write_bytes(schema)
    files += write_packages(schema, version, out)
    for archive, names in ARCHIVES.items():
        executables = {
            name + EXE_SUFFIX: (binaries / (built + EXE_SUFFIX)).read_bytes() for name, built in names.items()
        }
        files.append(out / f"{archive}-v{version}-{host_platform()}.tar.gz")
        write_archive(files[-1], executables, documents, level)

    checksums = out / "SHA256SUMS"
    lines = (f"{hashlib.sha256(path.read_bytes()).hexdigest()}  {path.name}\n" for path in files)
    checksums.write_text("".join(lines), newline="\n")
    return [*files, checksums]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binaries", type=Path, help="the directory with the built binaries")
    parser.add_argument("out", type=Path, help="the directory to write to")
    parser.add_argument("--level", type=int, choices=range(10), default=6, help="the gzip level (default: 6)")
    parser.add_argument("--allow-dynamic", action="store_true", help="accept dynamically linked binaries, for tests")
    arguments = parser.parse_args()
    try:
        if not arguments.allow_dynamic:
            require_static(arguments.binaries)
        print(*pack(arguments.binaries.resolve(), arguments.out, arguments.level), sep="\n")
    except FileNotFoundError as error:
        sys.exit(f"dist: {error.filename} not found; run `make dist`")
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"dist: {error}")


if __name__ == "__main__":
    main()
