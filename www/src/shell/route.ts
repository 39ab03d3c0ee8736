// Where the address points: `#/lab`, `#/lab/z1.…`, `#/lesson/el-1`, `#/bug/M02`, `#/scenario/zb-4`, `#/learn`, `#/pieces`. Pure.

/** `link`: what the lab is to open, a run, a lesson, a scenario or the script of a known bug. */
export type Route = { name: "lab"; link: string | null } | { name: "learn"; path: string } | { name: "pieces" };

/** The route of what follows `#` in the address; anything unknown is the lab. */
export const routeOf = (hash: string): Route => {
  const path = hash.split("?", 1)[0] ?? "";
  if (path === "#/pieces") return { name: "pieces" };
  if (/^#\/learn(\/|$)/.test(path)) return { name: "learn", path: path.slice("#/learn/".length) };
  return { name: "lab", link: /^#\/(lab|lesson|scenario|bug)\/./.test(path) ? path : null };
};
