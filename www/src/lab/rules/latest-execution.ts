// Finds the last step, up to a position, in which a listing ran.
import type { Host } from "../../engine/types";
import { foldFrames, type Frames } from "../../engine/model/record/fold-frames";
import { hitsOf, type ServerHit, type Servers, stepOf } from "./executed-lines";
import { listingOf, type ListingName } from "./listings";

/** The lines that one server ran in one step. */
export type Execution = { position: number; host: Host; hits: readonly ServerHit[] };

/** `latest` has the last execution of each listing on each server. */
type State = { servers: Servers; latest: ReadonlyMap<string, Execution> };

const stateAt = foldFrames<State>({ servers: new Map(), latest: new Map() }, (state, frame) => {
  const step = stepOf(state.servers, frame);
  const all = hitsOf(step);
  if (all.length === 0) return { servers: step.after, latest: state.latest };
  const latest = new Map(state.latest);
  for (const { host, line } of all) {
    const hits = all.filter((hit) => hit.host === host);
    latest.set(`${host} ${listingOf(line)}`, { position: frame.position, host, hits });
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
  return [...stateAt(frames, position).latest.values()]
    .filter((execution) => host === undefined || execution.host === host)
    .filter(({ hits }) => hits.some(({ line }) => names.includes(listingOf(line))))
    .sort((a, b) => a.position - b.position)
    .at(-1);
}
