"""Generates the files of the Python package."""

import re
import textwrap

from .schema import (
    ANY,
    ASSET,
    SOURCES,
    Member,
    ObjectType,
    Property,
    Selection,
    Spec,
    element,
    local_name,
)

PACKAGE = "aws_native_extras"
PRIMITIVES = {"string": "str", "boolean": "bool", "integer": "int", "number": "float"}
HAND_WRITTEN = {"_sdk_types": ["Bucket", "Table"], "_function_code": ["function_code"]}
HEADER = '''"""Generated from the package schema."""

from collections.abc import Mapping, Sequence
from typing import Any, Optional, TypedDict, Union, cast

import pulumi

from . import _provider
'''


def snake(name: str) -> str:
    return re.sub(r"(?<=[a-z0-9])[A-Z]", r"_\g<0>", name).lower()


def docstring(depth: int, summary: str, parameters: list[Property] | None = None) -> str:
    lines = textwrap.wrap(summary, 110)
    if parameters:
        lines += ["", *(f":param {snake(each.name)}: {each.description}" for each in parameters)]
    escaped = "\n".join(lines).replace("\\", "\\\\").replace('"', '\\"')
    return textwrap.indent(f'"""{escaped}\n"""' if len(lines) > 1 else f'"""{escaped}"""', "    " * depth)


def type_of(spec: Spec, takes_outputs: bool, sdk: Selection | None = None) -> str:
    """Returns an annotation. With `sdk`, it names the published SDK's types instead of this package's."""
    reference = spec.get("$ref")
    if "oneOf" in spec:
        annotation = f"Union[{', '.join(type_of(arm, False, sdk) for arm in spec['oneOf'])}]"
    elif inner := element(spec):
        container = "Sequence[" if spec["type"] == "array" else "Mapping[str, "
        annotation = f"{container}{type_of(inner, takes_outputs, sdk)}]"
    elif reference is None:
        annotation = PRIMITIVES[spec["type"]]
    elif reference == ANY or (sdk and reference in sdk.missing):
        return "Any"
    elif reference == ASSET:
        annotation = "Union[pulumi.Asset, pulumi.Archive]"
    elif sdk:
        name = "aws_native." + reference.partition(":")[2].removeprefix("index:").replace(":", ".")
        annotation = name if reference in sdk.published_enums else f"Union[{name}Args, {name}ArgsDict]"
    else:
        annotation = local_name(reference)
    return f"pulumi.Input[{annotation}]" if takes_outputs else annotation


def annotation_of(owned: Property, takes_outputs: bool) -> str:
    annotation = type_of(owned.spec, takes_outputs)
    return annotation if owned.is_required else f"Optional[{annotation}]"


def signature(inputs: list[Property], takes_outputs: bool) -> list[str]:
    parameters = [
        f"{snake(each.name)}: {annotation_of(each, takes_outputs)}{'' if each.is_required else ' = None'}"
        for each in inputs
    ]
    return ["*", *parameters] if inputs else []


def listed(depth: int, items: list[str]) -> str:
    """Formats the contents of brackets with one item on each line."""
    indent = "    " * depth
    return "".join(f"\n{indent}    {item}," for item in items) + f"\n{indent}" if items else ""


def output_class(name: str, description: str, properties: list[Property]) -> str:
    lines = ["@pulumi.output_type", f"class {name}:", docstring(1, description), ""]
    for each in properties:
        lines.append(f'    {snake(each.name)}: {annotation_of(each, False)} = pulumi.property("{each.name}")')
        lines.append(docstring(1, each.description))
    return "\n".join(lines)


def object_class(definition: ObjectType) -> str:
    if not definition.is_input:
        return output_class(definition.name, definition.description, definition.properties)
    lines = [f"class {definition.name}(TypedDict):", docstring(1, definition.description), ""]
    for each in definition.properties:
        # Pulumi sends the keys of such a dict unchanged.
        if snake(each.name) != each.name or not each.is_required:
            raise ValueError(
                f"{definition.name}.{each.name} is optional or in camelCase, which {__file__} does not support"
            )
        lines += [f"    {each.name}: {type_of(each.spec, True)}", docstring(1, each.description)]
    return "\n".join(lines)


