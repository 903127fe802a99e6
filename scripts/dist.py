#!/usr/bin/env python3
"""Packs built binaries into release archives, with checksums, license notices, schema.json and the companion packages.

Each .tar.gz archive includes LICENSE and these notices:

- THIRD-PARTY-NOTICES.txt covers the crates, Rust's standard library and the sources of the embedded data. On Linux, it
  also covers the GNU C library, with the build machine's source package of it.
- COPYRIGHT-library.html covers Rust's standard library and its dependencies, in full. It comes from the toolchain; with
  one that lacks it, this script warns and omits it.
"""

import argparse
import gzip
import hashlib
import io
import json
import platform
import re
import shutil
import struct
import subprocess
import sys
import tarfile
import zipfile
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any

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
# The toolchain's notices for the standard library. Rustup installs them with `rustc`; a distribution may not.
RUST_NOTICES = "COPYRIGHT-library.html"
# Commands that print the source package of the static GNU C library.
GLIBC_SOURCE_QUERIES = [
    ("dpkg-query", "--show", "--showformat=${source:Package} ${source:Version}\\n", "libc6-dev"),
    ("rpm", "--query", "--queryformat=%{SOURCERPM}\\n", "glibc-static"),
]


def run(*command: str | Path) -> bytes:
    return subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout


def warn(message: str) -> None:
    print(f"dist: warning: {message}", file=sys.stderr)


def host_tuple() -> str:
    return run("rustc", "--print", "host-tuple").decode().strip()


def host_platform() -> str:
    """Returns the operating system and architecture as Pulumi spells them."""
    # Under Git Bash on Windows for arm64, `platform.machine()` can report AMD64.
    machine = host_tuple().split("-")[0]
    architecture = {"x86_64": "amd64", "aarch64": "arm64"}.get(machine, machine)
    return f"{platform.system().lower()}-{architecture}"


def mit_license(holders: str) -> str:
    return f"Copyright (c) {holders}\n\n{(ROOT / 'scripts/mit-license.txt').read_text()}"


def missing_license(package: dict[str, Any]) -> str:
    """Returns the notice for a crate without a license file. The MIT license must accompany each copy."""
    address = package["repository"] or f"https://crates.io/crates/{package['name']}"
    notice = f"This crate has no license file. See {address}"
    if "MIT" not in re.split(r"[\s/()]+", package["license"] or ""):
        return notice
    holders = ", ".join(package["authors"]) or f"the authors of {package['name']}"
    return f"{notice}\n\n{mit_license(holders)}"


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
            yield name, missing_license(package).encode()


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


def table_licenses() -> Iterator[tuple[str, bytes]]:
    """Yields the notices of the sources of the committed tables, which a build does not download."""
    derived = "Tables in these programs are derived from its {}, under the Apache License 2.0, which is in LICENSE."
    (version,) = re.findall(r"^botocore==(\S+)", (ROOT / "scripts/service-names.txt").read_text(), re.MULTILINE)
    botocore = "Botocore\nCopyright 2012-2022 Amazon.com, Inc. or its affiliates. All Rights Reserved."
    yield f"botocore {version} (Apache-2.0)", f"{botocore}\n\n{derived.format('service models')}".encode()
    drift = "https://github.com/go-to-k/cdk-real-drift"
    yield "cdk-real-drift (Apache-2.0)", f"{drift}\n\n{derived.format('recordings of AWS')}".encode()


def glibc_source() -> str:
    """Names the source of the build machine's GNU C library, which has its distribution's patches."""
    try:
        system = platform.freedesktop_os_release()["PRETTY_NAME"]
    except OSError:
        system = "the build machine's distribution"
    for query in GLIBC_SOURCE_QUERIES:
        if shutil.which(query[0]):
            result = subprocess.run(query, capture_output=True, text=True, check=False)
            if result.returncode == 0 and result.stdout.strip():
                return f"the source package {result.stdout.splitlines()[0]} of {system}"
    warn("neither dpkg nor rpm knows the static GNU C library, so the notices lack the version of its source package")
    return f"the source package of glibc in {system}"


def system_licenses() -> Iterator[tuple[str, bytes]]:
    """Yields the notice of the C library that the Linux binaries link statically."""
    name, version = platform.libc_ver()
    if name == "glibc":
        source = f"The matching source is {glibc_source()}.\n".encode()
        notice = (ROOT / "scripts/glibc-notice.txt").read_bytes()
        yield f"The GNU C Library {version} (LGPL-2.1-or-later)", source + notice


def rust_documents() -> dict[str, bytes]:
    """Returns the toolchain's notices for the standard library by file name, if it has them."""
    path = Path(run("rustc", "--print", "sysroot").decode().strip()) / "share/doc/rust" / RUST_NOTICES
    if path.is_file():
        return {RUST_NOTICES: path.read_bytes()}
    warn(
        f"{path} not found, so the archives lack the notices of the standard library's dependencies; "
        "build archives that you publish with a toolchain from rustup"
    )
    return {}


def rust_license(documents: dict[str, bytes]) -> tuple[str, bytes]:
    details = RUST_NOTICES if RUST_NOTICES in documents else "https://github.com/rust-lang/rust"
    notice = f"For its parts under other licenses and its dependencies, see {details}"
    name = "The Rust standard library (MIT OR Apache-2.0)"
    return name, f"{notice}\n\n{mit_license('The Rust Project Developers')}".encode()


def license_documents() -> dict[str, bytes]:
    """Returns the files that every archive has, by name."""
    rust = rust_documents()
    licenses = [*data_licenses(), *table_licenses(), *crate_licenses(), rust_license(rust), *system_licenses()]
    return {"LICENSE": (ROOT / "LICENSE").read_bytes(), "THIRD-PARTY-NOTICES.txt": notices(licenses)} | rust


def notices(licenses: list[tuple[str, bytes]]) -> bytes:
    """Lists each distinct license once, below the packages that use it."""
    packages_by_license: dict[str, set[str]] = defaultdict(set)
    for package, contents in licenses:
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
    documents = license_documents()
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
