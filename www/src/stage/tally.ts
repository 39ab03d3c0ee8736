// The tally tray on the board: its words, and the form and the place in which it covers least. Loaded when the stage is
// drawn: there is nothing to count in the first moment.
import type { Host, QuorumProgress } from "../core/types";
import { t, type Key } from "../i18n/t.svelte";
import { serverHost } from "../model/hosts";
import { zxidWords } from "../pieces/epoch";
import type { Box, Mark } from "../pieces/marks";
import type { Measure } from "../pieces/text";
import { countedIn, pillSize, tray as whole, trayPill, traySize, type TrayWords } from "../pieces/tray";
import { trackBetween, type Wall } from "./links";
import type { Layout } from "./placed";
import { placeTray } from "./tray-place";

/** A tray that covers more than this of the ways in use gives place to its short form. */
const COVERED_MOST = 45;

/** What is counted, and by whom. */
export type Tally = { sid: number; tray: QuorumProgress };

/**
 * Where it lies: clear of the ways on which it is filled (in an election, those between all who are `up`), and of those that
 * clients have `taken`.
 */
export function layTray(
  board: Layout, { sid, tray }: Tally, up: Host[], taken: [Host, Host][], walls: Wall[], measure: Measure,
): Box & { marks: Mark[] } | null {
  // Who counts votes hears from everyone, and everyone from everyone; a leader talks with each of the others.
  const own = serverHost(sid);
  const pairs = up.flatMap((a, i) => up.slice(i + 1).map((b): [Host, Host] => [a, b]));
  // One of them may be down and still have messages on its way, which are lost now.
  const busy = tray.of === "votes" ? pairs : tray.slots.map(({ sid }): [Host, Host] => [own, serverHost(sid)]);
  const blocked = [...[...busy, ...taken].flatMap(([a, b]) => trackBetween(board, a, b) ?? []), ...walls];
  const { words } = trayWords(sid, tray);
  const forms = [
    ...(board.small ? [] : (["whole", "compact"] as const).map((form) => ({
      size: traySize(tray, words, measure, form), marks: () => whole(tray, words, measure, form).marks,
    }))),
    { size: pillSize(tray, words, measure), marks: () => trayPill(tray, words, measure).marks },
  ];
  let best: { x: number; y: number; covered: number; form: (typeof forms)[number] } | null = null;
  for (const form of forms) {
    const spot = placeTray(board, form.size, blocked);
    if (spot && (!best || spot.covered + COVERED_MOST < best.covered)) best = { ...spot, form };
    if (best && best.covered < COVERED_MOST) break;
  }
  return best && { x: best.x, y: best.y, ...best.form.size, marks: best.form.marks() };
}

export function trayWords(sid: number, tray: QuorumProgress): { words: TrayWords; name: string } {
  const args = {
    sid: String(sid), candidate: String(tray.candidate ?? ""), epoch: String(tray.epoch ?? ""),
    zxid: tray.zxid ? zxidWords(tray.zxid) : "", have: String(tray.have), need: String(tray.need), all: String(tray.slots.length),
  };
  const of = countedIn(tray);
  const title: Key = of === "votes" && tray.candidate === null ? "stage.tray.ownVotes" : `stage.tray.${of}`;
  return {
    words: { owner: `S${sid}`, title: t(title, args), short: t(`stage.tray.short.${of}`, args), count: t("stage.tray.count", args) },
    name: t(`stage.trayName.${of}`, args),
  };
}
