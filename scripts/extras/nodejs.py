"""Generates the files of the npm package: JavaScript and its declarations, so that the build needs no compiler."""

import textwrap

from .schema import (
    ANY,
    ASSET,
    SOURCES,
    Member,
    Property,
    Selection,
    Spec,
    element,
    local_name,
)

PRIMITIVES = {"string": "string", "boolean": "boolean", "integer": "number", "number": "number"}
GENERATED = "// Generated from the package schema."


def comment(depth: int, description: str) -> str:
    lines = textwrap.wrap(description.replace("*/", "*\\/"), 110)
    block = "\n * ".join(["/**", *lines]) + "\n */" if len(lines) != 1 else f"/** {lines[0]} */"
    return textwrap.indent(block, "    " * depth)


def type_of(spec: Spec, takes_outputs: bool) -> str:
    reference = spec.get("$ref")
    if inner := element(spec):
        name = (
            f"{type_of(inner, takes_outputs)}[]"
            if spec["type"] == "array"
            else f"Record<string, {type_of(inner, takes_outputs)}>"
        )
    elif reference is None:
        name = PRIMITIVES[spec["type"]]
    elif reference == ANY:
        return "unknown"
    elif reference == ASSET:
        name = "pulumi.asset.Asset | pulumi.asset.Archive"
    else:
        name = local_name(reference) + ("Args" if takes_outputs else "")
    return f"pulumi.Input<{name}>" if takes_outputs else name


def interface(name: str, description: str, properties: list[Property], takes_outputs: bool) -> str:
    lines = [comment(0, description), f"export interface {name} {{"]
    for each in properties:
        annotation = type_of(each.spec, takes_outputs)
        if not each.is_required and annotation.startswith("pulumi.Input<"):
            annotation = annotation.removesuffix(">") + " | undefined>"
        lines += [comment(1, each.description), f"    {each.name}{'' if each.is_required else '?'}: {annotation};"]
    return "\n".join([*lines, "}"])


def resource_declarations(resource: Member) -> list[str]:
    lines = [comment(0, resource.description), f"export declare class {resource.name} extends pulumi.CustomResource {{"]
    lines.append(f"    constructor(name: string, args: {resource.name}Args, opts?: pulumi.CustomResourceOptions);")
    for each in resource.outputs:
        annotation = type_of(each.spec, False) + ("" if each.is_required else " | undefined")
        lines += [comment(1, each.description), f"    readonly {each.name}: pulumi.Output<{annotation}>;"]
    return [
        interface(f"{resource.name}Args", f"The inputs of `{resource.name}`.", resource.inputs, True),
        "\n".join([*lines, "}"]),
    ]


def resource_code(resource: Member) -> str:
    """Pulumi defines an output for each key of the properties."""
    required = {each.name for each in resource.inputs if each.is_required}
    outputs = "".join(f"{each.name}: undefined, " for each in resource.outputs if each.name not in required)
    return f"""class {resource.name} extends pulumi.CustomResource {{
    /**
     * @param {{string}} name
     * @param {{import("./index").{resource.name}Args}} args
     * @param {{pulumi.CustomResourceOptions}} [opts]
     */
    constructor(name, args, opts) {{
        const token = "{resource.token}";
        super(token, name, {{ {outputs}...args }}, provider.resourceOptions(token, opts));
    }}
}}
exports.{resource.name} = {resource.name};"""


def forms(function: Member) -> list[str]:
    """Returns the suffixes of the function's forms."""
    return ["Output"] if function.returns_secret else ["", "Output"]


def function_declarations(function: Member) -> list[str]:
    result = f"{function.type_name}Result"
    declarations = [interface(result, f"The result of `{function.name}Output`.", function.outputs, False)]
    for form in forms(function):
        parameters = f"opts?: pulumi.Invoke{form}Options"
        if function.inputs:
            args = f"{function.type_name}{form}Args"
            declarations.append(
                interface(args, f"The arguments of `{function.name}{form}`.", function.inputs, bool(form))
            )
            parameters = f"args{'' if function.inputs[0].is_required else '?'}: {args}, {parameters}"
        note = " The result is secret." if function.returns_secret else " Waits until the arguments are known."
        returned = f"pulumi.Output<{result}>" if form else f"Promise<{result}>"
        description = comment(0, function.description + (note if form else ""))
        declarations.append(f"{description}\nexport declare function {function.name}{form}({parameters}): {returned};")
    return declarations


def function_code(function: Member) -> list[str]:
    parameters = "args, opts" if function.inputs else "opts"
    arguments = "args ?? {}" if function.inputs else "{}"
    return [
        f'/** @type {{typeof import("./index").{function.name}{form}}} */\n'
        f'exports.{function.name}{form} = ({parameters}) => provider.invoke{form}("{function.token}", {arguments}, opts);'
        for form in forms(function)
    ]


def files(selection: Selection) -> dict[str, str]:
    declarations = []
    code = []
    for each in selection.objects:
        declarations.append(interface(each.name, each.description, each.properties, False))
        if each.is_input:
            declarations.append(interface(f"{each.name}Args", each.description, each.properties, True))
    for resource in selection.resources:
        declarations += resource_declarations(resource)
        code.append(resource_code(resource))
    for function in selection.functions:
        declarations += function_declarations(function)
        code += function_code(function)

    contents = {
        name: (SOURCES / "nodejs" / name).read_text(encoding="utf-8")
        for name in ["index.d.ts", "index.js", "provider.js"]
    }
    contents["index.d.ts"] += "\n\n".join([f"\n{GENERATED}", *declarations]) + "\n"
    contents["index.js"] += "\n\n".join([f"\n{GENERATED}", *code]) + "\n"
    return contents
