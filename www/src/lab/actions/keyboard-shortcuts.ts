// Maps keys to commands. key-commands.ts executes them.

/** The commands that the page executes, because they concern its layout or dialogs. */
export const PAGE_COMMANDS = [
  "events",
  "server",
  "message",
  "votes",
  "log",
  "znodes",
  "clients",
  "sessions",
  "checks",
  "diagram",
  "find",
  "repeatCaption",
  "readState",
  "share",
  "help",
  "renameBranch",
  "lessonNext",
  "lessonBack",
  "escape",
  "present",
  "inspector",
  "data",
] as const;
export type PageCommand = (typeof PAGE_COMMANDS)[number];

/** Each command's keys, as `KeyboardEvent.key` with modifiers, in the order of the help. */
const BINDINGS = {
  time: {
    togglePlay: [" "],
    stepForward: [".", "ArrowRight"],
    stepBack: [",", "ArrowLeft"],
    nextMilestone: ["Shift+ArrowRight"],
    previousMilestone: ["Shift+ArrowLeft"],
    nextServerStep: [">"],
    previousServerStep: ["<"],
    start: ["Home"],
    end: ["End"],
    pageForward: ["PageDown"],
    pageBack: ["PageUp"],
    slower: ["-"],
    faster: ["="],
    previousBranch: ["["],
    nextBranch: ["]"],
    renameBranch: ["b"],
    undo: ["Ctrl+z"],
    redo: ["Shift+Ctrl+z"],
    lessonNext: ["n"],
    lessonBack: ["N"],
  },
  stage: {
    selectServer: ["1", "2", "3", "4", "5", "6", "7", "8", "9"],
    focusActions: ["ContextMenu"],
    crashOrStart: ["x"],
    blockLink: ["c"],
    partition: ["p"],
    healAll: ["f"],
    hold: ["h"],
    drop: ["d"],
    deliver: ["a"],
    duplicate: ["u"],
    earlier: ["{"],
    later: ["}"],
    request: ["w"],
    allFaults: ["F"],
  },
  page: {
    events: ["e"],
    server: ["i"],
    message: ["m"],
    votes: ["v"],
    log: ["l"],
    znodes: ["t"],
    clients: ["o"],
    sessions: ["S"],
    checks: ["k"],
    data: ["D"],
    diagram: ["s", "g"],
    find: ["/"],
    repeatCaption: ["r"],
    readState: ["R"],
    inspector: ["I"],
    present: ["P"],
    share: ["y"],
    help: ["?"],
    escape: ["Escape"],
  },
} as const;

export type KeyGroup = keyof typeof BINDINGS;
export type Command = { [G in KeyGroup]: keyof (typeof BINDINGS)[G] }[KeyGroup];

const bindingsOf = (group: KeyGroup) =>
  Object.entries(BINDINGS[group]) as [Command, readonly string[]][];

const KEY_GROUPS = Object.keys(BINDINGS) as KeyGroup[];

const COMMAND_BY_KEY = new Map(
  KEY_GROUPS.flatMap(bindingsOf).flatMap(([command, keys]) =>
    keys.map((key) => [key, command] as const),
  ),
);

/** The character keys that stay active when single-key shortcuts are off (WCAG 2.1.4). */
const TRANSPORT_KEYS = [" ", ".", ",", "-", "="];

export type KeyPress = Pick<KeyboardEvent, "key" | "shiftKey" | "ctrlKey" | "metaKey" | "altKey">;

/** Returns the command for a key press. `letters` enables the single-key shortcuts. */
export function commandFor(
  { key, shiftKey, ctrlKey, metaKey, altKey }: KeyPress,
  letters: boolean,
): Command | undefined {
  if (altKey) return undefined;
  const shift = shiftKey ? "Shift+" : "";
  if (ctrlKey || metaKey) return COMMAND_BY_KEY.get(`${shift}Ctrl+${key.toLowerCase()}`);
  if (key.length === 1 && !letters && !TRANSPORT_KEYS.includes(key)) return undefined;
  return COMMAND_BY_KEY.get(shift + key) ?? COMMAND_BY_KEY.get(key);
}

function keyLabels(command: Command, keys: readonly string[]): string[] {
  if (command === "selectServer") return ["1", "…", "9"];
  // The stage handles Enter itself, and few keyboards have a context menu key.
  if (command === "focusActions") return ["Enter"];
  return keys.map((key) =>
    key
      .replace(/^[A-Z]$/, "Shift+$&")
      .replace("+z", "+Z")
      .replace(" ", "Space")
      .replace("ArrowRight", "→")
      .replace("ArrowLeft", "←")
      .replace("Escape", "Esc"),
  );
}

export type KeyHelp = { readonly keys: readonly string[]; readonly command: Command };

const helpOf = (group: KeyGroup): KeyHelp[] =>
  bindingsOf(group).map(([command, keys]) => ({ command, keys: keyLabels(command, keys) }));

/** The key table for Help. The texts are `keys.group.<group>` and `keys.<command>`. */
export const KEY_HELP: Readonly<Record<KeyGroup, readonly KeyHelp[]>> = {
  time: helpOf("time"),
  stage: helpOf("stage"),
  page: helpOf("page"),
};
