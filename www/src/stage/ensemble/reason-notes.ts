// The notes that explain the next events: what a timer is about to do, the ephemeral znodes that
// depend on a session, and the synchronization that a server needs.
import type { ClientFrame, Host, ZnodeFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import { imminentDeadlines, isRunningOut } from "../../engine/model/picture/timer-deadlines";
import type { Picture } from "../../engine/model/picture/picture";
import type { Tree } from "../../engine/model/record/data-history";
import { syncChip } from "../pieces/chip";
import { at, type Piece, sized } from "../pieces/marks";
import { box } from "../pieces/outlines";
import { label, textWidth } from "../pieces/text";
import { deadlineEffect, deadlineInk, TIME_SLOT, timeWidth } from "../pieces/timer-ring";
import { cachePer } from "../../ui/cache";
import { fitPath } from "./client-figure";
import { inRow, textLine } from "./figure-rows";
import type { Note } from "./notes";

const TEXT = { size: 12, weight: 700, fill: "text" };
const MUTED = { ...TEXT, weight: 500, fill: "muted" };

/** The top left corner is free for TimerLayer.svelte, which draws the time. */
export function timerNotes(host: Host, picture: Picture, hasEffect: boolean): Note[] {
  const deadline = picture.deadlines.find((one) => one.host === host);
  if (!deadline || !(deadline.pinned ?? isRunningOut(deadline, picture.at_us))) return [];
  // On a paused server, a bare time would be taken for the rest of the pause.
  if (deadline.frozen && deadline.kind !== "session") return [];
  // A later timer may never fire, and its time alone would say nothing. Its ring is enough.
  if (hasEffect && !(deadline.pinned ?? imminentDeadlines(picture).includes(deadline))) return [];

  const { padding } = TIME_SLOT;
  const timeEnd = timeWidth(deadline) + 2 * padding;
  /** The effect follows the time, or stands below it. */
  const form = (text: string, isBelow = false): Piece => {
    const [x, y] = isBelow ? [padding, TIME_SLOT.height - 4] : [timeEnd, 0];
    const width = Math.max(timeEnd, text ? x + textWidth(text, TEXT) + padding : 0);
    const height = y + TIME_SLOT.height;
    const d = box(0.7, 0.7, width - 1.4, height - 1.4, 6);
    return sized(width, height, [
      { d, fill: "surface", stroke: deadlineInk(deadline), width: 1.4 },
      ...(text ? [label(text, x, y + TIME_SLOT.height / 2, TEXT)] : []),
    ]);
  };
  const effect = deadlineEffect(deadline);
  const forms = hasEffect ? [form(effect), form(effect, true)] : [];
  // A time alone can be understood only beside a lesson's text.
  if (!hasEffect || deadline.pinned) forms.push(form(""));
  // Every election ends with this wait, and the votes matter more.
  return [{ topic: "ring", forms, isOptional: deadline.kind === "decide" }];
}

const ephemerals = cachePer<ZnodeFrame[]>(1);

/** The committed tree, or that of the session's own leader if several ensembles serve. */
function treeOfSession(session: string | null, { servers, data }: Picture): Tree {
  const leaders = servers.filter(
    ({ up, deposed }) => up?.role === "Leading" && up.serving && !deposed,
  );
  const own = leaders.find(({ up }) => up?.sessions.some(({ id }) => id === session));
  return own && leaders.length > 1 ? data.on(own.sid) : data.committed;
}

export function ephemeralNotes({ host, session }: ClientFrame, picture: Picture): Note[] {
  // Most trees have none, and searching a large one after every commit would be slow.
  if (!picture.servers.some(({ up }) => up?.sessions.some((one) => one.ephemerals > 0))) return [];
  const tree = treeOfSession(session, picture);
  const [first, ...more] = ephemerals(tree)
    .get("", () => tree.all().filter(({ owner }) => owner))
    .filter((znode) => znode.owner === host && (!session || znode.ephemeral_owner === session));
  if (!first) return [];

  const count = more.length > 0 ? ` +${more.length}` : "";
  const style = { ...TEXT, mono: true };
  const tag = (room: number, words: Piece[]): Piece => {
    const content = inRow([textLine(fitPath(first.path, room, style) + count, style), ...words], 2);
    const width = content.box.width + 8;
    return sized(width, 20, [
      { d: box(1, 1, width - 2, 18, 6), fill: "surface", stroke: "m-client", width: 1.8 },
      at(4, 1.5, content.marks),
    ]);
  };
  const word = textLine(t("stage.ephemeral"), MUTED);
  return [{ topic: "ephemeral", forms: [tag(100, [word]), tag(100, []), tag(60, [])] }];
}

export function forecastNotes(sid: number, { ensemble }: Picture): Note[] {
  const forecast = ensemble?.sync_forecasts?.find(({ learner }) => learner === sid);
  if (!forecast) return [];
  const forms = [t("stage.needs"), ""].map((word) => syncChip(word, forecast));
  return [{ topic: "forecast", forms, spoiler: true }];
}
