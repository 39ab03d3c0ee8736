// A lesson's practice: a script with gaps, filled by seed. What is right is not known here; the core says it.

/** What was drawn, by the names of the gaps. */
export type Drawn = ReadonlyMap<string, string>;

export type Practice = {
  drawn: Drawn;
  /** The script up to the question, and the same up to where the answer shows. */
  asked: string;
  shown: string;
  /** The question. */
  line: string;
};

/** Fills `{a}`, `{a+1}` and `{a-b}`. */
export const fill = (text: string, drawn: Drawn): string => text.replace(/\{(\w+(?:[+-]\w+)*)\}/g, (gap, sum: string) => {
  const numbers = [...sum.matchAll(/(-?)(\w+)/g)].map(([, minus, name = ""]) => (minus ? -1 : 1) * Number(drawn.get(name) ?? name));
  const value = drawn.get(sum) ?? numbers.reduce((a, b) => a + b);
  if (Number.isNaN(value)) throw new Error(`${gap}: expected a name that is drawn, or a sum of numbers that are`);
  return String(value);
});

/** Numbers below a limit, the same for the same seed (SplitMix32). */
const lots = (seed: number): ((limit: number) => number) => {
  let state = seed;
  return (limit) => {
    state = (state + 0x9e3779b9) | 0;
    const once = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    const twice = Math.imul(once ^ (once >>> 15), 0x735a2d97);
    return ((twice ^ (twice >>> 15)) >>> 0) % limit;
  };
};

const valuesOf = (word: string): string[] => {
  const [, from, to] = /^(\d+)\.\.(\d+)$/.exec(word) ?? [];
  return from === undefined ? [word] : Array.from({ length: Number(to) - Number(from) + 1 }, (_, n) => String(Number(from) + n));
};

/** The situation that a seed makes of a `practice.txt`. */
export const practiceOf = (file: string, seed: number): Practice => {
  const lot = lots(seed);
  const drawn = new Map<string, string>();
  for (const [line] of file.matchAll(/^# draw .*/gm)) {
    const [, names, words] = /^# draw ([\w ]+): (.+)/.exec(line.trim()) ?? [];
    if (!names || !words) throw new Error(`"${line}": expected "# draw NAME…: VALUE…"`);
    let values = fill(words, drawn).split(/ +/).flatMap(valuesOf);
    for (const name of names.trim().split(/ +/)) {
      const value = values[lot(values.length)];
      if (value === undefined) throw new Error(`"${line}": no value is left for ${name}`);
      drawn.set(name, value);
      values = values.filter((other) => other !== value);
    }
  }
  const lines = fill(file, drawn).trimEnd().split(/\r?\n/);
  const line = lines.pop() ?? "";
  const until = /^predict practice .+? after (.+ within \S+)/.exec(line)?.[1];
  if (!until) throw new Error(`"${line}": expected "predict practice TERM after PREDICATE within DURATION" as the last line`);
  const asked = `${lines.join("\n")}\n`;
  return { drawn, asked, shown: `${asked}run until ${until}\n`, line };
};

/** A seed that is short enough to be read out in a class. */
export const newSeed = (): number => 1 + Math.floor(Math.random() * 9999);
