"""usage.py LOG COMMAND...: runs a plugin and appends its CPU seconds and peak mebibytes to LOG as JSON."""

import os
import signal
import sys

# The engine stops a plugin by interrupting its whole process group.
signal.signal(signal.SIGINT, lambda *_: None)
_, _, usage = os.wait4(os.posix_spawn(sys.argv[2], sys.argv[2:], os.environ), 0)
units_per_mebibyte = 1 << (20 if sys.platform == "darwin" else 10)
with open(sys.argv[1], "a") as log:
    print([usage.ru_utime + usage.ru_stime, usage.ru_maxrss / units_per_mebibyte], file=log)
