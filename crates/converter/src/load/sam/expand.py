"""Expands a SAM template with AWS's translator, without calling AWS. The converter embeds and runs this file.

Reads the template as JSON from stdin, and prints one of:
  {"template": {...}, "fixed": [PARAMETER, ...]}
  {"errors": [MESSAGE, ...]}
  {"missing": MESSAGE}
"""

from __future__ import annotations

import sys

# `python3 -c` searches the current directory first, where a project may have a json.py of its own.
if "" in sys.path:
    sys.path.remove("")

import copy
import json
import logging
import re
from typing import Any

Json = dict[str, Any]
# SAM derives the logical ids of deployments, versions and domains from a hash of their properties.
HASH = re.compile(r"[0-9a-f]{10,}")


class NoManagedPolicies:
    """Replaces the call to IAM for names that the translator's bundled list lacks."""

    def load(self) -> dict[str, str]:
        return {}


def translate(template: Json, values: Json) -> Json:
    """Expands the template. The translator may replace references to the parameters in `values`, and no others."""
    from samtranslator.sdk.parameter import SamParameterValues
    from samtranslator.translator.transform import transform

    SamParameterValues.add_default_parameter_values = lambda *_: None
    SamParameterValues.add_pseudo_parameter_values = lambda *_: None
    result: Json = transform(copy.deepcopy(template), dict(values), NoManagedPolicies())
    return result


def normalize(expanded: Json, defaults: Json) -> object:
    """Returns the template with all defaults in place, and without hashes."""
    from samtranslator.intrinsics.resolver import IntrinsicsResolver

    resolved = IntrinsicsResolver(defaults).resolve_parameter_refs(copy.deepcopy(expanded))
    # Four digits are also valid where the match began in a number or an escape sequence.
    return json.loads(HASH.sub("1111", json.dumps(resolved)))


def parameter_defaults(template: Json) -> Json:
    """Omits secrets, and SSM parameters, whose default is a name."""
    parameters = template.get("Parameters")
    return {
        name: parameter["Default"]
        for name, parameter in (parameters.items() if isinstance(parameters, dict) else [])
        if isinstance(parameter, dict)
        and "Default" in parameter
        and str(parameter.get("NoEcho")).lower() != "true"
        and not str(parameter.get("Type")).startswith("AWS::SSM::Parameter::Value")
    }


def expand(template: Json) -> Json:
    """Keeps every parameter configurable unless the translator needs its value.

    Given a value, the translator copies it into a domain name, where a reference works as well. But only a value of
    `AutoPublishAlias` can become part of a logical id. So values are withheld for as long as the result is equivalent.
    """
    from samtranslator.model.exceptions import InvalidDocumentException

    defaults = parameter_defaults(template)
    result = translate(template, defaults)
    expected = normalize(result, defaults)
    fixed = defaults
    groups = [list(defaults)] if defaults else []
    while groups:
        group = groups.pop()
        remaining = {name: value for name, value in fixed.items() if name not in group}
        try:
            candidate = translate(template, remaining)
        except InvalidDocumentException:
            candidate = {}
        if normalize(candidate, defaults) == expected:
            result, fixed = candidate, remaining
        elif len(group) > 1:
            groups += [group[: len(group) // 2], group[len(group) // 2 :]]
    return {"template": result, "fixed": list(fixed)}


def parse_float(digits: str) -> float | str:
    """Keeps a version such as 1.10, which as a number would lose its zero."""
    return float(digits) if repr(float(digits)) == digits else digits


def respond(template: Json) -> Json:
    try:
        from samtranslator.model.exceptions import InvalidDocumentException
    except ImportError as error:
        return {"missing": f"{sys.executable}: {error}"}
    try:
        return expand(template)
    except InvalidDocumentException as error:
        return {"errors": [cause.message for cause in error.causes]}


if __name__ == "__main__":
    logging.disable()
    response = respond(json.loads(sys.stdin.buffer.read(), parse_float=parse_float))
    sys.stdout.buffer.write(json.dumps(response, ensure_ascii=False).encode())
