// The names of hosts and messages in the diagram. They match the stage, so both can be searched.
import type { MessageFrame } from "../../engine/types";
import { zxidText } from "../../i18n/format-fields";
import { formatSeconds } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { hostName } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import { messageName } from "../pieces/message";

export type Hosts = Pick<Picture, "servers" | "clients"> | null;

/** Steps are often a millisecond apart, so the diagram shows three decimals. */
export const formatTime = (micros: number): string => formatSeconds(micros, 3);

/** For example `PROPOSAL 1:1` or `NOTIFICATION for S3`. */
export function messageTitle(message: MessageFrame): string {
  const kind = messageName(message);
  if (message.ballot !== null) {
    return t("diagram.message.vote", { kind, server: `S${message.ballot}` });
  }
  const zxid = zxidText(message.zxid);
  return zxid === null ? kind : `${kind} ${zxid}`;
}

/** For example `PROPOSAL 1:1 S3→S1`. */
export const describeMessage = (message: MessageFrame, hosts: Hosts): string =>
  `${messageTitle(message)} ${hostName(message.from, hosts)}→${hostName(message.to, hosts)}`;
