// The text of the diagram's events, for the table and the search.
import { hostName } from "../../engine/model/hosts";
import type { Frame, Narration } from "../../engine/types";
import { sentencesFor } from "../../i18n/caption";
import { formatZxidHex } from "../../i18n/format";
import { currentLanguage, t } from "../../i18n/t.svelte";
import type { LabView } from "../../engine/model/api";
import type { Event } from "../../engine/model/diagram/diagram-events";
import type { Life } from "../../engine/model/record/branch-record";
import { describeMessage, formatTime, messageTitle } from "./names";

export type Row = { time: string; host: string; event: string; result: string };

export function rowOf(lab: LabView, { position, host, life }: Event): Row {
  const frame = lab.frameAt(position);
  const time = formatTime(frame?.at_us ?? 0);
  if (life) {
    const { flight } = life;
    const to = hostName(flight.to, lab.picture);
    const event = t("diagram.table.sends", { message: messageTitle(flight), to });
    return { time, host: hostName(flight.from, lab.picture), event, result: outcomeOf(lab, life) };
  }
  const messages = (frame?.sent ?? [])
    .filter(({ quiet }) => lab.showHeartbeats || !quiet)
    .map((message) => describeMessage(message, lab.picture));
  return {
    time,
    host: host === null ? "" : hostName(host, lab.picture),
    event: stepText(lab, frame),
    result: messages.length === 0 ? "" : t("diagram.table.sent", { messages }),
  };
}

/** Returns all sentences of a step as one text. */
export function narrationText({ picture }: LabView, items: readonly Narration[]): string {
  const sentences = picture ? sentencesFor(picture, items) : [];
  return sentences.map(({ text }) => text).join(currentLanguage() === "en" ? " " : "");
}

/** Describes a message's delivery or loss, if the user has seen it. */
function outcomeOf(lab: LabView, { end, lost }: Life): string {
  const seen = lab.lanes.find(({ current }) => current)?.seen ?? 0;
  if (end === null || end > seen) return t("diagram.table.inFlight");
  const frame = lab.frameAt(end);
  const time = formatTime(frame?.at_us ?? 0);
  if (lost) return t("diagram.table.lost", { time });
  const text = stepText(lab, frame);
  return t(text === "" ? "diagram.table.delivered" : "diagram.table.handled", { time, text });
}

function stepText(lab: LabView, frame: Frame | undefined): string {
  if (!frame) return "";
  const violations = frame.broken.map(({ invariant, message }) => `${invariant}: ${message}`);
  return [narrationText(lab, frame.narration), ...violations].filter(Boolean).join(" ");
}

/** Returns an event's visible text and, for a message, its fields and its zxid in hex. */
export function searchableText(lab: LabView, { position, life }: Event): string {
  if (!life) return stepText(lab, lab.frameAt(position));
  const { flight } = life;
  return [
    flight.letters,
    describeMessage(flight, lab.picture),
    flight.zxid ? formatZxidHex(flight.zxid) : "",
    ...flight.fields.map(({ value }) => value),
  ].join(" ");
}
