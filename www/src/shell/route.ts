// Where the address points: `#/lab`, `#/lab/z1.…`, `#/lesson/el-1`, `#/bug/M02`, `#/pieces`. Pure.

/** `link`: what the lab is to open, a run, a lesson or the script of a known bug. */
export type Route = { name: "lab"; link: string | null } | { name: "pieces" };

/** The route of what follows `#` in the address; anything unknown is the lab. */
export const routeOf = (hash: string): Route => {
  const path = hash.split("?", 1)[0] ?? "";
  if (path === "#/pieces") return { name: "pieces" };
  return { name: "lab", link: /^#\/(lab|lesson|bug)\/./.test(path) ? path : null };
};
