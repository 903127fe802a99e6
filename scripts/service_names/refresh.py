"""Derives the credentials again if the schemas' pin has moved, with the newest service models.

Every build runs this, so none has a new type without its credentials, even after a refresh that failed halfway.
"""

import hashlib
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from credentials import OUTPUT, ROOT, origin

REQUIREMENTS = ROOT / "scripts/service-names.txt"
FAILURE = "generate: cannot derive the credentials of the new schemas; fix the error above, and run `make generate`"


def pin_newest_models() -> None:
    with tempfile.TemporaryDirectory() as folder:
        options = ["--quiet", "--disable-pip-version-check", "--only-binary=:all:", "--no-deps", "--dest", folder]
        subprocess.run([sys.executable, "-m", "pip", "download", *options, "botocore"], check=True)
        (wheel,) = Path(folder).iterdir()
        version, digest = wheel.name.split("-")[1], hashlib.sha256(wheel.read_bytes()).hexdigest()
    pin = f"botocore=={version} \\\n    --hash=sha256:{digest}\n"
    REQUIREMENTS.write_text(re.sub(r"(?ms)^botocore==.*", lambda _: pin, REQUIREMENTS.read_text()))
    print(f"pinned botocore {version}", flush=True)


def main(make: str) -> None:
    if origin() in OUTPUT.read_text(encoding="utf-8").splitlines():
        return
    try:
        pin_newest_models()
        subprocess.run([make, "credentials"], check=True)
    except subprocess.CalledProcessError:
        sys.exit(FAILURE)


if __name__ == "__main__":
    main(sys.argv[1])
