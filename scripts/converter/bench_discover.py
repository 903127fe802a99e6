"""Measures the conversion of a discovery on the emulator, and fails if it misses a limit.

usage: bench_discover.py BINARIES

The discovery has five types, and these limits:

  200 MiB  Memory for 10,000 resources.
  12       CPU for 10,000 resources, to that of 1,000.
  1.15     Time at 30 reads per second, to the shortest possible. Translation starts after the last read, so this ratio
           is higher when reads are faster.
"""

import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from dataclasses import dataclass
from pathlib import Path
from typing import Any

SMALL, LARGE, ROUNDS = 1000, 10_000, 3
ACCOUNT, REGION = "123456789012", "eu-west-1"
# As in the benchmark of a refresh.
RATE, BURST = 30, 60
MAX_MIB, MAX_GROWTH, MAX_DELAY = 200, 12, 1.15
TYPES = ("AWS::EC2::VPC", "AWS::EC2::Subnet", "AWS::S3::Bucket", "AWS::SQS::Queue", "AWS::Logs::LogGroup")
# Proxy variables in the environment must not divert calls to the emulator.
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


@dataclass
class Usage:
    wall: float
    cpu: float
    mib: float


def post(url: str, route: str, body: object) -> Any:
    with OPENER.open(f"{url}/_emu/{route}", json.dumps(body).encode()) as response:
        return json.load(response)


def add_group(url: str, index: int) -> None:
    """Creates one resource of each of `TYPES`, with two references."""

    def create(type_name: str, **model: object) -> str:
        tags = [{"Key": "Name", "Value": f"app-{index}"}, {"Key": "team", "Value": "shop"}]
        request = {"account": ACCOUNT, "region": REGION, "type": type_name, "model": model | {"Tags": tags}}
        return str(post(url, "resources", request)["identifier"])

    vpc = create(TYPES[0], CidrBlock="10.0.0.0/16")
    create(TYPES[1], VpcId=vpc, CidrBlock="10.0.1.0/24")
    create(TYPES[3], QueueName=f"app-{index}")
    target = {"Event": "s3:ObjectCreated:*", "Queue": f"arn:aws:sqs:{REGION}:{ACCOUNT}:app-{index}"}
    create(TYPES[2], BucketName=f"app-{index}", NotificationConfiguration={"QueueConfigurations": [target]})
    create(TYPES[4], LogGroupName=f"/app/{index}", RetentionInDays=30)


def convert(binaries: Path, url: str, count: int) -> Usage:
    environment = {"AWS_ENDPOINT_URL": url, "AWS_REGION": REGION, "AWS_EC2_METADATA_DISABLED": "true"}
    environment |= {"AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test"}
    with tempfile.TemporaryDirectory() as out:
        command = [str(binaries / "pulumi-converter-cloudformation"), "convert", "--out", out, "--discover"]
        start = time.monotonic()
        process = subprocess.Popen([*command, "--type", ",".join(TYPES)], env=environment | {"HOME": out})
        _, status, usage = os.wait4(process.pid, 0)
        wall = time.monotonic() - start
        if status or len(json.loads(Path(out, "discovery.json").read_text())["resources"]) != count:
            sys.exit(f"the discovery of {count} resources failed or is incomplete")
    return Usage(
        wall, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / (1 << (20 if sys.platform == "darwin" else 10))
    )


def main() -> int:
    binaries = Path(sys.argv[1]).resolve()
    flags = ["--profile", "realistic", "--time-scale", "0", "--throttle", "off", "--default-account", ACCOUNT]
    with subprocess.Popen([binaries / "cloudcontrol-emulator", *flags], stdout=subprocess.PIPE) as emulator:
        try:
            url = json.loads(emulator.stdout.readline() if emulator.stdout else "")["url"]
            runs, placed = {}, 0
            for count in (SMALL, LARGE):
                for index in range(placed // len(TYPES), count // len(TYPES)):
                    add_group(url, index)
                runs[count], placed = [convert(binaries, url, count) for _ in range(ROUNDS)], count
            post(url, "rules", {"when": {"operation": "read"}, "then": {"throttle": {"rate": RATE, "burst": BURST}}})
            limited = convert(binaries, url, LARGE)
        finally:
            emulator.kill()
    small, large = (statistics.median(run.cpu for run in runs[count]) for count in (SMALL, LARGE))
    floor = (LARGE - BURST) / RATE
    rows = [
        (f"Peak memory of {LARGE} resources, MiB", max(run.mib for run in runs[LARGE]), MAX_MIB),
        (f"CPU of {LARGE} ({large:.2f} s) over that of {SMALL} ({small:.2f} s)", large / small, MAX_GROWTH),
        (
            f"Wall time at {RATE} reads per second ({limited.wall:.1f} s) over its floor",
            limited.wall / floor,
            MAX_DELAY,
        ),
    ]
    for label, value, limit in rows:
        print(f"{label}: {value:.2f}; limit {limit}{'' if value <= limit else '; FAILED'}")
    return int(any(value > limit for _, value, limit in rows))


if __name__ == "__main__":
    sys.exit(main())
