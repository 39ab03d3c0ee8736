// What things are called in the diagram: as elsewhere on the page, so that what is read there can be searched here.
import type { MessageFrame, Host, ServerFrame } from "../core/types";
import { isKey, t } from "../i18n/t.svelte";
import { called } from "../model/hosts";
import { serverName, zxidText } from "../panes/words";

type Servers = readonly ServerFrame[];

/** `S3→S1` */
export const wayName = ({ from, to }: MessageFrame, servers: Servers): string => `${called(from, servers)}→${called(to, servers)}`;

/** `PROPOSAL e1·1`, `NOTIFICATION for S3` */
export function kindName({ kind, ballot, zxid }: MessageFrame): string {
  const key = `kind.${kind}`;
  const name = isKey(key) ? t(key) : kind;
  const text = zxidText(zxid);
  if (ballot !== null) return t("pane.message.vote", { kind: name, server: serverName(ballot) });
  return text === null ? name : t("pane.message.title", { kind: name, zxid: text });
}

export const messageName = (flight: MessageFrame, servers: Servers): string => `${kindName(flight)} ${wayName(flight, servers)}`;

/** Whose step it is. */
export const hostName = (host: Host, servers: Servers): string => called(host, servers);
