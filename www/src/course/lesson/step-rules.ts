// Chooses the listings behind "Show the rule", and remembers whether the user wants to see them.
import type { LabView } from "../../engine/model/api";
import { readText, writeText } from "../../engine/model/storage/browser-storage";
import { latestExecution } from "../../lab/rules/latest-execution";
import { isListingName, listingOf, type ListingName } from "../../lab/rules/listings";
import { listingsIn } from "../../lab/rules/rule-at-step";
import type { Lesson } from "./lesson.svelte";

const STORAGE_KEY = "zablab.rules";

export const wantsRules = (): boolean => readText("browser", STORAGE_KEY) !== null;

export function rememberRules(isWanted: boolean): void {
  writeText("browser", STORAGE_KEY, isWanted ? "shown" : null);
}

/** True for an ensemble that runs Zab. The listings say nothing useful about a single server. */
export const hasRules = ({ stepPicture }: LabView): boolean =>
  !!stepPicture && stepPicture.servers.length > 1 && listingsIn(stepPicture).length > 0;

/**
 * Returns the listings that a step names with `@rule`, unless others are being played. A step that
 * names none follows its clip. The result is empty if no listing runs in that clip.
 */
export function rulesOf(lab: LabView, { shown, player }: Lesson): ListingName[] {
  const named = shown.rules.filter(isListingName);
  const { clip } = player;
  const picture = lab.stepPicture;
  if (!clip || !picture || !hasRules(lab)) return named;
  const usable = listingsIn(picture);
  const lastRun = (position: number): ListingName[] | undefined => {
    const execution = latestExecution(lab, position, usable, undefined, clip.from + 1);
    if (!execution) return undefined;
    return usable.filter((name) => execution.hits.some(({ line }) => listingOf(line) === name));
  };
  const current = lastRun(lab.position);
  if (named.length === 0) return current ?? lastRun(clip.to) ?? [];
  const isPlaying = player.busy || player.isReviewing;
  return isPlaying && current?.every((name) => !named.includes(name)) ? current : named;
}

/** During a clip, the lines that ran before it do not explain what is on the screen. */
export const staleUntil = (
  { position }: LabView,
  { player: { clip } }: Lesson,
): number | undefined => (clip && position < clip.to ? clip.from : undefined);
