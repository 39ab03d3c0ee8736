// A made-up sweep at the limits of the layout: 400 steps, 15 bands, some of one step, and long texts.
import type { Page } from "playwright-core";

import type { Band, Phrase, SweepPoint } from "../../www/src/engine/types";
import "./reader";

const POINT_COUNT = 400;
const BAND_STARTS = [0, 1, 2, 3, 40, 41, 90, 150, 151, 152, 240, 300, 397, 398, 399];
const TONES = ["absent", "uncertain", "ok", "neutral", "harm", "broken", "unknown"] as const;

const phrase = (text: string): Phrase => ({ key: "action", args: { value: { text } } });

const POINTS = Array.from({ length: POINT_COUNT }, (_, index): SweepPoint => ({
  value: 1000 * index,
  label: phrase(`step ${index}`),
  transaction: null,
  text: null,
  is_major: index % 10 === 0,
  phase: index < 100 ? "election" : "broadcast",
  epoch: 1,
  measure: { is: "nothing" },
  wait: { is: "nothing" },
  start_times: 1,
  harmed: 0,
  shares: [],
  is_edge: false,
}));

const BANDS = BAND_STARTS.map((first, index): Band => ({
  first,
  last: (BAND_STARTS[index + 1] ?? POINT_COUNT) - 1,
  outcome: index,
  tone: TONES[index % TONES.length] ?? "neutral",
  ending: null,
  facts: [phrase(`<b>${"/long".repeat(index)}`), phrase(`fact ${index}`)],
}));

/** Replaces the points and bands of the page's sweeps. */
export const crowdSweeps = (page: Page): Promise<void> =>
  page.evaluate(
    (crowded) => {
      const { queries } = window.zablab.lab;
      const vary = queries.vary.bind(queries);
      queries.vary = async (...request) => {
        const { is_done, sweep } = await vary(...request);
        return { is_done, sweep: sweep && { ...sweep, ...crowded } };
      };
    },
    { points: POINTS, bands: BANDS, finished: POINT_COUNT },
  );
