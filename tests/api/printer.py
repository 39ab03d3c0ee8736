"""Prints the types, bounds and generics of rustdoc's JSON as Rust."""

from dataclasses import dataclass, field, replace

from rustdoc import Api, Crate, Json

# The name for a lifetime that the head of an `impl` block leaves out.
ANONYMOUS = "'any"


@dataclass
class Printer:
    """Prints types as they are written outside the crate. A type without a path becomes `_`."""

    api: Api
    crate: Crate
    self_type: str = "Self"
    self_trait: str | None = None
    """The trait to which `Self::Name` refers."""
    elided: str = "'_"
    """The name for a lifetime that the source leaves out."""
    has_anonymous_lifetime: bool = False
    """Whether the head of the current `impl` block leaves out a lifetime."""

    def type(self, node: Json) -> str:
        [(kind, value)] = node.items()
        match kind:
            case "resolved_path":
                return self.path(value)
            case "generic":
                return self.self_type if value == "Self" else value
            case "primitive":
                return "!" if value == "never" else value
            case "tuple":
                comma = "," if len(value) == 1 else ""
                return f"({self.types(value)}{comma})"
            case "slice":
                return f"[{self.type(value)}]"
            case "array":
                return f"[{self.type(value['type'])}; {value['len']}]"
            case "borrowed_ref":
                lifetime = self.lifetime(value["lifetime"])
                prefix = "&" if lifetime == "'_" else f"&{lifetime} "
                return f"{prefix}{'mut ' if value['is_mutable'] else ''}{self.type(value['type'])}"
            case "dyn_trait":
                bounds = [self.trait(it["trait"], it["generic_params"]) for it in value["traits"]]
                if value["lifetime"]:
                    bounds.append(self.lifetime(value["lifetime"]))
                return f"(dyn {' + '.join(bounds)})"
            case "impl_trait":
                return f"impl {self.bounds(value)}"
            case "function_pointer":
                inputs = [node for _, node in value["sig"]["inputs"]]
                return f"fn{self.signature(inputs, value['sig']['output'])}"
            case "qualified_path":
                return self.associated_type(value)
        raise SystemExit(f"unsupported kind of type: {kind}")

    def types(self, nodes: list[Json]) -> str:
        return ", ".join(self.type(node) for node in nodes)

    def lifetime(self, name: str | None) -> str:
        return self.elided if name in (None, "'_") else name

    def path(self, node: Json) -> str:
        name = self.api.name(self.crate, node["id"])
        return name + self.arguments(node["args"]) if name else "_"

    def associated_type(self, node: Json) -> str:
        owner = self.type(node["self_type"])
        trait = self.path(node["trait"]) if node["trait"] else None
        if node["self_type"] == {"generic": "Self"}:
            trait = self.self_trait or trait
        elif "generic" in node["self_type"]:
            # Rustdoc leaves out the trait's arguments here.
            return f"{owner}::{node['name']}"
        return f"<{owner} as {trait}>::{node['name']}"

    def arguments(self, node: Json) -> str:
        if node is None:
            return ""
        if "parenthesized" in node:
            return self.signature(node["parenthesized"]["inputs"], node["parenthesized"]["output"])

        printed = [self.argument(argument) for argument in node["angle_bracketed"]["args"]]
        for constraint in node["angle_bracketed"]["constraints"]:
            binding = constraint["binding"]
            if "equality" in binding:
                printed.append(f"{constraint['name']} = {self.type(binding['equality']['type'])}")
            else:
                printed.append(f"{constraint['name']}: {self.bounds(binding['constraint'])}")
        return bracketed(printed)

    def argument(self, node: Json) -> str:
        if "lifetime" in node:
            return self.lifetime(node["lifetime"])
        return node["const"]["expr"] if "const" in node else self.type(node["type"])

    def signature(self, inputs: list[Json], output: Json) -> str:
        """Prints the parameters and the result of a closure, whose elided lifetimes are its own."""
        inner = replace(self, elided="'_")
        return f"({inner.types(inputs)})" + (f" -> {inner.type(output)}" if output else "")

    def trait(self, path: Json, lifetimes: list[Json]) -> str:
        binder = f"for{bracketed([it['name'] for it in lifetimes])} " if lifetimes else ""
        return binder + self.path(path)

    def bounds(self, nodes: list[Json]) -> str:
        printed = []
        for node in nodes:
            if bound := node.get("trait_bound"):
                prefix = "?" if bound["modifier"] == "maybe" else ""
                printed.append(prefix + self.trait(bound["trait"], bound["generic_params"]))
            elif "outlives" in node:
                printed.append(self.lifetime(node["outlives"]))
        return " + ".join(printed)

    def generics(self, *nodes: Json) -> "Generics":
        """Joins the generics of an item with those of its `impl` block or trait."""
        joined = Generics()
        if self.has_anonymous_lifetime:
            joined.lifetimes.append(ANONYMOUS)
        for node in nodes:
            for parameter in node["params"]:
                self.add_parameter(joined, parameter)
            for predicate in node["where_predicates"]:
                if bound := predicate.get("bound_predicate"):
                    bounded = self.type(bound["type"])
                    joined.bounds.append(f"{bounded}: {self.bounds(bound['bounds'])}")
        return joined

    def add_parameter(self, generics: "Generics", parameter: Json) -> None:
        name = parameter["name"]
        [(kind, value)] = parameter["kind"].items()
        if kind == "lifetime":
            generics.lifetimes.append(name)
            generics.bounds.extend(f"{name}: {longer}" for longer in value["outlives"])
        elif kind == "const":
            generics.names.append(name)
            generics.declarations.append(f"const {name}: {self.type(value['type'])}")
        elif not value["is_synthetic"]:
            generics.names.append(name)
            generics.declarations.append(name)
            if value["bounds"]:
                generics.bounds.append(f"{name}: {self.bounds(value['bounds'])}")


@dataclass
class Generics:
    """The generic parameters of an item."""

    lifetimes: list[str] = field(default_factory=list)
    names: list[str] = field(default_factory=list)
    """The type and const parameters."""
    declarations: list[str] = field(default_factory=list)
    """The same parameters, as they are declared."""
    bounds: list[str] = field(default_factory=list)

    @property
    def declaration(self) -> str:
        return bracketed(self.lifetimes + self.declarations)

    @property
    def arguments(self) -> str:
        return bracketed(self.lifetimes + self.names)

    def where(self, *more: str) -> str:
        bounds = [*self.bounds, *more]
        return f" where {', '.join(bounds)}" if bounds else ""


def bracketed(parts: list[str]) -> str:
    return f"<{', '.join(parts)}>" if parts else ""
