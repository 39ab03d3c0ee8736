"""Writes, for each public item, Rust code that compiles only while the item is compatible."""

import re
from collections.abc import Iterator
from dataclasses import replace

from printer import ANONYMOUS, Generics, Printer, bracketed
from rustdoc import Api, Item, Json

# Only the compiler can name these.
UNSTABLE_TRAITS = ("Freeze", "StructuralPartialEq", "TrivialClone", "UnsafeUnpin")


def checks_of(api: Api) -> list[str]:
    """Returns one line for each check, in an order that does not depend on rustdoc's ids."""
    lines = [f"use {path} as _;" for paths in api.paths.values() for path in paths]
    for definition, item in api.items.items():
        lines.extend(check_item(Printer(api, item.crate), item, api.paths[definition]))

    # The traits of a type without parameters share a line.
    traits: dict[str, list[str]] = {}
    for crate in api.crates:
        for block in crate.implementations():
            lines.extend(check_implementation(Printer(api, crate), block, traits))
    for owner, bounds in traits.items():
        lines.append(scoped(f"fn check() where {owner}: {' + '.join(sorted(bounds))} {{}}"))
    return sorted(set(lines))


def scoped(code: str) -> str:
    return f"const _: () = {{ {code} }};"


def function(generics: Generics, parameters: str, body: str) -> str:
    return scoped(f"fn check{generics.declaration}({parameters}){generics.where()} {{ {body} }}")


def check_item(printer: Printer, item: Item, paths: list[str]) -> Iterator[str]:
    match item.kind:
        case "function":
            for path in paths:
                yield from check_function(printer, item, path)
        case "constant":
            for path in paths:
                yield function(
                    Generics(), "", f"let _: {printer.type(item.inner['type'])} = {path};"
                )
        case "struct" | "enum" | "type_alias":
            yield from check_type(printer, item, paths)
        case "trait":
            yield from check_trait(printer, item, paths[0])
        case "module" | "macro" | "variant":
            pass
        case kind:
            raise SystemExit(f"{paths[0]}: unsupported kind of item: {kind}")


def check_type(printer: Printer, item: Item, paths: list[str]) -> Iterator[str]:
    path = paths[0]
    printer.self_type = path + printer.generics(item.inner["generics"]).arguments
    generics = printer.generics(item.inner["generics"])

    same_types = [other + generics.arguments for other in paths[1:]]
    if item.kind == "type_alias":
        same_types.append(printer.type(item.inner["type"]))
    for other in same_types:
        yield function(generics, f"it: *mut {printer.self_type}", f"let _: *mut {other} = it;")

    if item.kind == "struct":
        fields, is_open = fields_of(item)
        reads = [
            f"let _: *const {printer.type(it.inner)} = &raw const it.{it.name};" for it in fields
        ]
        if not is_open:
            members = ", ".join(f"{it.name}: loop {{}}" for it in fields)
            reads.append(f"let _: {printer.self_type} = {path} {{ {members} }};")
        if not is_open and "plain" not in item.inner["kind"]:
            reads.append(f"let _ = {path}{constructor_arguments(item, fields)};")
        if reads:
            yield function(generics, f"it: &{printer.self_type}", " ".join(reads))
    elif item.kind == "enum":
        arms = [arm(printer, path, it) for it in item.children(item.inner["variants"])]
        if item.inner["has_stripped_variants"] or not item.is_exhaustive:
            arms.append("_ => {}")
        body = "".join(f"\n    {it}" for it in arms)
        yield function(generics, f"it: {printer.self_type}", f"match it {{{body}\n}}")


def fields_of(item: Item) -> tuple[list[Item], bool]:
    """Returns the public fields of a struct or a variant, and whether it may have others."""
    shape = item.inner["kind"]
    if isinstance(shape, str):
        return [], not item.is_exhaustive
    if "tuple" in shape:
        return item.children(shape["tuple"]), None in shape["tuple"] or not item.is_exhaustive
    [named] = shape.values()
    return item.children(named["fields"]), named["has_stripped_fields"] or not item.is_exhaustive


