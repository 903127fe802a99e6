"""Decides the right outcomes of a trial, without the provider's code or its tables.

The patterns match a trial's place: `Service::Type Path.Without.Indexes`.
"""

import json
import re
from collections import Counter
from collections.abc import Iterator
from enum import StrEnum
from typing import Any, NamedTuple

import live_models
from edits.documents import Json, Steps

from .changes import Change, parsed

SHARED = re.compile(
    r"IAM::\w+ (Policies|ManagedPolicyArns|Groups|Roles|Users)|SecurityGroup SecurityGroup|Topic Subscription|"
    r"EC2::Instance (Volumes|BlockDevice)|Analyzer ArchiveRules|TargetGroup Targets|AccessPolicies|ProvisionedCidrs|"
    r"ECS::Cluster \w*CapacityProvider|LifecycleHookSpec|EventBus Policy|NotificationConfiguration\.\w+Configurations"
)
ORDERED = re.compile(
    rf"[ .]({'|'.join(live_models.ORDERED)}|TransformerConfig|Functions|PlacementStrategy|Steps|numeric)$"
)
# These objects take exactly one property.
ALTERNATIVES = re.compile(
    r"WAFv2::.*[ .](\w*Action|Statement|CustomKeys|RedactedFields|Conditions|FieldToMatch)$|"
    r"(ReplicationConfiguration.Rules.Filter|RulesSource|CodeContent|TransformerConfig)$"
)
# The recordings set these to the schema's default, so their absence means the same.
DEFAULTS = re.compile(
    r"ErrorCachingMinTTL|Auto(Start|Stop)Configuration|ClientAffinity|Cassandra::Table (BillingMode|.*OrderBy)"
)
# Only AWS can add a key to these lists.
ATTRIBUTES = re.compile(r"ElasticLoadBalancingV2::(LoadBalancer|Listener|TargetGroup) \1Attributes$")
# Create-only, although the schema omits it.
NESTED_NAME = re.compile(r"Glue::Database DatabaseInput(\.Name)?$")


class History(StrEnum):
    """The events before the refresh."""

    CREATED = "created"  # The provider created the resource.
    EDITED = "edited"  # The same, and it updated another property after the change by hand.
    TWICE = "twice"  # Like `created`, and an earlier refresh has stored the change.
    ADOPTED = "adopted"  # An import, then one deployment of the recorded program.
    PRINTED = "printed"  # An import, whose inputs are the program.
    SWITCHED = "switched"  # The state lacks this provider's own keys. With `--peer`, the Go provider created it.
    PROGRAM = "program"  # No refresh runs: the resource was created with the change, and an edit undoes it.


class Outcome(StrEnum):
    QUIET = "quiet"
    WARNED = "warned"
    SHOWN = "shown"
    NOT_REPORTED = "planned, but not reported by the refresh"
    REPLACED = "replaced"
    REPAIRED = "repaired"
    BOTH = "both alternatives sent"
    UNREPAIRED = "unrepaired"
    UNREPAIRED_WITH_WARNING = "unrepaired, warned"
    REPAIR_FAILED = "repair failed"
    ERROR = "error"


FAILED_REPAIRS = {Outcome.BOTH, Outcome.UNREPAIRED, Outcome.UNREPAIRED_WITH_WARNING, Outcome.REPAIR_FAILED}


class Trial(NamedTuple):
    recording: Any
    history: History
    change: Change

    @property
    def place(self) -> str:
        names = (step for step in self.change.path if isinstance(step, str))
        return f"{self.recording.facts['cf'].removeprefix('AWS::')} {'.'.join(names)}"

    @property
    def is_create_only(self) -> bool:
        return any(live_models.overlap(self.change.path, path) for path in self.recording.create_only)

    @property
    def is_shared(self) -> bool:
        return bool(SHARED.search(self.place))

    @property
    def is_rewritten(self) -> bool:
        """Whether AWS returned the top-level property in another form than the program's."""
        top = self.change.path[0]
        return bool(self.recording.declared[top] != self.recording.live[top])

    def effect(self, model: Json) -> Outcome:
        """The effect on the change of an update that writes `model`."""
        recording, top = self.recording, str(self.change.path[0])
        changed = self.change.apply(recording.live)
        if self.change.kind == "reorder":
            return Outcome.REPAIRED if model.get(top) != changed[top] else Outcome.UNREPAIRED

        wanted, before, drifted, after = (
            Counter(parts(document.get(top, []))) for document in (recording.declared, recording.live, changed, model)
        )
        if any(after[lost] < min(before[lost], wanted[lost]) for lost in before - drifted):
            return Outcome.UNREPAIRED
        if any(after[added] > max(before[added], wanted[added]) for added in drifted - before):
            return Outcome.BOTH if self.change.kind == "swap" else Outcome.UNREPAIRED
        return Outcome.REPAIRED

    def accepted(self) -> set[Outcome]:
        """The right outcomes. Empty if the change has no single right one."""
        kind, path, _ = self.change
        if self.change.keeps_meaning:
            return {Outcome.QUIET}
        if kind == "add-member" or (kind == "reorder" and not ORDERED.search(self.place)):
            return set()
        if path == ("EngineVersion",) and self.is_rewritten:
            return set()  # The program leaves the minor version to AWS.
        if kind == "add-entry" and self.history != History.PROGRAM and ATTRIBUTES.search(self.place):
            return {Outcome.QUIET}

        if kind.startswith(("remove-", "empty")):
            # Services omit false and zero, which are usually the default too.
            removed = live_models.leaves(live_models.value_at(self.recording.live, path))
            if DEFAULTS.search(self.place) or not any(leaf for _, leaf in removed):
                return {Outcome.REPAIRED, Outcome.WARNED, Outcome.QUIET}

        right = {Outcome.REPAIRED}
        if not ALTERNATIVES.search(self.place):
            right.add(Outcome.BOTH)
        if self.is_shared or self.is_create_only or NESTED_NAME.search(self.place):
            right.add(Outcome.WARNED)
        # After an import, an entry may be one that AWS adds itself.
        if self.is_shared or (self.history == History.PRINTED and kind.startswith("add-")):
            right.add(Outcome.UNREPAIRED_WITH_WARNING)
        return right


def parts(value: Any, path: Steps = ()) -> Iterator[tuple[Steps, str | None]]:
    """Every property and every scalar, also inside JSON strings, without list positions."""
    value = parsed(value)
    if isinstance(value, dict):
        for name, child in value.items():
            yield (*path, name.lower()), None
            yield from parts(child, (*path, name.lower()))
    elif isinstance(value, list):
        for entry in value:
            yield from parts(entry, path)
    else:
        yield path, value if isinstance(value, str) else json.dumps(value)
