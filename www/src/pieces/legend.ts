// The legend: every piece once, in the groups in which people ask for them. Names and sentences are messages: those of a
// piece `pieces.<id>`, those of a packet `packet.<kind>`.
import type { TimelineMark as AxisMark, LogEntry } from "../core/types";
import type { Key } from "../i18n/t.svelte";
import { ballot } from "./ballot";
import { chevrons, groove } from "./board";
import { chip, watchChip, zxidTag } from "./chip";
import { claim } from "./claim";
import { client } from "./client";
import { at, type Box, type Mark, type Piece } from "./marks";
import { box } from "./outlines";
import { learner, mat, MATS, proposer } from "./paxos";
import { diskBadge, server, type ServerLook, timer } from "./server";
import type { Measure } from "./text";
import { tile } from "./tile";
import { heap, heapCount, token, type TokenOptions } from "./token";
import { slot, trayPill } from "./tray";
import { wall } from "./wall";

/** What has a name and a sentence of its own. */
export type Own = { id: string; piece: (words: Words) => Piece };
/** What the protocol names. */
export type Packet = { kind: string; token: TokenOptions };
export type Entry = Own | Packet;
/** What pieces need of the page to write on themselves. */
export type Words = { measure: Measure; t: (key: Key) => string };

const R = 24;
const around = (half: number, up = half): Box => ({ x: -half, y: -up, width: 2 * half, height: half + up });
const of = (id: string, marks: Mark[], seen: Box): Own => ({ id, piece: () => ({ marks, box: seen }) });

const role = (look: ServerLook, sid: number): Own => of(`role.${look}`, server({ sid, role: look, r: R }).marks, around(30, 40));
export const ROLES: readonly Own[] = [
  role("Looking", 1), role("Following", 2), role("Leading", 3), role("Observing", 4), role("Down", 5), role("Settling", 1),
  role("Standalone", 1), role("Halted", 2),
];

const disk = (state: "idle" | "writing" | "unsynced" | "failed"): Own =>
  of(`disk.${state}`, [at(-0.78 * R, -0.74 * R, [diskBadge(R, state)])], around(14));
const plain = server({ sid: 2, role: "Following", r: R }).marks;
export const SIGNS: readonly Own[] = [
  { id: "phase", piece: ({ measure, t }) => chip(t("stage.phase.Broadcast"), measure) },
  { id: "zxid", piece: ({ measure }) => zxidTag({ epoch: 1, counter: 1 }, measure) },
  of("ring", [...timer(R, "Following", 0.4), ...plain], around(36)),
  disk("idle"), disk("writing"), disk("unsynced"), disk("failed"),
  of("selected", server({ sid: 2, role: "Following", r: R, state: "selected" }).marks, around(40)),
];

const packet = (family: TokenOptions["family"]) => (kind: string, letters: string): Packet => ({ kind, token: { family, letters } });
const election = packet("election");
const sync = packet("sync");
const broadcast = packet("broadcast");
const ofClient = packet("client");
const paxos1 = packet("paxos1");
const paxos2 = packet("paxos2");
const example = { family: "broadcast", letters: "P" } as const;

/** Messages by what they are for. */
export const MESSAGES: readonly { id: string; entries: readonly Entry[] }[] = [
  { id: "election", entries: [election("NOTIFICATION", "N"), of("ballot", ballot(3).marks, around(20))] },
  { id: "discovery", entries: [
    sync("FOLLOWERINFO", "FI"), sync("OBSERVERINFO", "OI"), sync("LEADERINFO", "LI"), sync("ACKEPOCH", "AE"),
  ] },
  { id: "sync", entries: [
    sync("DIFF", "DF"), sync("TRUNC", "TR"), sync("SNAP", "SN"), sync("NEWLEADER", "NL"), sync("UPTODATE", "UP"),
  ] },
  { id: "writes", entries: [
    broadcast("REQUEST", "RQ"), broadcast("PROPOSAL", "P"), broadcast("ACK", "A"), broadcast("COMMIT", "C"), broadcast("INFORM", "IN"),
    broadcast("SYNC", "SY"), broadcast("REVALIDATE", "RV"),
  ] },
  { id: "clients", entries: [
    of("client", client({ name: "C1" }).marks, around(30, 34)), ofClient("connect", "CN"),
    of("requests", token({ family: "client", letters: "cr" }).marks, around(20)),
    of("reply", token({ family: "client", letters: "OK", reply: true, lettersInside: true }).marks, around(20)),
    ofClient("watch event", "W"),
    { id: "watch", piece: ({ measure }) => watchChip("/a", measure) },
    of("holds", claim(true), around(14)), of("waits", claim(false), around(14)),
  ] },
  { id: "all", entries: [
    of("held", token({ ...example, state: "held" }).marks, around(26)), of("lost", token({ ...example, state: "dropped" }).marks, around(26)),
    { id: "pile", piece: ({ measure }) => ({ marks: [...heap(example), ...heapCount(14, 9, measure).marks], box: around(38, 32) }) },
    of("heartbeat", token({ family: "heartbeat", letters: "" }).marks, around(14)),
  ] },
];

