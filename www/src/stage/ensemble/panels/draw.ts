// Draws the panels of the band and of the log reader. Each fits the space that it is given, or is null.
import type { ClientFrame, ServerFrame } from "../../../engine/types";
import { t } from "../../../i18n/t.svelte";
import {
  type Deadline,
  isRunningOut,
  nextDeadline,
} from "../../../engine/model/picture/timer-deadlines";
import { hostName } from "../../../engine/model/hosts";
import { flag } from "../../pieces/chip";
import { at, sized, type Mark, type Piece, type Size } from "../../pieces/marks";
import { box } from "../../pieces/outlines";
import { deadlineEffect, deadlineInk, timeLeftText } from "../../pieces/timer-ring";
import { countedIn, quorumSlot } from "../../pieces/slot";
import { ellipsize, fitZxid, label, textWidth, type TextStyle } from "../../pieces/text";
import { type RankedVote, VOTE_FIELDS, voteValues } from "../../pieces/vote";
import { formatAge } from "../flags";
import { type Comparison, describeCount, type Tally } from "./content";

/** A space of at least this height gets the large form of a panel. */
const LARGE = 110;
const SMALL: TextStyle = { size: 12, weight: 600, fill: "muted" };

const title = (text: string, { width, height }: Size): Mark => {
  const style = { size: height >= LARGE ? 15 : 12, weight: 800, fill: "text" };
  const fitted = textWidth(text, style) <= width ? style : { ...style, size: 12 };
  return label(ellipsize(text, width, fitted), 0, 8, fitted);
};

/** The sizes of a row of slots. `pitch` is the most that a slot and its gap may take. */
type SlotStyle = { pitch: number; height: number; gap: number };

const LINE_ROOM = 7;
const COUNT: TextStyle = { ...SMALL, weight: 700, fill: "text" };

/** The voters, counted ones first. `end` is the x at which the last slot ends. */
function slotRow(
  { progress, names, others }: Tally,
  width: number,
  { height, gap, ...style }: SlotStyle,
): { marks: Mark[]; end: number } {
  const { slots, need } = progress;
  const pitch = Math.min(style.pitch, (width - LINE_ROOM - 4) / slots.length);
  const ordered = slots
    .map((slot, index) => ({ ...slot, name: names[index] ?? "" }))
    .sort((a, b) => Number(b.state === "in") - Number(a.state === "in"));
  const marks = ordered.flatMap(({ sid, state, name }, index): Mark[] => {
    const x = index * pitch + (index < need ? 1 : LINE_ROOM + 1);
    const text = pitch < 26 ? name.slice(1) : name;
    const slot = at(
      x,
      0,
      quorumSlot(countedIn(progress), state === "in", text, pitch - gap, height).marks,
    );
    const other = others.find(([voter]) => voter === sid)?.[1];
    if (other === undefined || state === "in") return [slot];
    const vote = pitch < 36 ? `→${other}` : `→S${other}`;
    return [slot, label(vote, x + (pitch - gap) / 2, height + 10, SMALL, "middle")];
  });
  const line = need * pitch + (LINE_ROOM - gap) / 2 + 1;
  marks.push({ d: `M${line} -3V${height + 4}`, stroke: "text", width: 2, cap: "round" });
  return { marks, end: slots.length * pitch + LINE_ROOM };
}

/** A tally in one row, with its count at the right. */
export function tallySlots(tally: Tally, width: number): Piece {
  const style = { pitch: 52, height: 25, gap: 5 };
  const count = describeCount(tally);
  const { marks, end } = slotRow(tally, width - textWidth(count, COUNT) - 8, style);
  const height = style.height + (tally.progress.of === "votes" ? 18 : 8);
  return sized(width, height, [
    at(0, 2, [...marks, label(count, end + 8, style.height / 2, COUNT)]),
  ]);
}

