// The places in the inspector that lessons, scenarios and keyboard shortcuts can open.
import type { LabView } from "../../engine/model/api";
import type { Selection } from "../../engine/model/picture/picture";
import type { Tab } from "../../ui/views";
import { sections } from "./sections.svelte";

/** Lesson files use these names. */
export const TARGETS = [
  "story",
  "server",
  "message",
  "votes",
  "log",
  "tree",
  "clients",
  "sessions",
  "checks",
] as const;
export type Target = (typeof TARGETS)[number];

type Lab = Pick<LabView, "picture" | "selection"> & { select(selection: Selection): void };

/** A section about the whole ensemble. */
export type SharedSection = "votes" | "ballots" | "sessions" | "watches" | "messages";

/** Returns the sections about the whole ensemble that the Details tab shows below a selection. */
export function sharedSections(selection: Selection, isPaxos: boolean): readonly SharedSection[] {
  const kind = selection?.kind;
  if (kind === "znode") return [];
  if (kind === "client") return ["sessions", "watches", "messages"];
  if (kind !== undefined && kind !== "server") return ["messages"];
  if (isPaxos) return ["ballots", "messages"];
  return kind ? ["messages"] : ["votes", "sessions", "watches", "messages"];
}

/** Unfolds the target's section, selects what the target needs, and returns the tab to show. */
export function openTarget(lab: Lab, target: Target): Tab {
  const { servers = [], clients = [], ensemble } = lab.picture ?? {};
  const isPaxos = servers.some(({ paxos }) => paxos);
  const selected = lab.selection?.kind;
  const reveal = (section: SharedSection): void => {
    if (!sharedSections(lab.selection, isPaxos).includes(section)) lab.select(null);
    sections.reveal(section);
  };
  const selectServer = (): void => {
    const sid = ensemble?.leader ?? servers[0]?.sid;
    if (selected !== "server" && sid !== undefined) lab.select({ kind: "server", sid });
  };
  switch (target) {
    case "story":
      return "events";
    case "tree":
      return "znodes";
    case "checks":
      return "checks";
    case "server":
      selectServer();
      break;
    case "clients":
      if (selected === "client") break;
      if (clients.length === 1 && clients[0]) lab.select({ kind: "client", host: clients[0].host });
      else if (!isPaxos) reveal("sessions");
      break;
    case "message":
      if (selected !== "flight") reveal("messages");
      break;
    case "votes":
      if (isPaxos) reveal("ballots");
      else if (selected === "server") sections.reveal("server.election");
      else reveal("votes");
      break;
    case "log":
      if (isPaxos) reveal("ballots");
      else {
        selectServer();
        sections.reveal("server.log");
      }
      break;
    case "sessions":
      if (!isPaxos) reveal("sessions");
      break;
  }
  return "details";
}
