"""Reads rustdoc's JSON, and finds the paths by which another crate can name each item."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Json = Any

FORMAT_VERSION = 57
# Hidden modules that no release has documented, and that change with every new caption.
INTERNAL_MODULES = ("zablab_sim::frames::sentence::", "zablab_sim::lab::frames::sentence::")
# Hidden modules whose structs are the page's JSON. They keep their fields, but can gain some.
EXTENSIBLE_MODULES = ("zablab_sim::frames::", "zablab_sim::lab::", "zablab_sim::why::")
# The keywords that are likely as names.
KEYWORDS = ("as", "do", "for", "gen", "in", "match", "move", "ref", "type", "use", "where")
# Rustdoc gives the path of a definition, whose inner modules are usually private.
STANDARD_CRATES = ("core", "alloc", "std")
FACADES = {"serde_core": "serde", "clap_builder": "clap"}
IRREGULAR_PATHS = {"clap_builder::builder::possible_value": "clap::builder"}


@dataclass(frozen=True)
class Item:
    """An item, with the crate in whose index its ids are valid."""

    crate: "Crate"
    json: Json

    @property
    def kind(self) -> str:
        return next(iter(self.json["inner"]))

    @property
    def inner(self) -> Json:
        return self.json["inner"][self.kind]

    @property
    def name(self) -> str:
        name = self.json["name"]
        return f"r#{name}" if name in KEYWORDS else name

    @property
    def is_exhaustive(self) -> bool:
        definition = self.crate.definition(self.json["id"]) or ""
        is_extensible = self.kind == "struct" and definition.startswith(EXTENSIBLE_MODULES)
        return "non_exhaustive" not in self.json["attrs"] and not is_extensible

    def children(self, ids: list[int | None]) -> list["Item"]:
        """Returns the items with these ids, except the private ones."""
        index = self.crate.index
        return [Item(self.crate, index[str(child)]) for child in ids if str(child) in index]


class Crate:
    """The documentation of one crate."""

    def __init__(self, path: Path) -> None:
        document = json.loads(path.read_text())
        if (version := document["format_version"]) != FORMAT_VERSION:
            raise SystemExit(f"{path}: expected format version {FORMAT_VERSION}, found {version}")
        self.index: dict[str, Json] = document["index"]
        self.paths: dict[str, Json] = document["paths"]
        self.root = Item(self, self.index[str(document["root"])])

    def definition(self, item_id: int) -> str | None:
        """Returns the path at which an item of any crate is defined."""
        summary = self.paths.get(str(item_id))
        return "::".join(summary["path"]) if summary else None

    def implementations(self) -> Iterator[Item]:
        """Yields the crate's own `impl` blocks, and those of the auto traits."""
        for entry in self.index.values():
            block = entry["inner"].get("impl")
            if block and not block["blanket_impl"] and not block["is_negative"]:
                yield Item(self, entry)


class Api:
    """The public items of several crates."""

    def __init__(self, crates: list[Crate]) -> None:
        self.crates = crates
        self.items: dict[str, Item] = {}
        """Each public item that these crates define, by its definition."""
        self.paths: dict[str, list[str]] = {}
        """The public paths of each definition. The first is the preferred one."""
        self._exports: list[tuple[str, str]] = []

        for crate in crates:
            self._visit_module(crate.root, crate.root.name, ())
        for definition, path in sorted(set(self._exports), key=_preference):
            self.paths.setdefault(definition, []).append(path)

    def name(self, crate: Crate, item_id: int) -> str | None:
        """Returns the path for a type or a trait, or `None` if it has no public path."""
        definition = crate.definition(item_id)
        if definition is None:
            return None
        if any(definition.startswith(f"{own.root.name}::") for own in self.crates):
            return self.paths[definition][0] if definition in self.paths else None

        module, name = definition.rsplit("::", 1)
        first, *inner = module.split("::")
        if first in STANDARD_CRATES:
            return f"{first}::{inner[0]}::{name}"
        return f"{IRREGULAR_PATHS.get(module) or FACADES.get(first, first)}::{name}"

    def _visit_module(self, module: Item, path: str, ancestors: tuple[int, ...]) -> None:
        if module.json["id"] in ancestors:
            return
        ancestors = (*ancestors, module.json["id"])

        for (name, _), (definition, item) in self._members(module).items():
            if f"{definition}::".startswith(INTERNAL_MODULES):
                continue
            member_path = f"{path}::{name}"
            self._exports.append((definition, member_path))
            if item is None:
                continue
            self.items[definition] = item
            if item.kind == "module":
                self._visit_module(item, member_path, ancestors)

    def _members(self, module: Item) -> dict[tuple[str, bool], tuple[str, Item | None]]:
        """Maps each name, and whether it is a value, to its definition and its item if local."""
        crate = module.crate
        from_globs = {}
        members = {}
        for child in module.children(module.inner["items"]):
            if child.kind != "use":
                name, item_id = child.name, child.json["id"]
            elif child.inner["is_glob"]:
                [source] = child.children([child.inner["id"]])
                from_globs.update(self._members(source))
                continue
            else:
                name, item_id = child.inner["name"], child.inner["id"]

            item = next(iter(child.children([item_id])), None)
            is_value = crate.paths[str(item_id)]["kind"] in ("function", "constant", "static")
            # A function can have the path of a module.
            definition = f"{crate.definition(item_id)}{'()' if is_value else ''}"
            members[name, is_value] = (definition, item)
        return from_globs | members


def _preference(export: tuple[str, str]) -> tuple[bool, bool, int, str]:
    """Prefers the defining crate, the item's own name, and a short path."""
    defined, path = export[0].removesuffix("()").split("::"), export[1].split("::")
    return (defined[0] != path[0], defined[-1] != path[-1], len(path), export[1])
