"""Checks the Python and TypeScript that Pulumi's generators write, against SDKs from our schema."""

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import bind
from compare import Comparison
from corpus import ROOT, TOOLS, Case, Failure, cause_of, in_parallel
from evaluator import Template
from sample_values import ACCOUNT, REGION
from sandbox import configuration

HERE = Path(__file__).parent
NODE_PROJECT = ROOT / "tools/check-sdk/nodejs"
VERSION = "1.0.0"
LANGUAGES = ("python", "nodejs")
CUSTOM_RESOURCE = "aws-native:cloudformation:CustomResourceEmulator"
STACK = "aws-native:cloudformation:Stack"
ID = "first:a:b:c:d:e:RESOURCE_NAME/f/g|second:RESOURCE_NAME|third:RESOURCE_NAME"
"""The id of a mocked resource, which programs may split as a composite identifier or an ARN."""
FUNCTIONS = {
    "getAccountId": {"accountId": ACCOUNT},
    "getRegion": {"region": REGION},
    "getPartition": {"partition": "aws", "dnsSuffix": "amazonaws.com"},
    "getUrlSuffix": {"urlSuffix": "amazonaws.com"},
    "getAzs": {"azs": [REGION + letter for letter in "abcdef"]},
    "cidr": {"subnets": [f"10.0.{index}.0/24" for index in range(256)]},
    "getSsmParameterList": {"value": ["first", "second", "third"]},
}


def check(cases: Sequence[Case], package_schema: Path, work: Path) -> list[Failure]:
    """Returns the programs that do not compile, then those that do not run under mocks or differ between languages."""
    not_compiled, generated = _compile(cases, package_schema, work)
    package = json.loads((work / "sdk-schema.json").read_text())
    results = in_parallel("running", lambda case: _run_both(case, package, work), list(filter(is_runnable, generated)))
    return not_compiled + [failure for failure in results if failure]


def compile_all(cases: Sequence[Case], package_schema: Path, work: Path) -> list[Failure]:
    """Returns the programs that do not bind strictly, or do not type-check as Python or TypeScript."""
    failures, generated = _compile(cases, package_schema, work)
    return failures + type_check_python(generated, work)


def _compile(cases: Sequence[Case], package_schema: Path, work: Path) -> tuple[list[Failure], list[Case]]:
    """Also returns the cases for which both programs were generated."""
    schema = prepare(cases, package_schema, work)
    not_compiled = [failure for language in LANGUAGES for failure in bind.generate(cases, schema, language)]
    not_generated = {failure.case for failure in not_compiled}
    generated = [case for case in cases if case not in not_generated]
    not_compiled += compile_typescript(generated, work)
    not_compiled += [failure for case in generated if (failure := _compile_python(case))]
    return not_compiled, generated


def is_runnable(case: Case) -> bool:
    """Python cannot call `importValue`: the SDK's result class, like the published one, accepts only a dict as its value."""
    return ":importValue" not in case.sources()


def registered(case: Case, language: str) -> dict[str, Any]:
    """Returns the inputs of each resource that the program registered under mocks, by name."""
    path = case.directory / f"inputs.{language}.json"
    return dict(json.loads(path.read_text())) if path.exists() else {}


def slim_schema(cases: Sequence[Case], package: Path, work: Path) -> Path:
    """Returns a file with the part of the package schema that `cases` use. Exporting it would run the whole generator."""
    modules = {service for case in cases for service in re.findall(r'"aws-native:(\w+):\w+"', case.sources())}
    modules |= {"index", "config", "cloudcontrol"}
    document = json.loads(package.read_bytes())
    for section in ("resources", "functions", "types"):
        document[section] = {token: it for token, it in document[section].items() if token.split(":")[1] in modules}
    schema = work / "sdk-schema.json"
    schema.write_text(json.dumps(document))
    return schema


