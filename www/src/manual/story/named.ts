// Finds the hosts, log entries and znodes that a moment's text names, so that the lab can mark them.
import { hostName, serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import type { Spotlight } from "../../lab/band/spotlight";
import type { MomentText } from "../scenario-text";

/** In a proposal number such as `1·P2`, the proposer is not the subject. */
const NAME = /(?<!·)\b[SCAPL]\d\b|\b\d+:\d+\b|(?<![\w/])(?:\/[\w-]+)+/g;

/** Returns names such as `S1`, `C2`, `1:4` and `/lock`, in the order of the text. */
export const namedIn = (text: string): Set<string> => new Set(text.match(NAME));

const namesOf = ({ en }: MomentText): string[] => [
  ...namedIn([en.title, ...en.paragraphs].join(" ")),
];

export const zxidsIn = (text: MomentText): string[] =>
  namesOf(text).filter((name) => name.includes(":"));

export function spotlightOf(
  text: MomentText,
  picture: Pick<Picture, "servers" | "clients">,
): Spotlight {
  const names = namesOf(text);
  const hosts = [
    ...picture.servers.map(({ sid }) => serverHost(sid)),
    ...picture.clients.map(({ host }) => host),
  ];
  return {
    hosts: new Set(hosts.filter((host) => names.includes(hostName(host, picture)))),
    zxids: zxidsIn(text),
    paths: names.filter((name) => name.startsWith("/")),
    evidence: text.look.evidence,
  };
}
