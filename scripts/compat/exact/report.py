"""Groups differences by their likely cause. Grouping only affects the presentation: every difference is counted."""

import difflib
import json
import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from edits.documents import Json, Steps

from .differences import Change, Difference, Finding

EXAMPLE_WIDTH = 200
EDIT_WIDTH = 160
# The paths of text for people, which is grouped by its edit.
PROSE = re.compile(
    r"^(error$|error\.(text|message)|error\.details.*\.reasons|messages|stderr|response\.failures"
    r"|response\.schema\..*(description|deprecationMessage)$)"
)
# The parts of a message that vary with the resource: quotations, the property that starts a line, and any word that has
# a digit, is in camel case or is a path.
QUOTED = re.compile(r'(?m)"[^"\n]*"|`[^`\n]*`|^\w+(?=: )')
WORD = re.compile(r"\w(?:[\w.:/\[\]*-]*[\w\]])?")
NAME = re.compile(r"\d|[a-z][A-Z]|[.:/\[]")


class Kind(NamedTuple):
    """`family` is the start of `path`, such as `response.properties` or `aws[].UpdateResource`."""

    family: str
    path: str
    change: Change
    edit: str

    @staticmethod
    def of(difference: Difference) -> Kind:
        steps, change, old, new = difference
        value = new if change == Change.ADDED else old
        # A request, a message or a detail is an object whose only key is its kind.
        if steps[:1] in (("aws",), ("messages",)) and len(steps) == 2 and change != Change.CHANGED:
            steps = (*steps, *value)
        if steps[:2] == ("response", "schema"):
            steps = without_schema_names(steps)
        path = spelled(tuple(0 if isinstance(step, int) else step for step in steps)).replace("[0]", "[]")
        family = ".".join(path.split(".")[:2])
        return Kind(family, path, change, edit(prose(old), prose(new)) if PROSE.match(path) else "")


@dataclass
class Group:
    sweep: str
    example: Finding
    number: int
    sweeps: Counter[str] = field(default_factory=Counter)
    methods: set[str] = field(default_factory=set)


class Report:
    def __init__(self) -> None:
        self.groups: dict[Kind, Group] = {}

    def add(self, sweep: str, finding: Finding) -> Json:
        """Returns the finding's line in the full list."""
        group = self.groups.setdefault(Kind.of(finding.difference), Group(sweep, finding, len(self.groups) + 1))
        group.sweeps[sweep] += 1
        group.methods.add(finding.method)

        case, method, step, difference = finding
        place = {"group": group.number, "sweep": sweep, "case": case, "step": step, "method": method}
        return place | {"path": spelled(difference.path), "change": difference.change} | values(difference)

    def total(self) -> int:
        return sum(group.sweeps.total() for group in self.groups.values())

    def lines(self, limit: int | None = None) -> Iterator[str]:
        """Shows the `limit` largest groups of each family and change, so that no frequent cause displaces another."""
        families = defaultdict(list)
        for kind, group in sorted(self.groups.items(), key=lambda item: -item[1].sweeps.total()):
            families[kind.family, kind.change].append((kind, group))
        for (family, change), groups in sorted(families.items()):
            for kind, group in groups[:limit]:
                yield from described(kind, group)
            if rest := groups[len(groups[:limit]) :]:
                count = sum(group.sweeps.total() for _, group in rest)
                yield f"{count:7} {change} in {len(rest)} more groups under {family}\n"


def described(kind: Kind, group: Group) -> Iterator[str]:
    case, method, step, difference = group.example
    counts = ", ".join(f"{sweep} {count}" for sweep, count in group.sweeps.items())
    edited = f": {shortened(kind.edit, EDIT_WIDTH)}" if kind.edit else ""
    yield f"{group.sweeps.total():7} {kind.change} {kind.path}{edited}"
    yield f"        group {group.number}; {counts}; in {', '.join(sorted(group.methods))}"
    yield f"        example: {group.sweep}, {case}, call {step} ({method}), {spelled(difference.path)}"
    texts = {side: json.dumps(value) for side, value in values(difference).items()}
    # A long value is shown from just before its first difference.
    same = next((at for at, (old, new) in enumerate(zip(*texts.values())) if old != new), 0) if len(texts) == 2 else 0
    start = same - EXAMPLE_WIDTH // 4 if same > EXAMPLE_WIDTH // 2 else 0
    for side, text in texts.items():
        yield f"        {side + ':':9} {'...' * bool(start)}{shortened(text[start:], EXAMPLE_WIDTH)}"
    yield ""


def values(difference: Difference) -> Json:
    old = {} if difference.change == Change.ADDED else {"baseline": difference.old}
    return old | ({} if difference.change == Change.REMOVED else {"provider": difference.new})


def spelled(steps: Steps) -> str:
    return "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in steps).removeprefix(".")


def without_schema_names(steps: Steps) -> Steps:
    """Replaces tokens, and the names of the properties that contain the difference."""
    result = list(steps)
    for at in range(3, len(steps)):
        is_property = result[at - 1] in ("properties", "inputProperties") and at < len(steps) - 1
        if is_property or (at == 3 and steps[2] in ("resources", "functions", "types")):
            result[at] = "*"
    return tuple(result)


def prose(value: Any) -> str:
    """The text of a message, an error or a failure."""
    if isinstance(value, dict):
        return "\n".join(prose(child) for name, child in value.items() if name not in ("urn", "property", "details"))
    if isinstance(value, list):
        return "\n".join(map(prose, value))
    return value if isinstance(value, str) else ""


def edit(old: str, new: str) -> str:
    """The removed and the added words, without the parts that vary."""
    olds, news = constant_words(old), constant_words(new)
    parts = []
    for tag, *bounds in difflib.SequenceMatcher(None, olds, news, autojunk=False).get_opcodes():
        if tag != "equal":
            removed, added = " ".join(olds[bounds[0] : bounds[1]]), " ".join(news[bounds[2] : bounds[3]])
            parts.append(f"[-{removed}-]" * bool(removed) + f"{{+{added}+}}" * bool(added))
    # One error can repeat an edit for each of its properties.
    return " ".join(dict.fromkeys(parts))


def constant_words(text: str) -> list[str]:
    return WORD.sub(lambda word: "_" if NAME.search(word[0]) else word[0], QUOTED.sub("_", text)).split()


def shortened(text: str, width: int) -> str:
    return text if len(text) <= width else f"{text[:width]}..."
