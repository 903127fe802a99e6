"""Tests the scripts and make targets that install, check and publish the programs, without compiling any."""

import contextlib
import hashlib
import io
import json
import os
import re
import subprocess
import sys
import tarfile
import tempfile
import tomllib
import unittest
from pathlib import Path
from unittest import mock

from dist import host_platform, pack

SCRIPTS = Path(__file__).resolve().parent
PLUGIN = "pulumi-resource-aws-native"
GENERATORS = ["generate", "release-generate", "provider-generate"]
PROGRAMS = [
    PLUGIN,
    "pulumi-language-yaml",
    "cloudcontrol-emulator",
    "pulumi-converter-cloudformation",
    "pulumi-gen-aws-native",
    "ubx-pulumi",
]


class InFolder(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name: str, contents: str) -> Path:
        path = self.work / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(contents)
        path.chmod(0o755)
        return path

    def execute(self, *command: str | Path, status: int = 0, **variables: str) -> str:
        environment = {"PATH": f"{self.work}/path:{os.environ['PATH']}"} | variables
        result = subprocess.run(command, cwd=self.work, env=environment, capture_output=True, text=True, check=False)
        self.assertEqual(result.returncode, status, result.stderr)
        return result.stdout + result.stderr


class Platform(unittest.TestCase):
    def test_architecture_is_that_of_the_compiler(self) -> None:
        for system, machine, host, expected in [
            ("Windows", "AMD64", b"aarch64-pc-windows-msvc\r\n", "windows-arm64"),
            ("Darwin", "arm64", b"x86_64-apple-darwin\n", "darwin-amd64"),
        ]:
            with (
                mock.patch("platform.system", return_value=system),
                mock.patch("platform.machine", return_value=machine),
                mock.patch("dist.run", return_value=host),
            ):
                self.assertEqual(host_platform(), expected)


