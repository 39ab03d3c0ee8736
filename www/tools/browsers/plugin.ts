// Builds the page for the supported browsers, and adds the script that detects older ones.
import { readFile } from "node:fs/promises";

import { type Plugin, transformWithOxc } from "vite";

import { BUILD_TARGET, REQUIREMENT } from "./supported.ts";

const CHECK = "browser-check";

/** Returns browser-check.ts as a classic script. A minifier would introduce newer syntax. */
export async function compileBrowserCheck(): Promise<string> {
  const source = await readFile(new URL(`${CHECK}.ts`, import.meta.url), "utf8");
  const { code } = await transformWithOxc(source, `${CHECK}.ts`);
  const script = code.replace("export {};", "").replace(/^\s*(\/\/|\/\*).*\n/gm, "");
  return `(function (REQUIREMENT) {\n${script}})(${JSON.stringify(REQUIREMENT)});\n`;
}

export function supportedBrowsers(): Plugin {
  let checkFile: string | undefined;
  return {
    name: "supported-browsers",
    config: () => ({ build: { target: BUILD_TARGET } }),
    async renderStart() {
      const source = await compileBrowserCheck();
      checkFile = this.getFileName(this.emitFile({ type: "asset", name: `${CHECK}.js`, source }));
    },
    transformIndexHtml: {
      order: "post",
      handler(html) {
        if (checkFile === undefined) return html;
        // Deferred scripts and modules run in document order, and neither delays the first paint.
        const tag = `<script defer fetchpriority="high" src="./${checkFile}"></script>`;
        return html.replace("<script", `${tag}\n    <script`);
      },
    },
  };
}
