"""Checks that the code which `pulumi import` prints can name only what the published Python SDK has.

`make check-published` runs this script. provider/compat/missing-from-published-sdk.tsv lists the names that the SDK
lacks. GetSchema replaces a listed enum with a string, and a listed object type with the SDK's name for it or else an
untyped value. The CLI caches the result, and `install` clears that cache. Inputs and resources stay in the schema,
because YAML hosts check programs against it. The other enums keep their newer values, because a string would not
compile in their place in Go.
"""

import argparse
import re
import sys
from pathlib import Path

from check_published import read_schema
from published_sdk import Arm, Package, Properties, Type, read_wheel


def same_member(published: str, ours: str) -> bool:
    """Compares the names of enum members. Generators invent the same name for one like `720p` or `*`."""
    published, ours = (re.sub("[^a-z0-9]", "", name.lower()) for name in (published, ours))
    return published == ours or not ours[:1].isalpha()


class Missing:
    """Finds the names in the input trees of a schema that the SDK lacks, as rows of the provider's table."""

    def __init__(self, published: Package, ours: Package) -> None:
        self.published = published
        self.ours = ours
        self.visited: set[tuple[str, str]] = set()
        self.rows: set[str] = set()
        # Enums of the SDK that have gained values.
        self.closed: set[str] = set()
        for token, inputs in ours.resources.items():
            if token in published.resources:
                self.properties(token, published.resources[token], inputs)
            else:
                self.rows.add(f"{token}\tresource")

    def properties(self, owner: str, published: Properties, ours: Properties) -> None:
        for name, our in ours.items():
            if name in published:
                self.types(published[name].type, our.type)
            else:
                self.rows.add(f"{owner}.{name}\tinput")

    def types(self, published: Type, ours: Type) -> None:
        for our in ours:
            if our.element:
                self.types(next((arm.element for arm in published if arm.kind == our.kind), ()), our.element)
            elif our.token in self.ours.enums:
                self.enum(our.token, any(arm.token in self.published.enums for arm in published))
            elif our.token in self.ours.objects:
                self.object_name(published, ours, our.token)
                self.object(published, our)

    def enum(self, token: str, is_published_as_enum: bool) -> None:
        theirs = self.published.enums.get(token, {})
        ours = self.ours.enums[token]
        if any(not same_member(name, ours.get(value) or value) for value, name in theirs.items() if value in ours):
            self.rows.add(f"{token}\tenum")
        elif theirs and is_published_as_enum:
            # The SDK accepts no other value here, however the code spells it.
            self.closed.update([token] if ours.keys() - theirs.keys() else [])
        elif ours.keys() - theirs.keys():
            self.rows.add(f"{token}\tenum")

    def object_name(self, published: Type, ours: Type, token: str) -> None:
        """Go, C# and Java code names object types, so each must be the SDK's type for this input, or untyped."""
        theirs = [arm.token for arm in published if arm.token in self.published.objects]
        if token not in theirs:
            is_renamed = len(theirs) == len(ours) == 1
            self.rows.add(f"{token}\tobject\t{theirs[0]}" if is_renamed else f"{token}\tobject")

    def object(self, published: Type, our: Arm) -> None:
        """Pairs objects by name or else by their properties, and compares those."""
        ours = self.ours.objects[our.token]
        tokens = [arm.token for arm in published if arm.token in self.published.objects]
        closest = max(
            tokens,
            key=lambda token: (token == our.token, len(ours.keys() & self.published.objects[token].keys())),
            default="",
        )
        if (closest, our.token) not in self.visited:
            self.visited.add((closest, our.token))
            # Where the SDK is untyped, it accepts every property.
            self.properties(our.token, self.published.objects.get(closest, ours), ours)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("wheel", type=Path, help="the published Python SDK")
    parser.add_argument("own", type=Path, help="the package schema under our own version")
    parser.add_argument("served", type=Path, help="the package schema under the SDK's version")
    parser.add_argument("table", type=Path, help="the provider's table of the names that the SDK lacks")
    args = parser.parse_args()
    published = read_wheel(args.wheel)
    if not published.resources:
        sys.exit(f"{args.wheel}: found no resources; expected a wheel of pulumi-aws-native")
    table = {line for line in args.table.read_text(encoding="utf-8").splitlines() if not line.startswith("#")}
    needed = Missing(published, read_schema(args.own)).rows
    # An import omits the listed inputs and warns about the listed resources. Listed types must be unreferenced.
    handled = {row for row in table if row.endswith(("\tinput", "\tresource"))}
    served = Missing(published, read_schema(args.served))
    printable = served.rows - handled
    for label, rows in [("printable", printable), ("add row", needed - table), ("remove row", table - needed)]:
        for row in sorted(rows):
            print(f"{label}: {row}")
    print(
        f"{len(published.resources)} published resources: printed code can use {len(printable)} names that the SDK lacks"
    )
    print(f"{len(served.closed)} enums of the SDK have newer values, which no program on that SDK can use")
    if printable or needed != table:
        sys.exit(f"update {args.table} and rebuild the provider; see docs/dev/sdk-compatibility.md")


if __name__ == "__main__":
    main()
