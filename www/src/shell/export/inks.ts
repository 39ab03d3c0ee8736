// Elements of the page as SVG text in which every colour is a plain one: `#rrggbb` and an opacity.

export type Inks = {
  /** The attributes that fill with a colour of tokens.css. */
  fill(ink: string): string;
  /** An element with all that is in it. */
  written(element: Element): string;
  /** The same for one that has its look from a style sheet. */
  styled(element: Element): string;
};

type Plain = { colour: string; alpha: number };

const VARIABLE = /^var\(--([\w-]+)\)$/;
/** For scripts and style sheets of the page. */
const LEFT_OUT = /^(data-|aria-|class$|style$|focusable$)/;
/** What a style sheet may say of a line, and of a text. */
const OF_LINES = ["stroke-width", "stroke-dasharray", "stroke-linecap", "stroke-linejoin"];
const OF_TEXTS = ["font-size", "font-weight", "paint-order"];

export const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");

/** With the colours that an element has. */
export function inksOf(of: Element): Inks {
  const known = new Map<string, Plain>();
  const plain = (ink: string): Plain => {
    const found = known.get(ink) ?? lookUp(of, ink.includes("(") ? ink : `var(--${ink})`);
    known.set(ink, found);
    return found;
  };
  const painted = (what: "fill" | "stroke", ink: string, opacity: string | null): string => {
    const { colour, alpha } = plain(ink);
    const shown = alpha * Number(opacity ?? 1);
    return ` ${what}="${colour}"${shown < 1 ? ` ${what}-opacity="${Math.round(shown * 1000) / 1000}"` : ""}`;
  };
  const attribute = (element: Element, { name, value }: Attr): string => {
    if (LEFT_OUT.test(name)) return "";
    const ink = VARIABLE.exec(value)?.[1];
    if ((name === "fill" || name === "stroke") && ink) return painted(name, ink, element.getAttribute(`${name}-opacity`));
    const isDone = /^(fill|stroke)-opacity$/.test(name) && VARIABLE.test(element.getAttribute(name.replace("-opacity", "")) ?? "");
    return isDone ? "" : ` ${name}="${escaped(value)}"`;
  };
  const own = (element: Element): string => [...element.attributes].map((one) => attribute(element, one)).join("");
  const computed = (element: Element): string => {
    const style = getComputedStyle(element);
    const isShape = element.childElementCount === 0;
    const names = ["opacity", ...(isShape && style.stroke !== "none" ? OF_LINES : []), ...(element instanceof SVGTextElement ? OF_TEXTS : [])];
    const paint = (what: "fill" | "stroke"): string => {
      const value = style[what] === "currentcolor" ? style.color : style[what];
      return /^(none|url)/.test(value) ? ` ${what}="${value.replaceAll('"', "")}"` : painted(what, value, style.getPropertyValue(`${what}-opacity`));
    };
    return [
      ...[...element.attributes].filter(({ name }) => !names.includes(name) && !/^(fill|stroke)(-opacity)?$/.test(name)).map((one) => attribute(element, one)),
      ...names.map((name) => ` ${name}="${style.getPropertyValue(name).replaceAll("px", "")}"`),
      isShape ? paint("fill") + paint("stroke") : "",
    ].join("");
  };
  const written = (element: Element, attributesOf = own): string => {
    const name = element.tagName;
    const attributes = attributesOf(element);
    // A font of the same name may be wider elsewhere, where this is opened: words keep to their places.
    if (element instanceof SVGTextElement) {
      const long = Math.round(element.getComputedTextLength() * 100) / 100;
      return long > 0 ? `<text${attributes} textLength="${long}" lengthAdjust="spacingAndGlyphs">${escaped(element.textContent ?? "")}</text>` : "";
    }
    const inside = [...element.children].map((child) => written(child, attributesOf)).join("");
    return inside || name !== "g" ? `<${name}${attributes}>${inside}</${name}>` : "";
  };
  return { fill: (ink) => painted("fill", ink, null), written, styled: (element) => written(element, computed) };
}

/** What a browser makes of a colour, however it is mixed, in the one form that all of them give for a mixture. */
function lookUp(element: Element, colour: string): Plain {
  const probe = document.createElement("span");
  probe.hidden = true;
  probe.style.forcedColorAdjust = "none";
  probe.style.color = `color-mix(in srgb, ${colour}, ${colour})`;
  element.append(probe);
  const [red = 0, green = 0, blue = 0, alpha = 1] = (getComputedStyle(probe).color.replace("srgb", "").match(/-?[\d.]+(e-?\d+)?/g) ?? []).map(Number);
  probe.remove();
  const hex = (part: number): string => Math.round(Math.min(1, Math.max(0, part)) * 255).toString(16).padStart(2, "0");
  return { colour: `#${hex(red)}${hex(green)}${hex(blue)}`, alpha };
}
