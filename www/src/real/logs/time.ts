// Formats the times of a log. They have no time zone, so they are read and written as UTC.
import { currentLanguage, t } from "../../i18n/t.svelte";

/** A log may lack the year, or the whole date. */
export type Time = { ms: number; hasDate: boolean; hasYear: boolean };
export type Precision = "minute" | "second" | "millisecond";

const SECOND_MS = 1000;
const MINUTE_MS = 60 * SECOND_MS;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** Stands in for a missing year. It has a 29 February. */
const LEAP_YEAR = "2000";
const TIME = /^(?:(?:(\d{4})|-)-(\d\d-\d\d)T)?(\d\d:\d\d:\d\d\.\d{3})$/;
const CLOCK_LENGTH = { minute: 5, second: 8, millisecond: 12 };

/** Reads `2031-03-14T02:10:00.000`, `--03-14T02:10:00.000` or `02:10:00.000`. */
export function parseTime(text: string | null): Time | null {
  const [, year, day, clock] = TIME.exec(text ?? "") ?? [];
  if (!clock) return null;
  const ms = Date.parse(`${year ?? LEAP_YEAR}-${day ?? "01-01"}T${clock}Z`);
  if (Number.isNaN(ms)) return null;
  return { ms, hasDate: day !== undefined, hasYear: year !== undefined };
}

/** Returns `14 March 2031`, or nothing for a time without a date. */
export function formatDate(time: Time, month: "short" | "long"): string {
  if (!time.hasDate) return "";
  // With the day first, its number does not run into the time that follows.
  const locale = currentLanguage() === "en" ? "en-GB" : currentLanguage();
  const year = time.hasYear ? "numeric" : undefined;
  return new Date(time.ms).toLocaleDateString(locale, {
    timeZone: "UTC",
    year,
    month,
    day: "numeric",
  });
}

function formatClock({ ms }: Time, precision: Precision): string {
  const [, clock = ""] = new Date(ms).toISOString().split("T");
  return clock.slice(0, CLOCK_LENGTH[precision]);
}

/** Returns `14 Mar 2031 02:10`. */
export function formatTime(time: Time, precision: Precision): string {
  return `${formatDate(time, "short")} ${formatClock(time, precision)}`.trim();
}

const isSameDay = (a: Time, b: Time): boolean =>
  Math.floor(a.ms / DAY_MS) === Math.floor(b.ms / DAY_MS);

/** Returns both ends of a period. The end has a date only if it is on another day. */
export function formatEnds(from: Time, to: Time): [string, string] {
  const precision = Math.abs(to.ms - from.ms) < 10 * SECOND_MS ? "millisecond" : "second";
  const end = isSameDay(from, to) ? formatClock(to, precision) : formatTime(to, precision);
  return [formatTime(from, precision), end];
}

/** Returns a period to the second, or one time if it has no length. */
export function formatPeriod(start: string | null, end: string | null): string {
  const from = parseTime(start);
  const to = parseTime(end);
  if (!from) return "";
  if (!to || to.ms - from.ms < SECOND_MS) return formatTime(from, "second");
  const last = isSameDay(from, to) ? formatClock(to, "second") : formatTime(to, "second");
  return t("reader.range", { from: formatTime(from, "second"), to: last });
}

/** Returns the days of a period, or its times if it lies within one day. */
export function formatDays(start: string | null, end: string | null): string {
  const from = parseTime(start);
  const to = parseTime(end);
  if (!from?.hasDate || !to?.hasDate || isSameDay(from, to)) return formatPeriod(start, end);
  return t("reader.range", { from: formatDate(from, "short"), to: formatDate(to, "short") });
}

/** Rounds down, so that the result stays true after "at least". */
export function formatDuration(ms: number): string {
  const whole = (unit: number): { count: number } => ({ count: Math.floor(ms / unit) });
  if (ms < SECOND_MS) return t("reader.duration.ms", whole(1));
  if (ms < 10 * SECOND_MS) return t("reader.duration.seconds", { count: whole(100).count / 10 });
  if (ms < 2 * MINUTE_MS) return t("reader.duration.seconds", whole(SECOND_MS));
  if (ms < 2 * HOUR_MS) return t("reader.duration.minutes", whole(MINUTE_MS));
  if (ms < 3 * DAY_MS) return t("reader.duration.hours", whole(HOUR_MS));
  return t("reader.duration.days", whole(DAY_MS));
}
