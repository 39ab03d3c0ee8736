// The views other than Servers, which are loaded on demand.

export const VIEW_LOADERS = {
  logs: () => import("../../stage/logs/LogsView.svelte"),
  quorum: () => import("../../stage/quorum/QuorumView.svelte"),
  data: () => import("../../stage/znodes/DataView.svelte"),
  diagram: () => import("../../stage/diagram/SpaceTime.svelte"),
} as const;