class Notices(InFolder):
    """Packs stand-ins for the programs, with a stand-in for each tool that dist.py asks."""

    RUST_NOTICES = "COPYRIGHT-library.html"
    MIT = "Permission is hereby granted, free of charge"

    def setUp(self) -> None:
        super().setUp()
        self.crates: list[dict[str, object]] = []
        for program in PROGRAMS:
            self.write(f"binaries/{program}", """#!/bin/sh\necho '{"version": "1.0.0"}'\n""")
        self.tool("rustc", f"[ $2 = sysroot ] && echo '{self.work}/toolchain' || echo x86_64-unknown-linux-gnu")
        self.tool("dpkg-query", "echo glibc 2.39-0ubuntu8.6")
        self.write(f"toolchain/share/doc/rust/{self.RUST_NOTICES}", "<html>")
        self.enterContext(mock.patch.dict(os.environ, PATH=str(self.work / "path")))
        self.enterContext(mock.patch("dist.data_licenses", return_value=[]))
        self.enterContext(mock.patch("dist.write_packages", return_value=[]))
        self.enterContext(mock.patch("platform.libc_ver", return_value=("glibc", "2.39")))
        self.enterContext(mock.patch("platform.freedesktop_os_release", return_value={"PRETTY_NAME": "Some Linux 24"}))
        self.warnings = self.enterContext(contextlib.redirect_stderr(io.StringIO()))

    def tool(self, name: str, script: str) -> None:
        self.write(f"path/{name}", f"#!/bin/sh\n{script}\n")

    def crate(self, name: str, expression: str | None, *authors: str) -> None:
        manifest = str(self.write(f"crates/{name}/Cargo.toml", ""))
        origin = {"source": "registry", "repository": f"https://example.com/{name}", "manifest_path": manifest}
        self.crates.append({"name": name, "version": "1.0.0", "license": expression, "authors": authors, **origin})

    def documents(self) -> dict[str, str]:
        """Returns the files other than programs, which must be the same in all archives."""
        self.tool("cargo", f"echo '{json.dumps({'packages': self.crates})}'")
        found = []
        for path in pack(self.work / "binaries", self.work / "dist", 0):
            if path.name.endswith(".tar.gz"):
                with tarfile.open(path) as archive:
                    files = {member.name: archive.extractfile(member) for member in archive if member.mode == 0o644}
                    found.append({name: file.read().decode() for name, file in files.items() if file})
        self.assertEqual(found, [found[0]] * 4)
        return found[0]

    def notice(self, name: str) -> str:
        sections = self.documents()["THIRD-PARTY-NOTICES.txt"].split("=" * 80 + "\n")
        (section,) = (section for section in sections if section.startswith(name))
        return section

    def test_archives_have_the_notices_of_the_standard_library(self) -> None:
        self.assertEqual(self.documents()[self.RUST_NOTICES], "<html>")
        self.assertIn(f"see {self.RUST_NOTICES}", self.notice("The Rust standard library"))
        self.assertEqual(self.warnings.getvalue(), "")

    def test_toolchain_without_notices_gets_a_warning_and_still_packs(self) -> None:
        (self.work / "toolchain/share/doc/rust" / self.RUST_NOTICES).unlink()
        self.assertEqual(set(self.documents()), {"LICENSE", "THIRD-PARTY-NOTICES.txt"})
        self.assertIn(f"{self.RUST_NOTICES} not found", self.warnings.getvalue())
        notice = self.notice("The Rust standard library")
        self.assertIn(self.MIT, notice)
        self.assertNotIn(self.RUST_NOTICES, notice)

    def test_only_an_mit_crate_without_a_file_gets_the_text_and_its_authors(self) -> None:
        self.crate("parser", "MIT", "Ada <ada@example.com>", "Bo")
        self.crate("simd", "Apache-2.0/MIT")
        for name, holders in [("parser", "Ada <ada@example.com>, Bo"), ("simd", "the authors of simd")]:
            self.assertIn(f"Copyright (c) {holders}\n\n{self.MIT}", self.notice(name))

        self.crate("complete", "MIT", "Ada")
        self.write("crates/complete/LICENSE-MIT", "Its own text")
        self.assertEqual(self.notice("complete").strip(), "complete 1.0.0 (MIT)\n\nIts own text")
        for name, expression in [("zero", "MIT-0"), ("unlicensed", None)]:
            self.crate(name, expression, "Ada")
            self.assertTrue(self.notice(name).strip().endswith(f"See https://example.com/{name}"))

    def test_sources_of_derived_tables_are_named(self) -> None:
        self.assertRegex(self.notice("botocore"), r"^botocore [\d.]+ \(Apache-2.0\)\n\nBotocore\nCopyright ")
        self.assertIn("https://github.com/go-to-k/cdk-real-drift", self.notice("cdk-real-drift"))

    def test_c_library_names_the_source_package_of_the_distribution(self) -> None:
        self.assertIn("source package glibc 2.39-0ubuntu8.6 of Some Linux 24.", self.notice("The GNU C Library"))
        self.tool("dpkg-query", "exit 1")
        self.tool("rpm", "echo glibc-2.39-22.fc40.src.rpm")
        self.assertIn("source package glibc-2.39-22.fc40.src.rpm of Some Linux 24.", self.notice("The GNU C Library"))
        self.assertEqual(self.warnings.getvalue(), "")

        (self.work / "path/rpm").unlink()
        self.assertIn("source package of glibc in Some Linux 24.", self.notice("The GNU C Library"))
        self.assertIn("neither dpkg nor rpm", self.warnings.getvalue())


