// The renderer of marks updates elements in place. A small stand-in for the DOM records the result.
import * as fc from "fast-check";
import { beforeEach, expect, test, vi } from "vitest";

import type { Mark } from "../../src/stage/pieces/marks";
import { render } from "../../src/stage/pieces/render-svg";

class FakeElement {
  parent: FakeElement | null = null;
  children: FakeElement[] = [];
  attributes: Record<string, string> = {};
  firstChild: { nodeValue: string } | null = null;

  constructor(readonly tag: string) {}

  set textContent(nodeValue: string) {
    this.firstChild = { nodeValue };
  }

  setAttribute(name: string, value: string) {
    this.attributes[name] = value;
  }

  removeAttribute(name: string) {
    Reflect.deleteProperty(this.attributes, name);
  }

  insertBefore(child: FakeElement, next: FakeElement | null) {
    if (next) expect(this.children).toContain(next);
    this.children.splice(next ? this.children.indexOf(next) : this.children.length, 0, child);
    child.parent = this;
  }

  remove() {
    this.parent?.children.splice(this.parent.children.indexOf(this), 1);
    this.parent = null;
  }

  content(): unknown {
    const children = this.children.map((child) => child.content());
    return [this.tag, this.attributes, this.firstChild?.nodeValue, children];
  }
}

beforeEach(() => {
  vi.stubGlobal("document", { createElementNS: (_: string, tag: string) => new FakeElement(tag) });
});

/** Renders the drawings in turn. Returns the parent, and its children after each drawing. */
function draw(...drawings: Mark[][]) {
  const parent = new FakeElement("g");
  let rendered: ReturnType<typeof render> = [];
  const children = drawings.map((marks) => {
    rendered = render(parent as unknown as Element, marks, rendered);
    return [...parent.children];
  });
  return { parent, children };
}

const path = (length: number): Mark => ({ d: `M0 0H${length}`, stroke: "line" });
const text = (text: string, x = 0): Mark => ({
  text,
  x,
  y: 0,
  size: 12,
  weight: 600,
  fill: "text",
});

test("an updated drawing equals a new one", async () => {
  const small = fc.nat(3);
  const leaf = fc.oneof(
    small.map(path),
    fc.tuple(fc.constantFrom("S1", "S2", "1:1"), small).map(([name, x]) => text(name, x)),
  );
  const group = fc.record(
    { marks: fc.array(leaf), dx: small, alpha: fc.constant(0.5), turn: fc.constant(90) },
    { requiredKeys: ["marks"] },
  );
  const drawing = fc.array(fc.oneof(leaf, group), { maxLength: 14, size: "max" });
  await fc.assert(
    fc.property(drawing, drawing, drawing, (first, second, last) => {
      expect(draw(first, second, last).parent.content()).toEqual(draw(last).parent.content());
    }),
  );
});

test("marks keep their elements when others come or go around them", () => {
  const few = [path(1), text("S1"), path(2), text("S2")];
  const many = [path(7), path(1), text("S1"), path(8), path(2), path(9), text("S2"), text("S3")];
  const [before = [], grown = [], shrunk = []] = draw(few, many, few).children;
  expect(before.map((element) => grown.indexOf(element))).toEqual([1, 2, 4, 6]);
  expect(before.map((element) => shrunk.indexOf(element))).toEqual([0, 1, 2, 3]);
});

test("a changed text keeps its element", () => {
  const [[before] = [], [after] = []] = draw([text("S1")], [text("S2")]).children;
  expect(after).toBe(before);
  expect(after?.firstChild?.nodeValue).toBe("S2");
});
