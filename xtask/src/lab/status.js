// @ts-check
// Keeps the status page current, and loads the lab once the server has it.

const POLL_MS = 1000;
const STATUS_ID = "build-status";

const language = new URLSearchParams(location.search).get("lang") ?? navigator.language;
document.documentElement.lang = language.toLowerCase().startsWith("zh") ? "zh-CN" : "en";

/** @returns {Promise<void>} */
async function poll() {
  const html = await fetch("./", { cache: "no-store" }).then(
    (response) => response.text(),
    () => null,
  );
  document.getElementById("stopped")?.toggleAttribute("hidden", html !== null);
  if (html !== null) {
    if (!html.includes(`id="${STATUS_ID}"`)) return location.reload();
    const fresh = new DOMParser().parseFromString(html, "text/html").getElementById(STATUS_ID);
    const shown = document.getElementById(STATUS_ID);
    // Replacing unchanged content would clear the user's text selection.
    if (fresh && !fresh.isEqualNode(shown)) shown?.replaceWith(fresh);
  }
  setTimeout(poll, POLL_MS);
}

setTimeout(poll, POLL_MS);
