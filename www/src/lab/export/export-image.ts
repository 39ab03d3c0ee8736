// Exports the current step as an image, and the narration as text.
import { mount } from "svelte";

import { bugWarning } from "../../i18n/bugs";
import { captionOf } from "../../i18n/caption";
import { fullCaptionOf } from "../../i18n/ending";
import { formatSeconds } from "../../i18n/format";
import { currentLanguage } from "../../i18n/t.svelte";
import type { LabView } from "../../engine/model/api";
import type { Picture } from "../../engine/model/picture/picture";
import { lookOf } from "../../stage/ensemble/export-appearance";
import type { StageView } from "../../ui/views";
import { createPaint } from "./colors";
import { composeImage, encodePng, encodeSvg } from "./encode-svg-png";
import { type DiagramRange, diagramRanges } from "./diagram-ranges";
import { snapshot } from "./element-to-svg";
import { contentOf, withOffScreen } from "./off-screen";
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
    : await withOffScreen(
        (target) => mountView(lab, picture, view, from === "screen" ? 0 : from, target),
        (content) => snapshot(content, paint),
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
