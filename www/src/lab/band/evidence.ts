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
import { type LineId, listingOf, type ListingName } from "../rules/listings";
import { type Row, rowsOf } from "../rules/rows";
import { listingsIn } from "../rules/rule-at-step";

/** The event handlers of a listing that a step concerns, or a sentence if no listing has the rule. */
export type Rule =
  | { is: "listing"; title: string; note: string; rows: Row[] }
  | { is: "sentence"; text: string };

/** A card of the kind `rule` has nothing but its rule. */
export type Card = {
  kind: "tally" | "comparison" | "rule" | "deadline";
  title: string;
  /** Says that the evidence is from an earlier step, or how old it is. */
  note: string;
  tally?: Tally;
  comparison?: Comparison;
  rule: Rule | null;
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

/** The condition that each kind of tally decides. */
const QUORUM_LINES: Record<Counted, LineId> = {
  votes: "vote.quorum",
  reports: "epoch.quorum",
  promises: "epoch.accepted",
  synced: "epoch.serve",
  acks: "commit.quorum",
};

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

/** Keeps every handler that has a current line, whole. */
function listingRule(name: ListingName, rows: readonly Row[], note = ""): Rule {
  const handlers = rows.filter(({ current }) => current).map(({ handler }) => handler);
  const shown = rows.filter(({ handler }) => handlers.length === 0 || handlers.includes(handler));
  return { is: "listing", title: t(`rules.title.${name}`), note, rows: shown };
}

function tallyRule(tally: Tally, { frames, picture, bugs }: Context): Rule | null {
  const counted = countedIn(tally.progress);
  if (picture.servers.some(({ paxos }) => paxos)) {
    const text = t(counted === "acks" ? "band.paxos.accept" : "band.paxos.prepare");
    return { is: "sentence", text };
  }
  const line = QUORUM_LINES[counted];
  const name = listingOf(line);
  if (!listingsIn(picture).includes(name)) return null;

  const { position } = picture.frame;
  const hits = latestExecution(frames, position, [name], serverHost(tally.sid))?.hits ?? [];
  const rows = rowsOf(name, outcomeOf(tally, line, hits, picture), bugs);
  // The tally does not say which of the other lines have run.
  const marked = rows.map((row) =>
    row.id === line ? { ...row, current: true } : { ...row, mark: undefined },
  );
  return listingRule(name, marked);
}

function tallyCard(tally: Tally, context: Context): Card {
  // A voter may have changed its vote since.
  const note = tally.others.length > 0 ? t("band.heard", { server: `S${tally.sid}` }) : "";
  return { kind: "tally", title: tally.title, note, tally, rule: tallyRule(tally, context) };
}

const isComparedIn = ({ compared }: Frame, { sid }: Comparison): boolean =>
  compared?.some((one) => one.sid === sid) ?? false;

function comparisonCard(comparison: Comparison, frame: Frame, { picture, bugs }: Context): Card {
  const { sid, field, kind, age_us } = comparison;
  const isEarlier = kind === "switched" && !isComparedIn(frame, comparison);
  const age = age_us === undefined ? "" : t("stage.compare.age", { time: formatAge(age_us) });
  const rows = rowsOf("compare", [{ line: `compare.${field}` }], bugs);
  return {
    kind: "comparison",
    title: t("stage.compare.title", { server: `S${sid}` }),
    note: isEarlier ? t("band.earlier") : age,
    comparison,
    rule: listingsIn(picture).includes("compare") ? listingRule("compare", rows) : null,
  };
}

/** The lines that ran last between two positions, on one host or on any. */
function ruleCard(context: Context, first: number, last: number, host?: Host): Card | null {
  const { frames, picture, bugs } = context;
  const execution = latestExecution(frames, last, listingsIn(picture), host, first);
  if (!execution) return null;
  const names = new Set(execution.hits.map(({ line }) => listingOf(line)));
  for (const name of names) {
    const rows = rowsOf(name, execution.hits, bugs);
    if (!rows.some(({ current }) => current)) continue;
    const status = execution.position >= context.narrated ? "now" : "earlier";
    const note = t(`rules.status.${status}`, { server: execution.host.toUpperCase() });
    const rule = listingRule(name, rows, note);
    return { kind: "rule", title: t(`rules.title.${name}`), note, rule };
  }
  return null;
}

/** The lines of the step that the caption narrates. */
function captionRuleCard(context: Context): Card | null {
  const { picture, viewpoint } = context;
  if (!picture.hasNews || !picture.narrated) return null;
  const { position } = picture.narrated;
  return ruleCard(context, position, position, viewpoint ?? captionItems(picture)[0]?.host);
}

/** The lines that chose DIFF, TRUNC or SNAP in the narrated step. No tally decides that choice. */
function syncRule({ frames, picture, narrated, bugs, viewpoint }: Context): Rule | null {
  if (!picture.hasNews || !listingsIn(picture).includes("sync")) return null;
  const execution = latestExecution(frames, narrated, ["sync"], viewpoint ?? undefined, narrated);
  return execution ? listingRule("sync", rowsOf("sync", execution.hits, bugs)) : null;
}

/** The last lines that ran, however long ago. */
export const lastRuleCard = (context: Context): Card | null =>
  ruleCard(context, 0, context.picture.frame.position, context.viewpoint ?? undefined);

/** The tally and the comparison of votes at a step. A comparison made in the step comes first. */
export function decisionCards(context: Context): Card[] {
  const { picture, frames, narrated, selection } = context;
  const tally = tallyOf(picture, selection);
  const frame = (picture.hasNews && frames.frameAt(narrated)) || picture.frame;
  const comparison = comparisonOf({ ...picture, frame }, tally);
  const tallies = tally ? [tallyCard(tally, context)] : [];
  if (!comparison) return tallies;

  const compared = comparisonCard(comparison, frame, context);
  const isOfStep = picture.hasNews && isComparedIn(frame, comparison);
  return isOfStep ? [compared, ...tallies] : [...tallies, compared];
}

/**
 * The evidence for the step of a picture, the most important first. `deadline` is the card of the
 * deadlines that are running out, which is all that changes while nothing happens.
 */
export function cardsAt(context: Context, deadline: Card | null): Card[] {
  const rule = syncRule(context);
  const decisions = decisionCards(context).map((card) => (rule ? { ...card, rule } : card));
  const cards = context.picture.hasNews
    ? [...decisions, deadline, captionRuleCard(context)]
    : [deadline, ...decisions];
  return cards.filter((card) => card !== null);
}
