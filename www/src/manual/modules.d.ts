// The module that tools/stories/plugin.ts provides.
declare module "stories:index" {
  type Texts = { default: import("../course/stories/scenario-text").ScenarioText[] };
  const topics: Record<import("./scenario-topics").Topic, () => Promise<Texts>>;
  export default topics;
}
