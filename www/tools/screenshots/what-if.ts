// The picture of docs/guide/what-if.md.
import { SCRIPT_HEADER } from "../../src/engine/model/presets.ts";
import type { LabWindow, OpenTab } from "./tab.ts";

declare const window: LabWindow;

const SCRIPT = `${SCRIPT_HEADER}
given established
c1: connect 1,2,3
advance 1s
c1: create /a
advance 25ms
crash 3
advance 1s
`;

export async function whatIf(open: OpenTab): Promise<void> {
  const tab = await open("#/lab");
  // That page has no translation.
  if (tab.language !== "en") return;
  const { page } = tab;
  await page.setViewportSize({ width: 1100, height: 720 });
  await tab.host("s1").waitFor();
  await tab.control("timeline.play").waitFor();
  await page.evaluate((script) => window.zablab.lab.opener.openPlayed(script, Infinity), SCRIPT);

  await page.locator("[data-fault-at]").click();
  await tab.save("what-if", page.locator("[data-sweep=done]"));
}
