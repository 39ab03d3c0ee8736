// One-click writes and reads.
import { quoted } from "../../engine/model/setups/script-text";
import type { ActionDetails, ClientFrame } from "../../engine/types";
import { type Color, colorAfter } from "../../engine/model/picture/value-colors";
import type { Picture } from "../../engine/model/picture/picture";
import { needsConnect } from "./action-conditions";
import { lastingConnectLine } from "./script-lines";

const pathWord = (path: string): string => (/^[\w/.-]+$/.test(path) ? path : quoted(path));

const connected = (client: ClientFrame, { servers }: Picture): string[] =>
  needsConnect(client)
    ? [
        lastingConnectLine(
          client.name,
          servers.map(({ sid }) => sid),
        ),
      ]
    : [];

/** Creates or changes a znode. By default, it gets a color other than the last one written. */
export function writeLines(
  client: ClientFrame,
  path: string,
  picture: Picture,
  color?: Color,
): string[] {
  const znode = picture.data.committed.get(path);
  const pending = client.pending.findLast((call) => call.path === path && call.value !== undefined);
  const value = color ?? colorAfter(pending?.value ?? znode?.data);
  const line = `${client.name}: ${znode || pending ? "set" : "create"} ${pathWord(path)} ${quoted(value)}`;
  return [...connected(client, picture), line];
}

export const readLines = (client: ClientFrame, path: string, picture: Picture): string[] => [
  ...connected(client, picture),
  `${client.name}: get ${pathWord(path)}`,
];

export const isWrite = ({ keyword }: ActionDetails): boolean =>
  keyword === "set" || keyword === "create";
