// Loads a challenge's directory, which has the format of a lesson (docs/reference/lessons.md).
import { type LessonContent, lessonOf } from "../lesson/steps";

const files = import.meta.glob<string>("./*/{en.md,zh-CN.md,*.txt,run*.json}", {
  base: "../../../../lessons/challenges",
  query: "?raw",
  import: "default",
});

export async function loadChallenge(id: string): Promise<LessonContent> {
  const prefix = `./${id}/`;
  const entries = Object.entries(files)
    .filter(([path]) => path.startsWith(prefix))
    .map(async ([path, load]) => [path.slice(prefix.length), await load()] as const);
  return lessonOf(Object.fromEntries(await Promise.all(entries)));
}
