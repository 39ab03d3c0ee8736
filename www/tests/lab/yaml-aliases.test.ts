import { expect, test } from "vitest";

import { withoutAliases } from "../../src/lab/editor/yaml-aliases";

test("an alias gets the value of its anchor, on its own line", () => {
  const head = "x-servers: &servers >\n  server.1=a:1:2\n  server.2=b:1:2\nx-env: &env { A: 1 }\n";
  expect(withoutAliases(`${head}zoo:\n  <<: *env\n  ZOO_SERVERS: *servers\n`)).toBe(
    `${head}zoo:\n  <<: *env\n  ZOO_SERVERS: "server.1=a:1:2 server.2=b:1:2"\n`,
  );
});

test("other text stays as it is", () => {
  const text = "4lw.commands.whitelist=*\n* docker run -e A=1 zookeeper && echo *x\n";
  expect(withoutAliases(text)).toBe(text);
});
