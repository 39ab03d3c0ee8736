// Makes every simulator in Node report the scripts without a revision that it has opened.
import type { Answer } from "../../src/engine/types";
import { Core } from "../../src/engine/wasm/zablab_wasm.js";
import { NO_REVISION, scriptWithoutRevision } from "./revision-guard";

const opened: string[] = [];

/** Throws if such a script has been opened since the last call. */
export function assertRevisionsNamed(): void {
  const scripts = opened.splice(0);
  if (scripts.length > 0) throw new Error(`${NO_REVISION}:\n${scripts.join("\n---\n")}`);
}

// `vi.spyOn` would keep every response in memory. An error in these methods would not reach the
// test, because a port calls them later.
const { handle, answer } = Core.prototype;

Core.prototype.handle = function (request) {
  const response = handle.call(this, request);
  const script = scriptWithoutRevision(request);
  if (script !== undefined && (response as Answer).ok) opened.push(script);
  return response;
};

Core.prototype.answer = function (request) {
  const response = answer.call(this, request);
  const script = scriptWithoutRevision(request);
  if (script !== undefined && (JSON.parse(response) as Answer).ok) opened.push(script);
  return response;
};
