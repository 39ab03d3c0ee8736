// Finds the tile of a log entry in a drawing.
import type { Sid } from "../../engine/types";
import { at, type Box, type Mark } from "../pieces/marks";
import { topicBoxes } from "./hit-test";
import type { Scene } from "./scene-items";

/** `zxid` has the form of `formatZxid`. Returns undefined for an entry that is not drawn. */
export type TileFinder = (sid: Sid, zxid: string) => Box | undefined;

/** `logs` has the marks that contain each server's tiles. */
export function tileFinder(logs: ReadonlyMap<Sid, readonly Mark[]>): TileFinder {
  return (sid, zxid) =>
    topicBoxes(logs.get(sid) ?? [], { x: 0, y: 0 }).find(({ topic }) =>
      topic.startsWith(`tile ${zxid} `),
    )?.box;
}

export function sceneTileFinder(scene: Scene | null): TileFinder {
  const logs = (scene?.hosts ?? []).flatMap(({ selects, origin, marks }) =>
    selects?.kind === "server" ? [[selects.sid, [at(origin.x, origin.y, marks)]] as const] : [],
  );
  return tileFinder(new Map(logs));
}
