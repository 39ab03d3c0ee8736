// Which command serves the page. It says so in a header, so this is known without a token.

/** Returns `zablab watch`, or else `zablab up`. */
export function liveCommand(): string {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const header = navigation?.serverTiming?.find(({ name }) => name === "live");
  return header?.description === "watch" ? "zablab watch" : "zablab up";
}
