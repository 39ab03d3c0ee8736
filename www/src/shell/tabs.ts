// The tabs of the inspector.

export const TABS = ["story", "server", "message", "votes", "log", "tree", "clients", "sessions", "checks"] as const;
export type Tab = (typeof TABS)[number];

/** Brings a tab, or the space-time diagram, into sight. */
export type Show = (what: Tab | "diagram") => void;
