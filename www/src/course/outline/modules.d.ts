// A module that tools/outline/plugin.ts provides.
declare module "outline:challenges" {
  const cards: import("./challenge-card").ChallengeCard[];
  export default cards;
}
