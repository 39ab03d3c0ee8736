// Fetches what a story needs for its first screen. The early script uses this module.
import openings from "openings:index";

import type { Known } from "../../engine/prerecorded-responses";
import type { ScenarioText } from "./scenario-text";

/** `answers` are the simulator's, up to the first screen. */
export type Opening = { text: ScenarioText; script: string; answers: readonly Known[] };

const requested = new Map<string, Promise<Opening | null>>();

/** Resolves to null if the simulator needs no download, as in `zablab.html`, or if this one fails. */
export function fetchOpening(id: string): Promise<Opening | null> {
  const opening =
    requested.get(id) ??
    openings[id]?.().then(
      (module) => module.default,
      () => null,
    ) ??
    Promise.resolve(null);
  requested.set(id, opening);
  return opening;
}

/** Only the first run of a lab uses its answers, so other callers do not start the download. */
export const requestedOpening = (id: string): Promise<Opening | null> | undefined =>
  requested.get(id);
