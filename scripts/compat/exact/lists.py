"""Changes a list of objects in several ways at once: in AWS's first read, by hand, and in the program.

The other sweeps change one thing at a time, so that the right outcome is known. Almost any rule pairs the entries of
such lists alike. These trials have no oracle, and serve only to compare two binaries.
"""

import contextlib
import random
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import live_models
import wire
from drift import selection, specs
from edits.documents import Json, Steps, pointer
from engine import Driver

TRIALS_PER_PLACE = 2
MIN_ENTRIES = 3
CHANGES = ("edit", "insert", "remove", "shuffle")


class Trial(NamedTuple):
    recording: Any
    path: Steps
    number: int

    @property
    def name(self) -> str:
        """Also seeds the trial."""
        return f"{self.recording.facts['cf']} {pointer(self.path)} ({self.recording.name} {self.number})"

    def run(self, session: Any) -> None:
        driver, rng = Driver(session, self.recording), random.Random(self.name)
        old = list(live_models.value_at(self.recording.declared, self.path))
        while len(old) < MIN_ENTRIES:
            old.append(edited(rng.choice(old), rng))
        first_read = changed(old, rng) if self.number % 2 else old
        live, new = self.model(changed(first_read, rng)), changed(old, rng)

        with contextlib.suppress(wire.Failure, live_models.Inexpressible):
            created = driver.create(driver.check(driver.inputs(self.program(old))), self.model(first_read))
            for state in (created, driver.refresh(created, live)):
                news = driver.check(driver.inputs(self.program(new)), state.inputs)
                if driver.plan(state, news) == "update":
                    driver.serve(live)
                    with contextlib.suppress(wire.Failure):
                        driver.update(state, news)

    def program(self, entries: list[Json]) -> Json:
        return dict(live_models.replaced(self.recording.declared, self.path, entries))

    def model(self, entries: list[Json]) -> Json:
        return {**self.recording.live, self.path[0]: self.program(entries)[str(self.path[0])]}


def trials(facts: Path) -> list[Trial]:
    """The trials of each place, on the first recording that has a list there."""
    specs.load(facts)
    places: dict[tuple[str, str], tuple[Any, Steps]] = {}
    for recording in selection.recordings(facts):
        for path in lists(recording.declared):
            # Tags have a key, and are alike in all types.
            owner = "" if path == ("Tags",) else recording.token
            places.setdefault((owner, pointer(path)), (recording, path))
    return [Trial(*place, number) for place in places.values() for number in range(TRIALS_PER_PLACE)]


def lists(value: Any, path: Steps = ()) -> Iterator[Steps]:
    """The paths of the lists of objects."""
    if isinstance(value, list) and value and all(isinstance(entry, dict) for entry in value):
        yield path
    for step, child in (
        value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    ):
        yield from lists(child, (*path, step))


def changed(entries: list[Json], rng: random.Random) -> list[Json]:
    """Makes three changes, and leaves at least one entry."""
    entries = list(entries)
    for change in rng.choices(CHANGES, k=3):
        index = rng.randrange(len(entries))
        if change == "shuffle":
            rng.shuffle(entries)
        elif change == "insert":
            entries.insert(index, edited(rng.choice(entries), rng))
        elif change == "remove" and len(entries) > 1:
            del entries[index]
        else:
            entries[index] = edited(entries[index], rng)
    return entries


def edited(entry: Json, rng: random.Random) -> Json:
    """Changes at least one scalar, if there is any."""
    scalars = [(path, value) for path, value in live_models.leaves(entry) if isinstance(value, str | int | float)]
    for path, value in rng.sample(scalars, rng.randint(1, len(scalars)) if scalars else 0):
        entry = live_models.replaced(entry, path, other(value, rng))
    return entry


def other(value: str | float, rng: random.Random) -> str | float:
    if isinstance(value, bool):
        return not value
    step = rng.randint(1, 9)
    return f"{value}{step}" if isinstance(value, str) else value + step
