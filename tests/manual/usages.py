"""Reduces command lines and script lines to their words, so that they can be compared.

A case exercises a usage from the manual if it has all of that usage's words.
"""

import re
from collections.abc import Iterator
from itertools import pairwise

# The arguments end at a comment, a shell operator, a column of text, or the `--` before a command.
INVOCATION = re.compile(r"(?<![\w.-])(zablab(?:-sim)?) ((?:(?!  | --(?: |$)| #)[^|;&<])*)")
ARGUMENT = re.compile(r"""'[^']*'|"[^"]*"|\S+""")
SCRIPT_WORD = re.compile(r"[A-Za-z][\w-]*\(?")


def command_usages(line: str) -> Iterator[list[str]]:
    """Yields the words of each call of `zablab` or `zablab-sim` in a shell line.

    `--faults a,b` also has the words `--faults=a` and `--faults=b`.
    """
    for program, text in INVOCATION.findall(line):
        arguments = ARGUMENT.findall(text)
        values = [
            f"{option}={value}"
            for option, following in pairwise(arguments)
            if option.startswith("--") and not following.startswith("-")
            for value in following.split(",")
        ]
        yield [program, *arguments, *values]


def script_usage(line: str) -> list[str]:
    """Returns the kind of a script's line, and its words. A function's name ends with `(`."""
    code = re.sub(r'"[^"]*"|#.*', "", line)
    if request := re.match(r"\w+: (.*)", code):
        return ["request", *SCRIPT_WORD.findall(request[1])]
    words = SCRIPT_WORD.findall(code)
    return words if words[:1] == ["given"] else ["command", *words]
