// Finds the last step, up to a position, in which a listing ran.
import type { Host } from "../../engine/types";
import { foldBlocks, foldFrames, type Frames } from "../../engine/model/record/fold-frames";
import { hitsOf, type ServerHit, type Servers, stepOf } from "./executed-lines";
import { listingOf, type ListingName } from "./listings";

/** The lines that one server ran in one step. */
export type Execution = { position: number; host: Host; hits: readonly ServerHit[] };

/** `latest` has the block's last execution of each listing on each server, the newest first. */
type State = { servers: Servers; latest: readonly Entry[] };
type Entry = { listing: ListingName; execution: Execution };

/** The steps that are searched at a time. Finding their lines takes a few milliseconds. */
export const BLOCK = 1_024;

const serversAt = foldFrames<Servers>(new Map(), (before, frame) => stepOf(before, frame).after);

const stateBefore = (frames: Frames, start: number): State => ({
  servers: start > 0 ? serversAt(frames, start - 1) : new Map(),
  latest: [],
});

const stateAt = foldBlocks(BLOCK, stateBefore, (state, frame): State => {
  const step = stepOf(state.servers, frame);
  const all = hitsOf(step);
  let { latest } = state;
  for (const { host, line } of all) {
    const listing = listingOf(line);
    const hits = all.filter((hit) => hit.host === host);
    const others = latest.filter((one) => one.listing !== listing || one.execution.host !== host);
    latest = [{ listing, execution: { position: frame.position, host, hits } }, ...others];
  }
  return { servers: step.after, latest };
});

/**
 * Returns the last execution of one of the listings, on the given server or on any. The search ends
 * at the position `first`.
 */
export function latestExecution(
  frames: Frames,
  position: number,
  names: readonly ListingName[],
  host?: Host,
  first = 0,
): Execution | undefined {
  const matches = ({ listing, execution }: Entry): boolean =>
    names.includes(listing) && (host ?? execution.host) === execution.host;
  for (let last = position; last >= first; last -= (last % BLOCK) + 1) {
    const found = stateAt(frames, last).latest.find(matches);
    if (found) return found.execution.position >= first ? found.execution : undefined;
  }
  return undefined;
}
