"""Two UbxPlugin servers with separate stores race for new stacks, with kills. The usage is that of ubx_cases.py."""

import json
import os
import random
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import grpc
import ubx_backends
from ubx_cases import Run, cloud, command, live, main, resource
from ubx_teams import LOCKED, lock_names, member


class Side:
    """A store and its server. Each folder has a VPC of its own, which an Apply from the other folder would delete."""

    def __init__(self, store: str, backend: str) -> None:
        self.store, self.backend, self.folder = store, backend, ""
        self.server = member(store, backend)

    def ir(self) -> Any:
        vpc = resource(Path(self.folder).parent.name, "aws.ec2.Vpc", cidr_block="10.0.0.0/16")
        return {"stack_name": Path(self.folder).name, "resources": [vpc]}

    def apply(self, delay: float = 0) -> Run | None:
        """Returns `None` if the server was killed."""
        time.sleep(delay)
        try:
            return self.server.apply(self.ir(), self.folder)
        except grpc.RpcError:
            return None

    def recover(self, tally: Counter[str]) -> Run | None:
        """Restarts the server and applies again, after `unlock` if the error asks for it."""
        self.server = member(self.store, self.backend)
        run = self.apply()
        if run and LOCKED in run.error:
            assert "(pid " in run.error, f"only an engine's lock may lack proof: {run.error}"
            tally["needed unlock"] += 1
            Path("ir.json").write_text(json.dumps(self.ir()))
            arguments = ["ir.json", f"--store={self.store}", *lock_names(run.error)]
            assert "not locked" in (output := command("unlock", *arguments, PULUMI_BACKEND_URL=self.backend)), output
            return self.apply()
        return run


def race(name: str, backend: str) -> None:
    count, seed = (int(os.environ.get("UBX_RACES", "1")), int(os.environ.get("UBX_RACES_SEED", "1")))
    cloud("POST", "rules", {"when": {"operation": "create"}, "then": {"delay": {"for": "100ms"}}})
    sides, tally = [Side(store, backend) for store in "ab"], Counter[str]()
    # The seconds that the last race without a kill took. The seed selects points in time as fractions of it.
    duration = 2.0
    for index in range(count):
        generator, stack, before = (random.Random(f"{name} {seed} {index}"), f"race{index}", set(live()))
        generator.shuffle(sides)
        first, second = sides
        first.folder, second.folder = (f"prod/{stack}", f"{generator.choice(['prod', 'dev', 'dev'])}/{stack}")
        victim, with_engine = (generator.choice([None, first, first, second]), generator.random() < 0.6)
        lag, point, start = (generator.random() ** 3 * duration, generator.random() * duration, time.monotonic())
        with ThreadPoolExecutor() as pool:
            futures = [pool.submit(first.apply), pool.submit(second.apply, lag)]
            if victim:
                time.sleep(point + (lag if victim is second else 0))
                victim.server.kill(lambda _, selected=with_engine: selected)
        racing = [future.result() for future in futures]
        duration = duration if victim else time.monotonic() - start
        later = [victim.recover(tally)] if victim else []
        later += [
            side.apply() for side, run in zip(sides, racing, strict=True) if side is not victim and run and run.error
        ]

        runs = [run for run in racing + later if run]
        context = (name, seed, index, [vars(run) for run in runs])
        assert all(run and (not run.error or "was deployed from" in run.error) for run in later), context
        if not victim:
            assert all(
                run and (not run.error or LOCKED in run.error or "was deployed from" in run.error) for run in racing
            ), context
        assert not any("delete" in operation for run in runs for operation in run.operations), context
        created, saved = set(live()) - before, ubx_backends.saved(backend, stack)
        assert len(saved) == 1 and saved <= created, context
        # An engine that is killed just before it saves a finished create loses it. The next run must name it.
        for lost in created - saved:
            assert victim and with_engine and any(lost in run.messages for run in runs), context
            tally["lost with a killed engine and reported"] += 1
        tally["kills"] += bool(victim)
        tally["refused for a lock"] += sum(LOCKED in run.error for run in runs)
        tally["removed a stale lock"] += sum("removed the lock" in run.messages for run in runs)
    assert {request["event"]["Operation"] for request in cloud("GET", "requests")} == {"CREATE"}
    print(f"{name}: {count} races with seed {seed}: {dict(tally)}")


def servers_race_on_file() -> None:
    race("file", ubx_backends.folder())


def servers_race_on_s3() -> None:
    race("s3", ubx_backends.s3())


def servers_race_on_postgres() -> None:
    os.environ["PGPASSWORD"] = ubx_backends.PASSWORD
    race("postgres", ubx_backends.postgres())


if __name__ == "__main__":
    main(globals())