def prepare(cases: Sequence[Case], package: Path, work: Path) -> Path:
    """Generates the SDKs of the services that `cases` use, and installs the compiler. Returns the SDKs' schema."""
    schema = slim_schema(cases, package, work)
    sdk = work / "sdk"
    for language in LANGUAGES:
        command = [str(TOOLS / "gen-sdk"), language, "--schema", str(schema), "--out", str(sdk), "--version", VERSION]
        subprocess.run(command, env=os.environ | {"GOGC": "400"}, stdout=subprocess.DEVNULL, check=True)
    # The Python SDK reads its version from the metadata of an installed package.
    installed = sdk / f"python/pulumi_aws_native-{VERSION}.dist-info"
    installed.mkdir(exist_ok=True)
    (installed / "METADATA").write_text(f"Metadata-Version: 2.1\nName: pulumi_aws_native\nVersion: {VERSION}\n")

    lock = (NODE_PROJECT / "package-lock.json").read_text()
    stamp = work / "node_modules/.installed"
    if not stamp.exists() or stamp.read_text() != lock:
        for name in ("package.json", "package-lock.json"):
            shutil.copy(NODE_PROJECT / name, work)
        subprocess.run(["npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--silent"], cwd=work, check=True)
        stamp.write_text(lock)
    return schema


def compile_typescript(cases: Sequence[Case], work: Path) -> list[Failure]:
    """Compiles all programs in one run, with the options that Pulumi generated, to `work / "javascript"`."""
    if not cases:
        return []
    project = {
        "extends": str(cases[0].directory / "pcl.nodejs/tsconfig.json"),
        "compilerOptions": {
            "rootDir": ".",
            "outDir": "javascript",
            "sourceMap": False,
            "paths": {"@pulumi/aws-native": ["./sdk/nodejs/index.ts"]},
        },
        "files": [str(case.directory / "pcl.nodejs/index.ts") for case in cases],
    }
    (work / "tsconfig.json").write_text(json.dumps(project))
    shutil.rmtree(work / "javascript", ignore_errors=True)
    command = ["node_modules/.bin/tsc", "--project", ".", "--pretty", "false"]
    result = subprocess.run(command, cwd=work, capture_output=True, text=True, check=False)
    (work / "tsc.log").write_text(result.stdout)
    errors = [line for line in result.stdout.splitlines() if " error TS" in line]
    failures = []
    for case in cases:
        own = [line for line in errors if line.startswith(f"cases/{case.directory.name}/")]
        if own:
            failures.append(Failure(case, f"tsc: {cause_of(own[0].split(' error ', 1)[1])}", own[0]))
    if any(not line.startswith("cases/") for line in errors) or (result.returncode and not errors):
        sys.exit(f"check-converter: tsc failed outside the programs:\n{result.stdout[:2000]}{result.stderr}")
    # After a syntax error, the compiler checks no types in any program.
    unparsed = [failure for failure in failures if re.match(r"tsc: TS1\d{3}:", failure.cause)]
    if unparsed:
        broken = {failure.case for failure in unparsed}
        return unparsed + compile_typescript([case for case in cases if case not in broken], work)
    link = work / "javascript/node_modules/@pulumi/aws-native"
    link.parent.mkdir(parents=True)
    link.symlink_to(work / "javascript/sdk/nodejs")
    shutil.copy(work / "sdk/nodejs/package.json", link)
    return failures


def _compile_python(case: Case) -> Failure | None:
    for path in sorted((case.directory / "pcl.python").glob("*.py")):
        try:
            compile(path.read_text(), path.name, "exec")
        except SyntaxError as error:
            return Failure(case, f"python: {cause_of(error.msg)}", str(error))
    return None


def type_check_python(cases: Sequence[Case], work: Path) -> list[Failure]:
    """Checks all programs in one run of Pyright. As in check-sdk, a warning fails too."""
    if not cases:
        return []
    by_directory = {(case.directory / "pcl.python").resolve(): case for case in cases}
    project = {"include": [str(it.relative_to(work.resolve())) for it in by_directory], "extraPaths": ["sdk/python"]}
    (work / "pyrightconfig.json").write_text(json.dumps(project))
    command = ["node_modules/.bin/pyright", "--outputjson", "--pythonpath", sys.executable, "--project", "."]
    result = subprocess.run(command, cwd=work, capture_output=True, text=True, check=False)
    (work / "pyright.json").write_text(result.stdout)
    # Status 1 means that it has found errors.
    if result.returncode > 1 or (report := json.loads(result.stdout))["summary"]["filesAnalyzed"] < len(cases):
        sys.exit(f"check-converter: pyright did not check every program:\n{result.stdout[:2000]}{result.stderr}")
    failures: dict[Case, Failure] = {}
    for finding in report["generalDiagnostics"]:
        case = by_directory[Path(finding["file"]).resolve().parent]
        detail = f"line {finding['range']['start']['line'] + 1}: {finding['message']}"
        failures.setdefault(case, Failure(case, f"pyright: {finding.get('rule', 'syntax')}", detail))
    return list(failures.values())


