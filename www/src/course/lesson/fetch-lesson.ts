// Fetches the two modules that the build makes of each lesson (tools/lessons, tools/plugins.ts).
// The early script uses this module, so it imports only types.
import type { Known } from "../../engine/prerecorded-responses";

const directories = import.meta.glob<Record<string, string>>("./*/en.md", {
  base: "../../../../lessons/course",
  query: "?lesson-files",
  import: "default",
});
const recordings = import.meta.glob<readonly Known[]>("./*/en.md", {
  base: "../../../../lessons/course",
  query: "?first-step",
  import: "default",
});

/** The texts, scripts and runs of a lesson, by file name. */
export const fetchLessonFiles = (id: string): Promise<Record<string, string>> | undefined =>
  directories[`./${id}/en.md`]?.();

/** The simulator's answers for the run of a lesson's first step. */
export const fetchFirstStep = (id: string): Promise<readonly Known[]> | undefined =>
  recordings[`./${id}/en.md`]?.();
