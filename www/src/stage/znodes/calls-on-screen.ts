// The clients whose calls stand beside the data view, which therefore need not draw them again.
import { untrack } from "svelte";
import { SvelteSet } from "svelte/reactivity";

import type { Host } from "../../engine/types";

const lists = new SvelteSet<() => readonly Host[]>();

/** Returns the function that withdraws the clients. */
export function announceCalls(hosts: () => readonly Host[]): () => void {
  untrack(() => lists.add(hosts));
  return () => lists.delete(hosts);
}

export const hasCallsOnScreen = (host: Host): boolean =>
  [...lists].some((hosts) => hosts().includes(host));
