// What was told up to the cursor, as text.
import { warningOf } from "../../bugs/words";
import { t } from "../../i18n/t.svelte";
import { tellIn } from "../../i18n/tell";
import type { LabApi } from "../../model/api";
import { timeText } from "../../panes/words";

/** The newest moments, oldest first. */
export const toldLines = (lab: LabApi, limit: number): { time: string; text: string }[] => {
  const { picture } = lab;
  return picture ? lab.moments(limit).map(({ at_us, told }) => ({ time: timeText(at_us), text: tellIn(picture, told).text })) : [];
};

/** For each moment a line with its time and its sentences. */
export const toldSoFar = (lab: LabApi): string => {
  const moments = toldLines(lab, Infinity);
  const wide = moments.at(-1)?.time.length ?? 0;
  const head = [t("page.title"), warningOf(lab.bugs)].filter(Boolean);
  return [...head, "", ...moments.map(({ time, text }) => `${time.padStart(wide)}  ${text}`), ""].join("\n");
};
