// Checks whether two steps of a run have the same logs.
import type { ServerFrame } from "../../engine/types";
import { formatZxid } from "../../i18n/format";

/** The last zxid of each log, which determines its other entries. */
export const logEndsOf = (servers: readonly ServerFrame[]): string =>
  servers.map(({ log }) => log.slice(-1).map(({ zxid }) => formatZxid(zxid))).join();
