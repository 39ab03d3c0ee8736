// The key moments of a branch: the steps that the simulator summarizes, and the quiet periods
// between them, in which the caption states the situation. `zablab-sim run --narrate` finds the
// same moments, and tests/key-moments.test.ts compares the two.
import {
  type ActionDetails,
  type Frame,
  type Host,
  Importance,
  type Narration,
  type SituationFrame,
} from "../../types";
import type { Track } from "./track";

export type KeyMoment = {
  position: number;
  at_us: number;
  /** The sentences of the caption. If there are none, the step keeps its own caption. */
  sentences: readonly Narration[];
  /** The sentences, or else the item that the step's own caption shows. */
  items: readonly Narration[];
  /** What happens, without its subject. Null for a quiet period. */
  kind: string | null;
  /** The situation at the start of the last quiet period. */
  stated: SituationFrame["outcome"] | null;
};

/** The time without a key moment after which a quiet period begins. */
export const SETTLED_US = 1_000_000;

export const isSameCaption = (a: readonly Narration[], b?: readonly Narration[] | null): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

/** Returns the key moment that a frame starts, if any. */
export function keyMomentOf(
  frame: Frame,
  situation: SituationFrame,
  last: KeyMoment | undefined,
): KeyMoment | null {
  const { position, at_us, summary, action, action_details: details } = frame;
  const stated = last?.stated ?? null;
  const first = summary && (summary[0] ?? frame.narration[0]);
  if (first) {
    // The caption of such a fault names one host, so it cannot stand for the others.
    const namesOne = first.subject === "Fault" && ("server" in first.args || "host" in first.args);
    const kind = (namesOne ? action : details && kindOf(details)) ?? first.key;
    const own = summary.length > 0 ? summary : mainItem(frame.narration);
    const earlier = last?.at_us === at_us && last.kind === kind ? notRepeatedBy(own, last) : [];
    const items = [...earlier, ...own];
    const sentences = earlier.length > 0 ? items : summary;
    return { position, at_us, sentences, items, kind, stated };
  }
  if (last && (last.kind === null || at_us - last.at_us < SETTLED_US)) return null;
  const { outcome, waits } = situation;
  if (isSameCaption(outcome, stated) && waits.length === 0) return null;
  return { position, at_us, sentences: outcome, items: outcome, kind: null, stated: outcome };
}

/** The operations of one client count as one kind of action. */
const kindOf = ({ keyword, target }: ActionDetails): string =>
  target.is === "caller" ? JSON.stringify(target.host) : keyword;

const mainItem = (narration: readonly Narration[]): Narration[] =>
  [...narration].sort((a, b) => a.importance - b.importance).slice(-1);

const hostsOf = ({ host, args }: Narration): Set<Host> =>
  new Set(
    [host ?? [], Object.values(args).map((arg) => ("hosts" in arg ? arg.hosts : []))].flat(2),
  );

/** "S1 and S2 crash" replaces "S1 crashes", as each later step of one action names more hosts. */
function replaces(item: Narration, old: Narration): boolean {
  if (isSameCaption([item], [old])) return true;
  const hosts = hostsOf(item);
  const oldHosts = hostsOf(old);
  if (old.importance === Importance.Critical || [...oldHosts].some((host) => !hosts.has(host)))
    return false;
  return hosts.size > oldHosts.size || item.key !== old.key;
}

/** Returns what a simultaneous moment has said, as far as the new items do not say it again. */
const notRepeatedBy = (items: readonly Narration[], earlier: KeyMoment): Narration[] =>
  earlier.items.filter((old) => !items.some((item) => replaces(item, old)));

/** Of several simultaneous moments of one kind, only the last one counts. It names them all. */
export function isSuperseded(track: Track<KeyMoment>, moment: KeyMoment): boolean {
  const next = track.after(moment.position);
  return next?.at_us === moment.at_us && (moment.kind === null || next.kind === moment.kind);
}
