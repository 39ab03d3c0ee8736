// Finds an order of hosts in which the members of each given group are neighbors.
import type { Host } from "../../../engine/types";
import type { Sides } from "../sides";

/** The first such order, when orders are compared like words whose alphabet is `hosts`. */
function firstOrder(hosts: readonly Host[], groups: Sides): Host[] | null {
  // What can follow depends only on which hosts are seated, so each set of them is tried once.
  const deadEnds = new Set<string>();

  function extend(seated: Host[]): Host[] | null {
    const rest = hosts.filter((host) => !seated.includes(host));
    if (rest.length === 0) return seated;
    if (deadEnds.has(rest.join())) return null;

    const begun = groups.filter(
      (group) =>
        group.some((host) => seated.includes(host)) && group.some((host) => rest.includes(host)),
    );
    for (const host of rest.filter((one) => begun.every((group) => group.includes(one)))) {
      const order = extend([...seated, host]);
      if (order) return order;
    }
    deadEnds.add(rest.join());
    return null;
  }

  return extend([]);
}

/** A division that no order can combine with the earlier ones is left out. */
export function orderKeeping(hosts: readonly Host[], divisions: readonly Sides[]): Host[] {
  let order = [...hosts];
  let kept: Sides = [];
  for (const groups of divisions) {
    const found = firstOrder(hosts, [...kept, ...groups]);
    if (!found) continue;
    order = found;
    kept = [...kept, ...groups];
  }
  return order;
}
