// Creates a lab whose first branch replays a recording.
import { Lab } from "../../../engine/model/lab.svelte";
import { type Port, startWorker } from "../../../engine/worker-client";
import { WORKBENCH_PLAYBACK } from "../../../lab/workbench/playback-options";
import { RecordedBackend, type RecordedServers } from "./recorded-backend.svelte";
import { RecordedRun } from "./recorded-run";

export type RecordedLab = Lab<RecordedBackend>;

/** With `servers`, the lab shows them and sends them its actions while it follows the recording. */
export function createRecordedLab(
  port: Port = startWorker(),
  servers: RecordedServers | null = null,
): RecordedLab {
  return new Lab(port, {
    ...WORKBENCH_PLAYBACK,
    backend: { RunClass: RecordedRun, create: (state) => new RecordedBackend(state, servers) },
  });
}
