// Frame builders.
import type { NarrationItem, MessageFrame, MessageEnd, Frame, ServerFrame, TraceLine } from "../../src/core/types";

export function frame(position: number, at_us: number, more: Partial<Frame> = {}): Frame {
  return {
    position, at_us, step: null, told: [], noise: false, mark: null, servers: [], trees: [], clients: [], filled: [], faults: null, cuts: null,
    sent: [], ended: [], held: null, broken: [], ...more,
  };
}

export function line(event: string, more: Partial<TraceLine> = {}): TraceLine {
  return { seq: 0, at_us: 0, event, ...more };
}

export function server(sid: number, log: ServerFrame["log"] = []): ServerFrame {
  return { sid, observer: false, up: null, disk: "idle", log, earlier: 0, paused: false, log_index: 0 };
}

export function flight(id: string, more: Partial<MessageFrame> = {}): MessageFrame {
  const lane = id.split(".")[0] ?? id;
  return {
    id, lane, from: "s1", to: "s2", family: "broadcast", letters: "P", kind: "PROPOSAL",
    reply: false, quiet: false, zxid: null, ballot: null, fields: [], bytes: 10, ...more,
  };
}

export const delivered = (id: string): MessageEnd => ({ id, how: "delivered" });
export const lost = (id: string): MessageEnd => ({ id, how: "lost" });
export const beat = (tells: string, host = "s1"): NarrationItem => ({ tells, host, args: {} });
export const shown = { told: [beat("replied")] };
