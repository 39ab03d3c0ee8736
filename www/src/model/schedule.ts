// What a link says of a run beyond its frames: the start, and the steps that were not the chooser's (docs/formats.md, section 2).

export type Schedule = {
  /** The lines of the start, without the word `given`. */
  given: string[];
  /** The positions after the steps of one branch that somebody chose. */
  chosen: ReadonlySet<number>;
};

const PREFIX = "#/lab/z1.";
/** Magic, version and length. */
const HEADER_BYTES = 9;

/** Of a link that the core has just written: there each unit is one step. */
export async function scheduleOf(link: string, branch: number): Promise<Schedule> {
  const text = atob(link.slice(PREFIX.length).replaceAll("-", "+").replaceAll("_", "/"));
  const packed = new Blob([Uint8Array.from(text.slice(HEADER_BYTES), (byte) => byte.charCodeAt(0))]);
  const content = await new Response(packed.stream().pipeThrough(new DecompressionStream("deflate-raw"))).text();
  const given: string[] = [];
  const branches: { start: number; chosen: number[] }[] = [];
  let position = 0;
  for (const line of content.split("\n")) {
    const [word, ...rest] = line.split(" ");
    if (word === "cursor") break;
    if (word === "given") given.push(rest.join(" "));
    else if (word === "auto") position += Number(rest[0]);
    else if (word === "branch") {
      const parent = branches[Number(rest[1])];
      position = parent ? parent.start + Number(rest[3]) : 0;
      branches.push({ start: position, chosen: parent?.chosen.filter((one) => one <= position) ?? [] });
    } else {
      position += 1;
      branches.at(-1)?.chosen.push(position);
    }
  }
  return { given, chosen: new Set(branches[branch]?.chosen) };
}

/** One thing that is otherwise at the start: a line more, or no bug at all. */
export type Variant = `election-alg ${number}` | `bug ${string}` | "correct";

export function varied(given: readonly string[], variant: Variant): string[] {
  if (variant === "correct") return given.filter((line) => !line.startsWith("bug "));
  const isReplaced = (line: string): boolean => line.startsWith("election-alg ") && variant.startsWith("election-alg ");
  return [...given.filter((line) => !isReplaced(line)), variant];
}
