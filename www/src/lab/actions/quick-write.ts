// One-click writes and reads, and the phases at which a write can be interrupted.
import { quoted } from "../../engine/model/setups/script-text";
import type { ActionDetails, ClientFrame, MessageFrame } from "../../engine/types";
import type { LabView } from "../../engine/model/api";
import { type Color, colorAfter } from "../../engine/model/picture/value-colors";
import type { Picture } from "../../engine/model/picture/picture";
import { needsConnect } from "./action-conditions";
import { connectLine } from "./script-lines";

const pathWord = (path: string): string => (/^[\w/.-]+$/.test(path) ? path : quoted(path));

const connected = (client: ClientFrame, { servers }: Picture): string[] =>
  needsConnect(client)
    ? [
        connectLine(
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

/** The message that is in flight in each phase of a write. */
const PHASES = {
  request: /^(set|create)$/,
  proposal: /^PROPOSAL$/,
  ack: /^ACK$/,
  commit: /^COMMIT$/,
  reply: /^reply$/,
};
export type WritePhase = keyof typeof PHASES;
export const WRITE_PHASES = Object.keys(PHASES) as WritePhase[];

/** A write that takes more steps than this has failed, or waits for an election. */
const STEPS_MAX = 300;

export const isWrite = ({ keyword }: ActionDetails): boolean =>
  keyword === "set" || keyword === "create";

/** Returns the step that begins each phase of the write at `position`, as far as it is recorded. */
export function phasesOf(
  lab: Pick<LabView, "frameAt" | "stepPicture">,
  position: number,
): Map<WritePhase, number> {
  const found = new Map<WritePhase, number>();
  const isAlone = lab.stepPicture?.servers.length === 1;
  let request: MessageFrame | undefined;
  for (let step = position; step < position + STEPS_MAX && !found.has("reply"); step += 1) {
    const frame = lab.frameAt(step);
    if (!frame) break;
    for (const message of frame.sent) {
      // The phases come in order. A single server sends nothing between request and reply.
      const phase = request && isAlone ? "reply" : WRITE_PHASES[found.size];
      if (!phase || message.family === "sync" || !PHASES[phase].test(message.kind)) continue;
      request ??= message;
      if (phase !== "reply" || message.to === request.from) found.set(phase, step);
    }
  }
  return found;
}
