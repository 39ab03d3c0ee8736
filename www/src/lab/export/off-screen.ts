// Renders a view where the user does not see it, at the size of a slide.
import { flushSync, tick, unmount } from "svelte";

type Mounted = Record<string, unknown>;

/** A view with a toolbar marks the rest with `data-export="content"`. */
export const contentOf = (view: Element): Element | null =>
  view.querySelector('[data-export="content"]');

/** Mounts a view, and removes it when `use` has finished with its content. */
export async function withOffScreen<Result>(
  mountIn: (target: Element) => Mounted | Promise<Mounted>,
  use: (content: Element) => Result | Promise<Result>,
): Promise<Result> {
  const target = document.createElement("div");
  target.inert = true;
  target.style.cssText = "position: fixed; top: 0; right: 100%; width: 72rem; height: 37rem";
  target.style.setProperty("--switch-width", "0rem");
  document.body.append(target);
  let component: Mounted | undefined;
  try {
    component = await mountIn(target);
    flushSync();
    await document.fonts.ready;
    await tick();
    return await use(contentOf(target) ?? target);
  } finally {
    if (component) await unmount(component);
    target.remove();
  }
}
