// The scripts of lessons/ that trigger a known bug.
import { loadMessages, t } from "../../i18n/t.svelte";
import type { LabWith } from "../../engine/model/api";
import { bugSetup } from "../../engine/model/setups/bug-setups";
import { type Bug, findBug } from "../../engine/model/setups/bugs";

const SCRIPTS = Object.values(
  import.meta.glob<string>(
    [
      "../../../../lessons/scenarios/*/bug-*.txt",
      "../../../../lessons/challenges/vote-order/script-{id-only,id-over-zxid,zxid-first}.txt",
      "../../../../lessons/course/finding-bugs/script.txt",
    ],
    { query: "?raw", import: "default", eager: true },
  ),
);

export const scriptOfBug = (bug: Bug): string | undefined =>
  SCRIPTS.find((script) => new RegExp(`^given bug ${bug}\\b`, "m").test(script));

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
