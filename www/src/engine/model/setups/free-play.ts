// The run that the lab opens with: a healthy ensemble whose first client has written a color.
import { DEFAULT, type EnsembleOptions, scriptOf, SERVERS_MAX } from "./presets";
import { LASTING_SESSION } from "./script-text";
import { COLOR_PATH, COLORS } from "../picture/value-colors";
import { asVersion1 } from "../storage/version-1-script";

export type FreePlaySize = Pick<EnsembleOptions, "servers" | "clients">;

export const FREE_PLAY: FreePlaySize = { servers: 3, clients: 1 };

/** From this size, S1 stands between other servers on the stage, which leaves no room for a client. */
const LARGE_RING = 5;

const CONNECT_WAIT = "advance 100ms";
/** The last heartbeat must come late enough for playback to take the run as calm. */
const WRITE_WAIT = "advance 1900ms";
/** The end of every script of free play. */
const FIRST_WRITE = `${CONNECT_WAIT}\nc1: create ${COLOR_PATH} "${COLORS[0]}"\n${WRITE_WAIT}\n`;

/** The order in which servers get clients: in a large ring, those at its sides come first. */
export function homeOrder(sids: readonly number[]): number[] {
  if (sids.length < LARGE_RING) return [...sids];
  return [...new Set([...sids.slice(1, 2), ...sids.slice(-1), ...sids.slice(2), ...sids])];
}

/** `settings` are further `given` lines. */
export function freePlayScript(size: FreePlaySize, settings: readonly string[] = []): string {
  const homes = homeOrder(Array.from({ length: size.servers }, (_, index) => index + 1));
  const connects = Array.from({ length: size.clients }, (_, index) => {
    const first = index % homes.length;
    const servers = [...homes.slice(first), ...homes.slice(0, first)];
    return `c${index + 1}: connect ${servers.join()} ${LASTING_SESSION}`;
  });
  return [
    `${scriptOf({ ...DEFAULT, ...size })}given established`,
    ...settings,
    ...connects,
    FIRST_WRITE,
  ].join("\n");
}

/** Returns the size that a script was generated for, or null if it is not that of free play. */
export function freePlaySizeOf(script: string | null): FreePlaySize | null {
  if (script === null) return null;
  // Earlier releases have stored the script as version 1, and with other waits and timeouts.
  const comparable = (text: string): string =>
    asVersion1(text).replaceAll(` ${LASTING_SESSION}`, "");
  const current = comparable(script)
    .replace("run for 200ms", CONNECT_WAIT)
    .replace("run for 2500ms", WRITE_WAIT);
  if (!current.endsWith(FIRST_WRITE)) return null;

  for (let servers = 1; servers <= SERVERS_MAX; servers += 1) {
    // Each client makes the script longer.
    for (let clients = 0; ; clients += 1) {
      const generated = comparable(freePlayScript({ servers, clients }));
      if (generated === current) return { servers, clients };
      if (generated.length > current.length) break;
    }
  }
  return null;
}
