// The module that tools/stories/openings.ts provides.
declare module "openings:index" {
  type Module = { default: import("./fetch-opening").Opening | null };
  const openings: Record<string, () => Promise<Module>>;
  export default openings;
}
