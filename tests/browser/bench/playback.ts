// The main thread's CPU time while the lab plays an election.
import { pausedTab } from "./tab";
import type { Row } from "./table";

const PLAY_MS = 9_000;

export async function playback(): Promise<Row[]> {
  const tab = await pausedTab();
  await tab.page.evaluate(async () => {
    const script = "zablab script 2\ngiven servers 5\n";
    if (!(await window.zablab.lab.opener.open(script, ["start all", "c1: connect 1"])))
      throw new Error("the page does not open the election");
  });

  const cost = await tab.cost(async () => {
    await tab.page.evaluate(() => window.zablab.lab.player.play());
    await tab.page.waitForTimeout(PLAY_MS);
    if (!(await tab.page.evaluate(() => window.zablab.lab.playing)))
      throw new Error("the election has stopped playing");
  });
  await tab.close();

  const figure = (1000 * cost) / PLAY_MS;
  return [{ measure: "playback with five servers: CPU time", figure, unit: "ms/s", most: 250 }];
}
