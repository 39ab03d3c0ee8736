// Generates practice questions from a script template and a seed. The simulator computes the answer.

/** The random values, by variable name. */
export type Draw = ReadonlyMap<string, string>;

export type Practice = {
  draw: Draw;
  /** The script up to the question. */
  setup: string;
  /** The script up to the point where the answer is visible. */
  script: string;
  /** The `predict` line. */
  line: string;
};

/** Fills `{a}`, `{a+1}` and `{a-b}`. */
export const fill = (text: string, draw: Draw): string =>
  text.replace(/\{(\w+(?:[+-]\w+)*)\}/g, (placeholder, sum: string) => {
    const numbers = [...sum.matchAll(/(-?)(\w+)/g)].map(
      ([, minus, name = ""]) => (minus ? -1 : 1) * Number(draw.get(name) ?? name),
    );
    const value = draw.get(sum) ?? numbers.reduce((a, b) => a + b);
    if (Number.isNaN(value))
      throw new Error(`${placeholder}: expected a known variable, or a sum of numeric variables`);
    return String(value);
  });

/** Returns a seeded generator of integers below a limit (SplitMix32). */
const createRandom = (seed: number): ((limit: number) => number) => {
  let state = seed;
  return (limit) => {
    state = (state + 0x9e3779b9) | 0;
    const once = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    const twice = Math.imul(once ^ (once >>> 15), 0x735a2d97);
    return ((twice ^ (twice >>> 15)) >>> 0) % limit;
  };
};

const expandRange = (word: string): string[] => {
  const [, from, to] = /^(\d+)\.\.(\d+)$/.exec(word) ?? [];
  return from === undefined
    ? [word]
    : Array.from({ length: Number(to) - Number(from) + 1 }, (_, n) => String(Number(from) + n));
};

/** Instantiates a `practice.txt` for a seed. */
export const generatePractice = (file: string, seed: number): Practice => {
  const random = createRandom(seed);
  const draw = new Map<string, string>();
  for (const [line] of file.matchAll(/^# draw .*/gm)) {
    const [, names, words] = /^# draw ([\w ]+): (.+)/.exec(line.trim()) ?? [];
    if (!names || !words) throw new Error(`"${line}": expected "# draw NAME…: VALUE…"`);
    let values = fill(words, draw).split(/ +/).flatMap(expandRange);
    for (const name of names.trim().split(/ +/)) {
      const value = values[random(values.length)];
      if (value === undefined) throw new Error(`"${line}": no value is left for ${name}`);
      draw.set(name, value);
      values = values.filter((other) => other !== value);
    }
  }
  const lines = fill(file, draw).trimEnd().split(/\r?\n/);
  const line = lines.pop() ?? "";
  const until = /^predict practice .+? after (.+ within \S+)/.exec(line)?.[1];
  if (!until)
    throw new Error(
      `"${line}": expected "predict practice TERM after PREDICATE within DURATION" as the last line`,
    );
  const setup = `${lines.join("\n")}\n`;
  return { draw, setup, script: `${setup}run until ${until}\n`, line };
};

/** Returns a seed that is short enough to read out in class. */
export const newSeed = (): number => 1 + Math.floor(Math.random() * 9999);
