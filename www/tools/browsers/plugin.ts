// Builds the page for the supported browsers.
import type { Plugin } from "vite";

/** Lowers the syntax of scripts and style sheets for these browsers. */
export const supportedBrowsers: Plugin = {
  name: "supported-browsers",
  config: () => ({ build: { target: ["es2022", "safari16", "chrome111", "firefox115"] } }),
};
