// The scripts of lessons/ that trigger a known bug.
import { loadMessages, t } from "../../i18n/t.svelte";
import { BUG_SCENARIOS } from "../../engine/bug-definitions";
import type { LabWith } from "../../engine/model/api";
import { bugSetup } from "../../engine/model/setups/bug-setups";
import { type Bug, findBug } from "../../engine/model/setups/bugs";

const LESSONS = "../../../../lessons";

const SCRIPTS = import.meta.glob<string>(
  [
    "../../../../lessons/scenarios/*/bug-*.txt",
    "../../../../lessons/challenges/vote-order/script-{id-only,id-over-zxid,zxid-first}.txt",
    "../../../../lessons/course/finding-bugs/script.txt",
  ],
  { query: "?raw", import: "default", eager: true },
);

/** The injected bugs of those scripts that are not scenarios, by the path of their `run.json`. */
const BUGS_OF_RUNS = import.meta.glob<string[]>(
  [
    "../../../../lessons/challenges/vote-order/run-{id-only,id-over-zxid,zxid-first}.json",
    "../../../../lessons/course/finding-bugs/run.json",
  ],
  { import: "bugs", eager: true },
);

/** Each bug with the path of a script that shows it. */
const PATHS = [
  ...Object.entries(BUGS_OF_RUNS).map(([run, [bug]]) => ({
    bug,
    path: run.replace(/run([^/]*)\.json$/, "script$1.txt"),
  })),
  ...Object.entries(BUG_SCENARIOS).map(([name, { bug, topic }]) => ({
    bug,
    path: `${LESSONS}/scenarios/${topic}/${name}.txt`,
  })),
];

export function scriptOfBug(wanted: Bug): string | undefined {
  const found = PATHS.find(({ bug }) => bug === wanted);
  return found && SCRIPTS[found.path];
}

/**
 * Opens the script of an address such as `#/bug/M02` at its start, or for `#/bug/M02/try` an ensemble
 * that has the bug. On failure, `lab.problem` has the reason.
 */
export async function openBug(
  lab: LabWith<"opener" | "refuse">,
  address: string,
): Promise<boolean> {
  const name = address.replace(/^#\/bug\/|\/try$/g, "");
  const bug = findBug(name);
  if (bug && address.endsWith("/try")) {
    const { script, actions } = bugSetup(bug);
    return lab.opener.open(script, actions);
  }

  const script = bug && scriptOfBug(bug);
  if (script) return lab.opener.openPlayed(script);
  await loadMessages();
  lab.refuse(t(bug ? "bugs.noScript" : "bugs.unknown", { bug: bug ?? name }));
  return false;
}
