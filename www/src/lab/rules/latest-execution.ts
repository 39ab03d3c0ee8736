// Finds the last step, up to a position, in which a listing ran.
import type { Host } from "../../engine/types";
import { foldFrames, type Frames } from "../../engine/model/record/fold-frames";
import { hitsOf, type ServerHit, type Servers, stepOf } from "./executed-lines";
import { listingOf, type ListingName } from "./listings";

/** The lines that one server ran in one step. */
export type Execution = { position: number; host: Host; hits: readonly ServerHit[] };

/** `latest` has the last execution of each listing on each server, the newest first. */
type State = { servers: Servers; latest: readonly Entry[] };
type Entry = { listing: ListingName; execution: Execution };

const stateAt = foldFrames<State>({ servers: new Map(), latest: [] }, (state, frame) => {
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

/** Returns the last execution of one of the listings, on the given server or on any. */
export function latestExecution(
  frames: Frames,
  position: number,
  names: readonly ListingName[],
  host?: Host,
): Execution | undefined {
  return stateAt(frames, position).latest.find(
    ({ listing, execution }) =>
      names.includes(listing) && (host ?? execution.host) === execution.host,
  )?.execution;
}
