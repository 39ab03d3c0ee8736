// Opens the run of an author's item.
import type { LabWith } from "../../engine/model/api";
import { isRunLink } from "./playlist-format";

/** `source` is a script or a link. */
export const openSource = (lab: LabWith<"opener">, source: string): Promise<boolean> =>
  isRunLink(source) ? lab.opener.openLink(source) : lab.opener.openOwnScript(source);
