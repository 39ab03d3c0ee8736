"""Runs the commands that the README and the manual print, and compares their output."""

from contextlib import closing
from pathlib import Path

import pytest
from listings import BLOCK, matches, parse
from reader import ROOT, Reader

TUTORIALS = sorted(
    str(path.relative_to(ROOT))
    for path in (ROOT / "docs/tutorials").glob("*.md")
    if path.suffixes == [".md"]
)
BROWSER_ONLY = ["docs/tutorials/lab.md", "docs/tutorials/lecture.md"]
PAGES = [
    "README.md",
    *TUTORIALS,
    "docs/guide/simulator.md",
    "docs/guide/operations.md#Use your own configuration",
]


def read(page: str) -> str:
    """Returns a page, or the section whose heading follows `#`."""
    path, _, heading = page.partition("#")
    text = (ROOT / path).read_text(encoding="utf-8")
    return text[text.index(f"## {heading}\n") :].split("\n## ")[0] if heading else text


def follow(markdown: str, directory: Path) -> None:
    with closing(Reader(directory)) as reader:
        reader.follow(parse(markdown))


@pytest.mark.parametrize("page", PAGES)
def test_commands_print_what_the_page_shows(page: str, tmp_path: Path) -> None:
    assert bool(parse(read(page))) == (page not in BROWSER_ONLY)
    follow(read(page), tmp_path)


@pytest.mark.parametrize("page", ["README.md", *TUTORIALS])
def test_the_chinese_page_has_the_same_listings(page: str) -> None:
    assert BLOCK.findall(read(page.replace(".md", ".zh-CN.md"))) == BLOCK.findall(read(page))


@pytest.mark.parametrize(
    ("listing", "error"),
    [
        ("$ echo one\ntwo", "found:\none"),
        ("$ echo one\n$ echo two\ntwo", "found:\none"),
        ("$ false", "exit code 1"),
    ],
)
def test_a_wrong_listing_fails(listing: str, error: str, tmp_path: Path) -> None:
    with pytest.raises(AssertionError, match=error):
        follow(f"```console\n{listing}\n```", tmp_path)


def test_only_placeholders_may_differ() -> None:
    assert matches("a … c\n…\nz", "a  b c\r\n\r\nx\ny\nz")
    assert matches("a\n…\nz", "a\nz")
    assert matches("pid 1 leads", "pid 22 leads", r"pid \d+")
    assert not matches("pid 1 leads", "pid 22 follows", r"pid \d+")
    assert not matches("a … c", "a b\nb c")
    assert not matches("a", "a\nb")
    assert not matches("a.c", "abc")
    assert not matches("…\na\n…\nb\n…", "b\na")
