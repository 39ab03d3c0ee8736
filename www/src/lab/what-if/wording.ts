// The texts of a sweep. The simulator supplies the outcomes; this module only joins them.
import type { LabView } from "../../engine/model/api";
import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
import type { Band, Phrase, SweepResult } from "../../engine/types";
import { captionFor, joinSentences, type Scene } from "../../i18n/caption";
import { textOf, withoutFullStop } from "../../i18n/parts";
import { phraseText } from "../../i18n/phrase";
import { t } from "../../i18n/t.svelte";
import { called, serverHost } from "../../engine/model/hosts";
import { actionLabel, capitalize } from "../timeline/action-label";
import { joinActions } from "../timeline/scenario-actions";

/** A band with its texts. */
export type WordedBand = Band & {
  /** The outcome, most important first, without full stops. */
  lines: string[];
  /** The leading lines that distinguish it from the other outcomes. */
  brief: string[];
  /** The step after which the band begins. */
  border: string;
};

export type CaptionText = { headline: string; detail: string };

/** Returns the names of all hosts of the branch, also of the clients that appear after the cursor. */
export function sceneOf({ recording, stepPicture }: LabView): Scene {
  const record = recording?.record;
  const clients = record?.clientHosts.flatMap((host) => record.client(host, Infinity) ?? []);
  return { servers: stepPicture?.servers ?? [], clients: clients ?? [], flights: [] };
}

export const optionalText = (scene: Scene, phrase: Phrase | null | undefined): string =>
  phrase ? phraseText(scene, phrase) : "";

export const asSentences = (lines: readonly string[]): string =>
  joinSentences(lines.filter(Boolean).map((text) => t("whatIf.sentence", { text })));

export const serverName = (scene: Scene, sid: number): string =>
  called(serverHost(sid), scene.servers);

export const bandAt = (bands: readonly WordedBand[], point: number): WordedBand | undefined =>
  bands.find(({ first, last }) => first <= point && point <= last);

function linesOf(scene: Scene, { ending, facts }: Band): string[] {
  const lines = facts.map((fact) => phraseText(scene, fact));
  if (ending) lines.unshift(textOf(withoutFullStop(captionFor(scene, [ending]).parts)));
  return lines;
}

/** The number of leading lines that distinguish an outcome from all different ones. */
function distinctLength(lines: readonly string[], all: readonly string[][]): number {
  const lengths = all.map((other) => {
    const difference = lines.findIndex((line, index) => line !== other[index]);
    return difference < 0 && other.length > lines.length ? lines.length : difference + 1;
  });
  return Math.max(...lengths);
}

export function wordBands(scene: Scene, { bands, points, unit }: SweepResult): WordedBand[] {
  const all = bands.map((band) => linesOf(scene, band));
  return bands.map((band, index) => {
    const lines = all[index] ?? [];
    // A band has room for a second line, unlike the plot's legend. An ending is long enough.
    const shortest = unit || band.ending ? 1 : 2;
    const brief = lines.slice(0, Math.max(shortest, distinctLength(lines, all)));
    return { ...band, lines, brief, border: optionalText(scene, points[band.first]?.label) };
  });
}

export const outcomeText = (band: WordedBand | undefined): string =>
  band ? asSentences(band.lines) : t("whatIf.pending");

/** Formats a time with the digits that it needs: `0.5 ms`, `41 ms`, `5.25 s`. */
export function formatExactly(micros: number): string {
  if (micros < 1_000_000) return `${Math.round(micros) / 1000} ms`;
  return `${Math.round(micros / 1000) / 1000} s`;
}

/** Rounds the times of a sweep over values to three digits: 11.868 s becomes 11.9 s. An edge is exact. */
export function withRoundTimes(result: SweepResult): SweepResult {
  if (!result.unit) return result;
  const round = (micros: number): number => Number(micros.toPrecision(3));
  const points = result.points.map((point) => ({
    ...point,
    value: point.is_edge ? point.value : round(point.value),
    measure_us: point.measure_us && round(point.measure_us),
  }));
  return { ...result, points };
}

/** Names the border before a point. Unless it is an edge, it lies between two tried values. */
export function borderText(scene: Scene, result: SweepResult, point: number): string {
  const [before, after] = [result.points[point - 1], result.points[point]];
  if (!result.unit || !before || !after) return optionalText(scene, after?.label);

  const value = valueText(result, point);
  if (after.is_edge || after.value - before.value === 1) return t("whatIf.values.from", { value });
  return t("whatIf.values.between", { before: valueText(result, point - 1), value });
}

/** The time from the first moment to a later one. */
export function offsetText({ points }: SweepResult, point: number): string {
  return `+${formatExactly((points[point]?.value ?? 0) - (points[0]?.value ?? 0))}`;
}

export function valueText({ points, unit }: SweepResult, point: number): string {
  const value = points[point]?.value ?? 0;
  return unit === "us" ? formatExactly(value) : String(value);
}

