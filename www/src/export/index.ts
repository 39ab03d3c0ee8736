// Exports the current step as an image, and the narration as text.
import { flushSync, mount, tick, unmount } from "svelte";

import { bugWarning } from "../i18n/bugs";
import { captionOf } from "../i18n/caption";
import { formatSeconds } from "../i18n/format";
import { currentLanguage, loadBundles } from "../i18n/t.svelte";
import { truncatedAt } from "../inspector/details/truncated";
import type { LabApi } from "../model/api";
import type { Picture } from "../model/picture";
import Stage from "../stage/Stage.svelte";
import type { StageView } from "../ui/views";
import { createPaint, type Paint } from "./colors";
import { composeImage, encodePng, encodeSvg } from "./image";
import { type Drawing, snapshot } from "./snapshot";

export { transcriptText } from "./transcript";

await loadBundles("bugs");

/**
 * Returns an image of a view at the cursor, with its caption. The view is rendered off screen at a
 * fixed size. Only a diagram is copied from `onScreen`, if given, to keep its mode and zoom.
 */
export async function exportImage(
  lab: LabApi,
  view: StageView,
  format: "png" | "svg",
  onScreen?: Element,
): Promise<Blob> {
  const { picture } = lab;
  if (!picture) throw new Error("no run is open");
  const paint = createPaint();
  const visible = view === "diagram" && onScreen ? contentOf(onScreen) : null;
  const drawing = visible
    ? snapshot(visible, paint)
    : await renderOffScreen(lab, picture, view, paint);
  const text = {
    warning: bugWarning(lab.bugs),
    caption: captionOf(picture).text,
    time: formatSeconds(picture.at_us),
    language: currentLanguage(),
  };
  const image = composeImage(drawing, text, paint);
  return format === "svg" ? encodeSvg(image.svg) : encodePng(image);
}

/** A view with a toolbar marks the rest with `data-export="content"`. */
const contentOf = (view: Element): Element | null => view.querySelector('[data-export="content"]');

async function renderOffScreen(
  lab: LabApi,
  picture: Picture,
  view: StageView,
  paint: Paint,
): Promise<Drawing> {
  const target = document.createElement("div");
  target.inert = true;
  target.style.cssText = "position: fixed; top: 0; right: 100%; width: 72rem; height: 37rem";
  target.style.setProperty("--switch-width", "0rem");
  document.body.append(target);
  let component: Record<string, unknown> | undefined;
  try {
    component = await mountView(lab, picture, view, target);
    flushSync();
    await Promise.all([loadBundles(), document.fonts.ready]);
    await tick();
    return snapshot(contentOf(target) ?? target, paint);
  } finally {
    if (component) await unmount(component);
    target.remove();
  }
}

async function mountView(lab: LabApi, picture: Picture, view: StageView, target: Element) {
  const onselect = (): boolean => false;
  const focus = new Set(captionOf(picture).hosts);
  if (view === "data") {
    const { default: DataView } = await import("../data/DataView.svelte");
    return mount(DataView, { target, props: { lab, onselect, focus, still: true } });
  }
  if (view === "diagram") {
    const { default: SpaceTime } = await import("../diagram/SpaceTime.svelte");
    return mount(SpaceTime, { target, props: { lab, onselect, embedded: true } });
  }
  const facts = {
    path: lab.shownPath,
    truncated: truncatedAt(lab, lab.position),
    bugs: lab.bugs,
    asking: lab.futureHidden,
  };
  const props = { picture, onselect, focus, selection: null, reduced: true, reserve: 0 };
  return mount(Stage, { target, props: { ...props, ...facts } });
}
