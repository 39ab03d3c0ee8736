// Paxos messages: their phases, what they carry, and their pills.
import type { MessageFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import { flag } from "./chip";
import { epochLook } from "./epoch-colors";
import { icon } from "./icons";
import { at, type Ink, type Piece, sized } from "./marks";
import { type Family, token, type TokenState } from "./message-token";
import { box, notched } from "./outlines";
import { ballotText, proposerChip, proposerLook } from "./proposer-colors";
import { inColumn, inRow } from "./rows";
import { ellipsize, label, textWidth } from "./text";

const PAXOS_PHASES: { readonly [kind: string]: Family } = {
  PREPARE: "paxos1",
  PROMISE: "paxos1",
  ACCEPT: "paxos2",
  ACCEPTED: "paxos2",
  // A NACK does not say which phase it answers.
  NACK: "paxosNack",
};

export const familyOf = ({ kind, family }: Pick<MessageFrame, "kind" | "family">): Family =>
  PAXOS_PHASES[kind] ?? family;

export type ShownProposal = { number: string; round: number; value: string };

/** The accepted proposal that a Paxos message reports, or else the ballot that it refers to. */
export function proposalOf({ paxos }: Pick<MessageFrame, "paxos">): ShownProposal | null {
  const ballot = paxos?.accepted ?? paxos?.promised ?? paxos?.ballot;
  if (!ballot) return null;
  return { number: ballotText(ballot), round: ballot.round, value: paxos?.value ?? "" };
}

/** As for `messagePill`. */
type PillOptions = {
  form?: "full" | "name" | "slim" | "token";
  angle?: number;
  state?: TokenState;
  small?: boolean;
};

const VALUE_WIDTH = 84;
const WORD_HEIGHT = 14;
const WORD_GAP = 4;

/** The size of a pill's text, its least height, and the room at its ends. */
const STYLES = {
  large: { size: 13, height: 27, padding: 10 },
  small: { size: 12, height: 22, padding: 7 },
  tight: { size: 12, height: 20, padding: 5 },
};

function word(text: string, size: number, weight: number, fill: Ink): Piece {
  const style = { size, weight, fill };
  return sized(textWidth(text, style), WORD_HEIGHT, [label(text, 0, WORD_HEIGHT / 2, style)]);
}

/** The number and value of a message, and what it reports about another proposal. */
function contentOf(
  { paxos }: MessageFrame,
  size: number,
  fill: Ink,
  isWorded: boolean,
): { own: Piece[]; report: Piece[] } {
  const { ballot, promised, accepted, value } = paxos ?? {};
  const shown = value ? `"${ellipsize(value, VALUE_WIDTH, { size, weight: 700, fill })}"` : "";
  const other = accepted ?? promised;
  const text = [ballot ? ballotText(ballot) : "", other ? "" : shown].join(" ").trim();
  const own = text ? [word(text, size, 700, fill)] : [];
  if (!other) return { own, report: [] };

  const verb = t(accepted ? "stage.paxos.accepted" : "stage.paxos.promised");
  const chip = proposerChip(`${ballotText(other)} ${shown}`.trim(), other.proposer, size);
  const edge = { d: box(0, 0, chip.box.width, chip.box.height, 6), stroke: "cell-ink", width: 1 };
  const framed = { ...chip, marks: [...chip.marks, edge] };
  return { own, report: isWorded ? [word(verb, size, 600, fill), framed] : [framed] };
}

/**
 * A Paxos message in the color of its proposer, centered on the origin. Every form but the token
 * has its name, number and value: `full` in one line, `name` in two, and `slim` in narrow ones.
 */
export function paxosPill(message: MessageFrame, options: PillOptions = {}): Piece {
  const { form = "full", angle, state = "flight", small = false } = options;
  const proposer = message.paxos?.ballot?.proposer;
  // A read belongs to no proposal.
  const look = proposer ? proposerLook(proposer) : epochLook(0);
  const isLost = state === "dropped";
  const [ground, lip, ink] = isLost
    ? ["m-lost", "lip-m-lost", "i-lost"]
    : [look.fill, look.lip, "cell-ink"];
  const outline = { fill: ground, stroke: "cell-ink", width: 1 };
  if (form === "token") {
    const { marks, box: bounds } = token(familyOf(message), false, state);
    return { marks: state === "flight" ? [{ d: notched(9), ...outline }] : marks, box: bounds };
  }

  const style = form !== "full" ? STYLES.tight : small ? STYLES.small : STYLES.large;
  const { own, report } = contentOf(message, style.size, ink, form === "full");
  const name = word(message.kind, style.size, 800, ink);
  const status = {
    flight: [],
    held: [flag(form === "full" ? t("stage.message.held") : "", "fault", "pause")],
    // A cross would read as the value X.
    dropped: [flag(t("stage.message.lost"), "fault")],
  }[state];
  const hasArrow = angle !== undefined && form !== "slim";
  const arrow = hasArrow ? [sized(11, 0, [icon("arrow", 5.5, 0, ink, angle)])] : [];
  const directed = (parts: Piece[]): Piece[] =>
    Math.abs(angle ?? 0) > 90 ? [...arrow, ...parts] : [...parts, ...arrow];

  const lines = {
    full: [directed([name, ...own, ...report, ...status])],
    name: [directed([name, ...status]), [...own, ...report]],
    slim: [[name], [...own, ...status], report],
  }[form];
  const rows = lines.filter((parts) => parts.length > 0).map((parts) => inRow(parts, WORD_GAP));
  const content = inColumn(rows, 0.5);
  const width = Math.ceil(content.box.width + 2 * style.padding);
  const height = Math.max(style.height, content.box.height + 4);
  const text = at(-content.box.width / 2, -content.box.height / 2, content.marks);
  const d = box(-width / 2, -height / 2, width, height, form === "full" ? height : 9);
  return {
    marks: [{ d, fill: lip, dy: 2 }, { d, ...outline }, text],
    box: { x: -width / 2, y: -height / 2, width, height: height + 2 },
  };
}
