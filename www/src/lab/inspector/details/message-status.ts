// The status of a message, and the quorum that it contributes to.
import type { MessageFrame, QuorumProgress, ServerFrame } from "../../../engine/types";
import { serverHost } from "../../../engine/model/hosts";
import type { FlightNow } from "../../../engine/model/picture/picture";
import { type Counted, countedIn } from "../../../stage/pieces/slot";

export type MessageStatus = "lost" | "held" | "blocked" | "inFlight";

export function statusOf({ lost, held, cut }: FlightNow): MessageStatus {
  if (lost) return "lost";
  if (held) return "held";
  return cut ? "blocked" : "inFlight";
}

const SUBJECTS: Partial<Record<string, readonly Counted[]>> = {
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
    if (!SUBJECTS[kind]?.includes(countedIn(progress))) return false;
    return (
      progress.of !== "acks" ||
      (progress.zxid?.epoch === zxid?.epoch && progress.zxid?.counter === zxid?.counter)
    );
  };
  return ends.flatMap(({ up }) => up?.tray ?? []).find(matches) ?? null;
}
