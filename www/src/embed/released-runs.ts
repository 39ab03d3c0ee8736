// Step numbers in embeds of a scenario or a bug refer to the runs of protocol revision 1.
import table from "../../../lessons/released-runs.tsv?raw";
import { findBug } from "../model/bugs";
import { currentId } from "../ui/old-ids";

/** Returns the link of the released run if today's run takes other steps, and else `address`. */
export function releasedAddress(address: string): string {
  const [, kind, name = ""] = /^#\/(scenario|bug)\/([\w-]+)/.exec(address) ?? [];
  const id = kind === "bug" ? findBug(name) : currentId(name);
  const rows = [...table.matchAll(/^([\w -]+)\t(\S+)/gm)];
  return rows.find(([, ids = ""]) => id && ids.split(" ").includes(id))?.[2] ?? address;
}
