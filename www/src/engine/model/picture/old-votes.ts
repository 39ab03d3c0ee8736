// Votes that are still on their way although their sender has left that election or role. A server
// keeps its last notification for a peer that is down, so such a vote may have only just been sent.
import { sidOf } from "../hosts";
import type { BranchRecord, Life } from "../record/branch-record";

/** Not keyed by the message, because equal messages of different runs share one object. */
const castTimes = new WeakMap<Life, number>();

/** Returns the µs since the vote in a message was cast, if the vote is old at a position. */
export function oldVoteAge(record: BranchRecord, life: Life, position: number): number | undefined {
  const { flight, sent } = life;
  const { vote, fields } = flight;
  const sid = vote && sidOf(flight.from);
  if (!vote || typeof sid !== "number") return undefined;
  const state = fields.find(({ name }) => name === "state")?.value;
  /** A change of vote within one round is the normal course of an election. */
  const isCurrent = (at: number): boolean => {
    const up = record.server(sid, at)?.up;
    if (!up || up.role.toUpperCase() !== state) return false;
    return state === "LOOKING" ? up.round === vote.election_epoch : up.leader === vote.leader;
  };
  if (isCurrent(position)) return undefined;
  if (!castTimes.has(life)) {
    const wasHeld = (at: number): boolean =>
      isCurrent(at) &&
      (state !== "LOOKING" || record.server(sid, at)?.up?.vote?.leader === vote.leader);
    let cast = sent;
    while (cast >= 0 && !wasHeld(cast)) cast -= 1;
    // A leader or follower repeats its vote in every reply.
    while (state === "LOOKING" && cast > 0 && wasHeld(cast - 1)) cast -= 1;
    castTimes.set(life, record.frame(cast < 0 ? sent : cast)?.at_us ?? 0);
  }
  return (record.frame(position)?.at_us ?? 0) - (castTimes.get(life) ?? 0);
}