/** Two votes field by field, with the deciding field highlighted. */
export function comparisonPanel(
  { sid, winner, loser, field, kind, age_us }: RankedComparison,
  space: Size,
): Piece {
  const isLarge = space.height >= LARGE;
  const server = `S${sid}`;
  const names = [t(`stage.compare.${kind}.winner`), t(`stage.compare.${kind}.loser`)];
  const [top, line, size] = isLarge ? [26, 28, 20] : [0, 18, 14];
  const left = Math.max(...names.map((name) => textWidth(name, SMALL))) + 6;
  const rowY = (row: number): number => top + 20 + (row + 0.5) * line;
  const height = 24 + 2 * line + (isLarge ? 18 : 0);
  const marks: Mark[] = [
    isLarge
      ? title(t("stage.compare.title", { server }), space)
      : label(server, 0, 11, { ...SMALL, weight: 800, fill: "text" }),
    ...names.map((name, row) =>
      label(name, 0, rowY(row), { ...SMALL, fill: row ? "muted" : "text" }),
    ),
  ];
  const rows = [voteValues(winner), voteValues(loser)];
  const decisive = VOTE_FIELDS.indexOf(field);
  const shares = isLarge ? [0.3, 0.42, 0.28] : [0.32, 0.43, 0.25];
  let x = left;
  VOTE_FIELDS.forEach((name, column) => {
    const width = (space.width - left - 1) * (shares[column] ?? 0);
    const center = x + width / 2;
    const isDecisive = column === decisive;
    const word = isDecisive ? { ...SMALL, weight: 800, fill: "text" } : SMALL;
    if (isDecisive)
      marks.push({
        d: box(x, top + 1, width, height - 2, 8),
        fill: "spot",
        stroke: "text",
        width: 1.8,
      });
    const heading = name === "id" ? t("stage.compare.id") : name;
    marks.push(label(heading, center, top + 11, word, "middle"));
    rows.forEach((row, index) => {
      const style = { size, weight: 800, fill: index || column > decisive ? "muted" : "text" };
      const fitted = textWidth(row[name], style) <= width - 4 ? style : { ...style, size: 12 };
      const text = name === "zxid" ? fitZxid(row[name], width - 4, fitted) : row[name];
      marks.push(label(text, center, rowY(index), fitted, "middle"));
    });
    const verdict = t(
      `stage.compare.${isDecisive ? "decides" : column < decisive ? "equal" : "unused"}`,
    );
    if (isLarge) marks.push(label(verdict, center, top + height - 12, word, "middle"));
    x += width;
  });
  if (age_us === undefined || !isLarge) return sized(space.width, top + height, marks);
  const age = flag(t("stage.compare.age", { time: formatAge(age_us) }), "viewer");
  return sized(space.width, top + height + 26, [...marks, at(0, top + height + 6, age.marks)]);
}

type RankedComparison = Omit<Comparison, "winner" | "loser"> &
  Record<"winner" | "loser", RankedVote>;

type Hosts = { servers: readonly ServerFrame[]; clients: readonly ClientFrame[] };

/** The deadlines as bars on one time axis. If not all fit, those that are running out come first. */
export function deadlineBars(
  deadlines: readonly Deadline[],
  at_us: number,
  hosts: Hosts,
  space: Size,
  pitch = 18,
): Piece | null {
  const capacity = Math.floor(space.height / pitch);
  if (deadlines.length === 0 || capacity < 1) return null;
  const next = nextDeadline(deadlines, at_us);
  const urgency = (one: Deadline): number =>
    Number(one === next) + Number(isRunningOut(one, at_us));
  const chosen = [...deadlines].sort((a, b) => urgency(b) - urgency(a)).slice(0, capacity);
  const shown = deadlines.filter((deadline) => chosen.includes(deadline));
  const effects = shown.map(deadlineEffect);
  const effectWidth = Math.min(
    space.width * 0.42,
    Math.max(...effects.map((text) => textWidth(text, SMALL))),
  );
  const axis = 32;
  const timeWidth = 50;
  const length = space.width - axis - timeWidth - effectWidth - 8;
  const longest = Math.max(...shown.map(({ span_us }) => span_us), 1);
  const marks: Mark[] = [];
  shown.forEach((deadline, index) => {
    const y = (index + 0.5) * pitch;
    const isUrgent = isRunningOut(deadline, at_us);
    const strong = { size: pitch > 20 ? 13 : 12, weight: isUrgent ? 800 : 600, fill: "text" };
    const widthOf = (time_us: number): number =>
      Math.round(length * Math.min(1, Math.max(0, time_us / longest)));
    marks.push(
      {
        d: box(0, y - pitch / 2, space.width, pitch, 6),
        fill: deadline === next ? "spot" : "none",
      },
      label(ellipsize(hostName(deadline.host, hosts), axis - 6, strong), 3, y, strong),
      { d: box(axis, y - 5, widthOf(deadline.span_us), 10, 3), fill: "groove" },
      {
        d: box(axis, y - 5, widthOf(deadline.due_us - at_us), 10, 3),
        fill: deadlineInk(deadline),
        fillAlpha: isUrgent ? 1 : 0.45,
      },
      label(timeLeftText(deadline, at_us), axis + length + timeWidth, y, strong, "end"),
      label(
        ellipsize(effects[index] ?? "", effectWidth + 1, SMALL),
        axis + length + timeWidth + 6,
        y,
        SMALL,
      ),
    );
  });
  const bottom = shown.length * pitch;
  marks.push({ d: `M${axis} 2V${bottom - 2}`, stroke: "text", width: 1.5 });
  return sized(space.width, bottom, marks);
}
