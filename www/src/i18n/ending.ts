// The words of an ending. Most runs have none, so its messages are not part of the first view.
import type { Picture } from "../engine/model/picture";
import type { EndingFrame } from "../engine/types";
import { captionFor, captionOf, joinSentences, type Scene, sentencesFor } from "./caption";
import { isKey, requestMessages } from "./t.svelte";

export type EndingText = { harm: string; mechanism: string; breaksGuarantee: boolean };

/** Returns null until the messages have been loaded. */
export function endingText(scene: Scene, ending: EndingFrame): EndingText | null {
  if (!isKey("step.ending.noQuorum")) {
    requestMessages();
    return null;
  }
  return {
    harm: captionFor(scene, [ending.harm]).text,
    mechanism: joinSentences(sentencesFor(scene, ending.mechanism).map(({ text }) => text)),
    breaksGuarantee: ending.breaks_guarantee,
  };
}

/**
 * Returns the ending that the caption states. A broken guarantee always stays in view. Any other
 * ending gives way while there is something new to narrate.
 */
export function statedEnding(picture: Picture): EndingText | null {
  const { ending, hasNews } = picture;
  if (!ending || (hasNews && !ending.breaks_guarantee)) return null;
  return endingText(picture, ending);
}

/** Returns everything that the caption says, as one text. */
export function fullCaptionOf(picture: Picture): string {
  const ending = statedEnding(picture);
  const news = !ending || picture.hasNews ? captionOf(picture).text : "";
  return joinSentences([ending?.harm ?? "", ending?.mechanism ?? "", news]);
}
