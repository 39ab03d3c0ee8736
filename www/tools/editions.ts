// The builds of the page, which xtask/src/page.rs selects by Vite's mode.
import type { ConfigEnv, UserConfig } from "vite";

/** Applies a plugin to every build except the draft. */
export const unlessDraft = (_: UserConfig, { command, mode }: ConfigEnv): boolean =>
  command === "build" && mode !== "draft";

/** Applies a plugin only to the build for publishing. */
export const ifPublished = (_: UserConfig, { command, mode }: ConfigEnv): boolean =>
  command === "build" && mode === "production";
