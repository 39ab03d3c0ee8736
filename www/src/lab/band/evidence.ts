// Chooses the evidence for a step: the tally, the comparison of votes and the lines of pseudo-code
// that decide it. Whether a condition holds is taken from the simulator, and never computed here.
import type { Frame, Host } from "../../engine/types";
import { captionItems } from "../../i18n/caption";
import { t } from "../../i18n/t.svelte";
import type { Frames } from "../../engine/model/record/fold-frames";
import { serverHost } from "../../engine/model/hosts";
import type { Picture, Selection } from "../../engine/model/picture/picture";
import {
  type Comparison,
  comparisonOf,
  type Tally,
  tallyOf,
} from "../../stage/ensemble/panels/content";
import { formatAge } from "../../stage/ensemble/flags";
import { ownPicture } from "../../stage/ensemble/see-as-host";
import { type Counted, countedIn } from "../../stage/pieces/slot";
import type { Hit } from "../rules/executed-lines";
import { latestExecution } from "../rules/latest-execution";
import { type LineId, listingOf } from "../rules/listings";
import { excerpt, type Row, rowsOf } from "../rules/rows";
import { listingsIn } from "../rules/rule-at-step";

export type Card = {
  kind: "tally" | "comparison" | "rule" | "deadline";
  title: string;
  /** Says that the evidence is from an earlier step, or how old it is. */
  note: string;
  tally?: Tally;
  comparison?: Comparison;
  /** The name of the listing, if the title is not that name. */
  ruleTitle?: string;
  rows: Row[];
  /** `rows` with the lines around them, for a wide card. */
  surroundings?: Row[];
  /** The rule in words, if no listing has it. */
  rule?: string;
};

export type Context = {
  frames: Frames;
  picture: Picture;
  /** The last step that has a caption of its own. The steps after it change nothing visible. */
  narrated: number;
  selection: Selection;
  bugs: readonly string[];
  /** The only host whose knowledge may be shown. */
  viewpoint: Host | null;
};

/** The condition that each kind of tally decides, and what follows from it. */
const QUORUM_LINES: Record<Counted, [LineId, ...LineId[]]> = {
  votes: ["vote.quorum", "vote.decide"],
  reports: ["epoch.quorum", "epoch.choose"],
  promises: ["epoch.accepted", "epoch.current"],
  synced: ["epoch.serve"],
  acks: ["commit.quorum", "commit.commit"],
};
/** More rows do not fit into a card if they wrap, and if they do not. */
const ROWS_MAX = 3;
const UNWRAPPED_ROWS_MAX = 6;

export const visiblePart = (picture: Picture, viewpoint: Host | null): Picture =>
  viewpoint ? ownPicture(picture, viewpoint) : picture;

/** The outcome of a tally's condition, if the simulator has reported it for this count. */
function outcomeOf(tally: Tally, line: LineId, hits: readonly Hit[], picture: Picture): Hit[] {
  const { sid, progress } = tally;
  const timers = picture.servers.find((server) => server.sid === sid)?.up?.timers ?? [];
  const isReached =
    picture.frame.filled.some((filled) => filled.sid === sid) ||
    timers.some(([timer]) => timer === "Decide");
  if (isReached) return [{ line }];
  const have = String(progress.have);
  const hasFailed = hits.some((hit) => hit.line === line && hit.failed && hit.count?.have === have);
  return hasFailed ? [{ line, failed: true }] : [];
}

