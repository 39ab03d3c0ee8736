// Exports the current step as an image, and the narration as text.
import { flushSync, mount, tick, unmount } from "svelte";

import { bugWarning } from "../../i18n/bugs";
import { captionOf } from "../../i18n/caption";
import { fullCaptionOf } from "../../i18n/ending";
import { formatSeconds } from "../../i18n/format";
import { currentLanguage } from "../../i18n/t.svelte";
import type { LabView } from "../../engine/model/api";
import type { Picture } from "../../engine/model/picture/picture";
import { lookOf } from "../../stage/ensemble/export-appearance";
import type { StageView } from "../../ui/views";
import { createPaint, type Paint } from "./colors";
import { composeImage, encodePng, encodeSvg } from "./encode-svg-png";
import { type DiagramRange, diagramRanges } from "./diagram-ranges";
import { type Drawing, snapshot } from "./element-to-svg";
import StageFigure from "./StageFigure.svelte";

export { transcriptText } from "./transcript";

/**
 * Returns an image of a view at the cursor, with its caption. The view is rendered off screen at a
 * size that does not depend on the window. Only a diagram can be copied from `onScreen`.
 */
export async function exportImage(
  lab: LabView,
  view: StageView,
  format: "png" | "svg",
  onScreen?: Element,
  range?: DiagramRange,
): Promise<Blob> {
  const { picture } = lab;
  if (!picture) throw new Error("no run is open");
  const paint = createPaint();
  const from = view === "diagram" ? (range ?? diagramRanges(lab, onScreen).preferred) : 0;
  const visible = from === "screen" && onScreen ? contentOf(onScreen) : null;
  const drawing = visible
    ? snapshot(visible, paint)
    : await renderOffScreen(
        (target) => mountView(lab, picture, view, from === "screen" ? 0 : from, target),
        paint,
      );
  const text = {
    warning: bugWarning(lab.bugs),
    caption: fullCaptionOf(picture),
    time: formatSeconds(picture.at_us),
    language: currentLanguage(),
  };
  const image = composeImage(drawing, text, paint);
  return format === "svg" ? encodeSvg(image.svg) : encodePng(image);
}

/** A view with a toolbar marks the rest with `data-export="content"`. */
const contentOf = (view: Element): Element | null => view.querySelector('[data-export="content"]');

async function renderOffScreen(
  mountIn: (target: Element) => Promise<Record<string, unknown>>,
  paint: Paint,
): Promise<Drawing> {
  const target = document.createElement("div");
  target.inert = true;
  target.style.cssText = "position: fixed; top: 0; right: 100%; width: 72rem; height: 37rem";
  target.style.setProperty("--switch-width", "0rem");
  document.body.append(target);
  let component: Record<string, unknown> | undefined;
  try {
    component = await mountIn(target);
    flushSync();
    await document.fonts.ready;
    await tick();
    return snapshot(contentOf(target) ?? target, paint);
  } finally {
    if (component) await unmount(component);
    target.remove();
  }
}

async function mountView(
  lab: LabView,
  picture: Picture,
  view: StageView,
  from: number,
  target: Element,
) {
  const onselect = (): boolean => false;
  const focus = new Set(captionOf(picture).hosts);
  if (view === "data") {
    const { default: DataView } = await import("../../stage/znodes/DataView.svelte");
    return mount(DataView, { target, props: { lab, onselect, focus, still: true } });
  }
  if (view === "diagram") {
    const { default: ExportFigure } = await import("../../stage/diagram/ExportFigure.svelte");
    return mount(ExportFigure, { target, props: { lab, from } });
  }
  if (view === "logs") {
    const { default: LogsView } = await import("../../stage/logs/LogsView.svelte");
    return mount(LogsView, { target, props: { lab, onselect, focus, still: true } });
  }
  if (view === "quorum") {
    const { default: QuorumView } = await import("../../stage/quorum/QuorumView.svelte");
    return mount(QuorumView, { target, props: { lab } });
  }
  return mount(StageFigure, { target, props: { lab, picture, focus, look: lookOf(lab) } });
}
