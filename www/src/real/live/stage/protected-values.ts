// Removes the values that not everyone may read from a picture, so that no view can draw them.
import type { Picture } from "../../../engine/model/picture/picture";
import type { DataSnapshot, Tree } from "../../../engine/model/record/data-history";
import type { CallFrame, LogEntry, ZnodeFrame } from "../../../engine/types";

type Trees = Pick<Picture, "data" | "servers">;

const isPublic = ({ acl }: ZnodeFrame): boolean =>
  acl.some(({ id, perms }) => id === "world:anyone" && perms.includes("r"));

function versionsOf({ data, servers }: Trees, path: string): ZnodeFrame[] {
  const trees = [data.committed, ...servers.map(({ sid }) => data.on(sid))];
  return trees.flatMap((tree) => tree.get(path) ?? []);
}

/** Whether the ACL of a znode excludes some readers, on any server. */
export const isProtected = (trees: Trees, path: string): boolean =>
  !versionsOf(trees, path).every(isPublic);

/** Views compare snapshots and trees by identity, so each has only one counterpart. */
const publicSnapshots = new WeakMap<DataSnapshot, DataSnapshot>();

function publicSnapshot(picture: Trees): DataSnapshot {
  const { data } = picture;
  const known = publicSnapshots.get(data);
  if (known) return known;

  const hide = (znode: ZnodeFrame): ZnodeFrame =>
    isProtected(picture, znode.path) ? { ...znode, data: null } : znode;
  const trees = new WeakMap<Tree, Tree>();
  const publicTree = (tree: Tree): Tree => {
    const shown = trees.get(tree) ?? {
      size: tree.size,
      get: (path) => {
        const znode = tree.get(path);
        return znode && hide(znode);
      },
      children: (path) => tree.children(path).map(hide),
      all: () => tree.all().map(hide),
    };
    trees.set(tree, shown);
    return shown;
  };

  const snapshot: DataSnapshot = {
    committed: publicTree(data.committed),
    on: (sid) => publicTree(data.on(sid)),
    read: (server, path) => {
      const read = data.read(server, path);
      return { ...read, znode: read.znode && hide(read.znode) };
    },
    hasExisted: (path) => data.hasExisted(path),
  };
  publicSnapshots.set(data, snapshot);
  return snapshot;
}

/** Returns a picture whose trees, logs and calls have only the values that everyone may read. */
export function withoutProtectedValues(picture: Picture): Picture {
  // The ACL of a znode that is not in a tree is unknown.
  const mayShow = (path: string | null): boolean =>
    path !== null && versionsOf(picture, path).length > 0 && !isProtected(picture, path);
  const hideInEntry = (entry: LogEntry): LogEntry => {
    const { value, ...rest } = entry;
    return value === undefined || mayShow(entry.path) ? entry : rest;
  };
  const hideInCall = (call: CallFrame): CallFrame => {
    if (mayShow(call.path)) return call;
    const shown = { ...call, found: null };
    delete shown.value;
    delete shown.request;
    delete shown.reply;
    return shown;
  };

  return {
    ...picture,
    data: publicSnapshot(picture),
    servers: picture.servers.map((server) => ({ ...server, log: server.log.map(hideInEntry) })),
    clients: picture.clients.map((client) => ({
      ...client,
      pending: client.pending.map(hideInCall),
      done: client.done.map(hideInCall),
    })),
  };
}
