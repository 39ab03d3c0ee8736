// A core beside that of the lab.
import { Client, type Port, startWorker } from "../core/client";
import type { Request } from "../core/types";
import type { Position } from "./run";

const ignore = (): void => undefined;

/** Nobody watches it load: if it fails, its requests do. To be closed by who asks for it. */
export const spareCore = (port: Port = startWorker()): Client => new Client(port, { loading: ignore, ready: ignore, failed: ignore });

/** The link of a run whose core has failed: a new one is asked for all that the old one had still done. */
export async function rescue(journal: readonly Request[], { branch, position }: Position, core = spareCore()): Promise<string> {
  try {
    let length = 0;
    for (const request of journal) length = (await core.ask(request)).view.branches[branch]?.length ?? 0;
    await core.ask({ do: "seek", branch, position: Math.min(position, length) });
    return (await core.ask({ do: "export", as: "zlab" })).data ?? "";
  } finally {
    core.close();
  }
}
