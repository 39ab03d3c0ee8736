// A second simulator, separate from the lab's.
import { WorkerClient, type Port, startWorker } from "../../worker-client";
import type { Request } from "../../types";
import type { Position } from "../record/cursor";

const ignore = (): void => undefined;

/**
 * Starts a simulator without status callbacks: if it fails, its requests do. The caller closes it.
 */
export const spareCore = (port: Port = startWorker()): WorkerClient =>
  new WorkerClient(port, { loading: ignore, ready: ignore, failed: ignore });

/** Returns the link of a run whose simulator has failed, by repeating its requests on a new one. */
export async function rescue(
  journal: readonly Request[],
  { branch, position }: Position,
  core = spareCore(),
): Promise<string> {
  try {
    let length = 0;
    for (const request of journal)
      length = (await core.ask(request)).view.branches[branch]?.length ?? 0;
    await core.ask({ do: "seek", branch, position: Math.min(position, length) });
    return (await core.ask({ do: "export", as: "zlab" })).data ?? "";
  } finally {
    core.close();
  }
}
