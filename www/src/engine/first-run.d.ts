// The modules that the build generates from tools/first-run.ts (see vite.config.ts).
declare module "virtual:*" {
  const known: readonly import("./prerecorded-responses").Known[];
  export default known;
}

declare module "virtual:door-taps" {
  const sequels: readonly (readonly import("./prerecorded-responses").Known[])[];
  export default sequels;
}