class Advisories(unittest.TestCase):
    def stale(self, settings: str) -> list[str]:
        """Returns the ignored advisories without a comment that names a locked crate and gives a reason."""
        packages = tomllib.loads((SCRIPTS.parent / "Cargo.lock").read_text())["package"]
        locked = {f"{it['name']} {it['version']}" for it in packages}
        commented = re.findall(r'^ +# (\S+ \S+): \S.*\n(?: +#.*\n)* +"(.*)",$', settings, re.MULTILINE)
        explained = {advisory for crate, advisory in commented if crate in locked}
        return [advisory for advisory in tomllib.loads(settings)["advisories"]["ignore"] if advisory not in explained]

    def test_each_exception_has_a_reason_and_a_crate_that_is_still_locked(self) -> None:
        stale = self.stale((SCRIPTS.parent / ".cargo/audit.toml").read_text())
        self.assertEqual(stale, [], "remove these from .cargo/audit.toml, or correct their comments")

    def test_exception_for_an_updated_crate_or_without_a_reason_is_found(self) -> None:
        settings = '[advisories]\nignore = [\n  # url 2.5.8: unused.\n  "OLD",\n  "BARE",\n]\n'
        self.assertEqual(self.stale(settings), ["OLD", "BARE"])

    def test_audit_runs_on_changes_and_weekly_but_cannot_block_a_release(self) -> None:
        workflows = (SCRIPTS.parent / ".github/workflows").glob("*.yml")
        auditing = {path.name for path in workflows if re.search(r"actions/advisories|cargo audit", path.read_text())}
        self.assertEqual(auditing, {"check.yml", "weekly.yml"})


class Make(InFolder):
    def make(self, *arguments: str, status: int = 0, **variables: str) -> str:
        prerequisites = [f"--assume-old={target}" for target in (*GENERATORS, "pulumi")]
        return self.execute(
            "make",
            "-s",
            "-f",
            SCRIPTS.parent / "Makefile",
            "CARGO=true",
            *prerequisites,
            *arguments,
            status=status,
            **variables,
        )

    def test_binaries_are_never_overwritten_in_place(self) -> None:
        self.write("scripts/install.sh", "#!/bin/sh\n")
        for program in PROGRAMS:
            self.write(f"target/release/{program}", "new")
        self.write(f"target/provider/{PLUGIN}", "new")
        copies = [("provider", PLUGIN), ("install", PLUGIN), ("build", PLUGIN), ("build", "cloudcontrol-emulator")]
        for target, program in copies:
            with self.subTest(target=target, program=program), self.write(f"bin/{program}", "old").open() as running:
                self.make(target)
                self.assertEqual((self.work / "bin" / program).read_text(), "new")
                self.assertEqual(running.read(), "old")

    def test_build_of_the_plugin_names_its_steps_in_a_pipe(self) -> None:
        printed = self.execute("make", "-n", "-f", SCRIPTS.parent / "Makefile", "provider")
        self.assertRegex(printed, r'(?s)echo "\[1/2\].*--bin pulumi-gen-aws-native.*echo "\[2/2\].*--profile provider')
        self.assertNotIn("[1/2]", self.execute("make", "-n", "-f", SCRIPTS.parent / "Makefile", "generate"))

    def test_failed_command_fails_its_target_and_hides_no_other(self) -> None:
        stand_in = '#!/bin/sh\necho "${0##*/} $*" >>calls\n[ "$(wc -l <calls)" != "$FAILING" ]\n'
        for program in ("path/cargo", "path/python3", "target/replay/bin/python", "scripts/lint.sh"):
            self.write(program, stand_in)
        self.write("scripts/tools.sh", "#!/bin/sh\n")
        installed = [f"--assume-old=target/{name}/installed.txt" for name in ("replay", "sam", "published-sdk")]

        def calls(target: str, failing: int) -> list[str]:
            log = self.write("calls", "")
            self.make(target, "CARGO=cargo", *installed, status=2 if failing else 0, FAILING=str(failing))
            return log.read_text().splitlines()

        for target, count in [("lint", 5), ("test", 3), ("test-slow", 1), ("test-scripts", 2)]:
            everything = calls(target, failing=0)
            self.assertEqual(len(everything), count)
            for number, call in enumerate(everything, start=1):
                # The last test needs the example that is built before it.
                expected = everything[:number] if call.startswith("cargo build") else everything
                self.assertEqual(calls(target, failing=number), expected, call)

    def test_check_release_rejects_an_option_that_it_does_not_have(self) -> None:
        self.write(".ci/run", '#!/bin/sh\necho "$FULL $RESUME"\n')
        self.assertEqual(self.make("check-release", "FACTS=facts", "RESUME=1"), "1 1\n")
        for name in ("RESUM", "ONLY", "TURN"):
            self.assertIn(f"has no option {name};", self.make("check-release", "FACTS=facts", f"{name}=1", status=2))

    def test_only_the_command_line_selects_platforms(self) -> None:
        self.write("scripts/check-platforms.sh", '#!/bin/sh\necho "$1"\n')
        self.assertEqual(self.make("check-platforms", "TARGET=windows,macos"), "windows,macos\n")
        self.assertEqual(self.make("check-platforms", TARGET="other"), "windows arm64 macos\n")


