// The status of a message, and the quorum that it contributes to.
import type { MessageFrame, QuorumKind, QuorumProgress, ServerFrame } from "../../../engine/types";
import { serverHost } from "../../../engine/model/hosts";
import type { FlightNow } from "../../../engine/model/picture/picture";

export type MessageStatus = "lost" | "held" | "blocked" | "inFlight";

export function statusOf({ lost, held, cut }: FlightNow): MessageStatus {
  if (lost) return "lost";
  if (held) return "held";
  return cut ? "blocked" : "inFlight";
}

/** `reports` are the FOLLOWERINFO packets that a leader collects before it chooses its epoch. */
export type QuorumSubject = QuorumKind | "reports";

export function subjectOf({ of, epoch }: QuorumProgress): QuorumSubject {
  return of === "promises" && epoch === null ? "reports" : of;
}

const SUBJECTS: Partial<Record<string, readonly QuorumSubject[]>> = {
  FOLLOWERINFO: ["reports"],
  LEADERINFO: ["promises"],
  ACKEPOCH: ["promises"],
  NEWLEADER: ["synced"],
  PROPOSAL: ["acks"],
  ACK: ["acks", "synced"],
};

/** Returns the pending quorum, at the sender or the receiver, that the message requests or answers. */
export function quorumFor(
  { kind, from, to, zxid }: MessageFrame,
  servers: readonly ServerFrame[],
): QuorumProgress | null {
  const ends = servers.filter(({ sid }) => [from, to].includes(serverHost(sid)));
  const matches = (progress: QuorumProgress): boolean => {
    if (!SUBJECTS[kind]?.includes(subjectOf(progress))) return false;
    return (
      progress.of !== "acks" ||
      (progress.zxid?.epoch === zxid?.epoch && progress.zxid?.counter === zxid?.counter)
    );
  };
  return ends.flatMap(({ up }) => up?.tray ?? []).find(matches) ?? null;
}
