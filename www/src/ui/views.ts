// The names of the lab's tabs and views, shared by the layout and the components that it contains.

export const TABS = ["events", "details", "znodes", "checks"] as const;
export type Tab = (typeof TABS)[number];

export const STAGE_VIEWS = ["servers", "data", "diagram"] as const;
export type StageView = (typeof STAGE_VIEWS)[number];

/** Reveals an inspector tab or a view of the stage. */
export type Show = (target: Tab | StageView) => void;

/** A rectangle in viewport pixels. */
export type Anchor = {
  x: number;
  y: number;
  width: number;
  height: number;
  /** Areas that an element placed beside the anchor should not cover. */
  obstacles?: Anchor[];
};

export function isTab(name: string): name is Tab {
  return TABS.some((tab) => tab === name);
}
