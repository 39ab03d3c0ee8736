// Keeps SVG elements in sync with marks. Scenes are rebuilt at every step, and comparing their plain
// data is much cheaper than a reactive block per mark.
import { cssInk, fix, isGroup, isText, type Mark, transformOf } from "./marks";
import { translatePath } from "./translate-path";

type Attributes = Record<string, string | number | undefined>;
/** A mark, and the sum of all translations that apply to it. */
type Placed = { mark: Mark; dx: number; dy: number };
export type Rendered = Placed & { element: Element; attributes: Attributes; children: Rendered[] };

const SVG = "http://www.w3.org/2000/svg";

/** The longest run of inserted or removed marks that leaves the following elements untouched. */
const LOOKAHEAD = 5;

const tagOf = (mark: Mark): string => (isText(mark) ? "text" : isGroup(mark) ? "g" : "path");

/** Browsers paint each transformed element separately, so translations go into the coordinates. */
const needsTransform = (mark: Mark): boolean =>
  !isText(mark) && (Boolean(mark.turn) || (isGroup(mark) && (mark.scale ?? 1) !== 1));

/** Replaces the groups that only translate by their content. */
function flatten(marks: readonly Mark[], x: number, y: number, flat: Placed[] = []): Placed[] {
  for (const mark of marks) {
    const [dx, dy] = isText(mark) ? [x, y] : [x + (mark.dx ?? 0), y + (mark.dy ?? 0)];
    const isPlain =
      isGroup(mark) &&
      !mark.topic &&
      !mark.result &&
      !mark.spoiler &&
      !mark.enters &&
      mark.alpha === undefined;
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
      "data-result": mark.result?.name,
      "data-spoiler": mark.spoiler ? "" : undefined,
      "data-enters": mark.enters,
    };
  }
  return {
    d: transform ? mark.d : translatePath(mark.d, dx, dy),
    transform,
    "data-eased": mark.eased ? "" : undefined,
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

/** Updates `old`, which has the same tag, or creates an element that the caller must insert. */
function update(placed: Placed, old?: Rendered): Rendered {
  if (old && isSame(old, placed)) return old;
  const { mark, dx, dy } = placed;
  const element = old?.element ?? document.createElementNS(SVG, tagOf(mark));
  const attributes = attributesOf(placed);
  for (const name in attributes) {
    const value = attributes[name];
    if (value === old?.attributes[name]) continue;
    if (value === undefined) element.removeAttribute(name);
    else element.setAttribute(name, String(value));
  }
  if (isText(mark)) setText(element, mark.text);
  const [x, y] = needsTransform(mark) ? [0, 0] : [dx, dy];
  const children = isGroup(mark) ? render(element, mark.marks, old?.children, x, y) : [];
  return { mark, dx, dy, element, attributes, children };
}

/** What identifies a mark when others come or go before it. */
const contentOf = (mark: Mark): unknown =>
  isText(mark) ? mark.text : isGroup(mark) ? mark.topic?.name : mark.d;

/** Makes `marks` the content of `parent`. `previous` is the result of the last call for it. */
export function render(
  parent: Element,
  marks: readonly Mark[],
  previous: readonly Rendered[] = [],
  x = 0,
  y = 0,
): Rendered[] {
  const placed = flatten(marks, x, y);
  let next = 0;
  const rendered = placed.map((one, index) => {
    const content = contentOf(one.mark);
    const hasContent = ({ mark }: Placed): boolean => contentOf(mark) === content;
    // The marks before one with the same content were removed.
    const removed = previous.slice(next, next + LOOKAHEAD).findIndex(hasContent);
    for (let count = 0; count < removed; count += 1) previous[next++]?.element.remove();
    const old = previous[next];
    // An old mark that matches one of the next marks is kept for that mark.
    const isInserted =
      !old ||
      tagOf(old.mark) !== tagOf(one.mark) ||
      (removed < 0 &&
        placed
          .slice(index, index + LOOKAHEAD)
          .some(({ mark }) => contentOf(mark) === contentOf(old.mark)));
    const result = update(one, isInserted ? undefined : old);
    if (isInserted) parent.insertBefore(result.element, old?.element ?? null);
    else next += 1;
    return result;
  });
  for (const { element } of previous.slice(next)) element.remove();
  return rendered;
}
