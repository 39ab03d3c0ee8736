// Keeps the live page's model supplied with the current recording of `zablab up`.
import { type LiveApi } from "../live-api";
import { keepOpen } from "../reconnect";
import type { Status } from "../status-types";
import type { RecordedLab } from "./recorded-lab";

/** The longest wait for bytes that `zablab up` has already recorded. */
const READ_TIMEOUT_MS = 10_000;

const pathOf = (id: string, from: number): string => `recording?from=${from}&id=${id}`;

/** Returns the bytes from an offset up to the present. Rejects if the recording is gone. */
async function readRest(api: LiveApi, id: string, from: number): Promise<Blob> {
  const signal = AbortSignal.timeout(READ_TIMEOUT_MS);
  const { recording } = await api.get<Status>("status", signal);
  if (recording.id !== id) throw new Error("a new recording has started");
  const parts: BlobPart[] = [];
  let missing = recording.bytes - from;
  if (missing <= 0) return new Blob();
  for await (const chunk of api.bytes(pathOf(id, from), signal)) {
    parts.push(chunk.slice());
    missing -= chunk.length;
    if (missing <= 0) return new Blob(parts);
  }
  throw new Error("the recording is shorter than its status says");
}

/** Call it once, while a component initializes. `currentId` is null if nothing is recorded. */
export function followRecording(
  lab: RecordedLab,
  api: LiveApi,
  currentId: () => string | null,
): void {
  const id = $derived(currentId());
  lab.backend.readRest = (id, from) => readRest(api, id, from);

  $effect(() => {
    const wanted = id;
    if (wanted === null) return;
    const controller = new AbortController();
    void keepOpen(controller.signal, async (signal) => {
      await lab.backend.follow(wanted, (from) => api.bytes(pathOf(wanted, from), signal), signal);
      if (lab.backend.stop) controller.abort();
    });
    return () => controller.abort();
  });

  $effect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    window.addEventListener("pagehide", () => lab.backend.storeView(), { signal });
    for (const type of ["pointerdown", "keydown"]) {
      window.addEventListener(type, () => lab.backend.keepCursor(), {
        signal,
        capture: true,
        once: true,
      });
    }
    return () => controller.abort();
  });
}
