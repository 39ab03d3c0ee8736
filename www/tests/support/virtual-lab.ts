// Free play on a virtual clock.
import { expect } from "vitest";

import { Lab } from "../../src/engine/model/lab.svelte";
import type { Picture } from "../../src/engine/model/picture/picture";
import { fullCaptionOf } from "../../src/i18n/ending";
import { WORKBENCH_PLAYBACK } from "../../src/lab/workbench/playback-options";
import { drawFrames, stubFrames } from "./animation-frames";
import { defined } from "./defined";
import { realPort } from "./real";

export const FRAME_MS = 50;

export type Shown = { text: string; ms: number };

/** Opens a script at rest. */
export async function virtualLab(script: string, hasTranscript = false) {
  stubFrames();
  const lab = new Lab(realPort(), { ...WORKBENCH_PLAYBACK, byBeat: true, hasTranscript });
  expect(await lab.opener.openAtRest(script)).toBe(true);
  let now = 0;

  async function nextFrame() {
    drawFrames(now);
    now += FRAME_MS;
    await new Promise((resolve) => setImmediate(resolve));
  }

  /** Plays until the lab rests, or for `ms`. Returns the picture of each frame. */
  async function play(ms = 300_000): Promise<Picture[]> {
    const pictures = [];
    for (const end = now + ms; lab.playing && now < end;) {
      await nextFrame();
      pictures.push(defined(lab.picture));
    }
    return pictures;
  }

  /** Acts, and plays until the lab rests. Returns each caption and how long it stayed. */
  async function act(line: string): Promise<Shown[]> {
    expect(await lab.edits.act(line), line).toBe(true);
    const captions = captionsOf(await play());
    expect(lab.resting, line).toBe(true);
    return captions;
  }
  return { lab, act, play, nextFrame, seconds: () => defined(lab.picture).at_us / 1e6 };
}

/** A caption to which a sentence is added is still the same one. */
export function captionsOf(pictures: readonly Picture[]): Shown[] {
  const captions: Shown[] = [];
  for (const picture of pictures) {
    const text = fullCaptionOf(picture);
    const last = captions.at(-1);
    if (last && text.startsWith(last.text)) Object.assign(last, { text, ms: last.ms + FRAME_MS });
    else captions.push({ text, ms: FRAME_MS });
  }
  return captions;
}

export const durationOf = (captions: readonly Shown[]): number =>
  captions.reduce((sum, { ms }) => sum + ms, 0);
