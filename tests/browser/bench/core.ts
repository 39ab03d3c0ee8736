// How fast the page's module is, in Node.
import type { Request } from "../../../www/src/core/types";
import { ask, linkOf, newCore, RUNS } from "./runs";
import { quantile, type Row } from "./table";

/** So many steps of the busy run. */
const PART = 20_000;

/** Seconds of the processor. */
function spent(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

export async function core(): Promise<Row[]> {
  const core = await newCore();
  const answer = (request: Request): string => core.answer({ v: 1, id: 1, ...request });
  ask(core, { do: "open", link: await linkOf(RUNS.busy) });
  ask(core, { do: "seek", branch: 0, position: PART, forget: true });
  const events = (ask(core, { do: "export", as: "jsonl" }).data ?? "").split("\n").length - 1;
  const { data: link = "" } = ask(core, { do: "export", as: "zlab" });
  const played = spent(() => ask(core, { do: "open", link }));
  const framed = spent(() => answer({ do: "frames", branch: 0, from: 0, to: PART }));
  const steps = Array.from({ length: PART / 2 }, () => {
    const since = performance.now();
    answer({ do: "step", count: 1 });
    return performance.now() - since;
  });
  core.free();
  return [
    { measure: "core: events in a second, checked and hashed", figure: events / played, unit: "", least: 200_000 },
    { measure: "core: steps in a second, checked and hashed", figure: PART / played, unit: "" },
    { measure: "core: steps in a second, with their frames", figure: PART / framed, unit: "" },
    { measure: "core: one step with its request and frame, p99", figure: quantile(steps, 0.99), unit: "ms", most: 0.1 },
  ];
}
