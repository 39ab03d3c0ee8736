// The picture of a split brain, for the README and docs/guide/scenarios.md.
import type { OpenTab } from "./tab.ts";

export async function story(open: OpenTab): Promise<void> {
  const tab = await open("#/scenario/split-brain");
  const name = tab.language === "en" ? "Two leaders" : "两个Leader";
  await tab.page.getByRole("button", { name }).click();
  await tab.page.locator("[data-pane=tally]").waitFor();
  await tab.save("story");
}
