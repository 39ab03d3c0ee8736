// The panes of the inspector, by the name of their tab: those that a selection opens come with it, the others when they
// are asked for.
import type { Component } from "svelte";

import { loadBundles } from "../i18n/t.svelte";
import type { LabApi } from "../model/api";
import type { Show, Tab } from "../shell/tabs";
import ClientPane from "./ClientPane.svelte";
import MessagePane from "./MessagePane.svelte";
import ServerPane from "./ServerPane.svelte";
import StoryPane from "./StoryPane.svelte";

await loadBundles("stored", "inspector");

type Pane = { default: Component<{ lab: LabApi; onshow: Show }> };

export const PANES: { readonly [name in Tab | "ballots"]: () => Pane | Promise<Pane> } = {
  story: () => ({ default: StoryPane }),
  server: () => ({ default: ServerPane }),
  message: () => ({ default: MessagePane }),
  clients: () => ({ default: ClientPane }),
  votes: () => import("./VotesPane.svelte"),
  ballots: () => import("./BallotsPane.svelte"),
  log: () => import("./LogPane.svelte"),
  tree: () => import("./TreePane.svelte"),
  sessions: () => import("./SessionsPane.svelte"),
  checks: () => import("./ChecksPane.svelte"),
};
