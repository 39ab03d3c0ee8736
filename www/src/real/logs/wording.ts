import { beginsWithArgument, isKey, t, tUntyped } from "../../i18n/t.svelte";
import { formatDuration, formatPeriod } from "./time";
import type { Finding, Incident, Message, Row, Skipped } from "./types";

/** `finding.KIND.CASE.PART` falls back to `finding.KIND.PART`. A missing part is empty. */
export function sentence({ key, args }: Message): string {
  const known = [key, key.replace(/\.\w+(\.\w+)$/, "$1")].find(isKey);
  if (!known) return "";
  const values = Object.entries(args).map(([name, value]) => {
    const isPhrase = typeof value === "object" && "key" in value;
    return [name, isPhrase ? sentence({ key: value.key, args: {} }) : value] as const;
  });
  const text = tUntyped(known, Object.fromEntries(values));
  // A phrase such as "the leader" may begin the sentence.
  return beginsWithArgument(known) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

export const partOf = ({ topic, args }: Finding, part: "title" | "text"): string =>
  sentence({ key: `finding.${topic}.${part}`, args });

/** Joins sentences. A Chinese full stop includes its own space. */
export const paragraph = (sentences: string[]): string =>
  sentences.filter(Boolean).join(" ").replaceAll("。 ", "。");

/** Joins short facts into a line. */
export const factLine = (facts: string[]): string => facts.filter(Boolean).join(" · ");

/** Returns when a finding was logged, and how often. */
export function occurrencesOf({ count, start, end }: Finding): string {
  const period = formatPeriod(start, end);
  return count > 1 ? factLine([period, t("finding.repeated", { number: count })]) : period;
}

/** Returns how long an incident lasted and how often it happened, as far as the logs say. */
export function durationOf({ duration_ms, is_open, count }: Incident): string {
  const times = count > 1 ? t("reader.duration.recurred", { number: count }) : "";
  if (!duration_ms) return times;
  const duration = formatDuration(duration_ms);
  return factLine([is_open ? t("reader.duration.open", { duration }) : duration, times]);
}

export const fileNameOf = ({ file, member }: Row | Skipped, files: readonly File[]): string =>
  [files[file]?.name, member].filter(Boolean).join(" › ") || t("reader.pasted");

/** The files of several servers often have the same name. */
export function placeOf(row: Row, files: readonly File[]): string {
  const place = t("reader.place", { name: fileNameOf(row, files), number: row.number });
  return row.server === null ? place : `S${row.server} · ${place}`;
}
