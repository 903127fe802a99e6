"""Compares the Java regular expressions of schemas and service models by the names that they accept."""

import re
import string
import unicodedata
import warnings
from functools import cache

ALPHABET = string.ascii_letters + string.digits + string.punctuation + " éÉ日"
POSIX_CLASSES = {
    "ASCII": "".join(filter(str.isascii, ALPHABET)),
    "Alnum": string.ascii_letters + string.digits,
    "Alpha": string.ascii_letters,
    "Alphabetic": "".join(filter(str.isalpha, ALPHABET)),
    "Digit": string.digits,
    "Graph": string.ascii_letters + string.digits + string.punctuation,
    "Print": string.ascii_letters + string.digits + string.punctuation + " ",
    "Punct": string.punctuation,
    "Space": " ",
}
SUPPLEMENTARY_PLANES = r"\uD800\uDC00-\uDBFF\uDFFF"
TOKEN = re.compile(r"\\[pP]\{\w+\}|\\x\{\w+\}|\\.|\(\?[is]+\)|.", re.DOTALL)
# Each character at the start, in the middle, doubled, before a separator and at the end.
SHAPES = ("{0}bcdefg1", "abc{0}defg1", "abc{0}{0}defg1", "abc{0}-defg1", "abcdefg{0}")
SAMPLES = [shape.format(character) for character in "aA1éÉ日 " + string.punctuation for shape in SHAPES]


@cache
def compile_java(pattern: str) -> re.Pattern[str] | None:
    """Translates a pattern, exactly only for names in ALPHABET. Returns None if Python has no equivalent."""
    parts: list[str] = []
    flags, in_class, after_class = re.ASCII, False, False
    for token in TOKEN.findall(pattern.replace(SUPPLEMENTARY_PLANES, "")):
        if token.startswith((r"\p{", r"\P{")):
            members = re.escape(class_members(token)) or r"\x00"
            parts.append(members if in_class else f"[{members}]")
        elif token.startswith(r"\x{"):
            parts.append(rf"\U{int(token[3:-1], 16):08x}")
        elif token.startswith("(?"):
            flags |= re.IGNORECASE if "i" in token else re.DOTALL
        elif token == "-" and in_class and after_class:
            # Java reads `[\w-.]` as three members, and Python as an invalid range.
            parts.append(r"\-")
        else:
            in_class = token == "[" or (in_class and token != "]")
            parts.append(r"\Z" if token == r"\z" else token)
        after_class = token[:2] in (r"\d", r"\p", r"\P", r"\s", r"\w")
    try:
        with warnings.catch_warnings(action="ignore"):
            return re.compile("".join(parts), flags)
    except re.error:
        return None


def class_members(token: str) -> str:
    name = token[3:-1].removeprefix("Is")
    members = POSIX_CLASSES.get(name) or [c for c in ALPHABET if unicodedata.category(c).startswith(name)]
    return "".join(character for character in ALPHABET if (character in members) == (token[1] == "p"))


def repair(pattern: str) -> str:
    """Corrects the mistakes that would make a pattern reject every name. Returns "" if nothing is left."""
    # Escaped twice, as in `.*\\S.*`.
    if re.fullmatch(r"([^\\]|\\\\[SsWwDd.-])*", pattern):
        pattern = pattern.replace("\\\\", "\\")
    # A single character, such as `\S` or `^[a-z]`, is meant as a search.
    return "" if re.fullmatch(r"\^?(\\\w|\[[^]]+\]|\.)", pattern) else pattern


def is_stricter(whole: str, searched: str | None) -> bool:
    """Whether `whole`, matched against a whole name, rejects a name in which a schema finds `searched`."""
    service, schema = compile_java(whole), compile_java(searched or "")
    if whole == searched and whole.startswith("^") and whole.endswith("$") and "|" not in whole:
        return False
    if not service or not schema:
        return True
    # Literal text is a reserved or required prefix, as in `(?!aws)[a-z]+` or `alias/[a-z]+`.
    words = re.findall(r"[A-Za-z][\w:/.-]+", re.sub(r"\[.*?\]|\\\w(\{\w+\})?", " ", whole).replace("\\", ""))
    names = [prefix + name for prefix in ("", *words) for name in SAMPLES]
    return any(schema.search(name) and not service.fullmatch(name) for name in names)


def allows_length(searched: str | None, length: int) -> bool:
    """Whether a schema's pattern may allow a name of this length. Only a plain repetition counts as a limit."""
    schema = compile_java(searched or "")
    if not schema or not searched or not re.fullmatch(r"\^(\[[^]]+\])?\[[^]]+\]\{\d+,\d+\}\$", searched):
        return True
    return any(schema.search(character * length) for character in "aA1")
