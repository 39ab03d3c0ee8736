// The preview: the page that `cargo xtask up` serves while it first builds the log reader's module.
//
// The complete page replaces it while tabs are open, so the two builds must give every file the
// same name. Only the log reader's worker depends on that module. The command therefore chooses
// the worker's name, instead of a hash of its content, and the preview leaves the file out.
import { rm } from "node:fs/promises";
import { join } from "node:path";

import type { Plugin } from "vite";

/** Whether this build is the preview. */
export const IS_PREVIEW: boolean = process.env.ZABLAB_PREVIEW !== undefined;

/** Set for both builds. Each pair gets a new id, because browsers cache assets indefinitely. */
const BUILD_ID = process.env.ZABLAB_BUILD_ID;
const READER = "log-reader";
const READER_FILE = `assets/${READER}-${BUILD_ID}.js`;

export const preview: Plugin = {
  name: "preview",
  apply: () => BUILD_ID !== undefined,
  config: () => ({
    worker: {
      rolldownOptions: {
        external: IS_PREVIEW ? [/zablab_explain_wasm/] : [],
        output: {
          entryFileNames: ({ name }) => (name === READER ? READER_FILE : "assets/[name]-[hash].js"),
        },
      },
    },
  }),
  async writeBundle({ dir = "dist" }) {
    if (IS_PREVIEW) await rm(join(dir, READER_FILE));
  },
};
