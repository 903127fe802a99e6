"""Makes recorded creates comparable for replay.py.

This provider reads an explicitly named resource before it creates it. The recorded stub has no answer for that read: it
would return the model of the finished resource, or use up an error that is meant for the read after the create.
"""

import json
from typing import Any

Json = dict[str, Any]


class Creates:
    """Answers the read before a create with NotFound, and leaves it out of the calls that are compared."""

    def __init__(self, stub: Any) -> None:
        self.is_expected = False
        self.count = 0
        answer = stub.answer

        def answer_not_found(headers: Any, body: str) -> Any:
            is_first, self.is_expected = self.is_expected, False
            if not is_first or not headers.get("X-Amz-Target", "").endswith(".GetResource"):
                return answer(headers, body)
            self.count += 1
            error = json.dumps({"__type": "ResourceNotFoundException"})
            return 400, "application/x-amz-json-1.0", error, {}

        stub.answer = answer_not_found

    def prepare(self, record: Json) -> None:
        """Allows one such read, as the first call of a Create."""
        self.is_expected = record["rpc"] == "Create"
