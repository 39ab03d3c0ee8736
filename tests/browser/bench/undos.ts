// The cost of an action and its save in a long session, with and without earlier undos.
import { pausedTab, type Tab } from "./tab";
import { quantile, type Row } from "./table";

/** Each round keeps ten actions, and may undo one more. */
const ROUNDS = 50;
const WRITES_PER_ROUND = 8;
const MEASURED_ACTIONS = 21;

const writeOf = (value: number): string => `c1: set /color "v${value}"`;

/** Takes each action, which also stores the run, and runs until it is quiet. */
function act({ page }: Tab, lines: string[]): Promise<void> {
  return page.evaluate(async (lines) => {
    const { lab } = window.zablab;
    for (const line of lines) {
      if (!(await lab.edits.act(line))) throw new Error(`${line}: ${lab.problem?.message}`);
      await lab.player.runUntilQuiet();
    }
  }, lines);
}

/** The median CPU time of a write in milliseconds, for the page and its simulator together. */
async function costOfWrite(hasUndos: boolean): Promise<number> {
  const tab = await pausedTab();
  const writes = Array.from({ length: WRITES_PER_ROUND }, (_, value) => writeOf(value));
  for (let round = 0; round < ROUNDS; round += 1) {
    await act(tab, ["crash 2", "start 2", ...writes]);
    if (!hasUndos) continue;
    await act(tab, ["crash 3"]);
    await tab.page.evaluate(() => window.zablab.lab.edits.undo());
  }

  const costs = [];
  for (let value = 0; value < MEASURED_ACTIONS; value += 1) {
    const before = await tab.processCpuMs();
    await act(tab, [writeOf(value)]);
    await tab.painted();
    costs.push((await tab.processCpuMs()) - before);
  }
  await tab.close();
  return quantile(costs, 0.5);
}

export async function undos(): Promise<Row[]> {
  const [plain, undone] = await Promise.all([costOfWrite(false), costOfWrite(true)]);
  const measure = "a write and its save after 500 actions";
  return [
    { measure, figure: plain, unit: "ms" },
    { measure: `${measure} and 50 undos`, figure: undone, unit: "ms", most: 2 * plain },
  ];
}
