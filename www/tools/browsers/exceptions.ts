// The features that the page uses although a supported browser lacks them, or a detail of them.
import type { Finding } from "./finding.ts";

export type Exception = {
  features: string[];
  /** The files that may use the features. By default, all. */
  files?: string[];
  /** Why the page still works and looks right in that browser. */
  reason: string;
};

export const EXCEPTIONS: Exception[] = [
  // The build rewrites these.
  { features: ["nesting"], reason: "The build flattens nested rules." },
  { features: ["user-select"], reason: "The build adds Safari's prefix." },

  // The code tests for these.
  {
    features: ["popover"],
    files: ["ui/top-layer.ts"],
    reason: "Without the top layer, the element relies on its z-index.",
  },
  {
    features: ["fullscreen", "user-activation"],
    files: ["teach/present/Lecture.svelte"],
    reason: "Without them, a lecture starts in the window.",
  },

  // All supported browsers have the part of these that the page uses.
  {
    features: ["keyboard-events"],
    files: ["ui/input-method.ts"],
    reason: "This module makes up for Safari's late `keydown`.",
  },
  {
    features: ["abortsignal-timeout"],
    files: ["real/live/recording/follow-live.svelte.ts"],
    reason: "Chromium before 124 only gives the error another name.",
  },
  {
    features: ["canvas-2d"],
    files: ["lab/export/encode-svg-png.ts"],
    reason: "Safari before 18.4 applies the weight in `font`, and only does not report it back.",
  },
  {
    features: ["window"],
    files: ["teach/present/speaker-notes-window.ts"],
    reason: "A phone may open no window, which the lecture reports.",
  },
  {
    features: ["input-file-webkitdirectory"],
    files: ["teach/marking/read-submissions.ts", "teach/playlist/FileButton.svelte"],
    reason: "A phone offers files instead of folders.",
  },
  {
    features: ["fit-content"],
    files: ["course/challenge/ChallengeView.svelte", "lab/inspector/inspector.css"],
    reason: "It sizes grid tracks there. Browsers lack it only for widths and heights.",
  },
  {
    features: ["align-content: safe"],
    files: ["course/lesson/figures/phases.svelte"],
    reason: "It aligns a grid there. A flex column needs the class `safe-center`.",
  },
  {
    features: ["paint-order"],
    files: ["stage/diagram/Labels.svelte"],
    reason: "It paints SVG text there. Chromium before 123 lacks it only for HTML text.",
  },
  {
    features: ["line-clamp", "text-size-adjust"],
    reason: "The prefixed property stands beside it.",
  },

  // These are cosmetic.
  {
    features: ["text-wrap", "text-autospace"],
    reason: "Lines break less evenly, and Chinese stands closer to Latin letters.",
  },
  {
    features: ["accent-color", "scrollbar-width", "resize", "overscroll-behavior"],
    reason: "Controls and scrolling keep the browser's own look and behavior.",
  },
  { features: ["forced-color-adjust"], reason: "Safari never forces colors." },
  {
    features: ["page", "break-after: avoid"],
    reason: "A printout has the browser's margins, and a heading may end a page.",
  },
  {
    features: ["zoom"],
    files: ["course/drills/drills.css", "manual/Rules.svelte", "manual/docs/manual.css"],
    reason: "A drill's own server is a little smaller, and printed text a little larger.",
  },
  {
    features: ["grid-template-rows: subgrid"],
    files: ["teach/teacher.css"],
    reason: "The buttons of neighboring lectures do not line up.",
  },
  {
    features: ["canvas-2d"],
    files: ["teach/slides/shrink-image.ts"],
    reason: "Firefox scales a picture with its default smoothing.",
  },
];

export const allows = ({ features, files }: Exception, { feature, file }: Finding): boolean =>
  features.includes(feature) && (files?.includes(file) ?? true);
