"""Reads the API of a generated Pulumi Python SDK from its wheel, without importing it."""

import ast
import functools
import re
import zipfile
from dataclasses import dataclass, field
from pathlib import Path


@dataclass(frozen=True)
class Arm:
    """One alternative of a type: a primitive, `any`, a `ref` to a token, or an `array` or `map` of an element type."""

    kind: str
    token: str = ""
    element: tuple[Arm, ...] = ()


Type = tuple[Arm, ...]


@dataclass(frozen=True)
class Property:
    type: Type
    required: bool


Properties = dict[str, Property]


@dataclass
class Package:
    """Resource inputs, object types and enum values, by `module:Name`."""

    resources: dict[str, Properties] = field(default_factory=dict)
    objects: dict[str, Properties] = field(default_factory=dict)
    # The names of enum members, by value.
    enums: dict[str, dict[str, str]] = field(default_factory=dict)
    # Output names of resources and functions, and argument names of functions.
    outputs: dict[str, set[str]] = field(default_factory=dict)
    arguments: dict[str, set[str]] = field(default_factory=dict)


PRIMITIVES = {"str": "string", "int": "integer", "float": "number", "bool": "boolean", "Any": "any"}
INPUT_CLASS = re.compile(r"^@pulumi\.input_type\nclass (\w+)Args:\n((?:(?: .*)?\n)*)", re.MULTILINE)
GETTER = re.compile(r'@pulumi\.getter(?:\(name="([^"]+)"\))?\n(?:    @.*\n)*    def (\w+)\(self\) -> (.*):\n')
FUNCTION_TOKEN = re.compile(r"pulumi\.runtime\.invoke\('aws-native:([^']+)'")
ARGUMENT = re.compile(r"__args__\['(\w+)'\]")
RESOURCE_TOKEN = re.compile(r'@pulumi\.type_token\("aws-native:([^"]+)"\)\nclass \w+\(pulumi\.CustomResource\)')


def read_wheel(path: Path) -> Package:
    package = Package()
    with zipfile.ZipFile(path) as wheel:
        for entry in wheel.namelist():
            _, *folders, file = entry.split("/")
            if not file.endswith(".py") or file == "outputs.py":
                continue
            module = folders[0].rstrip("_") if folders else "index"
            source = wheel.read(entry).decode()
            classes = {f"{module}:{name}": properties(body, module) for name, body in INPUT_CLASS.findall(source)}
            if file == "_enums.py":
                package.enums.update(enums(source, module))
            elif file == "_inputs.py":
                package.objects.update(classes)
            elif token := RESOURCE_TOKEN.search(source):
                (package.resources[token[1]],) = classes.values()
                package.outputs[token[1]] = getter_names(source[token.end() :])
            elif token := FUNCTION_TOKEN.search(source):
                package.outputs[token[1]] = getter_names(source)
                package.arguments[token[1]] = set(ARGUMENT.findall(source))
    return package


def getter_names(source: str) -> set[str]:
    return {wire_name or name for wire_name, name, _ in GETTER.findall(source)}


def enums(source: str, module: str) -> dict[str, dict[str, str]]:
    return {
        f"{module}:{node.name}": {
            ast.literal_eval(line.value): ast.unparse(line.targets[0])
            for line in node.body
            if isinstance(line, ast.Assign)
        }
        for node in ast.parse(source).body
        if isinstance(node, ast.ClassDef)
    }


def properties(class_body: str, module: str) -> Properties:
    getters = GETTER.findall(class_body)
    return {wire_name or name: parse_property(annotation, module) for wire_name, name, annotation in getters}


@functools.cache
def parse_property(annotation: str, module: str) -> Property:
    optional = annotation.removeprefix("pulumi.Input[").startswith("Optional[")
    return Property(parse_type(ast.parse(annotation, mode="eval").body, module), not optional)


def parse_type(node: ast.expr, module: str) -> Type:
    match node:
        case ast.Constant(value=str(reference)):
            prefix, _, name = reference.rpartition(".")
            return (Arm("ref", f"{'index' if prefix.startswith('_root') else module}:{name.removesuffix('Args')}"),)
        case ast.Name(id=name) | ast.Attribute(attr=name):
            return (Arm(PRIMITIVES[name]),)
        case ast.Subscript(value=ast.Name(id="Union"), slice=ast.Tuple(elts=arms)):
            return tuple(arm for item in arms for arm in parse_type(item, module))
        case ast.Subscript(value=ast.Name(id="Mapping"), slice=ast.Tuple(elts=[_, value])):
            return (Arm("map", element=parse_type(value, module)),)
        case ast.Subscript(value=ast.Name(id="Sequence"), slice=item):
            return (Arm("array", element=parse_type(item, module)),)
        case ast.Subscript(value=ast.Name(id="Optional") | ast.Attribute(attr="Input"), slice=inner):
            return parse_type(inner, module)
    raise ValueError(f"{module}: unsupported annotation {ast.unparse(node)}")
