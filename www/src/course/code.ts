// An answer code: a student's name and results as one word, to be copied for a teacher.
// Its check sum finds a code that was cut or mistyped. It proves nothing: anybody can make one.
import { type Result, resultOf, resultText } from "../lesson/progress";

export type Sheet = { name: string; finished: readonly string[]; results: readonly Result[] };

const PREFIX = "zablab1";

/** FNV-1a. */
const sumOf = (text: string): string =>
  ([...text].reduce((sum, letter) => Math.imul(sum ^ letter.charCodeAt(0), 0x01000193), 0x811c9dc5) >>> 0).toString(36);

export const codeOf = ({ name, finished, results }: Sheet): string => {
  const text = [name.replace(/\s+/g, " ").trim(), finished.join(" "), ...results.map(resultText)].join("\n");
  const body = btoa(String.fromCharCode(...new TextEncoder().encode(text)));
  return `${PREFIX}.${body}.${sumOf(body)}`;
};

const sheetOf = (body: string): Sheet | null => {
  try {
    const text = new TextDecoder().decode(Uint8Array.from(atob(body), (letter) => letter.charCodeAt(0)));
    const [name = "", finished = "", ...lines] = text.split("\n");
    const results = lines.map(resultOf);
    return results.every((one) => one !== null) ? { name, finished: finished.match(/\S+/g) ?? [], results } : null;
  } catch {
    return null;
  }
};

/** The codes in a text, each once, whatever stands between them; and on which lines a damaged one begins. A mail may have wrapped them. */
export const sheetsIn = (text: string): { sheets: Sheet[]; damaged: number[] } => {
  const [before = "", ...codes] = text.split(`${PREFIX}.`);
  const sheets = new Map<string, Sheet>();
  const damaged: number[] = [];
  let line = before.split("\n").length;
  for (const code of codes) {
    const [body = "", rest = ""] = code.replace(/\s/g, "").split(".");
    const sheet = rest.startsWith(sumOf(body)) ? sheetOf(body) : null;
    if (sheet) sheets.set(body, sheet);
    else damaged.push(line);
    line += code.split("\n").length - 1;
  }
  return { sheets: [...sheets.values()], damaged };
};

export type Miss = { lesson: string; part: string; said: string; count: number; of: number };

/** The wrong answers of a class, the most common first. `of`: how many answered that question. */
export const missesOf = (sheets: readonly Sheet[]): Miss[] => {
  const answers = sheets.flatMap(({ results }) => results).filter(({ kind }) => kind === "question");
  const misses = new Map<string, Miss>();
  for (const { lesson, part, said } of answers.filter(({ well }) => well === 0)) {
    const key = `${lesson} ${part} ${said}`;
    const miss = misses.get(key) ?? { lesson, part, said, count: 0, of: answers.filter((one) => one.lesson === lesson && one.part === part).length };
    misses.set(key, { ...miss, count: miss.count + 1 });
  }
  return [...misses.values()].sort((a, b) => b.count - a.count);
};
