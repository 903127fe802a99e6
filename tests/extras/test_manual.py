"""Runs the programs and the commands of the manual on the emulator, and type-checks the programs in TypeScript.

It has the environment of test_extras.py, and NODE_MODULES.
Each page is a test, such as `Manual.test_drift`, and so is each file in manual/cases, such as `Manual.test_case_drift`.
With SHOW=1, it prints the whole output of each command.
"""

import contextlib
import functools
import os
import re
import shlex
import shutil
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import manual_types
from manual_page import PYTHON_PROGRAM, TYPESCRIPT_PROGRAM, Edit, Run, Write, examples, is_typescript, missing_line
from manual_types import NODE_MODULES, TSCONFIG, package_version
from test_extras import BINARIES, HERE, PLUGIN, Project

INTERPRETER = Path(os.environ["INTERPRETER"])
PAGES = sorted((HERE.parents[1] / "docs/user").glob("*.md"))
# The examples of rare cases, which no page shows.
CASES = sorted((HERE / "manual/cases").glob("*.md"))
GUIDE = {
    HERE.parents[1] / f"docs/user/{name}.md"
    for name in (
        "installation",
        "getting-started",
        "migration",
        "beside-classic",
        "ci",
        "import",
        "drift",
        "protecting-data",
        "switch-back",
    )
}
README = HERE.parents[1] / "README.md"
MISTYPED = HERE / "manual/mistyped.md"
FUNCTIONS = f"source {shlex.quote(str(HERE / 'manual.sh'))}\n"


class Shop(Project):
    """The project of the manual, with the stack `prod`. The plugin cache has this provider."""

    def __init__(self, cleanup, in_typescript):
        super().__init__(cleanup)
        # The language hosts are stand-ins. An official release of the CLI has its own, which the engine prefers.
        if in_typescript:
            self.use_typescript()
        else:
            self.use_python()

        self.env |= {
            "PATH": os.pathsep.join([str(INTERPRETER.parent), str(self.root / "tools"), self.env["PATH"]]),
            "CLOUDCONTROL_EMULATOR_URL": self.url,
            "RUST_PROVIDER": str(self.root / "aws-native-rust"),
        }
        del self.env["AWS_REGION"], self.env["PULUMI_IGNORE_AMBIENT_PLUGINS"]
        for folder, binary in [("aws-native-rust", PLUGIN), ("tools", "cloudcontrol-emulator")]:
            (self.root / folder).mkdir()
            (self.root / folder / binary).symlink_to(BINARIES / binary)

        (self.folder / "Pulumi.prod.yaml").write_text("config:\n  aws-native:region: eu-west-1\n")
        self.shell("pulumi stack init prod").check_returncode()

    def use_python(self) -> None:
        self.program = self.folder / PYTHON_PROGRAM
        (self.folder / "Pulumi.yaml").write_text("name: shop\nruntime: python\n")
        self.install(BINARIES / PLUGIN)
        self.install(INTERPRETER, HERE / "language_host.py", name="language-python", version="1.0.0")

    def use_typescript(self) -> None:
        self.program = self.folder / TYPESCRIPT_PROGRAM
        (self.folder / "Pulumi.yaml").write_text("name: shop\nruntime: nodejs\n")
        (self.folder / "package.json").write_text('{"name": "shop", "main": "index.ts"}\n')
        (self.folder / "node_modules").symlink_to(NODE_MODULES)
        shutil.copy(TSCONFIG, self.folder)
        self.install(BINARIES / PLUGIN, version=package_version("@pulumi/aws-native"))
        self.install(HERE.parent / "nodejs/pulumi-language-nodejs", name="language-nodejs", version="1.0.0")
        classic = package_version("@pulumi/aws")
        self.install(INTERPRETER, HERE / "classic_provider.py", classic, name="resource-aws", version=classic)
        self.env |= {
            # `type_errors` checks the types once, where each run would load the SDKs' declarations again.
            "PULUMI_NODEJS_TRANSPILE_ONLY": "true",
            "TS_NODE_TRANSPILE_ONLY": "true",
            # `npx` would download a program that is missing.
            "npm_config_offline": "true",
        }

    def shell(self, command):
        return subprocess.run(
            ["bash", "-ec", FUNCTIONS + command],
            cwd=self.folder,
            env=self.env,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=300,
            check=False,
        )

    def apply(self, step):
        """Returns the step's output, and how it differs from the page."""
        match step:
            case Write(file, content):
                (self.folder / file).parent.mkdir(parents=True, exist_ok=True)
                (self.folder / file).write_text(content)
            case Edit():
                program = self.program.read_text()
                if (edited := step.apply(program)) is None:
                    return program, "the diff does not match exactly one place in the program"
                self.program.write_text(edited)
            case Run(command, shown):
                result = self.shell(command)
                output = f"$ {command}\n{result.stdout}"
                if (result.returncode != 0) != any(re.match(r"\s*error:", line) for line in shown):
                    return output, f"unexpected exit status {result.returncode}"
                if line := missing_line(shown, result.stdout):
                    return output, f"the output lacks the line: {line}"
                return output, None
        return "", None


