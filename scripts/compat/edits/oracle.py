"""Decides whether an update did what an edit asks for, by the rules of docs/decisions/0004 and without the provider's code.

The reference is the live model with nothing but the edit applied. Every other difference needs a rule that allows it.
"""

import functools
import json
from collections.abc import Iterator
from typing import Any, NamedTuple

from . import semantics
from .documents import (
    Difference,
    Json,
    Steps,
    differences,
    get,
    is_empty,
    locate,
    nodes,
    pairs,
    pointer,
    put,
    starts_with,
)
from .programs import ADD_ENTRY, KEY_NAME, REMOVE_ENTRY, Edit
from .schema import Schema, covers, touches
from .unconfirmed import (
    IGNORED,
    MASKED,
    OMITTED,
    RESPELLED,
    exemption,
    is_mask,
    lacking,
)

# The keywords by which one value rules out another.
EXCLUDING = {"anyOf", "dependencies", "dependentExcluded", "maxProperties", "not", "oneOf", "requiredXor"}


class Finding(NamedTuple):
    """A difference from the reference, with the rule that allows it or the kind of fault."""

    is_allowed: bool
    kind: str
    path: str
    value: Any = None


class Update:
    """An edit of `old`. `last_read` is the model in the state, which may also record that it was read after a write."""

    def __init__(
        self, schema: Schema, old: Json, edit: Edit, live: Json, last_read: Json, records_write: bool = True
    ) -> None:
        self.schema, self.edit, self.live, self.last_read = schema, edit, live, last_read
        self.last_write = last_read if records_write else None
        self.old, self.new = old, edit.applied(old)
        found = locate(old, live, edit.path)
        self.reference = self.with_edit(found)
        # The property that changes, as a path of the model.
        self.site = found + edit.path[len(found) :]
        if edit.kind in (ADD_ENTRY, REMOVE_ENTRY) and isinstance(self.site[-1], int):
            self.site = self.site[:-1]

    def with_edit(self, found: Steps) -> Any:
        path, parent = self.edit.path, get(self.live, found)
        if len(found) == len(path):
            return put(self.live, found, self.edit.value)
        step = path[len(found)]
        if not isinstance(parent, list if isinstance(step, int) else dict):
            # AWS returns another shape, such as a string for a list of one.
            return put(self.live, found, get(self.new, path[: len(found)]))
        if self.edit.value is None and not covers(self.schema.write_only, path):
            return self.live
        added = (
            None if len(found) + 1 == len(path) and self.edit.value is None else get(self.new, path[: len(found) + 1])
        )
        return put(self.live, (*found, len(parent) if isinstance(step, int) else step), added)

    @functools.cached_property
    def unconfirmed(self) -> dict[Steps, str]:
        """The unchanged values that neither the live model nor the last read confirms, by path in the program."""
        found = {path: kind for path, kind in lacking(self.schema, self.new, self.reference) if kind != RESPELLED}
        before = dict(lacking(self.schema, self.new, self.last_read)) if found else {}
        return {path: kind for path, kind in found.items() if before.get(path) == kind}

    def findings(self, result: Json) -> Iterator[Finding]:
        for difference in differences(self.reference, result, self.new):
            is_allowed, kind = self.lost(difference, result) if difference.right is None else self.sent(difference)
            yield Finding(
                is_allowed,
                kind,
                pointer(difference.path),
                difference.left if difference.right is None else difference.right,
            )
        if result != self.live:
            yield from self.violations(result)
            yield from self.unsent(result)
            yield from self.still_unconfirmed(result)
            yield from self.stale_defaults(result)
            yield from self.reordered(result)

    def violations(self, result: Json) -> Iterator[Finding]:
        """The violations that the update adds, and those of the live model that are not about an input."""
        own, live = self.schema.violations(self.new), self.schema.violations(self.live)
        for violation, value in self.schema.violations(result).items():
            # `still_unconfirmed` reports masks.
            if violation in own or is_mask(value):
                continue
            written = [part for path, part in nodes(self.new) if pointer(path) == violation.path]
            # Reads omit required write-only values, and the program cannot be blamed for the rest of its own object.
            is_input = (
                bool(written)
                if violation.keyword in ("dependentExcluded", "requiredXor", "required")
                else value in written
            )
            if violation not in live or not is_input:
                yield Finding(
                    False,
                    f"{'keeps' if violation in live else 'adds'} a violation of {violation.keyword}",
                    violation.path,
                    violation.detail or value,
                )

    def sent(self, difference: Difference) -> tuple[bool, str]:
        """Judges a value that the result has and the reference does not."""
        path, _, value, written = difference
        if path == self.site and self.edit.value is None and written is None and difference.left is None:
            if any("reset" in row and json.loads(row["reset"]) == value for row in self.rows("removed", path)):
                return True, "resets a removed write-only value"
            return self.remainder(path, value)
        if value != written:
            return False, "not the program's value"
        if touches(self.schema.write_only, path, value):
            return True, "resends a write-only value"
        if kind := self.resent(path):
            return True, f"resends a value that the read {kind}"
        if difference.left is None and is_empty(value):
            return True, "resends an empty input that the read omitted"
        return (True, "sends the program's spelling") if path[0] == self.site[0] else (False, "writes another property")

    def resent(self, path: Steps) -> str | None:
        """How the read differs at a path of the model, if the program's value there is unconfirmed and may be sent again."""
        for below, kind in self.unconfirmed.items():
            if pointer(below[: len(path)]) == pointer(path) and not exemption(self.schema, below, kind):
                return kind
        return None

    def remainder(self, path: Steps, value: Any) -> tuple[bool, str]:
        reasons = set()
        for below, part in nodes(value, path):
            if isinstance(part, (dict, list)) and part:
                continue
            if covers(self.schema.read_only, below):
                reasons.add("read-only")
            elif covers(self.schema.fixed, below):
                reasons.add("create-only")
            elif any(self.shared(below[:length]) for length in range(len(path), len(below))):
                reasons.add("entries of a shared list")
            elif self.last_write is not None and part != self.after_last_write(below):
                reasons.add("changed since the last write")
            else:
                return False, "remainder"
        # An object that has only read-only values left must go whole.
        return reasons != {"read-only"}, "remainder: " + ", ".join(sorted(reasons))

    def lost(self, difference: Difference, result: Json) -> tuple[bool, str]:
        """Judges a value that the reference has and the result does not."""
        path, value, _, written = difference
        if is_mask(value) and covers(self.schema.write_only, path):
            # `unsent` decides whether the program's value had to take its place.
            return True, "drops the mask of a write-only value"
        if written is not None:
            return (True, "omits an empty input") if is_empty(written) else (False, "lacks the program's value")
        if covers(self.schema.fixed, path):
            return False, "loses a create-only or read-only value"
        parent = locate(self.reference, result, path[:-1])
        restored = put(result, (*parent, len(get(result, parent)) if isinstance(path[-1], int) else path[-1]), value)
        broken = {
            violation.keyword
            for violation in self.schema.violations(restored).keys() - self.schema.violations(result).keys()
        }
        if is_empty(value) and (broken or self.rows("rejected-empty", path)):
            return True, "drops an empty, invalid value"
        if broken & EXCLUDING:
            return True, "drops a value that the schema excludes"
        if any(self.excludes(row, get(result, parent), path, value) for row in self.rows("excluded", path)):
            return True, "drops a value that the handler rejects"
        entry = value if isinstance(path[-1], int) else {"Key": path[-1], "Value": value}
        if any("entry" in row and row["entry"].items() <= entry.items() for row in self.rows("excluded", path[:-1])):
            return True, "drops an entry that the handler rejects"
        if shared := self.shared(path[:-1]):
            # AWS's own entry goes when the program sets the list.
            is_default = path[:-1] == self.site and any(
                entry.items() <= value.items() for entry in semantics.default_entries(shared)
            )
            return (True, "drops the default entry") if is_default else (False, "loses an entry of a shared list")
        # The outermost list or map around the entry is owned whole.
        owned = next((path[:at] for at, step in enumerate(path) if isinstance(step, int)), path[:-1])
        if (isinstance(path[-1], int) or not self.schema.declares(path[:-1])) and starts_with(self.site, owned):
            return True, "drops a foreign entry of the edited list or map"
        if self.is_dependent_default(path, value):
            return True, "drops a default beside the change"
        if self.is_renamed(path):
            return True, "drops a value of an entry whose key changes"
        return False, f"loses a value {self.relation(path)}"

    def is_renamed(self, path: Steps) -> bool:
        """Whether the path is in a list entry that the edit turns into another entry."""
        entry, name = self.site[:-1], str(self.site[-1])
        if not (entry and isinstance(entry[-1], int) and starts_with(path, entry)):
            return False
        shared = self.shared(entry[:-1])
        return name in shared["key"] if shared else bool(KEY_NAME.search(name))

    def relation(self, path: Steps) -> str:
        """Where a path is, seen from the change."""
        if path[0] != self.site[0]:
            return "of another property"
        if path[:-1] == self.site[:-1]:
            return "beside the change"
        is_in_entry = any(
            isinstance(step, int) and not starts_with(self.site, path[: at + 1]) for at, step in enumerate(path)
        )
        return "of an unchanged list entry" if is_in_entry else "above or below the change"

    def excludes(self, row: Json, siblings: Json, path: Steps, dropped: Any) -> bool:
        if "entry" in row:
            return False
        if "value" in row and json.loads(row["value"]) != dropped:
            return False
        if row.get("except-tags") and self.site[0] == "Tags":
            return False
        triggers = [tuple(changed.split("/")) for changed in row.get("if-changed", self.site[:1])]
        if not any(starts_with(self.site, it) or starts_with(it, self.site) for it in triggers):
            return False
        if "when" not in row:
            return True
        # The handler sees a resent value as a change, unless it was only masked.
        changes = [self.site, *(resent for resent, kind in self.unconfirmed.items() if kind != MASKED)]
        for when in [row["when"]] if isinstance(row["when"], str) else row["when"]:
            source = tuple(when.split("/"))
            value = get(siblings, source)
            is_listed = "is" not in row or str(value).lower() in [listed.lower() for listed in row["is"]]
            is_changed = any(starts_with(changed, (*path[:-1], source[0])) for changed in changes)
            if value is not None and is_listed and (not row.get("on-change") or is_changed):
                return True
        return False

    def is_dependent_default(self, path: Steps, value: Any) -> bool:
        """Whether AWS filled in the value, and it is a direct sibling of the change in a nested object."""
        is_sibling = (
            len(path) > 1 and path[:-1] == self.site[:-1] and path != self.site and self.schema.declares(path[:-1])
        )
        conditional = self.schema.pointers("conditionalCreateOnlyProperties")
        changed = (get(model, self.site) for model in (self.live, self.reference))
        if touches(conditional, path, value) and not any(touches(conditional, self.site, side) for side in changed):
            return False
        if self.rows("kept", path):
            return False
        return is_sibling and value == self.after_last_write(path) and not touches(self.schema.fixed, path, value)

    def after_last_write(self, path: Steps) -> Any:
        found = locate(self.live, self.last_write, path)
        return get(self.last_write, found) if len(found) == len(path) else None

    def stale_defaults(self, result: Json) -> Iterator[Finding]:
        parent = self.site[:-1]
        siblings, written = get(self.live, parent), get(self.old, self.edit.path[: len(parent)])
        found = locate(self.reference, result, parent)
        if isinstance(siblings, dict) and isinstance(written, dict) and len(found) == len(parent):
            for name in sorted(siblings.keys() - written.keys()):
                path, value = (*parent, name), siblings[name]
                if (
                    value is not None
                    and get(result, (*found, name)) == value
                    and self.is_dependent_default(path, value)
                ):
                    yield Finding(False, "keeps a default beside the change", pointer(path), value)

    def unsent(self, result: Json) -> Iterator[Finding]:
        """Write-only inputs that the handler does not get."""
        exempt = self.schema.create_only + self.schema.pointers("conditionalCreateOnlyProperties")
        for path, value in nodes(self.new):
            is_lost = pointer(path) in self.schema.write_only and len(locate(self.new, result, path)) < len(path)
            if is_lost and not touches(exempt, path, value):
                is_listed = self.is_not_resent(path)
                yield Finding(is_listed, "omits a write-only value", pointer(path), value)

    def is_not_resent(self, path: Steps) -> bool:
        """Whether a `not-resent` row covers the path, and this edit meets its conditions."""
        return any(
            not row.get("if-ignored")
            and self.is_beside(row)
            and all(
                "when" not in row or get(program, tuple(row["when"].split("/"))) in row["is"]
                for program in (self.old, self.new)
            )
            for row in semantics.enclosing_rows(self.schema, "not-resent", path)
        )

    def is_beside(self, row: Json) -> bool:
        """Whether the edit is one of those to which the row is limited, if there are any."""
        if row.get("tags-only") and str(self.site[0]).endswith("Tags"):
            return True
        return self.site[0] in row["beside"] if "beside" in row else not row.get("tags-only")

    def still_unconfirmed(self, result: Json) -> Iterator[Finding]:
        """Unconfirmed values that the handler does not get. Without a record of the last write, another value may be drift."""
        due = (MASKED, OMITTED) if self.last_write is None else (MASKED, OMITTED, IGNORED)
        for path, kind in lacking(self.schema, self.new, result) if self.unconfirmed else ():
            if self.unconfirmed.get(path) in due and (kind == MASKED or not covers(self.schema.write_only, path)):
                rule = exemption(self.schema, path, kind)
                if not rule and kind != MASKED and self.is_not_resent(path):
                    rule = "listed under not-resent"
                fault = "sends a mask" if kind == MASKED else f"does not resend a value that the read {kind}"
                yield Finding(bool(rule), f"{fault}: {rule}" if rule else fault, pointer(path), get(self.new, path))

    def reordered(self, result: Json) -> Iterator[Finding]:
        """Lists around the edit whose order matters, and is neither the program's nor the live model's."""
        for length in range(1, len(self.edit.path) + 1):
            path = self.edit.path[:length]
            if not isinstance(written := get(self.new, path), list):
                continue
            found = locate(self.new, result, path)
            entries = get(result, found)
            is_ordered = semantics.has_insertion_order(self.schema, path) and not self.shared(path)
            if is_ordered and len(found) == length and isinstance(entries, list):
                order = [index for _, index in sorted(pairs(written, entries).items())]
                if order != sorted(order) and entries != get(self.reference, found):
                    yield Finding(False, "reorders", pointer(path), entries)

    def rows(self, section: str, path: Steps) -> list[Json]:
        return semantics.rows(self.schema, section, path)

    def shared(self, path: Steps) -> Json | None:
        return semantics.shared_list(self.schema, path)
