// Text that several components of the data view share.
import type { ClaimFrame, ClientFrame, WatchType } from "../../engine/types";
import { currentLanguage, isKey, t, tOptional } from "../../i18n/t.svelte";

export const clientName = ({ name }: ClientFrame): string => name.toUpperCase();

/** A place in a queue, worded so that it is not taken for the sequence number. */
export function ordinal(rank: number): string {
  const form = new Intl.PluralRules(currentLanguage(), { type: "ordinal" }).select(rank);
  const key = `data.ordinal.${form}` as const;
  return t(isKey(key) ? key : "data.ordinal.other", { rank });
}

/** Read and write locks have texts of their own. */
export function claimText(claim: ClaimFrame, state: "holds" | "holder" | "believes"): string {
  const subject = claim.resource === "lock" ? claim.verb : claim.resource;
  return tOptional(`data.${state}.${subject}`) ?? t(`data.${state}.lock`);
}

/** Names the watch that `clients` have set on `path`, with its kind if they all agree. */
export function watchText(clients: readonly ClientFrame[], path: string): string {
  const kinds = new Set<WatchType>(
    clients.flatMap(({ watches }) =>
      watches.filter((watch) => watch.path === path).map(({ kind }) => kind),
    ),
  );
  const [kind] = kinds;
  return kind && kinds.size === 1 ? t(`data.arrow.${kind}`) : t("data.arrow.data");
}

/** Explains a ZooKeeper error, given its name such as `NONODE`. */
export function errorText(code: string): string {
  return tOptional(`data.code.${code}`, { code }) ?? t("data.code.other", { code });
}

/** Returns null for a client that is simply connected. */
export function clientState(client: ClientFrame, isRunning: boolean | undefined): string | null {
  if (client.paused) return t("data.paused");
  if (isRunning === false) return t("stage.client.crashed");
  return client.state === "Connected" ? null : t(`data.client.${client.state}`);
}