def resource_class(resource: Member) -> str:
    """The input type lets Pulumi translate the names in options such as `ignore_changes`."""
    fields = "\n".join(
        f'    {snake(each.name)}: {annotation_of(each, True)} = pulumi.property("{each.name}")'
        for each in resource.inputs
    )
    values = dict.fromkeys((snake(each.name) for each in resource.outputs), "None")
    values |= {snake(each.name): snake(each.name) for each in resource.inputs}
    parameters = [
        "self",
        "resource_name: str",
        "opts: Optional[pulumi.ResourceOptions] = None",
        *signature(resource.inputs, True),
    ]
    getters = "".join(
        f'''

    @property
    @pulumi.getter(name="{each.name}")
    def {snake(each.name)}(self) -> pulumi.Output[{annotation_of(each, False)}]:
{docstring(2, each.description)}
        return cast(pulumi.Output[{annotation_of(each, False)}], pulumi.get(self, "{snake(each.name)}"))'''
        for each in resource.outputs
    )
    return f'''@pulumi.input_type
class _{resource.name}Args:
{fields}


class {resource.name}(pulumi.CustomResource):
{docstring(1, resource.description)}

    def __init__({listed(1, parameters)}) -> None:
{docstring(2, resource.description, resource.inputs)}
        props: Any = _{resource.name}Args.__new__(_{resource.name}Args)
        props.__dict__.update({listed(2, [f"{name}={value}" for name, value in values.items()])})
        with _provider.resource_options(self, "{resource.token}", opts) as options:
            super().__init__("{resource.token}", resource_name, props, options){getters}'''


def function_forms(function: Member) -> dict[str, str]:
    result = f"{function.type_name}Result"
    arguments = listed(1, [f'"{each.name}": {snake(each.name)}' for each in function.inputs])

    def form(name: str, is_output: bool, note: str) -> str:
        options = "InvokeOutputOptions" if is_output else "InvokeOptions"
        parameters = [*signature(function.inputs, is_output), f"opts: Optional[pulumi.{options}] = None"]
        return f'''def {name}({listed(0, parameters)}) -> {f"pulumi.Output[{result}]" if is_output else result}:
{docstring(1, function.description + note, function.inputs)}
    args: dict[str, Any] = {{{arguments}}}
    return _provider.{"invoke_output" if is_output else "invoke"}("{function.token}", args, opts, {result})'''

    name = snake(function.name)
    forms = {result: output_class(result, f"The result of `{name}_output`.", function.outputs)}
    if not function.returns_secret:
        forms[name] = form(name, False, "")
    note = " The result is secret." if function.returns_secret else " Waits until the arguments are known."
    forms[f"{name}_output"] = form(f"{name}_output", True, note)
    return forms


def bucket_inputs(selection: Selection) -> str:
    fields = "\n".join(
        f"    {snake(each.name)}: Optional[{type_of(each.spec, True, selection)}]" for each in selection.bucket_inputs
    )
    return f'''"""Generated from the package schema. Only type checkers import it, so an SDK may lack these names."""

from collections.abc import Sequence
from typing import Optional, TypedDict, Union

import pulumi
import pulumi_aws_native as aws_native


class BucketInputs(TypedDict, total=False):
{fields}
'''


def files(selection: Selection) -> dict[str, str]:
    definitions = {each.name: object_class(each) for each in selection.objects}
    definitions |= {each.name: resource_class(each) for each in selection.resources}
    for function in selection.functions:
        definitions |= function_forms(function)
    exports = {"_generated": sorted(definitions)} | HAND_WRITTEN
    imports = "".join(f"from .{module} import ({listed(0, names)})\n" for module, names in sorted(exports.items()))
    names = listed(0, sorted(f'"{name}"' for names in exports.values() for name in names))

    contents = {path.name: path.read_text(encoding="utf-8") for path in sorted((SOURCES / PACKAGE).glob("*.py"))}
    contents["__init__.py"] += f"\n{imports}\n__all__ = [{names}]\n"
    contents["_generated.py"] = "\n\n".join([HEADER, *(code + "\n" for code in definitions.values())])
    contents["_bucket_inputs.py"] = bucket_inputs(selection)
    contents["py.typed"] = ""
    return {f"{PACKAGE}/{name}": code for name, code in contents.items()}
