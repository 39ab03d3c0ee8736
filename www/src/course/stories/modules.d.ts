// The module that tools/stories/openings.ts provides.
declare module "openings:index" {
  type Module = { default: import("./fetch-opening").Opening | null };
  const openings: Record<string, () => Promise<Module>>;
  export default openings;
}

// The modules that tools/gallery/plugin.ts provides.
declare module "gallery:stories" {
  const stories: import("./cards").StoryCards;
  export default stories;
}

declare module "gallery:examples" {
  const rows: import("./cards").CardRow[];
  export default rows;
}

declare module "gallery:story-covers" {
  const covers: import("./cards").Covers;
  export default covers;
}

declare module "gallery:example-covers" {
  const covers: import("./cards").Covers;
  export default covers;
}

declare module "gallery:recaps" {
  const recaps: import("./cards").Recaps;
  export default recaps;
}

// A module that tools/outline/plugin.ts provides.
declare module "outline:stories" {
  const outline: import("./story-outline").StoryOutline;
  export default outline;
}
