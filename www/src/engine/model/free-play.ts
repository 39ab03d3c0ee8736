// The run that the lab opens with: a healthy ensemble whose first client has written a color.
import { actionsOf, DEFAULT, type EnsembleOptions, scriptOf } from "./presets";
import { COLOR_PATH, COLORS } from "./value-colors";

export type FreePlaySize = Pick<EnsembleOptions, "servers" | "clients">;

export const FREE_PLAY: FreePlaySize = { servers: 3, clients: 1 };

export function freePlayScript(size: FreePlaySize): string {
  // The servers have already started.
  const [, ...connects] = actionsOf({ ...DEFAULT, ...size });
  return [
    `${scriptOf({ ...DEFAULT, ...size })}given established`,
    ...connects,
    "run for 200ms",
    `c1: create ${COLOR_PATH} "${COLORS[0]}"`,
    "run for 1500ms",
    "",
  ].join("\n");
}

/** Returns the size that a script was generated for, or null if it is not that of free play. */
export function freePlaySizeOf(script: string | null): FreePlaySize | null {
  const servers = Number(script?.match(/^given servers (\d)$/m)?.[1] ?? 0);
  const clients = script?.match(/: connect /g)?.length ?? 0;
  return script === freePlayScript({ servers, clients }) ? { servers, clients } : null;
}
