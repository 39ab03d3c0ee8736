// Finds the last write, the last election and the last result of a recording.
import { isSentence } from "../../../engine/sentences";
import type { Narration } from "../../../engine/types";
import type { PhaseSpan } from "../../../engine/model/record/phases-and-outages";
import type { BranchRecord, NarratedStep } from "../../../engine/model/record/branch-record";

/** Bounds the search for the request that led to a proposal. */
const STEPS_SEARCHED = 2_000;
/** create, delete, setData, setACL, multi, create2, reconfig, createContainer and createTTL. */
const WRITES = new Set([1, 2, 5, 7, 14, 15, 16, 19, 21]);
/** The sentences that replace a `ClientReturned` event of a real client. */
const isDetailedResult = isSentence("client.value", "client.value.noPath", "client.multi.failed");
const isProposal = isSentence("proposed", "proposed.alone");
const isCall = isSentence("client.asks", "client.asks.later", "client.asks.for");

/** The result for the first `length` positions of a record, so that only new steps are searched. */
const searched = new WeakMap<BranchRecord, { length: number; write: number | null }>();

/** The step in which a client sent the last proposed write. Sessions and errors do not count. */
export function lastWrite(record: BranchRecord): number | null {
  const known = searched.get(record) ?? { length: 0, write: null };
  // The opcodes of `createSession`, `closeSession` and `error` are negative.
  const proposal = record
    .narratedBetween(known.length, Infinity, false)
    .findLast(({ narration }) => (narration.find(isProposal)?.args.op.op.code ?? 0) > 0);
  const write = proposal ? requestOf(record, proposal) : known.write;
  searched.set(record, { length: record.length, write });
  return write;
}

function requestOf(record: BranchRecord, proposal: NarratedStep): number {
  const written = proposal.narration.find(isProposal)?.args.op.op.path ?? null;
  const steps = record.narratedSteps(proposal.position, STEPS_SEARCHED, false);
  const request = steps.findLast(({ narration }) => {
    const asked = narration.find(isCall)?.args.op.op;
    if (!asked || !WRITES.has(asked.code)) return false;
    // The name of a sequential znode extends the requested one, and a `multi` has no path.
    return asked.path === null || written === null || written.startsWith(asked.path);
  });
  return (request ?? proposal).position;
}

/** The step in which the fault before the last election happened, or else the election began. */
export function lastElection(phases: readonly PhaseSpan[]): number | null {
  const election = phases.findLastIndex(({ phase }) => phase === "election");
  if (election < 0) return null;
  const before = phases.slice(0, election).findLastIndex(({ phase }) => phase === "broadcast");
  return phases[before + 1]?.from.position ?? null;
}

/** The last step in which a client received a result, which excludes closing its session. */
export function lastResult(record: BranchRecord): number | null {
  const isResult = (item: Narration): boolean =>
    item.trace?.event === "ClientReturned" || isDetailedResult(item);
  const steps = record.narratedSteps(Infinity, Infinity, false);
  return steps.findLast(({ narration }) => narration.some(isResult))?.position ?? null;
}
