// The part of the random test that runs in the page: it finds controls by role and visibility.
// It knows nothing about the layout of any page.
import type { LabApi } from "../../www/src/engine/model/api";

export type Point = { x: number; y: number };

export type Control = Point & {
  /** The role or tag, and the accessible name. */
  name: string;
  kind: "field" | "select" | "other";
};

type Setup = { pageSeed: number; playLabels: string[] };

declare global {
  interface Window {
    randomControls?: {
      /** Returns a control that the pointer can reach, and scrolls it into view. */
      choose: (seed: number, prefersPlay: boolean) => Control | null;
      /** A point in the largest picture, or else in the window. The arguments are fractions. */
      pointInPicture: (across: number, down: number) => Point;
      labs: () => LabApi[];
      /** The exceptions that the page has caught, and shows instead of logging them. */
      caughtErrors: () => string[];
    };
  }
}

/** Runs in the page, so it cannot use the variables around it. */
export function installRandomControls({ pageSeed, playLabels }: Setup): void {
  if (window.randomControls) return;

  const ROLES = "button link tab menuitem menuitemradio menuitemcheckbox option switch checkbox";
  const CONTROLS = [
    "a[href], button, input, select, textarea, summary, label, [contenteditable], [tabindex='0']",
    ...`${ROLES} radio slider treeitem separator`.split(" ").map((role) => `[role=${role}]`),
  ].join();
  const FIELDS =
    "textarea, [contenteditable], " +
    "input:not([type=checkbox], [type=radio], [type=range], [type=file], [type=button])";
  const EXCEPTION = /Cannot (read|set|destructure) |is not (a function|iterable)|call stack size/;

  const uses = new Map<string, number>();
  let previousNames = new Set<string>();

  /** Maps a text to a number between 0 and 1 (FNV-1a, with the finalizer of MurmurHash3). */
  function hash(text: string): number {
    let value = 0x811c9dc5;
    for (const letter of text) value = Math.imul(value ^ letter.charCodeAt(0), 0x01000193);
    value = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
    value = Math.imul(value ^ (value >>> 13), 0xc2b2ae35);
    return (((value ^ (value >>> 16)) >>> 0) + 0.5) / 2 ** 32;
  }

  function nameOf(element: Element): string {
    const label = element.getAttribute("aria-label") || element.textContent || "";
    const role = element.getAttribute("role") ?? element.localName;
    return `${role} "${label.replaceAll(/\s+/g, " ").trim().slice(0, 50)}"`;
  }

  function visibleControls(root: ParentNode): Element[] {
    const own = [...root.querySelectorAll(CONTROLS)].filter(
      (element) =>
        element.checkVisibility({ visibilityProperty: true }) &&
        !element.matches(":disabled, [inert] *") &&
        !leavesSite(element),
    );
    const shadowRoots = [...root.querySelectorAll("div")].flatMap((div) => div.shadowRoot ?? []);
    return [...own, ...shadowRoots.flatMap(visibleControls)];
  }

  function leavesSite(element: Element): boolean {
    const link = element.closest("a[href]");
    if (!link) return false;
    const { origin } = new URL(link.getAttribute("href") ?? "", location.href);
    return origin !== location.origin || link.hasAttribute("target");
  }

  /** Returns a point of the element that nothing covers. */
  function reach(element: Element): Point | undefined {
    const { left, top, width, height } = element.getBoundingClientRect();
    const root = element.getRootNode() as Document | ShadowRoot;
    return [0.5, 0.2, 0.8]
      .map((part) => ({ x: Math.round(left + width * part), y: Math.round(top + height * part) }))
      .find(({ x, y }) => element.contains(root.elementFromPoint(x, y)));
  }

  /**
   * Orders the controls by weighted rendezvous hashing. Unlike with a random index, a control that
   * appears a frame earlier or later rarely changes the choice, so a run can be repeated.
   */
  function rank(elements: Element[], seed: number, prefersPlay: boolean): Element[] {
    const groupOf = (element: Element): string => `${element.localName} ${element.classList[0]}`;
    const groupSizes = new Map<string, number>();
    for (const group of elements.map(groupOf))
      groupSizes.set(group, (groupSizes.get(group) ?? 0) + 1);

    const names = new Set<string>();
    const scored = elements.map((element, index) => {
      const name = nameOf(element);
      const key = names.has(name) ? `${name} ${index}` : name;
      names.add(name);

      // Long lists and controls that were already used must not crowd out the others.
      let weight = 1 / Math.sqrt(groupSizes.get(groupOf(element)) ?? 1);
      weight /= 1 + (uses.get(name) ?? 0);
      // New controls lead into menus and forms, and links lead away from the page.
      if (!previousNames.has(name)) weight *= 8;
      if (element.localName === "a") weight /= 4;
      if (prefersPlay && playLabels.some((label) => name.endsWith(` "${label}"`)))
        weight = Infinity;
      return { element, score: -Math.log(hash(`${seed} ${key}`)) / weight };
    });
    previousNames = names;
    return scored.sort((a, b) => a.score - b.score).map(({ element }) => element);
  }

  function choose(seed: number, prefersPlay: boolean): Control | null {
    const root = [...document.querySelectorAll("dialog:modal")].at(-1) ?? document;
    for (const element of rank(visibleControls(root), seed, prefersPlay)) {
      if (!reach(element)) element.scrollIntoView({ block: "nearest", behavior: "instant" });
      const point = reach(element);
      if (!point) continue;

      const name = nameOf(element);
      uses.set(name, (uses.get(name) ?? 0) + 1);
      if (element instanceof HTMLSelectElement) {
        // The pointer cannot reach the browser's own list of options, so keys choose one.
        element.focus();
        return { ...point, name, kind: "select" };
      }
      return { ...point, name, kind: element.matches(FIELDS) ? "field" : "other" };
    }
    return null;
  }

  function pointInPicture(across: number, down: number): Point {
    const [largest] = [...document.querySelectorAll("svg, canvas")]
      .map((picture) => picture.getBoundingClientRect())
      .filter(({ width, top, bottom }) => width > 150 && bottom > 0 && top < innerHeight)
      .sort((a, b) => b.width * b.height - a.width * a.height);
    const box = largest ?? new DOMRect(0, 0, innerWidth, innerHeight);
    const clamp = (value: number, end: number): number =>
      Math.round(Math.min(Math.max(value, 0), end - 1));
    return {
      x: clamp(box.left + box.width * across, innerWidth),
      y: clamp(box.top + box.height * down, innerHeight),
    };
  }

  const labs = (): LabApi[] =>
    ["zablab", "zablabDoor", "zablabLive", "zablabRecording"].flatMap(
      (name) => (Reflect.get(window, name) as { lab: LabApi } | undefined)?.lab ?? [],
    );

  const caughtErrors = (): string[] => [
    ...labs().flatMap(({ failure }) => failure ?? []),
    ...labs()
      .map(({ problem }) => problem?.message ?? "")
      .filter((message) => EXCEPTION.test(message)),
  ];

  // Keys and clicks at random points can activate a link too.
  addEventListener(
    "click",
    (event) => {
      if (event.target instanceof Element && leavesSite(event.target)) event.preventDefault();
    },
    true,
  );
  // Svelte's warnings do not say which code caused them.
  const { warn } = console;
  console.warn = (...parts: unknown[]) => warn(...parts, new Error("logged").stack);
  // The page draws the seeds of its problems and drills.
  let draws = 0;
  Math.random = () => hash(`${pageSeed} ${(draws += 1)}`);
  window.clock.isManual = true;
  window.randomControls = { choose, pointInPicture, labs, caughtErrors };
}
