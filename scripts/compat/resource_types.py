"""What the Go provider's metadata and AWS's pinned schemas state about a type, read without the provider's code."""

import gzip
import json
import re
from functools import cached_property
from pathlib import Path

from rules import Json

ROOT = Path(__file__).resolve().parents[2]

Names = tuple[str, ...]


def names(path: str) -> Names:
    """Splits a path in any syntax, without indexes and case: `rules[0].awsId` and `Rules/*/Id` are `(rules, id)`."""
    steps = (step.lower() for step in re.findall(r'[^./\[\]"*]+', path) if not step.isdigit())
    return tuple("id" if step == "awsid" else step for step in steps)


class ResourceType:
    def __init__(self, metadata: Json, schema: Json) -> None:
        self.metadata = metadata
        self.schema = schema

    @cached_property
    def schema_text(self) -> str:
        return json.dumps(self.schema, ensure_ascii=False)

    def paths(self, keyword: str) -> list[Names]:
        """Returns the paths that a keyword such as `readOnlyProperties` lists."""
        return [names(pointer.removeprefix("/properties")) for pointer in self.schema.get(keyword, [])]

    def covers(self, keyword: str, path: str) -> bool:
        """Whether the keyword lists the path or one of its parents."""
        steps = names(path)
        return any(steps[: len(listed)] == listed for listed in self.paths(keyword))

    def overlaps(self, keyword: str, path: str) -> bool:
        """Whether the keyword lists the path, a parent or a child."""
        steps = names(path)
        return any(steps[: len(listed)] == listed[: len(steps)] for listed in self.paths(keyword))


def load(facts: Path, schemas: Path = ROOT / "cf-schemas/download/resources") -> dict[str, ResourceType]:
    """Returns the types by token. `make generate` downloads the schemas."""
    by_name = {it["typeName"]: it for it in (json.loads(file.read_bytes()) for file in schemas.glob("*.json"))}
    if not by_name:
        raise SystemExit(f"{schemas} has no schemas; run `make generate`")
    with gzip.open(facts / "reference/metadata-facts.json.gz") as file:
        resources = json.load(file)["resources"]
    return {token: ResourceType(it, by_name.get(it["cf"], {})) for token, it in resources.items()}
