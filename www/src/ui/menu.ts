import type { IconName } from "./icons";

export type MenuItem = {
  label: string;
  icon?: IconName;
  /** A second line in small type. */
  hint?: string;
  /** The keyboard shortcut, for display only. */
  key?: string;
  /** Makes the item one of several exclusive choices. */
  checked?: boolean;
  /** Makes the item a link. */
  href?: string;
  onselect?: () => void;
};

export type MenuEntry = MenuItem | { heading: string } | "separator";