def constructor_arguments(item: Item, fields: list[Item]) -> str:
    return "" if item.inner["kind"] == "unit" else f"({', '.join('loop {}' for _ in fields)})"


def arm(printer: Printer, path: str, variant: Item) -> str:
    fields, is_open = fields_of(variant)
    names = [f"f{index}" for index in range(len(fields))]
    rest = [".."] if is_open else []

    shape = variant.inner["kind"]
    if shape == "plain" and not is_open:
        pattern = ""
    elif "tuple" in shape and not is_open:
        pattern = f"({', '.join(names)})"
    else:
        bindings = [f"{it.name}: {name}" for it, name in zip(fields, names, strict=True)]
        pattern = f" {{ {', '.join(bindings + rest)} }}"

    types = [printer.type(it.inner) for it in fields]
    reads = "".join(f" let _: {it} = {name};" for it, name in zip(types, names, strict=True))
    return f"{path}::{variant.name}{pattern} => {{{reads} }}"


def check_function(printer: Printer, item: Item, path: str, *outer: Json) -> Iterator[str]:
    """`outer` has the generics of the function's `impl` block or trait."""
    header, signature = item.inner["header"], item.inner["sig"]
    generics = printer.generics(*outer, item.inner["generics"])
    inputs = [printer.type(node) for _, node in signature["inputs"]]

    # Outside a method, the lifetime of `&self` must be named in order to apply to the result.
    result_printer = printer
    name, receiver = next(iter(signature["inputs"]), (None, {}))
    if name == "self" and (reference := receiver.get("borrowed_ref")):
        lifetime = reference["lifetime"] or "'this"
        if lifetime not in generics.lifetimes:
            generics.lifetimes.append(lifetime)
        result_printer = replace(printer, elided=lifetime)
        inputs[0] = printer.type({"borrowed_ref": reference | {"lifetime": lifetime}})
    result = result_printer.type(signature["output"]) if signature["output"] else "()"

    # A function pointer permits no coercion, but cannot express `async` or `impl Trait`.
    is_opaque = header["is_async"] or any("impl " in it for it in [*inputs, result])
    own_names = printer.generics(item.inner["generics"]).names
    callee = f"{path}::{bracketed(own_names)}" if own_names else path
    if not is_opaque:
        pointer = f"fn({', '.join(inputs)}) -> {result}"
        # The parameters imply that a type outlives the references to it.
        needs_bounds = generics.names or len(generics.lifetimes) > 1
        implied = ", ".join(f"_: {it}" for it in inputs if needs_bounds and not is_unnamed(it))
        yield function(generics, implied, f"let _: {pointer} = {callee};")
    if (is_opaque or header["is_const"]) and not is_unnamed(" ".join([*inputs, result])):
        prefix = "async " if header["is_async"] else "const " if header["is_const"] else ""
        parameters = ", ".join(f"p{index}: {it}" for index, it in enumerate(inputs))
        call = f"{callee}({', '.join(f'p{index}' for index in range(len(inputs)))})"
        call += ".await" if header["is_async"] else ""
        head = f"{prefix}fn check{generics.declaration}({parameters}) -> {result}"
        yield scoped(f"{head}{generics.where()} {{ {call} }}")


def check_members(printer: Printer, members: list[Item], owner: str, *outer: Json) -> Iterator[str]:
    for member in members:
        path = f"<{owner}>::{member.name}"
        if member.kind == "function":
            yield from check_function(printer, member, path, *outer)
        elif member.kind == "assoc_const":
            read = f"let _: {printer.type(member.inner['type'])} = {path};"
            yield function(printer.generics(*outer), "", read)