function tallyCard(tally: Tally, { frames, picture, bugs }: Context): Card {
  // A voter may have changed its vote since.
  const note = tally.others.length > 0 ? t("band.heard", { server: `S${tally.sid}` }) : "";
  const card: Card = { kind: "tally", title: tally.title, note, tally, rows: [] };
  const counted = countedIn(tally.progress);
  if (picture.servers.some(({ paxos }) => paxos))
    return { ...card, rule: t(counted === "acks" ? "band.paxos.accept" : "band.paxos.prepare") };
  const name = listingOf(QUORUM_LINES[counted][0]);
  if (!listingsIn(picture).includes(name)) return card;

  const { position } = picture.frame;
  const hits = latestExecution(frames, position, [name], serverHost(tally.sid))?.hits ?? [];
  const lines = QUORUM_LINES[counted];
  const rows = rowsOf(name, outcomeOf(tally, lines[0], hits, picture), bugs)
    .filter(({ id }) => lines.includes(id))
    .map((row) => ({ ...row, current: row.id === lines[0] }));
  return { ...card, ruleTitle: t(`rules.title.${name}`), rows };
}

function comparisonCard(comparison: Comparison, frame: Frame, { picture, bugs }: Context): Card {
  const { sid, field, kind, age_us } = comparison;
  const isEarlier = kind === "switched" && !frame.compared?.some((one) => one.sid === sid);
  const age = age_us === undefined ? "" : t("stage.compare.age", { time: formatAge(age_us) });
  const hasListing = listingsIn(picture).includes("compare");
  const rows = hasListing ? rowsOf("compare", [{ line: `compare.${field}` }], bugs) : [];
  return {
    kind: "comparison",
    title: t("stage.compare.title", { server: `S${sid}` }),
    note: isEarlier ? t("band.earlier") : age,
    comparison,
    rows: rows.filter(({ current }) => current),
  };
}

/** The lines that ran last between two positions, on one host or on any. */
function ruleCard(context: Context, first: number, last: number, host?: Host): Card | null {
  const { frames, picture, bugs } = context;
  const execution = latestExecution(frames, last, listingsIn(picture), host, first);
  if (!execution) return null;
  const names = new Set(execution.hits.map(({ line }) => listingOf(line)));
  for (const name of names) {
    const all = rowsOf(name, execution.hits, bugs);
    const rows = excerpt(all, ({ current }) => current);
    const lastRow = rows.at(-1)?.number;
    if (lastRow === undefined) continue;
    const start = Math.max(0, Math.min(lastRow + 1, all.length) - UNWRAPPED_ROWS_MAX);
    const status = execution.position >= context.narrated ? "now" : "earlier";
    return {
      kind: "rule",
      title: t(`rules.title.${name}`),
      note: t(`rules.status.${status}`, { server: execution.host.toUpperCase() }),
      rows: rows.slice(-ROWS_MAX),
      surroundings: all.slice(start, start + UNWRAPPED_ROWS_MAX),
    };
  }
  return null;
}

/** The lines of the step that the caption narrates. */
function captionRuleCard(context: Context): Card | null {
  const { picture, viewpoint } = context;
  if (!picture.hasNews || !picture.moment) return null;
  const { position } = picture.moment;
  return ruleCard(context, position, position, viewpoint ?? captionItems(picture)[0]?.host);
}

/** The last lines that ran, however long ago. */
export const lastRuleCard = (context: Context): Card | null =>
  ruleCard(context, 0, context.picture.frame.position, context.viewpoint ?? undefined);

/** The tally and the comparison of votes at a step. */
export function decisionCards(context: Context): Card[] {
  const { picture, frames, narrated, selection } = context;
  const tally = tallyOf(picture, selection);
  const frame = (picture.hasNews && frames.frameAt(narrated)) || picture.frame;
  const comparison = comparisonOf({ ...picture, frame }, tally);
  return [
    ...(tally ? [tallyCard(tally, context)] : []),
    ...(comparison ? [comparisonCard(comparison, frame, context)] : []),
  ];
}

/** The evidence for the step of a picture, the most important first. */
export function cardsAt(context: Context): Card[] {
  const cards = decisionCards(context);
  const rule = cards.length < 2 ? captionRuleCard(context) : null;
  const shownLines = cards.flatMap(({ rows }) => rows.map(({ id }) => id));
  const isRepeated = rule?.rows.some(({ id, current }) => current && shownLines.includes(id));
  return rule && !isRepeated ? [...cards, rule] : cards;
}
