// Arranges the lab for a lesson step.
import { openTarget } from "../inspector/targets";
import type { LabApi } from "../model/api";
import type { StageView, Tab } from "../ui/views";
import type { Layout } from "./text";

/** The part of a layout that the page applies. With `tab: null` it folds the inspector. */
export type Arrangement = { view: StageView; tab: Tab | null };

/** Sets the selection and the shown znode, and returns what the page must show. */
export function applyLayout(lab: LabApi, { view, panel, path }: Layout): Arrangement {
  lab.setScenarioPath(path);
  if (panel && "znode" in panel) {
    lab.select({ kind: "znode", path: panel.znode });
    return { view, tab: "details" };
  }
  const server = lab.picture?.servers.find(({ sid }) => sid === panel?.sid);
  lab.select(server ? { kind: "server", sid: server.sid } : null);
  return { view, tab: panel && openTarget(lab, panel.target) };
}
