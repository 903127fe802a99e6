"""The base class of this SDK's enums. AWS adds values between releases, and an output can have any of them."""

import enum
from typing import Any


class OpenEnum(enum.Enum):
    """An enum that also accepts a value that it lacks. The result equals that value, but does not become a member."""

    @classmethod
    def _missing_(cls, value: object) -> Any:
        # Each enum names its value's type first, as in `class Status(str, Enum)`.
        kind: Any = cls.__bases__[0]
        try:
            unlisted = kind.__new__(cls, value)
        except (TypeError, ValueError):
            return None
        # Rejects a value of another type. An integer arrives as a float, which equals it.
        if unlisted != value:
            return None
        unlisted._value_ = kind(value)
        unlisted._name_ = str(unlisted._value_)
        return unlisted
