// Answers the first requests before the simulator has loaded. The responses for the default run are
// recorded at build time (tools/first-run.ts). The simulator still executes each request silently,
// so that its state matches the page's.
import { skipSharing } from "./deduplicate-frames";
import type { Port, ToWorker } from "./worker-client";
import type { Answer, Request } from "./types";

/** A recorded request and its response. */
export type Known = { request: Request; answer: Answer };

/** Wraps a port, and answers from `known` for as long as the requests match it in order. */
export function ahead(core: Port, known: Promise<readonly Known[]>): Port {
  let answer: (message: ToWorker, done: Known["answer"]) => void = () => undefined;
  let rest = known.catch((): readonly Known[] => []);
  return {
    ...core,
    send(message) {
      // JSON omits undefined fields.
      const request = { ...message, id: undefined, v: undefined };
      rest = rest.then(([next, ...others]) => {
        const isNext =
          next !== undefined && JSON.stringify(next.request) === JSON.stringify(request);
        core.send(isNext ? { ...message, silent: true } : message);
        if (!isNext) return [];
        // For these few frames, a quick first picture matters more than memory.
        if (next.answer.ok) skipSharing(next.answer.frames);
        answer(message, next.answer);
        return others;
      });
    },
    listen(received, failed) {
      answer = ({ id }, done) => received({ is: "answer", answer: { ...done, id } });
      core.listen(received, failed);
    },
  };
}
