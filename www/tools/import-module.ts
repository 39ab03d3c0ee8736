// Lets a plugin run a module that imports the page's sources, which Node cannot load by itself.
import { isAbsolute } from "node:path";
import { fileURLToPath } from "node:url";

import { svelte } from "@sveltejs/vite-plugin-svelte";
import { runnerImport } from "vite";

import { messages } from "./messages.ts";
import { outline } from "./outline/plugin.ts";

/** `dependencies` are the files that the module imports, directly or not. */
export type Imported<Module> = { module: Module; dependencies: string[] };

/** The module reads `mode` from `import.meta.env.MODE`. */
export async function importModule<Module>(
  path: string,
  mode = "development",
): Promise<Imported<Module>> {
  const { module, dependencies } = await runnerImport<Module>(path, {
    configFile: false,
    mode,
    root: fileURLToPath(new URL("..", import.meta.url)),
    plugins: [svelte(), messages, outline],
  });
  // Virtual modules cannot be watched.
  return { module, dependencies: dependencies.filter((id) => isAbsolute(id)) };
}
