// How the fault dialog presents each script action. A missing action is a type error.
import type { FORMS } from "../../../engine/action-definitions";
import type { IconName } from "../../../ui/icons";
import type { TargetedAction } from "../choose-target";

/** `wait` is omitted because the timeline advances time. */
export type FaultName = Exclude<keyof typeof FORMS, "Wait">;

export const GROUPS = ["processes", "messages", "links", "ensemble", "disks", "clocks"] as const;

/** The state that a server must be in to be the fault's target. */
export type ServerCondition =
  | "up"
  | "down"
  | "running"
  | "paused"
  | "writing"
  | "full"
  | "backedUp"
  | "firewalled";

/** Something that the run must currently have. */
export type Requirement =
  | "zookeeper"
  | "peers"
  | "datagrams"
  | "blockedLink"
  | "networkFault"
  | "message"
  | "session"
  | "followers"
  | "randomFaults";

export type Fault = {
  group: (typeof GROUPS)[number];
  icon: IconName;
  server?: ServerCondition;
  needs?: readonly Requirement[];
  /** Replaces the form with an action whose target is chosen on the stage. */
  action?: TargetedAction;
  /** The initial values of numeric fields, by argument name, in the fields' units. */
  defaults?: Readonly<Record<string, number>>;
};

export const FAULTS: Readonly<Record<FaultName, Fault>> = {
  Crash: { group: "processes", icon: "crash", server: "up" },
  Tear: { group: "processes", icon: "crash", server: "writing" },
  PowerOff: { group: "processes", icon: "crash", server: "up" },
  Start: { group: "processes", icon: "restart", server: "down" },
  Pause: { group: "processes", icon: "hold", server: "running" },
  Resume: { group: "processes", icon: "release", server: "paused" },
  Oversleep: { group: "processes", icon: "clock", needs: ["zookeeper", "session"] },
  Cut: { group: "links", icon: "partition", needs: ["peers"] },
  Isolate: { group: "links", icon: "partition", needs: ["peers"] },
  CutOneWay: { group: "links", icon: "cut" },
  BlockPort: { group: "links", icon: "cut", needs: ["zookeeper", "peers"] },
  Delay: { group: "links", icon: "slow", defaults: { by: 500 } },
  Jitter: { group: "links", icon: "jitter", defaults: { most: 100 } },
  Lossy: { group: "links", icon: "drop", defaults: { lost: 30 } },
  Reset: { group: "links", icon: "restart", needs: ["zookeeper"] },
  Heal: { group: "links", icon: "heal", needs: ["blockedLink"] },
  HealOneWay: { group: "links", icon: "heal", needs: ["blockedLink"] },
  UnblockPort: { group: "links", icon: "heal", server: "firewalled" },
  HealAll: { group: "links", icon: "heal", needs: ["networkFault"] },
  Hold: { group: "messages", icon: "hold" },
  Release: { group: "messages", icon: "release" },
  ReleaseAll: { group: "messages", icon: "release" },
  Lose: { group: "messages", icon: "drop" },
  Deliver: { group: "messages", icon: "deliver", needs: ["message"], action: "deliver" },
  Duplicate: {
    group: "messages",
    icon: "copy",
    needs: ["datagrams", "message"],
    action: "duplicate",
  },
  Double: { group: "messages", icon: "copy", needs: ["datagrams"] },
  Forge: { group: "messages", icon: "write", needs: ["zookeeper", "datagrams"] },
  SlowDisk: { group: "disks", icon: "slow", defaults: { sync: 500 } },
  HoldReads: { group: "disks", icon: "hold", needs: ["zookeeper", "peers"] },
  LoseSectors: {
    group: "disks",
    icon: "crash",
    server: "writing",
    defaults: { mask: 1, syncs: 0 },
  },
  FailDisk: { group: "disks", icon: "crash" },
  FillDisk: { group: "disks", icon: "disk", defaults: { left: 0 } },
  FreeDisk: { group: "disks", icon: "disk", server: "full" },
  FlipByte: { group: "disks", icon: "jitter", needs: ["zookeeper"], defaults: { byte: 40 } },
  Wipe: { group: "disks", icon: "wipe", server: "down" },
  CopyDisk: { group: "disks", icon: "copy" },
  RestoreDisk: { group: "disks", icon: "undo", server: "backedUp" },
  JumpClock: { group: "clocks", icon: "clock", needs: ["zookeeper"], defaults: { by: 600 } },
  DriftClock: { group: "clocks", icon: "clock", defaults: { fast: 10 } },
  Elect: { group: "ensemble", icon: "crown", needs: ["zookeeper", "followers"] },
  Trouble: { group: "ensemble", icon: "dice", defaults: { every: 10_000, times: 5 } },
  Calm: { group: "ensemble", icon: "check", needs: ["randomFaults"] },
  Myid: { group: "ensemble", icon: "write", needs: ["zookeeper", "peers"] },
  ZooCfg: { group: "ensemble", icon: "list", needs: ["zookeeper", "peers"] },
};

export const FAULT_NAMES = Object.keys(FAULTS) as FaultName[];
