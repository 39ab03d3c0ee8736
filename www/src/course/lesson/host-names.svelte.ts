// Finds the hosts that a lesson names, such as `S2`, `A1` or `C1`, in the open run.
import { untrack } from "svelte";

import type { LabView } from "../../engine/model/api";
import type { Host } from "../../engine/types";
import { hostNamed } from "./introduced-parts";

/** The host with this name as a list, which is empty if the run has no such host. */
export type HostLookup = (name: string) => Host[];

/** The lookup reacts to a new run or client, but not to every frame of an animation. */
export function hostLookup(lab: () => LabView): HostLookup {
  const clients = $derived(lab().stepPicture?.clients);
  const clientNames = $derived(clients?.map(({ name }) => name).join());
  const picture = $derived.by(() => {
    void [clientNames, lab().runs];
    return untrack(() => lab().picture);
  });

  return (name) => {
    const host = picture && hostNamed(name, picture);
    return host ? [host] : [];
  };
}
