// The core's invariants in words and in groups. Whoever imports this has their words.
import { INVARIANTS } from "../core/types";
import { isKey, loadBundles, t } from "../i18n/t.svelte";

await loadBundles("broken");

/** By the letters with which their ids begin. */
const GROUPS = [["broadcast", "Z"], ["local", "L"], ["election", "EQ"], ["clients", "K"], ["watches", "W"], ["paxos", "X"]] as const;

/** The rules that a run of servers, or of Paxos, is held to. */
export const groupsFor = (paxos: boolean) => GROUPS.filter(([name]) => (name === "paxos") === paxos).map(([name, letters]) => ({
  name, rules: Object.entries(INVARIANTS).filter(([id]) => letters.includes(id.charAt(0))).map(([id, live]) => ({ id, live })),
}));

export function sentence(id: string): string {
  const key = `broken.${id}`;
  return isKey(key) ? t(key) : "";
}
