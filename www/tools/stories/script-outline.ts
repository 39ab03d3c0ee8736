// Divides a scenario's script at the lines that the simulator names.
import type { ScriptOutline } from "../../src/engine/types";
import type { WorkerClient } from "../../src/engine/worker-client";

export type OutlinedScript = {
  script: string;
  /** The names of its marks, beginning with the predefined one. */
  marks: string[];
  /** The lines that start the servers and connect the clients. It may be empty. */
  setup: string;
  /** Returns the lines up to a mark. Throws if the script has no such line. */
  upTo: (mark: string) => string;
};

export async function outlineOf(simulator: WorkerClient, script: string): Promise<OutlinedScript> {
  const { data = "" } = await simulator.ask({ do: "outline", script });
  const { marks, setup_end } = JSON.parse(data) as ScriptOutline;
  const firstLines = (count: number): string => script.split("\n").slice(0, count).join("\n");
  return {
    script,
    marks: ["start", ...marks.map(({ name }) => name)],
    setup: firstLines(setup_end),
    upTo(wanted) {
      const mark = marks.find(({ name }) => name === wanted);
      if (!mark) throw new Error(`its script has no mark "${wanted}"`);
      return firstLines(mark.line);
    },
  };
}
