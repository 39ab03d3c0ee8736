// The modules that tools/gallery/plugin.ts provides.
declare module "gallery:stories" {
  const stories: import("./cards").StoryCards;
  export default stories;
}

declare module "gallery:examples" {
  const rows: import("./cards").CardRow[];
  export default rows;
}
