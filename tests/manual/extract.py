"""Records what a release's user manual shows, for test_released.py.

Usage: python3 tests/manual/extract.py CHECKOUT tests/released/COMMIT

CHECKOUT has the release's files. tests/released/README.md describes the output.
"""

import re
import shutil
import sys
import textwrap
from collections.abc import Iterator
from pathlib import Path

from listings import BLOCK
from usages import command_usages, script_usage

PAGES = ("README*.md", "docs/guide/*.md", "docs/tutorials/*.md", "docs/reference/*.md")
CODE_SPAN = re.compile(r"`([^`\n]+)`")
FIRST_CELL = re.compile(r"^\| (`.*?) \|(?: |$)", re.MULTILINE)
# In a synopsis, placeholders are upper case.
KEYWORD = re.compile(r"(?<![\w-])[a-z][a-z_-]*\b")
# The sections of the script reference whose tables list keywords, for each kind of line.
SCRIPT_TABLES = {
    "given": (
        "Simulation",
        "Ensemble",
        "Server configuration",
        "Exercise",
        "Disk contents",
        "Memory contents",
    ),
    "command": ("Processes and clocks", "Disks", "Network", "Time, marks and assertions"),
    "request": ("Reconnect traits", "Recipes"),
}
# The keywords outside tables: the section, the passage, the keyword, and its line in the output.
SCRIPT_PROSE = (
    ("Server configuration", r"The switches (.*) are `on`", r"`([a-z-]+)`", "given {}"),
    ("Exercise", r"The queries .*\. A ", r"`([a-z]+)", "given answer {}"),
    ("Clients", r"(?s)```.*```", r'"([a-z-]+)"', "request {}"),
    ("Paxos", r"(?m)^- .*?:", r"\b[a-z]+\b", "request {}"),
    ("Output blocks", r"for these events: .*", r"`(\w+)`", "{}"),
    ("Predicates", r"Patterns use .*", r"`([A-Z]\w+)`", "{}"),
    ("Predicates", r"(?m)^- \*\*Of .*", r"`(?!reconfig|multi)([a-z_]+)[`(]", "{}("),
)


def main(checkout: Path, output: Path) -> None:
    paths = sorted(path for pattern in PAGES for path in checkout.glob(pattern))
    pages = {path.relative_to(checkout).as_posix(): path.read_text("utf-8") for path in paths}

    commands = set(reference_commands(pages["docs/reference/commands.md"]))
    commands |= {line for page in pages.values() for line in printed_commands(page, commands)}
    words = set(script_words(pages["docs/reference/scripts.md"]))
    words |= {line for page in pages.values() for line in script_fragments(page, words)}
    keys = set(first_cells(pages["docs/reference/configuration.md"]))

    scripts = output / "manual-scripts"
    scripts.mkdir(parents=True, exist_ok=True)
    for name, lines in (("commands", commands), ("script-words", words), ("config-keys", keys)):
        text = "".join(f"{line}\n" for line in sorted(lines))
        (output / f"manual-{name}.txt").write_text(text, "utf-8")
    for example in checkout.glob("docs/examples/*.txt"):
        shutil.copy(example, scripts)
    for name, page in pages.items():
        for number, script in enumerate(whole_scripts(page), 1):
            (scripts / f"{Path(name).stem}-{number}.txt").write_text(script, "utf-8")


def reference_commands(page: str) -> Iterator[str]:
    """Yields each command of the command reference, alone and with each option and name."""
    for command, text in sections(page).items():
        if not command.startswith("zablab"):
            continue
        if " " in command:
            yield command
        for words in (*options(text), *listed_names(text)):
            yield f"{command} {words}"


def options(section: str) -> Iterator[str]:
    for row in re.findall(r"^\| `.*", section, re.MULTILINE):
        cells = row.split(" | ")
        flags = re.findall(r"(?<![\w-])--?\w[\w-]*", cells[0])
        # `bench` has a table of workloads, and a fourth column for those that take an option.
        if len(cells) == 2:
            yield from CODE_SPAN.findall(cells[0])
        for workload in CODE_SPAN.findall(cells[3]) if len(cells) == 4 else []:
            yield f"{workload} {flags[0]}"
        yield from flags
        yield from (f"{flags[0]}={value}" for value in re.findall(r"`([a-z-]+)`: ", row))
    # The options of zkCli.sh are named in a sentence.
    yield from re.findall(r"`(-[a-z][a-z-]*)`", section)