def check_implementation(
    printer: Printer, block: Item, traits: dict[str, list[str]]
) -> Iterator[str]:
    """Adds the trait to `traits` instead, if the block has no parameters."""
    head_printer = replace(printer, elided=ANONYMOUS)
    owner = printer.self_type = head_printer.type(block.inner["for"])
    trait = printer.self_trait = block.inner["trait"] and head_printer.path(block.inner["trait"])
    printer.has_anonymous_lifetime = ANONYMOUS in f"{owner} {trait}"
    members = block.children(block.inner["items"])
    if is_unnamed(owner):
        return
    if trait is None:
        yield from check_members(printer, members, owner, block.inner["generics"])
        return

    if is_unnamed(trait) or trait.endswith(UNSTABLE_TRAITS):
        return
    types = [(it.name, printer.type(it.inner["type"])) for it in members if it.kind == "assoc_type"]
    bindings = [f"{name} = {value}" for name, value in sorted(types) if not is_unnamed(value)]
    name, _, arguments = trait.removesuffix(">").partition("<")
    bound = name + bracketed([arguments, *bindings] if arguments else bindings)

    generics = printer.generics(block.inner["generics"])
    if generics.lifetimes == ["'de"] and not generics.names:
        traits.setdefault(owner, []).append(f"for<'de> {bound}")
    elif not generics.declaration:
        traits.setdefault(owner, []).append(bound)
    else:
        yield check_bound(generics, owner, bound)


def check_bound(generics: Generics, owner: str, bound: str) -> str:
    """A bound with parameters is only checked where its function is used."""
    referents = re.findall(r"&('\w+) (\w+)[,>]", bound)
    generics.bounds.extend(f"{referent}: {lifetime}" for lifetime, referent in referents)

    needs = f"fn needs{generics.declaration}(_: &{owner}){generics.where(f'{owner}: {bound}')} {{}}"
    return function(generics, f"it: &{owner}", f"{needs} needs::<{', '.join(generics.names)}>(it);")


def is_unnamed(printed: str) -> bool:
    """Returns whether a type contains one that has no public path."""
    return "_" in printed.translate(str.maketrans("<>()[]&,;", " " * 9)).split()


def check_trait(printer: Printer, item: Item, path: str) -> Iterator[str]:
    members = item.children(item.inner["items"])
    trait = printer.self_trait = path + printer.generics(item.inner["generics"]).arguments
    printer.self_type = "Given"

    implementor = {"kind": {"type": {"bounds": [], "is_synthetic": False}}, "name": "Given"}
    reference = {"trait": {"id": item.json["id"], "args": own_arguments(item)}}
    bound = {"trait_bound": reference | {"generic_params": [], "modifier": "none"}}
    implementor["kind"]["type"]["bounds"].append(bound)
    outer = (item.inner["generics"], {"params": [implementor], "where_predicates": []})
    yield from check_members(printer, members, f"Given as {trait}", *outer)

    generics = printer.generics(*outer)
    if item.inner["is_dyn_compatible"]:
        yield function(generics, f"it: &dyn {trait}", "")

    # A type of another crate can implement the trait with the required items alone.
    required = " ".join(required_member(printer, member, trait) for member in members)
    supertraits = printer.bounds(item.inner["bounds"])
    where = generics.where(f"Own<Given>: {supertraits}")
    head = f"impl{generics.declaration} {trait} for Own<Given>{where}"
    yield scoped(f"struct Own<Given>(Given); {head} {{ {required} }}")


def own_arguments(trait: Item) -> Json:
    arguments = [{"type": {"generic": it["name"]}} for it in trait.inner["generics"]["params"]]
    return {"angle_bracketed": {"args": arguments, "constraints": []}}


def required_member(printer: Printer, member: Item, trait: str) -> str:
    if member.kind == "assoc_type":
        return f"type {member.name} = <Given as {trait}>::{member.name};"
    if member.kind == "assoc_const":
        if member.inner["value"] is not None:
            return ""
        declared = f"const {member.name}: {printer.type(member.inner['type'])}"
        return f"{declared} = <Given as {trait}>::{member.name};"
    if member.inner["has_body"]:
        return ""

    own = replace(printer, self_type="Self")
    signature = member.inner["sig"]
    generics = own.generics(member.inner["generics"])
    parameters = ", ".join(f"{name}: {own.type(node)}" for name, node in signature["inputs"])
    result = own.type(signature["output"]) if signature["output"] else "()"
    prefix = "async " if member.inner["header"]["is_async"] else ""
    head = f"{prefix}fn {member.name}{generics.declaration}({parameters}) -> {result}"
    return f"{head}{generics.where()} {{ loop {{}} }}"
