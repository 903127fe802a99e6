"""Helpers that edit a YAML program as nodes, because PyYAML reads some scalars unlike the host."""

import json
from collections.abc import Iterator

import yaml


def mappings(root: yaml.Node) -> Iterator[yaml.Node]:
    if isinstance(root, yaml.MappingNode):
        yield root
        yield from (found for _, value in root.value for found in mappings(value))
    elif isinstance(root, yaml.SequenceNode):
        yield from (found for item in root.value for found in mappings(item))


def field(mapping: yaml.Node, name: str) -> yaml.Node | None:
    pairs = mapping.value if isinstance(mapping, yaml.MappingNode) else []
    return next((value for key, value in pairs if key.value == name), None)


def node(value: object) -> yaml.Node:
    return compose(json.dumps(value))


def compose(text: str) -> yaml.Node:
    composed: yaml.Node | None = yaml.compose(text)
    if composed is None:
        raise ValueError("the YAML document is empty")
    return composed
