// The module that tools/stories/plugin.ts provides.
declare module "stories:index" {
  type Texts = { default: import("../course/stories/scenario-text").ScenarioText[] };
  const topics: Record<import("./scenario-topics").Topic, () => Promise<Texts>>;
  export default topics;
}

// A module that tools/outline/plugin.ts provides.
declare module "outline:scenarios" {
  const outline: import("./scenario-topics").ScenarioOutline;
  export default outline;
}
