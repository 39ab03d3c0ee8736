// The words of a lesson, as they are written in `lessons/*/en.md`: what each part of the file is.
//
//   # The question of the lesson       and a line about its run
//   ## a milestone of the script       and what is said there
//   - answer: its words                or hints, one a line, under a task
//   ### why                            and what is said once the question is answered, or the task done
//   @tab log, @skip, @cures 3 17       what the page does there (docs/learn/lessons.md)
import { type Tab, TABS } from "../shell/tabs";

export type Section = {
  /** A milestone of the script, or `start`, `end` or `practice`. */
  name: string;
  say: string;
  items: string[];
  why: string;
  /** The tab of the inspector that it speaks of, and the server. */
  tab: Tab | null;
  sid: number | null;
  /** True if what lies between it and the next section is not played. */
  skips: boolean;
  /** The misconceptions that this moment cures, by their numbers. */
  cures: number[];
};

export type LessonText = { title: string; about: string; sections: Section[] };

/** Reads the words of a lesson. */
export const textOf = (file: string): LessonText => {
  const text: LessonText = { title: "", about: "", sections: [] };
  let isWhy = false;
  for (const line of file.split(/\r?\n/).map((one) => one.trim()).filter((one) => one !== "")) {
    const section = text.sections.at(-1);
    if (line.startsWith("### ")) isWhy = true;
    else if (line.startsWith("## ")) {
      text.sections.push({ name: line.slice(3), say: "", items: [], why: "", tab: null, sid: null, skips: false, cures: [] });
      isWhy = false;
    } else if (line.startsWith("# ")) text.title = line.slice(2);
    else if (!section) text.about = join(text.about, line);
    else if (line.startsWith("@")) direct(section, line);
    else if (line.startsWith("- ")) section.items.push(line.slice(2));
    else if (isWhy) section.why = join(section.why, line);
    else section.say = join(section.say, line);
  }
  return text;
};

const direct = (section: Section, line: string): void => {
  const [, name, sid] = /^@tab (\w+)(?: (\d+))?$/.exec(line) ?? [];
  const tab = TABS.find((one) => one === name);
  if (tab) Object.assign(section, { tab, sid: sid ? Number(sid) : null });
  else if (line === "@skip") section.skips = true;
  else if (/^@cures( \d+)+$/.test(line)) section.cures.push(...line.split(" ").slice(1).map(Number));
  else throw new Error(`"${line}" under "## ${section.name}": expected @skip, @cures NUMBER… or @tab ${TABS.join("|")}`);
};

export const sectionOf = (text: LessonText, name: string): Section | undefined => text.sections.find((one) => one.name === name);

/** Chinese has no blank after a sentence. */
const join = (before: string, line: string): string => (/^$|[。？！：；，]$/.test(before) ? before + line : `${before} ${line}`);

/** An answer as the script calls it, and its words. */
export const answerOf = (item: string): { key: string; words: string } => {
  const at = item.indexOf(": ");
  return { key: item.slice(0, at), words: item.slice(at + 2) };
};