def run(page, example):
    """Returns the line number, the output and the fault of each step."""
    with contextlib.ExitStack() as stack:
        shop = Shop(stack.callback, page in GUIDE or is_typescript(example))
        return [(line, *shop.apply(step)) for line, step in example]


@functools.cache
def type_errors() -> dict[Path, list[str]]:
    """Checks all pages together, because loading the SDKs' declarations takes nearly all of the time."""
    return manual_types.errors([*PAGES, *CASES, README, MISTYPED])


class Manual(unittest.TestCase):
    def check_types(self, page: Path) -> None:
        self.assertIn(page, type_errors(), "the page has no program in TypeScript")
        if errors := type_errors()[page]:
            self.fail("\n".join(errors))

    def check(self, page):
        self.assertIsNone(shutil.which(PLUGIN), "remove the provider from PATH, where it outranks the tested one")
        found = examples(page.read_text())
        self.assertTrue(found, f"{page.name} has no example")
        for line, step in (example[-1] for example in found):
            self.assertIsInstance(step, Run, f"{page.name}:{line}: no command runs this block")
        if page in GUIDE:
            files = {step.file for example in found for _, step in example if isinstance(step, Write)}
            self.assertNotIn(PYTHON_PROGRAM, files, "the guide's programs must be in TypeScript")
        if "```typescript" in page.read_text():
            self.check_types(page)

        with ThreadPoolExecutor(os.cpu_count()) as pool:
            results = [result for example in pool.map(functools.partial(run, page), found) for result in example]
        if os.environ.get("SHOW"):
            print(*(f"{page.name}:{line}: {output}" for line, output, _ in results if output), sep="\n")

        faults = [f"{page.name}:{line}: {fault}\n{output}" for line, output, fault in results if fault]
        if faults:
            self.fail("\n".join(faults))

    def test_readme(self) -> None:
        self.assertEqual(type_errors().get(README, []), [])

    def test_guide_has_its_pages(self) -> None:
        self.assertLessEqual(GUIDE, set(PAGES))

    def test_type_error_fails_its_page(self) -> None:
        with self.assertRaises(AssertionError) as failure:
            self.check(MISTYPED)
        errors = re.findall(r"(?m)^mistyped.md:(\d+): .*error TS\d+: .*'(queueNam|rol)'", str(failure.exception))
        self.assertEqual(sorted(errors), [("14", "rol"), ("9", "queueNam")], failure.exception)

    def test_shown_lines_must_be_whole_and_in_order(self):
        output = "  +  queue-1a2b3c4   created (1s)\nskipped\n12 unchanged\n"
        self.assertIsNone(missing_line(["+ queue-0000000 created …", "", "12 unchanged"], output))
        self.assertEqual(missing_line(["2 unchanged"], output), "2 unchanged")
        self.assertEqual(missing_line(["12 unchanged", "skipped"], output), "skipped")


for path in [*PAGES, *CASES]:
    if path in CASES or examples(path.read_text()):
        name = ("case_" if path in CASES else "") + path.stem.replace("-", "_")
        setattr(Manual, f"test_{name}", lambda self, page=path: self.check(page))

if __name__ == "__main__":
    unittest.main()
