// The scenarios: scripts in `lessons/` that are not lessons, grouped by their related lesson.
import type { LessonId } from "../lesson/catalogue";
import type { StageView } from "../ui/views";

/** `av-4-b` is lessons/av-4/script-b.txt. A scenario opens at the mark after the slash, or else after its start-up. */
const SCENARIOS_BY_LESSON: { readonly [L in LessonId]: readonly string[] } = {
  ensemble: ["av-2", "av-9", "av-9-b/first", "se-1-b"],
  "el-1": ["el-5", "el-5-b/crash", "el-6", "el-6-b", "el-7", "el-7-b", "el-7-c", "fa-9/wrong"],
  "zb-3": ["pk-1/write", "av-8/slow", "av-8-b/slow"],
  "newest-wins": [
    "el-2/crash",
    "el-3/crash",
    "el-3-b/crash",
    "el-4/card-1",
    "el-8",
    "el-9",
    "el-9-b",
    "el-10",
    "bg-22/join",
    "bg-23/cut",
    "bg-48/silenced",
  ],
  majority: [
    "av-1/cut",
    "av-3/three",
    "av-3-b",
    "av-4",
    "av-4-b",
    "av-4-c",
    "av-6/silence",
    "av-7",
    "bg-35",
  ],
  epochs: [
    "av-5/split",
    "zb-1",
    "zb-1-b",
    "zb-1-c",
    "zb-1-d",
    "zb-8",
    "fa-10/pause",
    "fa-10-b/pause",
    "bg-13",
    "bg-19",
    "bg-20",
    "bg-34",
  ],
  uncommitted: [
    "zb-2",
    "zb-6/write",
    "zb-7/write",
    "zb-7-b/write",
    "zb-7-c/write",
    "zb-7-d/write",
    "bg-6",
    "bg-31/write",
  ],
  "catching-up": [
    "sy-1/return",
    "sy-2/return",
    "sy-2-b/return",
    "sy-3/return",
    "sy-4/return",
    "sy-4-b/return",
    "sy-4-c/return",
    "sy-5/join",
    "fa-12",
    "bg-7/away",
    "bg-8/return",
    "bg-9/slow",
    "bg-11/return",
    "bg-12",
    "bg-16",
    "bg-21/join",
  ],
  disks: [
    "fa-1/write",
    "fa-1-b/write",
    "fa-1-c/write",
    "fa-2/write",
    "fa-3/damage",
    "fa-3-b/damage",
    "fa-4/full",
    "fa-5/fail",
    "fa-6/lost",
    "fa-7/write",
    "fa-7-b/write",
    "fa-8/backup",
    "fa-13/off",
    "bg-10/return",
    "bg-10-b/return",
    "bg-15",
    "bg-17/fail",
    "bg-17-b/fail",
    "bg-26/restart",
    "bg-33/write",
    "bg-47/return",
  ],
  observers: ["sy-6", "sy-6-b", "bg-29", "bg-49/change", "bg-49-b/change", "bg-50", "bg-50-b"],
  znodes: [
    "dm-1",
    "dm-2",
    "dm-2-b",
    "dm-3",
    "dm-4",
    "dm-5",
    "dm-6",
    "dm-7",
    "dm-8",
    "bg-40",
    "bg-41/snap",
  ],
  "stale-reads": ["zb-4/write", "zb-5/cut", "zb-5-b/healthy", "zb-9", "se-5-b/behind", "bg-27"],
  sessions: [
    "se-1/start",
    "se-2",
    "se-3/touch",
    "se-4/silent",
    "av-10/stop",
    "fa-11/jump",
    "bg-25/start",
    "bg-28/close",
    "bg-36/join",
    "bg-37/crash",
    "bg-51",
  ],
  watches: [
    "wa-1",
    "wa-2",
    "wa-2-b",
    "wa-3/change",
    "wa-4",
    "wa-5/away",
    "rc-1",
    "bg-38/write",
    "bg-39/away",
  ],
  "lost-answer": ["rc-7-c/lost", "se-5/move"],
  locks: ["rc-6-b", "rc-6", "rc-7-e", "rc-7", "rc-7-b", "rc-7-d"],
  fencing: ["rc-3-b/sleep"],
  recipes: ["rc-2", "rc-3", "rc-3-c", "rc-4", "rc-5/count", "rc-5-b/full", "rc-5-c", "rc-8"],
  paxos: [
    "px-1",
    "px-2",
    "px-3",
    "px-4",
    "px-5",
    "px-5-b",
    "px-6",
    "px-6-b/read",
    "px-8",
    "px-8-b",
    "bg-46",
  ],
  "paxos-and-zab": ["px-7"],
  "bg-1": [
    "bg-2",
    "bg-3/write",
    "bg-4/write",
    "bg-5/write",
    "bg-14",
    "bg-18/join",
    "bg-18-b/join",
    "bg-43/join",
  ],
};

export type Scenario = { id: string; lesson: LessonId; mark: string | undefined };

export const SCENARIOS: readonly Scenario[] = Object.entries(SCENARIOS_BY_LESSON).flatMap(
  ([lesson, routes]) =>
    routes.map((route) => {
      const [id = "", mark] = route.split("/");
      return { id, lesson: lesson as LessonId, mark };
    }),
);

/** Fifty clients do not fit on the stage. These run only in the command-line simulator. */
export const hasTooManyClients = (id: string): boolean => id === "rc-6" || id === "rc-7";

export const fileOf = (id: string): string =>
  id.replace(/^(\w+-\d+)(-\w)?$/, "lessons/$1/script$2.txt");

export const commandOf = (id: string): string => `zablab-sim run ${fileOf(id)}`;

export const scenariosOf = (lesson: LessonId): string[] =>
  SCENARIOS.filter((item) => item.lesson === lesson).map(({ id }) => id);

/** Returns true if the script has `given bug`. Lists use this instead of loading the scripts. */
export const hasBug = (id: string): boolean =>
  /^bg-\d+$/.test(id) ||
  ["av-4-b", "bg-18-b", "el-9-b", "fa-1-c", "fa-10-b", "px-6", "px-8"].includes(id);

/** Returns the view that shows a scenario's subject: the tree for znodes, watches and recipes. */
export const viewOf = (id: string): StageView => (/^(dm|rc|wa)-/.test(id) ? "data" : "servers");
