import "./ui/styles/fonts.css";

import { mount } from "svelte";

import App from "./app/App.svelte";
import { convertOldStorage } from "./app/convert-old-storage";
import { opensAtDoor, opensAtLab, opensAtLesson, opensAtStory } from "./app/early-downloads";
import { loadFrontDoor, loadLabPage } from "./app/first-pages";
import { requestMessages, start } from "./i18n/t.svelte";
import { guardDoubleClicks } from "./ui/double-click";
import { limitPastes } from "./ui/paste-limit";

/** The skeleton stays until the page has loaded. If that fails, the app offers a retry. */
async function loadFirstPage(): Promise<void> {
  if (opensAtDoor) await loadFrontDoor().catch(() => undefined);
  if (opensAtLab) await loadLabPage().catch(() => undefined);
}

async function main(): Promise<void> {
  // tools/browsers/browser-check.ts has replaced the page with its advice.
  if (document.documentElement.hasAttribute("data-unsupported")) return;

  convertOldStorage();

  const target = document.getElementById("app");
  if (!target) throw new Error("index.html has no #app");
  try {
    await Promise.all([start(), loadFirstPage()]);
  } catch (error) {
    // No messages are available, so index.html holds the text of this error.
    target.dataset["failed"] = "";
    throw error;
  }

  // The network is idle while the page is drawn, unless a lesson or story is still arriving.
  if (!opensAtLesson && !opensAtStory) requestMessages();

  target.replaceChildren();
  mount(App, { target });
  // The app's listener comes first, because a pasted log may exceed the limit of any field.
  limitPastes();
  guardDoubleClicks();
}

// The first pages import this script, so a top-level `await` of them would never end.
void main();
