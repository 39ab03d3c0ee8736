// Keeps SVG elements in sync with marks. Scenes are rebuilt at every step, and comparing their plain
// data is much cheaper than a reactive block per mark.
import { cssInk, fix, isGroup, isText, type Mark, transformOf } from "./marks";
import { translatePath } from "./outlines";

type Attributes = Record<string, string | number | undefined>;
/** A mark, and the sum of all translations that apply to it. */
type Placed = { mark: Mark; dx: number; dy: number };
export type Rendered = Placed & { element: Element; attributes: Attributes; children: Rendered[] };

const SVG = "http://www.w3.org/2000/svg";

const tagOf = (mark: Mark): string => (isText(mark) ? "text" : isGroup(mark) ? "g" : "path");

/** Browsers paint each transformed element separately, so translations go into the coordinates. */
const needsTransform = (mark: Mark): boolean =>
  !isText(mark) && (Boolean(mark.turn) || (isGroup(mark) && (mark.scale ?? 1) !== 1));

/** Replaces the groups that only translate by their content. */
function flatten(marks: readonly Mark[], x: number, y: number, flat: Placed[] = []): Placed[] {
  for (const mark of marks) {
    const [dx, dy] = isText(mark) ? [x, y] : [x + (mark.dx ?? 0), y + (mark.dy ?? 0)];
    const isPlain = isGroup(mark) && !mark.topic && !mark.spoiler && mark.alpha === undefined;
    if (isPlain && !needsTransform(mark)) flatten(mark.marks, dx, dy, flat);
    else flat.push({ mark, dx, dy });
  }
  return flat;
}

function attributesOf({ mark, dx, dy }: Placed): Attributes {
  if (isText(mark)) {
    return {
      class: mark.mono ? "mono" : undefined,
      x: fix(mark.x + dx),
      y: fix(mark.y + dy),
      "font-size": fix(mark.size),
      "font-weight": mark.weight,
      "text-anchor": mark.anchor,
      fill: cssInk(mark.fill),
    };
  }
  const transform = needsTransform(mark) ? transformOf({ ...mark, dx, dy }) : undefined;
  if (isGroup(mark)) {
    return {
      transform,
      opacity: mark.alpha,
      "data-topic": mark.topic?.name,
      "data-spoiler": mark.spoiler ? "" : undefined,
    };
  }
  return {
    d: transform ? mark.d : translatePath(mark.d, dx, dy),
    transform,
    fill: cssInk(mark.fill),
    "fill-opacity": mark.fillAlpha,
    stroke: mark.stroke && cssInk(mark.stroke),
    "stroke-opacity": mark.strokeAlpha,
    "stroke-width": mark.width,
    "stroke-dasharray": mark.dash,
    "stroke-linecap": mark.cap,
    "stroke-linejoin": mark.join,
  };
}

function isSame(a: Placed, b: Placed): boolean {
  if (a.dx !== b.dx || a.dy !== b.dy) return false;
  const [first, second]: Record<string, unknown>[] = [a.mark, b.mark];
  for (const key in first) if (first[key] !== second?.[key]) return false;
  for (const key in second) if (first?.[key] !== second[key]) return false;
  return true;
}

/** Keeps the text node, because replacing it rebuilds the element's layout objects. */
function setText(element: Element, text: string): void {
  const node = element.firstChild;
  if (!node) element.textContent = text;
  else if (node.nodeValue !== text) node.nodeValue = text;
}

/** Updates `old`, or creates an element that the caller must insert. */
function update(placed: Placed, old: Rendered | undefined): Rendered {
  if (old && isSame(old, placed)) return old;
  const { mark, dx, dy } = placed;
  const reused = old && tagOf(old.mark) === tagOf(mark) ? old : undefined;
  const element = reused?.element ?? document.createElementNS(SVG, tagOf(mark));
  const attributes = attributesOf(placed);
  for (const name in attributes) {
    const value = attributes[name];
    if (value === reused?.attributes[name]) continue;
    if (value === undefined) element.removeAttribute(name);
    else element.setAttribute(name, String(value));
  }
  if (isText(mark)) setText(element, mark.text);
  const [x, y] = needsTransform(mark) ? [0, 0] : [dx, dy];
  const children = isGroup(mark) ? render(element, mark.marks, reused?.children, x, y) : [];
  if (!reused) old?.element.replaceWith(element);
  return { mark, dx, dy, element, attributes, children };
}

/** Makes `marks` the content of `parent`. `previous` is the result of the last call for it. */
export function render(
  parent: Element,
  marks: readonly Mark[],
  previous: readonly Rendered[] = [],
  x = 0,
  y = 0,
): Rendered[] {
  const placed = flatten(marks, x, y);
  // The unchanged end keeps its elements when marks before it come or go.
  let [count, oldCount] = [placed.length, previous.length];
  for (; count > 0 && oldCount > 0; count -= 1, oldCount -= 1) {
    if (!isSame(placed[count - 1] as Placed, previous[oldCount - 1] as Placed)) break;
  }
  const [changed, kept] = [previous.slice(0, oldCount), previous.slice(oldCount)];
  const next = placed.slice(0, count).map((one, index) => update(one, changed[index]));
  for (const { element } of next.slice(oldCount))
    parent.insertBefore(element, kept[0]?.element ?? null);
  for (const { element } of changed.slice(count)) element.remove();
  return [...next, ...kept];
}
