// What the rule component shows at one step.
import type { Host } from "../../engine/types";
import type { Frames } from "../../engine/model/record/fold-frames";
import type { Picture } from "../../engine/model/picture/picture";
import { latestExecution } from "./latest-execution";
import { LISTING_NAMES, listingOf, type ListingName } from "./listings";
import { type Row, rowsOf } from "./rows";

/** `earlier`: the listing ran before the last narrated step. `unused`: the run has another algorithm. */
export type Status = "now" | "earlier" | "idle" | "unused";

export type ListingView = {
  name: ListingName;
  rows: Row[];
  status: Status;
  /** The injected bugs that change the listing. */
  bugs: string[];
};

/** `server` is the name of the server that ran the listings. */
export type RuleView = { server: string; listings: ListingView[] };

const ELECTION: readonly ListingName[] = ["vote", "compare"];

/** Returns the listings that describe a run. */
export function listingsIn({ servers, faults }: Picture): ListingName[] {
  if (servers.some(({ paxos, up }) => paxos ?? up?.role === "Standalone")) return [];
  // Only the older election algorithms send datagrams.
  return LISTING_NAMES.filter((name) => !faults?.datagrams || !ELECTION.includes(name));
}

/**
 * Returns the named listings at a picture, or else those that ran last. Lines that ran up to the
 * position `since` are not marked.
 */
export function ruleView(
  frames: Frames,
  picture: Picture,
  bugs: readonly string[],
  names?: readonly ListingName[],
  host?: Host,
  since = -1,
): RuleView {
  const usable = listingsIn(picture);
  const followed = usable.filter((name) => names?.includes(name) ?? true);
  const execution = latestExecution(frames, picture.frame.position, followed, host);
  const ran = followed.filter((name) =>
    execution?.hits.some(({ line }) => listingOf(line) === name),
  );
  const isNow = (execution?.position ?? 0) >= (picture.narrated?.position ?? 0);
  const isStale = execution !== undefined && execution.position <= since;
  const listings = (names ?? (ran.length > 0 ? ran : ELECTION.slice(0, 1))).map(
    (name): ListingView => {
      const rows = rowsOf(name, ran.includes(name) ? execution?.hits : [], bugs);
      const changedBy = [...new Set(rows.flatMap(({ bug }) => bug ?? []))];
      const when = rows.some(({ mark }) => mark) ? (isNow && !isStale ? "now" : "earlier") : "idle";
      return {
        name,
        rows: isStale ? rowsOf(name, [], bugs) : rows,
        status: usable.includes(name) ? when : "unused",
        bugs: changedBy,
      };
    },
  );
  return { server: execution?.host.toUpperCase() ?? "", listings };
}
