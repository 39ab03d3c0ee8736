// What leaves the page as a picture or a text. Loaded when the first one is asked for.
import { warningOf } from "../../bugs/words";
import { currentLanguage } from "../../i18n/t.svelte";
import { tellIn } from "../../i18n/tell";
import type { LabApi } from "../../model/api";
import { timeText } from "../../panes/words";
import { diagramOf } from "./diagram";
import { pngFile, stageOf, stillOf, svgFile } from "./still";

export { toldSoFar } from "./told";

/** The stage or the diagram as the reader sees it, with what is told there; null as long as there is none. */
export const pictureFile = async ({ picture, bugs }: LabApi, what: "moment" | "diagram", form: "png" | "svg"): Promise<Blob | null> => {
  const element = document.querySelector(what === "moment" ? ".stage" : "section.diagram");
  const drawing = element && (what === "moment" ? stageOf : diagramOf)(element);
  if (!picture || !drawing) return null;
  const still = stillOf(element, drawing, {
    warning: warningOf(bugs), sentence: tellIn(picture, picture.moment?.told ?? []).text, time: timeText(picture.at_us), language: currentLanguage(),
  });
  return form === "svg" ? svgFile(still) : pngFile(still);
};