def listed_names(section: str) -> Iterator[str]:
    """Yields the actions of `fault`, and the faults of `fuzz`."""
    for _, _, block in BLOCK.findall(section):
        title, _, body = block.partition("\n")
        first_column = re.findall(r"^  (\S+(?: \S+)*)", body, re.MULTILINE)
        if title.startswith(("Actions", "Rules")):
            for synopsis in first_column + re.findall(r"\(also: (\w+)\)", body):
                yield " ".join(KEYWORD.findall(synopsis.replace("delay-...", "")))
        elif title.startswith(("Faults", "Script keywords")):
            yield from (f"--faults={name}" for name in KEYWORD.findall(" ".join(first_column)))


def printed_commands(page: str, reference: set[str]) -> Iterator[str]:
    """Yields the commands in code, each with the options that the page combines."""
    lines = [line for _, _, block in BLOCK.findall(page) for line in block.splitlines()]
    for span in CODE_SPAN.findall(BLOCK.sub("", page)):
        lines.append(span)
        # Prose can omit the program, as in `dump --check`.
        if re.match(r"[a-z]+ --", span):
            lines += [f"zablab {span}", f"zablab-sim {span}"]

    for line in lines:
        for usage in command_usages(line):
            command = " ".join(usage[:2])
            if command not in reference and command != "zablab --version":
                continue
            # The other words are the paths and numbers of an example.
            names = [
                word
                for word in usage[2:]
                if re.fullmatch(r"-|--[a-z-]+", word) or f"{command} {word}" in reference
            ]
            yield " ".join([command, *dict.fromkeys(names)])


def script_words(page: str) -> Iterator[str]:
    """Yields each keyword of the script reference, after the kind of line that uses it."""
    text = sections(page)
    for kind, headings in SCRIPT_TABLES.items():
        tables = "".join(text[heading] for heading in headings)
        # A repair without a row is named in its fault's row.
        for synopsis in first_cells(tables) + re.findall(r"\|.* until `(.*?)`", tables):
            keyword, *others = KEYWORD.findall(synopsis)
            yield f"{kind} {keyword}"
            yield from (f"{kind} {keyword} {word}" for word in others)
    functions = re.findall(r"`(\w+)[`(]", text["Predicates"])
    for legacy, current in re.findall(r"`(.*)` \| `(.*)`", text["Legacy keywords"]):
        yield f"{legacy}(" if current in functions else legacy

    for heading, passage, word, template in SCRIPT_PROSE:
        found = re.findall(word, "\n".join(re.findall(passage, text[heading])))
        if not found:
            raise ValueError(f"cannot find the keywords under '{heading}': update SCRIPT_PROSE")
        yield from map(template.format, found)


def script_fragments(page: str, words: set[str]) -> Iterator[str]:
    """Yields the lines of the blocks that show only a part of a script."""
    for block in text_blocks(page):
        usages = [" ".join(script_usage(line)) for line in block.splitlines() if line != "…"]
        if " ".join(usages[0].split()[:2]) in words:
            yield from usages


def whole_scripts(page: str) -> Iterator[str]:
    for block in text_blocks(page):
        # A practice template is a script only after its variables are drawn.
        if block.startswith("zablab script") and "# draw" not in block:
            yield block


def text_blocks(page: str) -> Iterator[str]:
    """Omits excerpts, because their files are copied whole."""
    for comments, language, block in BLOCK.findall(page):
        if language == "text" and "source:" not in comments:
            yield textwrap.dedent(block)


def sections(page: str) -> dict[str, str]:
    parts = re.split(r"^#{2,3} (.*)\n", page, flags=re.MULTILINE)
    return dict(zip(parts[1::2], parts[2::2], strict=True))


def first_cells(text: str) -> list[str]:
    """Returns the code in the first column of the tables."""
    return [span for cell in FIRST_CELL.findall(text) for span in CODE_SPAN.findall(cell)]


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