class Install(InFolder):
    def test_every_release_is_replaced_and_no_version_of_the_go_provider(self) -> None:
        script = self.write("scripts/install.sh", (SCRIPTS / "install.sh").read_text())
        self.write(f"bin/{PLUGIN}", f'#!/bin/sh\n[ "$1" = install ] && echo "$@" || echo {PLUGIN} 1.89.1001\n')
        versions = ["1.89.1001", "1.89.1000", *(f"1.85.{patch}" for patch in range(1010, 999, -1))]
        self.assertEqual(self.execute(script).split(), ["install", *(f"--as={version}" for version in versions)])


class Features(InFolder):
    def selections(self, commands: str) -> set[tuple[str, ...]]:
        """Returns the distinct selections of crates and features in the given `cargo build` commands."""
        option = r"--workspace|--\w+-(?:default-)?features|(?:--exclude|--features|--package| -F| -p)[ =]\S+"
        builds = [line for line in commands.splitlines() if re.match(r"(cargo )?build ", line)]
        self.assertEqual(len(builds), 2, "expected one build of the generator, and one of the programs")
        return {tuple(" ".join(re.findall(option, build)).split()) for build in builds}

    def features(self, *selection: str) -> set[tuple[str, str]]:
        command = ["cargo", "tree", "--quiet", "--locked", "--prefix=none", "--format={p}|{f}", *selection]
        rows = subprocess.check_output(command, cwd=SCRIPTS.parent, text=True).replace(" (*)", "").splitlines()
        crates = [row.split("|") for row in rows if row]
        return {(crate.split()[0], feature) for crate, features in crates for feature in features.split(",")}

    def shipped(self) -> tuple[str, ...]:
        self.write("debug/pulumi-gen-aws-native", "#!/bin/sh\n")
        found = self.selections(
            self.execute(SCRIPTS / "build-dist.sh", CARGO="echo cargo", CARGO_TARGET_DIR=str(self.work))
        )
        for target in ("provider", "build"):
            found |= self.selections(self.execute("make", "-n", "-f", SCRIPTS.parent / "Makefile", target))
        self.assertEqual(len(found), 1, found)
        return found.pop()

    def test_release_workflow_builds_as_make_dist_does(self) -> None:
        workflow = (SCRIPTS.parent / ".github/workflows/release.yml").read_text()
        for commands in (workflow, self.execute("make", "-n", "-f", SCRIPTS.parent / "Makefile", "dist")):
            self.assertIn("scripts/build-dist.sh", commands)
            self.assertNotRegex(commands, r"\bcargo\s")

    def test_builds_for_other_systems_select_the_shipped_crates(self) -> None:
        for path in ("scripts/check-platforms.sh", ".github/workflows/check.yml"):
            found = re.findall(r"(?<!clean )--workspace(?: --exclude \S+)*", (SCRIPTS.parent / path).read_text())
            self.assertEqual(found, [" ".join(self.shipped())], path)

    def test_shipped_programs_have_the_tested_features_without_the_test_clock(self) -> None:
        shipped = self.features(*self.shipped(), "--edges=no-dev")
        crates = {crate for crate, _ in shipped}
        only_in_tests = {pair for pair in self.features("--workspace") - shipped if pair[0] in crates}
        # The HTTP client of the tests needs these. They add constructors, and change no behavior.
        client = {("hyper-rustls", name) for name in ("http1", "http2", "native-tokio", "rustls-native-certs", "tls12")}
        self.assertEqual(only_in_tests - client, {("tokio", "test-util")})


