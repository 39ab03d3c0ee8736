import type { LabView } from "../../engine/model/api";
import { endingText } from "../../i18n/ending";
import type { Part } from "../../i18n/parts";

/** A challenge has its own heading for the harm only where its story says more than the ending. */
export function harmHeading(lab: LabView, own: string): string | readonly Part[] {
  const picture = lab.stepPicture;
  if (own !== "" || !picture?.ending) return own;
  return endingText(picture, picture.ending)?.parts.harm ?? "";
}