/** The short name of the fault that is moved, as on the timeline: "Crash S3". */
export function faultLabel(scene: Scene, { result, faultActions }: Sweep): string {
  if (!result) return "";
  if (result.switches) {
    const { kind, server } = result.switches;
    return t(`whatIf.label.${kind}`, { server: serverName(scene, server) });
  }

  // A fault such as `crash 2,3` has one action per server.
  const [first, ...others] = faultActions;
  let details = first?.details ?? null;
  for (const other of others) details &&= joinActions(details, other.details);
  if (!first || !details?.is_movable) return phraseText(scene, result.subject);
  return capitalize(actionLabel(details, first.message, scene));
}

function eventText(scene: Scene, { switches }: SweepResult): string {
  if (!switches) return t("whatIf.event.other");
  return t(`whatIf.event.${switches.kind}`, { server: serverName(scene, switches.server) });
}

export function momentsHeading(scene: Scene, result: SweepResult): string {
  const heading = t("whatIf.moments.heading", { event: eventText(scene, result) });
  if (result.switches) return heading;
  return joinSentences([asSentences([phraseText(scene, result.subject)]), heading]);
}

export function momentCaption(
  scene: Scene,
  result: SweepResult,
  band: WordedBand | undefined,
): CaptionText {
  if (!band) return { headline: outcomeText(band), detail: "" };
  const event = eventText(scene, result);
  const headline = t("whatIf.moments.caption", { event, outcome: asSentences(band.brief) });
  const otherFacts = asSentences(band.lines.slice(band.brief.length));
  return { headline, detail: joinSentences([otherFacts, bordersText(scene, result, band)]) };
}

/** Names the steps that separate a band from its neighbors. */
function bordersText(scene: Scene, { points, finished }: SweepResult, band: WordedBand): string {
  if (points.length === 1) return t("whatIf.borders.single");
  if (band.first === 0 && band.last === points.length - 1) return t("whatIf.borders.none");

  const next = band.last + 1;
  const after = band.first > 0 ? band.border : "";
  const before = next < finished ? optionalText(scene, points[next]?.label) : "";
  if (after && before) return t("whatIf.borders.both", { after, before });
  if (after) return t("whatIf.borders.after", { after });
  return before ? t("whatIf.borders.before", { before }) : "";
}

/** The last step before a moment in which something happened. */
function stepBefore(scene: Scene, { points }: SweepResult, point: number): string {
  const last = points.slice(0, point + 1).findLast(({ label }) => label?.key !== "moment.wait");
  return optionalText(scene, last?.label);
}

export function momentText(scene: Scene, result: SweepResult, point: number): string {
  const place = { number: point + 1, total: result.points.length, time: offsetText(result, point) };
  const step = stepBefore(scene, result, point);
  return step ? t("whatIf.moment.after", { ...place, step }) : t("whatIf.moment", place);
}

/** A run that is unfinished or has no known outcome has no measurement either. */
export const isMeasured = (band: Band | undefined): boolean =>
  band !== undefined && band.tone !== "unknown";

/** Paxos has no writes, so its latency is the time until a value is chosen. */
export function measureOf(
  { servers }: Scene,
  { measure }: SweepResult,
): "outage" | "latency" | "choice" {
  return servers.some(({ paxos }) => paxos) ? "choice" : (measure ?? "outage");
}

const DURATIONS: Record<string, "partition" | "pause" | "fault"> = {
  "value.blocked": "partition",
  "value.paused": "pause",
  "value.lasting": "fault",
};

/** "With syncLimit at 2", or "If the partition lasts 9 s". */
function conditionText(scene: Scene, result: SweepResult, point: number): string {
  const value = valueText(result, point);
  const fault = DURATIONS[result.subject.key];
  if (fault) return t(`whatIf.lasts.${fault}`, { value });
  return t("whatIf.values.name", { subject: phraseText(scene, result.subject), value });
}

export function valueCaption(
  scene: Scene,
  result: SweepResult,
  band: WordedBand | undefined,
  point: number,
): CaptionText {
  const condition = conditionText(scene, result, point);
  const detail = outcomeText(band);
  if (!band || !isMeasured(band)) return { headline: condition, detail };

  const measure = measureOf(scene, result);
  const micros = result.points[point]?.measure_us ?? null;
  if (micros === null)
    return { headline: t(`whatIf.${measure}.caption.never`, { condition }), detail };

  // Without an outage, the outcome is the more important part.
  if (micros === 0 && measure === "outage") {
    const outcome = asSentences(band.brief);
    const others = asSentences([...band.lines.slice(band.brief.length), t("whatIf.outage.zero")]);
    return { headline: t("whatIf.values.caption", { condition, outcome }), detail: others };
  }
  const time = formatExactly(micros);
  return { headline: t(`whatIf.${measure}.caption`, { condition, time }), detail };
}

/** The name of the branch that shows the selected run. */
export function variantName(scene: Scene, sweep: Sweep, result: SweepResult): string {
  if (result.unit) {
    const subject = phraseText(scene, result.subject);
    return t("whatIf.values.name", { subject, value: valueText(result, sweep.selected) });
  }
  const fault = faultLabel(scene, sweep);
  const step = stepBefore(scene, result, sweep.selected);
  return step ? t("whatIf.moments.name", { fault, step }) : fault;
}
