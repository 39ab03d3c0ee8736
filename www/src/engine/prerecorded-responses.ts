// Answers the first requests before the simulator has loaded. The responses for the default run are
// recorded at build time (tools/first-run.ts). The simulator still executes each request silently,
// so that its state matches the page's.
import { skipSharing } from "./deduplicate-frames";
import type { Port, ToWorker } from "./worker-client";
import type { Answer, Request } from "./types";

/** A recorded request and its response. */
export type Known = { request: Request; answer: Answer };

/** The answers that may come next, in order. */
type Recording = readonly Known[];

/**
 * Wraps a port, and answers from `known` for as long as the requests match it in order. After its
 * end, it answers from the one of the `sequels` that they match.
 */
export function ahead(
  core: Port,
  known: Promise<Recording>,
  sequels: Promise<readonly Recording[]> = Promise.resolve([]),
): Port {
  let answer: (message: ToWorker, done: Known["answer"]) => void = () => undefined;
  // A simulator that has loaded does not wait for the download of the sequels.
  let skipSequels = (): void => undefined;
  let later: Promise<readonly Recording[]> | null = new Promise((resolve) => {
    skipSequels = () => resolve([]);
    sequels.then(resolve, skipSequels);
  });
  let candidates: Promise<readonly Recording[]> = known.then(
    (recording) => [recording],
    () => [],
  );

  /** Returns the rest of the recordings that begin with the message's request. */
  async function serve(message: ToWorker, open: readonly Recording[]): Promise<Recording[]> {
    let recordings = open;
    if (later && open[0]?.length === 0) {
      recordings = await later;
      later = null;
    }

    // JSON omits undefined fields.
    const request = JSON.stringify({ ...message, id: undefined, v: undefined });
    const matching = recordings.filter(([next]) => JSON.stringify(next?.request) === request);
    const next = matching[0]?.[0];
    core.send(next ? { ...message, silent: true } : message);
    if (!next) return [];

    // For these few frames, a quick first picture matters more than memory.
    if (next.answer.ok) skipSharing(next.answer.frames);
    answer(message, next.answer);
    return matching.map((recording) => recording.slice(1));
  }

  return {
    ...core,
    send(message) {
      candidates = candidates.then((open) => serve(message, open));
    },
    listen(received, failed) {
      answer = ({ id }, done) => received({ is: "answer", answer: { ...done, id } });
      core.listen((message) => {
        if (message.is === "ready") skipSequels();
        received(message);
      }, failed);
    },
  };
}
