"""Trials for edits that the recordings lack. Their reads are assumed, not recorded."""

import copy
from collections.abc import Iterator
from typing import NamedTuple

import live_models
import wire
from drift.assumed import NAME
from drift.changes import GONE
from edits.documents import Json, Steps

from .paths import at, changed, with_index
from .resource import Resource, Site
from .scenario import FIRST_VALUES, Scenario
from .trials import History, Trial

WRITE_ONLY_MARKER = "ExpiredObjectDeleteMarker"


class ListProperty(NamedTuple):
    type_name: str
    rest: Json  # The program without the list.
    path: Steps
    added: str  # The property that the first entry gets by hand.

    def case(self, edit: str, *, old: list[Json], before: list[Json], new: list[Json]) -> tuple[Trial, Scenario]:
        program, model, edited = (changed(self.rest, self.path, entries) for entries in (old, before, new))
        if edit == "other":
            edited["Tags"] = FIRST_VALUES["array"]

        created = copy.deepcopy(program)
        wire.drop(created, [*self.path, "*", WRITE_ONLY_MARKER])
        row = {"type": f"AWS::{self.type_name}", "id": NAME, "declared": program, "live": created, "drift": []}
        resource = Resource(live_models.Recording(row))

        path = (*self.path, 0, self.added)
        new_path = with_index(path, 1) if edit == "insert" else path
        trial = Trial(resource, History.ASSUMED, "added", Site({}, path, path, GONE, GONE), at(model, path), edit)
        return trial, Scenario(program, edited, created, model, path, new_path, path)


def cases() -> Iterator[tuple[Trial, Scenario]]:
    yield from signed_cache_behavior()
    yield from capacity_provider_without_key()
    yield replaced_method_setting()
    yield foreign_lifecycle_rule()


def signed_cache_behavior() -> Iterator[tuple[Trial, Scenario]]:
    default: Json = {"TargetOriginId": "a", "ViewerProtocolPolicy": "allow-all"}
    origins = [{"Id": name, "DomainName": f"{name}.example.com", "S3OriginConfig": {}} for name in "ab"]
    rest = {"DistributionConfig": {"Enabled": True, "Origins": origins, "DefaultCacheBehavior": default}}
    path = ("DistributionConfig", "CacheBehaviors")
    behaviors = ListProperty("CloudFront::Distribution", rest, path, "TrustedKeyGroups")

    paid, public = default | {"PathPattern": "/paid/*"}, default | {"PathPattern": "/public/*"}
    paid_on_b, public_on_b = paid | {"TargetOriginId": "b"}, public | {"TargetOriginId": "b"}
    signed = paid | {"TrustedKeyGroups": ["k"]}
    signed_and_drifted = signed | {"ViewerProtocolPolicy": "https-only"}

    yield behaviors.case("append+sibling", old=[paid], before=[signed], new=[paid_on_b, public])
    yield behaviors.case("sibling", old=[paid, public_on_b], before=[signed, public_on_b], new=[paid_on_b, public])
    yield behaviors.case("insert", old=[paid], before=[signed_and_drifted], new=[public, paid])


def capacity_provider_without_key() -> Iterator[tuple[Trial, Scenario]]:
    rest = {"ServiceName": "web", "TaskDefinition": "web:1"}
    strategy = ListProperty("ECS::Service", rest, ("CapacityProviderStrategy",), "Base")

    steady, spot = ({"CapacityProvider": name, "Weight": 1} for name in ("FARGATE", "FARGATE_SPOT"))
    yield strategy.case("append", old=[steady], before=[steady | {"Weight": 3, "Base": 4}], new=[steady, spot])

    edited = [steady | {"Weight": 2}, spot]
    trial, scenario = strategy.case("append+sibling", old=[steady], before=[steady | {"Base": 4}], new=edited)
    # The oracle lets an `added` value go, because an invented one may be invalid.
    yield trial._replace(history=History.REFRESHED, kind="filled"), scenario


def replaced_method_setting() -> tuple[Trial, Scenario]:
    rest = {"RestApiId": "a", "StageName": "prod"}
    settings = ListProperty("ApiGateway::Stage", rest, ("MethodSettings",), "CachingEnabled")

    catalog, *methods = (
        {"HttpMethod": method, "ResourcePath": f"/~1{path}", "ThrottlingRateLimit": 10}
        for method, path in (("GET", "catalog"), ("GET", "account"), ("POST", "orders"))
    )
    return settings.case("replace", old=[catalog], before=[catalog | {"CachingEnabled": True}], new=methods)


def foreign_lifecycle_rule() -> tuple[Trial, Scenario]:
    rest = {"BucketName": "logs", "LifecycleConfiguration": {}}
    rules = ListProperty("S3::Bucket", rest, ("LifecycleConfiguration", "Rules"), "ExpirationInDays")

    markers = {"Id": "markers", "Status": "Enabled", WRITE_ONLY_MARKER: True}
    scratch = {"Id": "scratch", "Status": "Enabled", "Prefix": "tmp/", "ExpirationInDays": 9}
    return rules.case("other", old=[markers], before=[scratch], new=[markers])
