"""Parses every C# file below the given folders, without needing .NET. Usage: python parse_csharp.py FOLDER..."""

import re
import sys
from pathlib import Path

import tree_sitter_c_sharp
from tree_sitter import Language, Parser

# These end a line in C#, and thus a comment, but not in the grammar.
LINE_SEPARATOR = re.compile("[\u0085\u2028\u2029]")


def check(folders: list[str]) -> int:
    parser = Parser(Language(tree_sitter_c_sharp.language()))
    paths = sorted(path for folder in folders for path in Path(folder).rglob("*.cs"))
    failures = 0
    for path in paths:
        node = parser.parse(LINE_SEPARATOR.sub("\n", path.read_text(encoding="utf-8")).encode()).root_node
        if node.has_error:
            while inner := next((child for child in node.children if child.has_error), None):
                node = inner
            print(f"{path}:{node.start_point.row + 1}: syntax error")
            failures += 1
    print(f"{len(paths)} C# files parsed, {failures} with errors")
    return 1 if failures or not paths else 0


if __name__ == "__main__":
    sys.exit(check(sys.argv[1:]))
