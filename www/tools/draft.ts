// Makes the draft that the first `cargo xtask up` serves (xtask/src/lab/draft.rs). It has no log reader,
// no recordings and no pictures on cards, and the page knows it by a tag (src/ui/draft.ts).
import type { ConfigEnv, Plugin } from "vite";

import { emptyRecording } from "./offline.ts";

const LOG_READER = /\/src\/real\/logs\/log-reader\.ts$/;

const withoutLogReader: Plugin = {
  name: "without-log-reader",
  load: { order: "pre", filter: { id: LOG_READER }, handler: () => "" },
};

export const draft: Plugin = {
  name: "draft",
  apply: (_, { mode }: ConfigEnv) => mode === "draft",
  config: () => ({ worker: { plugins: () => [withoutLogReader] } }),
  load: { order: "pre", handler: emptyRecording },
  transformIndexHtml: () => [{ tag: "meta", attrs: { name: "draft" }, injectTo: "head" }],
};
