// Parses a screen's `@beat` lines. The format is described in docs/develop/lessons.md.
import {
  BEAT_VIEWS,
  type EventSelector,
  type Selection,
} from "../../src/course/stories/beat-declaration";
import type { Language } from "../../src/i18n/language";
import { termsIn } from "./terms";

export const BEAT = "@beat ";

/** A beat whose names have not been resolved. */
export type WrittenBeat = Selection & { caption: Record<Language, string>; terms: string[] };

const HOSTS = String.raw`[A-Z]\w*(?:,[A-Z]\w*)*`;
const EVENT = new RegExp(String.raw`^([a-z][\w.-]*)(?: (${HOSTS}))?$`);
const MESSAGES = new RegExp(
  String.raw`^(sent )?(all )?(\w+) (${HOSTS})?->(${HOSTS})?` +
    String.raw`(?: (\d+:\d+))?(?: for (S\d+))?(?: causing ([\w.]+))?$`,
);

/** An English line has a selector and a caption, and its translation only a caption. */
export function parseBeats(key: string, lines: Record<Language, string[]>): WrittenBeat[] {
  if (lines.en.length !== lines["zh-CN"].length)
    throw new Error(`"${key}" has ${lines.en.length} beats in en.md, but not in zh-CN.md`);

  return lines.en.map((line, index) => {
    const [, selector = "", en] = /^@beat (.+?): (.+)$/.exec(line) ?? [];
    const selection = selectionOf(selector);
    if (!selection || !en) throw new Error(`invalid beat "${line}" in "${key}"`);
    const zh = lines["zh-CN"][index]?.slice(BEAT.length) ?? "";
    return { ...selection, caption: { en, "zh-CN": zh }, terms: termsIn(en) };
  });
}

function selectionOf(selector: string): Selection | null {
  const [, cause = "", effect, named] =
    /^(.+?)(?: then (.+?))?(?: in (\w+))?$/.exec(selector) ?? [];
  const subject = subjectOf(cause);
  const then = effect === undefined ? undefined : eventOf(effect);
  const view = BEAT_VIEWS.find((one) => one === named);
  if (!subject || then === null || view !== named) return null;
  return { subject, ...(then && { then }), ...(view && { view }) };
}

function subjectOf(text: string): Selection["subject"] | null {
  if (text === "remainder") return { is: "remainder" };
  const [, sent, all, name, from, to, zxid, candidate, causing] = MESSAGES.exec(text) ?? [];
  if (!name) return eventOf(text);
  return {
    is: "messages",
    name,
    from: listOf(from),
    to: listOf(to),
    isSent: sent !== undefined,
    isAll: all !== undefined,
    ...(zxid && { zxid }),
    ...(candidate && { candidate }),
    ...(causing && { causing }),
  };
}

function eventOf(text: string): EventSelector | null {
  const [, name, hosts] = EVENT.exec(text) ?? [];
  return name ? { is: "event", name, hosts: listOf(hosts) } : null;
}

const listOf = (hosts: string | undefined): string[] => hosts?.split(",") ?? [];
