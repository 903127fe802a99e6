"""Judges Check's warnings from cfn-lint's rules.

`make desired-states` and `make live-models` fail on any such warning that provider/compat/desired-states.tsv does not
list for that record. `make live-models` also imports each recording, and fails on any finding of a rule or a schema in
those inputs, with or without `strictValidation`.

Warnings about deprecated runtimes are not listed, because they depend on the date. Each must name the record's runtime
and a past date.
"""

import re
from datetime import UTC, datetime
from typing import Any

import wire

DEPRECATED = re.compile(r'runtime: "([^"]+)" is deprecated since (\d{4}-\d\d-\d\d)\b.* \(cfn-lint rule W2531, ')


def unproven(engine: wire.Engine, properties: dict[str, Any]) -> list[str]:
    """Returns the warnings that need an entry in a list of expected findings.

    A list of deprecated runtimes would break on a later date. Such a warning is right if it names the resource's own
    runtime and a date that has passed.
    """
    today = datetime.now(UTC).date().isoformat()

    def is_proven(line: str) -> bool:
        match = DEPRECATED.match(line)
        return match is not None and match[1] == properties.get("Runtime") and match[2] <= today

    return [line for line in engine.rule_warnings() if not is_proven(line)]
