// Follows the browser's part of docs/tutorials/log.md.
import type { OpenTab } from "./tab.ts";

export async function log(open: OpenTab): Promise<void> {
  const tab = await open("");
  const { page } = tab;
  await page.setViewportSize({ width: 1280, height: 1000 });
  await tab.choose("header.real", "nav.logs", "reader.example");
  await tab.message("finding.incident.takeover", { leader: "S2", other: "S3" }).waitFor();
  await tab.save("log-incident", page.getByRole("main"));

  await tab.message("reader.more", { count: 4 }).click();
  await tab.save("log-lines", page.getByRole("region", { name: tab.text("reader.lines") }));

  await tab.message("reader.related", { count: 2 }).click();
  const title = tab.text("finding.election.id.title", { server: "S2" });
  await page.getByRole("listitem").filter({ hasText: title }).getByRole("button").click();
  await tab.save("log-election", page.getByRole("region", { name: tab.text("reader.servers") }));

  await tab.choose("reader.replay");
  await tab.control("timeline.play").waitFor();
  await tab.pressUntil("PageDown", tab.host("s2").and(page.getByLabel("LEADING")));
  await tab.choose("header.real", "nav.logs", "reader.clear");
  await tab.control("reader.choose").waitFor();
}
