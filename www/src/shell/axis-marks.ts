// The marks on the time axis: how each looks, on a ground of 20 by 20, and what it is called. Each has an outline of its
// own, for it is too small to be told by its colour.
import type { NarrationArg, Frame, TimelineMark, Narration, TraceLine } from "../core/types";
import { faultOf, zxidText } from "../i18n/fields";
import { isBeat } from "../i18n/narrate";
import { t } from "../i18n/t.svelte";
import { tell } from "../i18n/tell";
import type { MarkAt } from "../model/api";
import { messagesOf } from "../model/record";
import { ICONS } from "./icons";

export const MARKS: { readonly [M in TimelineMark]: string } = {
  started: ICONS.restart,
  elected: ICONS.crown,
  established: ICONS.flag,
  committed: ICONS.tick,
  crashed: ICONS.crash,
  cut: ICONS.cut,
  healed: ICONS.heal,
  // A flash of lightning.
  disturbed: "M11.500 2.500 4.500 11h5l-1 6.500 7-8.500h-5Z",
  // The lines of a log, the last one struck off.
  truncated: "M3 4.500h14M3 9.500h14M3 15h4M11 13l4 4M15 13l-4 4",
  watch: ICONS.bell,
  // An hour-glass.
  expired: "M5 3h10M5 17h10M6.500 3c0 5 7 9 7 14M13.500 3c0 5-7 9-7 14",
  // A hand's sign: stop.
  halted: "M7 2.800h6L17.200 7v6L13 17.200H7L2.800 13V7ZM7 10h6",
  broken: "M10 3 18 17H2ZM10 8v4.500M10 14.800v.1",
};

/** Which of several marks at one place is shown, first the gravest. */
export const RANK: readonly TimelineMark[] = [
  "broken", "halted", "elected", "crashed", "cut", "disturbed", "truncated", "expired", "healed", "started", "established",
  "watch", "committed",
];

/** What the reader does, and what he looks for first: these are seen wherever they are, also if several lie on one place. */
const ALWAYS: ReadonlySet<TimelineMark> = new Set(["broken", "halted", "elected", "crashed", "cut", "disturbed", "healed", "started"]);

/** The signs of some marks that lie on one place, in order and each once; `top` is the gravest. */
export const signsOf = (all: readonly TimelineMark[], top: TimelineMark): TimelineMark[] => {
  const seen = [...new Set(all)].filter((mark) => ALWAYS.has(mark));
  return seen.length > 0 ? seen : [top];
};

type Name = (host: string) => string;

/** What a mark is called: "S3 is elected leader". */
export function markName({ mark, frame }: Pick<MarkAt, "mark" | "frame">, name: Name): string {
  const told = frame?.told ?? [];
  if (mark === "disturbed") {
    const message = (id: string) => messagesOf(told).find((flight) => flight.id === id);
    // Its time follows, so the sentence does not end here.
    return tell(told.slice(0, 1), { name, message }).text.replace(/[.。]$/, "");
  }
  const host = told.findLast((one) => one.host !== undefined)?.host;
  const ends = endsOf(told, name);
  if (mark === "healed" && !ends) return t("stage.mark.healedAll");
  return t(`stage.mark.${mark}`, {
    server: host === undefined ? "" : name(host), epoch: argOf(frame, "epoch"), zxid: argOf(frame, "zxid"), link: ends ?? "",
  });
}

/** The last of this name that is told of a step. */
function argOf(frame: Frame | null, name: string): string {
  const args = (frame?.told ?? []).flatMap((one): NarrationArg[] => (isBeat(one) && one.args[name] ? [one.args[name]] : []));
  const last = args.at(-1);
  if (!last) return "";
  return "zxid" in last ? zxidText(last.zxid) ?? "" : "number" in last ? String(last.number) : "";
}

/** Between whom something was cut or healed; null if between all. */
function endsOf(told: readonly Narration[], name: Name): string | null {
  const line = told.find((one): one is TraceLine => !isBeat(one) && one.event === "FaultInjected");
  if (!line) return null;
  const { a, b, from, to } = faultOf(line).fields;
  if (typeof a === "string" && typeof b === "string") return `${name(a)} – ${name(b)}`;
  return typeof from === "string" && typeof to === "string" ? `${name(from)} → ${name(to)}` : null;
}
