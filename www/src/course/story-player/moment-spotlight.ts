// What the lab marks at a moment: the hosts, log entries and znodes that its text names.
import { formatZxid } from "../../i18n/format";
import type { Spotlight } from "../../lab/band/spotlight";
import type { MomentText } from "../stories/scenario-text";

export function spotlightOf({ names, look }: MomentText): Spotlight {
  return {
    hosts: new Set(names.filter((name) => name.is === "host").map(({ host }) => host)),
    zxids: names.filter((name) => name.is === "zxid").map(({ zxid }) => formatZxid(zxid)),
    paths: names.filter((name) => name.is === "path").map(({ path }) => path),
    evidence: look.evidence,
  };
}
