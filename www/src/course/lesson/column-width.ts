// Chooses the width of the column beside the servers or logs. Consecutive steps with the same
// picture share one width, so that the picture stays in place.
import { type Setting, settingAt } from "./layout";
import { type LessonContent, PRACTICE } from "./steps";
import type { Passage } from "./parse-text";

/** A task, a violation and a note fit a narrow column. Tables need a wide one. */
const COLUMNS = ["none", "narrow", "wide"] as const;
export type Column = (typeof COLUMNS)[number];

const hasSteadyPicture = ({ view, figure }: Setting): boolean =>
  figure === null && (view === "servers" || view === "logs");

function needOf({ znode, blocks }: Passage, setting: Setting, isTask: boolean): Column {
  const { panel, parts } = setting;
  if (znode || panel || blocks.some(({ is }) => is !== "note")) return "wide";
  return isTask || parts.has("violations") || blocks.length > 0 ? "narrow" : "none";
}

/** Returns the column of each English passage that shows the servers or logs. */
export function columnsOf({ texts, steps, runs }: LessonContent): Map<Passage, Column> {
  const groups: { picture: string; needs: Map<Passage, Column> }[] = [];
  for (const section of texts.en.sections) {
    const isTask = steps.some(({ is, name }) => is === "task" && name === section.name);
    for (const reply of [undefined, ...section.replies.filter(({ kind }) => kind === "why")]) {
      const passage = reply ?? section;
      const setting = settingAt(texts.en, section.name, reply);
      const hosts = runs.get(setting.run)?.hosts;
      const picture =
        section.name === PRACTICE ? PRACTICE : [setting.figure ?? setting.view, hosts].join();
      if (groups.at(-1)?.picture !== picture) groups.push({ picture, needs: new Map() });
      if (hasSteadyPicture(setting))
        groups.at(-1)?.needs.set(passage, needOf(passage, setting, isTask && !reply));
    }
  }
  return new Map(
    groups.flatMap(({ needs }) => {
      const widest = COLUMNS.findLast((one) => [...needs.values()].includes(one)) ?? "none";
      return [...needs.keys()].map((passage) => [passage, widest] as const);
    }),
  );
}
