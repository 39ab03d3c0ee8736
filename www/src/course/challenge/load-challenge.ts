// Loads a challenge's directory, which has the format of a lesson (docs/develop/lessons.md).
import { type LessonContent, lessonOf } from "../lesson/steps";

const directories = import.meta.glob<Record<string, string>>("./*/en.md", {
  base: "../../../../lessons/challenges",
  query: "?lesson-files",
  import: "default",
});

export async function loadChallenge(id: string): Promise<LessonContent> {
  return lessonOf((await directories[`./${id}/en.md`]?.()) ?? {});
}
