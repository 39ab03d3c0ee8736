// How the page offers each row of the core's table of acts: in which group, and what has to be so. Pure. A row that is
// missing here, or that has no words, fails the check of types.
import type { FORMS } from "../core/acts";
import type { ActId } from "../shell/acts";
import type { IconName } from "../shell/icons";

export type ActName = keyof typeof FORMS;
/** Time passes by itself here. */
export type Offered = Exclude<ActName, "Wait">;

export const GROUPS = ["processes", "links", "messages", "ensemble", "disks", "clocks"] as const;

/** What must be true of each server that an act names first. */
export type Condition = "up" | "down" | "running" | "paused" | "writing" | "full" | "copied";
/** What must be there in the run. */
export type Premise = "zookeeper" | "peers" | "datagrams" | "cut" | "harm" | "flight" | "session" | "followers" | "trouble";

export type Offer = {
  group: (typeof GROUPS)[number];
  icon: IconName;
  server?: Condition;
  needs?: readonly Premise[];
  /** In the place of a form: a tool that is aimed on the stage. */
  tool?: ActId;
  /** What its numbers are at first, by their names, in the units of their fields. */
  first?: { readonly [arg: string]: number };
};

export const OFFERS: { readonly [A in Offered]: Offer } = {
  Crash: { group: "processes", icon: "crash", server: "up" },
  Tear: { group: "processes", icon: "crash", server: "writing" },
  PowerOff: { group: "processes", icon: "crash", server: "up" },
  Start: { group: "processes", icon: "restart", server: "down" },
  Pause: { group: "processes", icon: "hold", server: "running" },
  Resume: { group: "processes", icon: "release", server: "paused" },
  Oversleep: { group: "processes", icon: "clock", needs: ["zookeeper", "session"] },
  Cut: { group: "links", icon: "wall", needs: ["peers"] },
  CutOneWay: { group: "links", icon: "cut" },
  Delay: { group: "links", icon: "slow", first: { by: 500 } },
  Jitter: { group: "links", icon: "jitter", first: { most: 100 } },
  Lossy: { group: "links", icon: "drop", first: { lost: 30 } },
  Reset: { group: "links", icon: "restart", needs: ["zookeeper"] },
  Heal: { group: "links", icon: "heal", needs: ["cut"] },
  HealAll: { group: "links", icon: "heal", needs: ["harm"] },
  Hold: { group: "messages", icon: "hold" },
  Release: { group: "messages", icon: "release" },
  ReleaseAll: { group: "messages", icon: "release" },
  Lose: { group: "messages", icon: "drop" },
  Deliver: { group: "messages", icon: "deliver", needs: ["flight"], tool: "deliver" },
  Duplicate: { group: "messages", icon: "copy", needs: ["datagrams", "flight"], tool: "duplicate" },
  Double: { group: "messages", icon: "copy", needs: ["datagrams"] },
  Forge: { group: "messages", icon: "write", needs: ["zookeeper", "datagrams"] },
  SlowDisk: { group: "disks", icon: "slow", first: { sync: 500 } },
  HoldReads: { group: "disks", icon: "hold", needs: ["zookeeper", "peers"] },
  LoseSectors: { group: "disks", icon: "crash", server: "writing", first: { mask: 1, syncs: 0 } },
  FailDisk: { group: "disks", icon: "crash" },
  FillDisk: { group: "disks", icon: "disk", first: { left: 0 } },
  FreeDisk: { group: "disks", icon: "disk", server: "full" },
  FlipByte: { group: "disks", icon: "jitter", needs: ["zookeeper"], first: { byte: 40 } },
  Wipe: { group: "disks", icon: "wipe", server: "down" },
  CopyDisk: { group: "disks", icon: "copy" },
  RestoreDisk: { group: "disks", icon: "undo", server: "copied" },
  JumpClock: { group: "clocks", icon: "clock", needs: ["zookeeper"], first: { by: 600 } },
  DriftClock: { group: "clocks", icon: "clock", first: { fast: 10 } },
  Elect: { group: "ensemble", icon: "crown", needs: ["zookeeper", "followers"] },
  Trouble: { group: "ensemble", icon: "dice", first: { every: 10_000, times: 5 } },
  Calm: { group: "ensemble", icon: "tick", needs: ["trouble"] },
  Myid: { group: "ensemble", icon: "write", needs: ["zookeeper", "peers"] },
  ZooCfg: { group: "ensemble", icon: "list", needs: ["zookeeper", "peers"] },
};

export const OFFERED = Object.keys(OFFERS) as Offered[];
