// The speed of the WebAssembly module, measured in Node.
import type { Request } from "../../../www/src/engine/types";
import type { Core } from "../../../www/src/engine/wasm/zablab_wasm.js";
import { ask, linkOfBusyRun, newCore } from "./runs";
import type { Row } from "./table";

/** The number of steps of the busy run that are measured. */
const MEASURED_STEPS = 20_000;
const RANGE = { do: "frames", branch: 0, from: 0, to: MEASURED_STEPS } as const;

function cpuSeconds(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

/** Unlike `ask`, this leaves out the parsing, which is the page's work. */
const answerText = (core: Core, request: Request): string =>
  core.answer({ v: 1, id: 1, ...request });

function countEvents(core: Core): number {
  const { data = "" } = ask(core, { do: "export", as: "jsonl" });
  return data.split("\n").length - 1;
}

function buildAbridgedFrames(core: Core): void {
  for (let resume = false; ; resume = true) {
    const text = answerText(core, { ...RANGE, abridge_from: 0, resume });
    const isEmpty = text.includes('"frames":[]');
    if (isEmpty) return;
  }
}

export async function benchmarkCore(): Promise<Row[]> {
  const core = await newCore();
  const link = await linkOfBusyRun(MEASURED_STEPS);
  const simulation_s = cpuSeconds(() => ask(core, { do: "open", link }));
  const frames_s = cpuSeconds(() => answerText(core, RANGE));
  const abridged_s = cpuSeconds(() => {
    buildAbridgedFrames(core);
  });
  const events = countEvents(core);
  core.free();

  const unit = "× simulation";
  return [
    {
      measure: "core: events in a second",
      figure: events / simulation_s,
      unit: "",
    },
    {
      measure: "core: steps in a second",
      figure: MEASURED_STEPS / simulation_s,
      unit: "",
    },
    { measure: "core: all frames", figure: frames_s / simulation_s, unit },
    { measure: "core: abridged frames", figure: abridged_s / simulation_s, unit },
  ];
}