const entry = (state: LogEntry["state"], epoch = 1): Piece => tile({ zxid: { epoch, counter: 7 }, op: "set", state });
const tiles = (["memory", "disk", "acked", "committed", "applied", "truncated", "torn", "snapshot"] as const)
  .map((state): Own => ({ id: `tile.${state}`, piece: () => entry(state) }));
const epochs = [1, 2, 3].map((epoch, i) => at(i * 16, i * 8, entry("committed", epoch).marks));
export const LOG: readonly Own[] = [...tiles, of("epochs", epochs, { x: -1, y: -1, width: 80, height: 62 })];

const SLOT = 44;
const slots = (["in", "expected", "open", "down", "cut"] as const)
  .map((state): Own => of(`slot.${state}`, slot("acks", null, state, SLOT), { x: -1, y: -1, width: SLOT + 2, height: SLOT + 2 }));
const counted = {
  of: "acks" as const, candidate: null, epoch: null, zxid: null, have: 1, need: 2,
  slots: (["open", "open", "in"] as const).map((state, i) => ({ sid: i + 1, state })),
};
export const VOTES: readonly Own[] = [
  { id: "tray", piece: ({ measure }) => trayPill(counted, { owner: "S3", title: "", short: "", count: "1/2" }, measure) }, ...slots,
];

/** In the order in which a run has them. */
export const AXIS: readonly AxisMark[] = [
  "started", "elected", "established", "committed", "watch", "crashed", "truncated", "cut", "healed", "disturbed", "expired",
  "halted", "broken",
];
const track = (y: number): Mark => ({ d: box(0, y, 76, 14, 7), fill: "groove" });
const axisBox: Box = { x: 0, y: 0, width: 76, height: 36 };
export const ON_AXIS: readonly Own[] = [
  of("now", [
    track(11), { d: box(26, 1, 24, 34, 9), fill: "ink-btn" }, { d: "M36 11V25M40 11V25", stroke: "ink-btn-text", width: 2 },
  ], axisBox),
  of("fold", [track(11), { d: "M28 18 31 13l4 10 4-10 4 10 4-10 1 5", stroke: "text", width: 1.6 }], axisBox),
  of("fork", [track(11), { d: "M33.200 18a4.800 4.800 0 1 0 9.600 0a4.800 4.800 0 1 0-9.600 0Z", fill: "surface", stroke: "text", width: 2.5 }], axisBox),
];

const way = { from: { x: 0, y: 34 }, to: { x: 76, y: 34 } };
const wayBox: Box = { x: 0, y: 4, width: 76, height: 60 };
export const WALLS: readonly Own[] = [
  of("way", [groove(way, 12), ...chevrons(way)], wayBox),
  of("wall", [wall({ x: 38, y: 0 }, { x: 38, y: 68 })], wayBox),
  of("oneWay", [groove(way, 12), wall({ x: 38, y: 18 }, { x: 38, y: 50 })], wayBox),
];

const process = { up: true, state: "rest" as const, scale: 0.7 };
export const PAXOS: readonly Entry[] = [
  of("proposer", proposer({ ...process, name: "P1" }, false), around(38)),
  { id: "acceptor", piece: ({ measure }) => ({
    marks: mat({
      ...process, name: "A1", form: "compact", promised: { round: 1, words: "1·P1" }, accepted: null,
      words: { role: "", note: "", promised: "", accepted: "" },
    }, measure),
    box: around(MATS.compact.width / 2 + 4, 42),
  }) },
  of("learner", learner({ ...process, name: "L1" }), around(38)),
  paxos1("PREPARE", "PR"), paxos1("PROMISE", "PM"), paxos1("NACK", "NK"), paxos2("ACCEPT", "AC"), paxos2("ACCEPTED", "AD"),
];
