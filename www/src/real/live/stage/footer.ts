// The last row of a real server's figure: its process and its port.
import type { ServerFrame } from "../../../engine/types";
import { t } from "../../../i18n/t.svelte";
import type { ServerStatus } from "../status-types";

/** `left` is omitted if both texts do not fit. */
export type Footer = { left: string; right: string };

export const FOOTER = { size: 12, weight: 500, fill: "muted" };

/** The state of a process, unless it is running normally. */
export function processNote({ process, killed, stale, state }: ServerStatus): string | null {
  if (process === "paused") return t("live.process.paused");
  if (process === "down") return t(killed ? "live.process.killed" : "live.process.exited");
  if (!state) return t("live.process.starting");
  return stale ? t("live.process.silent") : null;
}

/** A note takes the place of the port, which moves to the left if there is no pid. */
function footerOf(pid: number | null, port: number, note: string | null): Footer {
  const portText = t("live.port", { port: String(port) });
  const left = pid !== null ? `pid ${pid}` : note === null ? "" : portText;
  return { left, right: note ?? portText };
}

export const presentFooter = (server: ServerStatus): Footer =>
  footerOf(server.pid, server.port, processNote(server));

/** A running server without a pid belongs to a simulated branch. */
export function recordedFooter({ process, up }: ServerFrame): Footer {
  const { pid = null, port = 0 } = process ?? {};
  return footerOf(pid, port, up && pid === null ? t("live.process.simulated") : null);
}
