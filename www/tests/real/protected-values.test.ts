import { expect, test } from "vitest";

import type { Picture } from "../../src/engine/model/picture/picture";
import { DataHistory } from "../../src/engine/model/record/data-history";
import type { Frame } from "../../src/engine/types";
import { presentPicture } from "../../src/real/live/stage/picture";

test("the present has only the values that everyone may read, in trees, logs and calls", () => {
  const znodes = [
    { path: "/open", data: "public", acl: [{ id: "world:anyone", perms: "r" }] },
    { path: "/user", data: "secret", acl: [{ id: "digest:bob:x", perms: "cdrwa" }] },
    { path: "/drop", data: "secret", acl: [{ id: "world:anyone", perms: "w" }] },
  ];
  const changes = { znodes, gone: [] };
  const frame = { position: 0, committed: changes, trees: [{ sid: 1, ...changes }] };
  const writes = [...znodes, { path: "/deleted", data: "secret" }];
  const log = writes.map(({ path, data }) => ({ path, value: data }));
  const done = writes.map(({ path, data }) => ({ path, found: data, request: data, reply: data }));
  const replayed = {
    data: new DataHistory().at([frame as unknown as Frame], 0),
    servers: [{ sid: 1, log }],
    clients: [{ host: "c1", session: "0x1", state: "Connected", pending: log, done }],
  } as unknown as Picture;

  const { data, servers, clients } = presentPicture(replayed, null);
  const reads = servers.flatMap((server) => znodes.map(({ path }) => data.read(server, path)));
  for (const part of [data.committed.all(), data.on(1).children("/"), reads, servers, clients]) {
    expect(JSON.stringify(part)).toContain("public");
    expect(JSON.stringify(part)).not.toContain("secret");
  }
});