def _run_both(case: Case, package: Mapping[str, Any], work: Path) -> Failure | None:
    mocks = case.directory / "mocks.json"
    mocks.write_text(json.dumps(_mocks(case, package)))
    commands = {
        "python": [sys.executable, str(HERE / "run_mocked.py"), str(case.directory / "pcl.python")],
        "nodejs": [
            "node",
            str(HERE / "run_mocked.js"),
            str(work / "javascript/cases" / case.directory.name / "pcl.nodejs"),
        ],
    }
    environment = os.environ | {"PYTHONPATH": str(work / "sdk/python"), "NODE_PATH": str(work / "node_modules")}
    failures = []
    for language, command in commands.items():
        inputs = case.directory / f"inputs.{language}.json"
        inputs.unlink(missing_ok=True)
        result = subprocess.run([*command, mocks, inputs], env=environment, capture_output=True, text=True, check=False)
        (case.directory / f"run.{language}.log").write_text(result.stderr)
        if result.returncode:
            message = (re.findall(r"(?m)^[\w.]*(?:Error|Exception)\b.*", result.stderr) or ["no error message"])[-1]
            failures.append(Failure(case, f"{language} fails: {cause_of(message)}", message))
    if failures:
        return failures[0]
    comparison = Comparison()
    comparison.add("", registered(case, "python"), registered(case, "nodejs"))
    if comparison.differences:
        return Failure(case, "TypeScript does not send what Python sends", ": ".join(comparison.differences[0]))
    return None


def _mocks(case: Case, package: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the config and the responses that both `run_mocked` scripts serve."""
    template = Template(case.template)
    template.read_outside()
    tokens = set(re.findall(r'"(aws-native:\w+:\w+)"', case.sources())) & package["resources"].keys()
    outputs = {token: _output(package["resources"][token], "", package, 0) for token in tokens}
    if CUSTOM_RESOURCE in outputs:
        keys = re.findall(r'\.data(?:\.|\[")([\w.-]+)', case.sources())
        outputs[CUSTOM_RESOURCE]["data"] = {key: _output({}, f"/{key}", package, 0) for key in keys}
    if STACK in outputs:
        keys = sorted(set(re.findall(r'\.outputKey == "(\w+)"', case.sources())))
        outputs[STACK]["outputs"] = [
            {"outputKey": key, "outputValue": _output({}, f"/{key}", package, 0)} for key in keys
        ]
    return {
        "config": {f"project:{key}": value for key, value in configuration(case.pcl, template).items()},
        "id": ID,
        "outputs": outputs,
        "functions": {f"aws-native:index:{name}": result for name, result in FUNCTIONS.items()}
        | {"aws-native:secretsmanager:getSecretVersion": {"secretString": "secret"}},
        "named": {
            "aws-native:index:importValue": template.exports,
            "aws-native:index:getSsmParameterString": template.ssm,
        },
    }


def _output(spec: Mapping[str, Any], path: str, package: Mapping[str, Any], depth: int) -> Any:
    """Returns a value of a schema type. A string has enough `:` and `/` for the templates that split ARNs and URLs."""
    spec = package["types"].get(spec.get("$ref", "").removeprefix("#/types/"), spec)
    if "enum" in spec:
        return spec["enum"][0]["value"]
    if "properties" in spec:
        members = spec["properties"].items() if depth < 2 else []
        return {name: _output(member, f"{path}/{name}", package, depth + 1) for name, member in members}
    if spec.get("type") == "array":
        return [_output(spec["items"], f"{path}/{index}", package, depth) for index in range(2)]
    scalars = {"integer": 5432, "number": 5432, "boolean": True, "object": {}}
    return scalars.get(spec.get("type", ""), f"arn:aws:mock:{REGION}:{ACCOUNT}:RESOURCE_NAME{path}/a/b/c:d")