@unittest.skipUnless(
    os.uname().sysname == "Linux" and os.uname().machine == "x86_64", "the scripts need Linux on amd64"
)
class Platforms(InFolder):
    def test_wine_does_not_start_outside_its_namespace(self) -> None:
        for tool in ("wine", "wineserver", "ip"):
            self.write(f"path/{tool}", "#!/bin/sh\ntouch started\n")
        for mode in ("run", "isolated"):
            for outer in ("", os.readlink("/proc/self/ns/net")):
                output = self.execute(SCRIPTS / "wine.sh", mode, "true", status=1, OUTER_NETWORK=outer)
                self.assertIn("nothing but loopback", output)
        self.assertFalse((self.work / "started").exists())

    def test_unknown_target_is_rejected_before_any_check(self) -> None:
        for targets, unknown in [("macos,windoze", "windoze"), (" ", "")]:
            output = self.execute(SCRIPTS / "check-platforms.sh", targets, status=1)
            self.assertRegex(output, rf"\Acheck-platforms: unknown TARGET '{unknown}'; expected .*\n\Z")

    def test_missing_standard_library_is_named(self) -> None:
        self.write("path/rustc", "#!/bin/sh\necho /absent\n")
        self.write("path/rustup", "#!/bin/sh\nexit 1\n")
        output = self.execute(SCRIPTS / "check-platforms.sh", "aarch64-apple-darwin", status=1)
        self.assertIn("`rustup target add aarch64-apple-darwin`", output)


class Merge(InFolder):
    def build(self, platform: str, wheel: str = "wheel") -> Path:
        """Returns the provider's archive."""
        archive = f"{PLUGIN}-v1.2.3-{platform}.tar.gz"
        files = {archive: platform, "schema.json": '{"version": "1.2.3"}', "extras.whl": wheel}
        for name, contents in files.items():
            self.write(f"platforms/{platform}/{name}", contents)
        lines = (f"{hashlib.sha256(contents.encode()).hexdigest()}  {name}\n" for name, contents in files.items())
        return self.write(f"platforms/{platform}/SHA256SUMS", "".join(lines)).with_name(archive)

    def merge(self, tag: str = "v1.2.3", status: int = 0) -> str:
        return self.execute(sys.executable, SCRIPTS / "merge_dist.py", tag, "platforms", "dist", status=status)

    def test_failed_platform_withholds_only_its_own_archives(self) -> None:
        published = {self.build("linux-amd64").name, self.build("windows-amd64").name, "schema.json", "extras.whl"}
        self.build("darwin-amd64", wheel="other")
        self.build("darwin-arm64").write_text("damaged")
        self.build("linux-arm64").unlink()
        notes = [line.split()[6] for line in self.merge().splitlines() if line.startswith("This release has no")]
        self.assertEqual(notes, ["darwin-amd64,", "darwin-arm64,", "linux-arm64,", "windows-arm64,"])
        dist = self.work / "dist"
        self.assertEqual({path.name for path in dist.iterdir()}, published | {"SHA256SUMS"})
        lines = [f"{hashlib.sha256((dist / name).read_bytes()).hexdigest()}  {name}" for name in sorted(published)]
        self.assertEqual((dist / "SHA256SUMS").read_text().splitlines(), lines)

    def test_release_fails_without_builds_the_right_tag_or_a_majority(self) -> None:
        self.assertIn("no complete build", self.merge(status=1))
        self.build("linux-amd64")
        self.assertIn("tag it v1.2.3", self.merge("v1.2.4", status=1))
        self.build("linux-arm64", wheel="other")
        self.assertIn("majority", self.merge(status=1))
        self.assertFalse((self.work / "dist").exists())
