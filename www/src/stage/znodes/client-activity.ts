// A client's recent calls and watch notifications, merged in the order in which it saw them.
import type { CallFrame, ClientFrame, NotificationFrame, Host } from "../../engine/types";
import type { BranchRecord } from "../../engine/model/record/branch-record";

export type Activity = { call: CallFrame } | { notification: NotificationFrame };

/** Returns completed calls and notifications, oldest first, followed by the pending calls. */
export function activityOf({ done, pending, notifications = [] }: ClientFrame): Activity[] {
  const after = (matches: (call: string | null) => boolean): Activity[] =>
    notifications
      .filter(({ after_call }) => matches(after_call))
      .map((notification) => ({ notification }));
  return [
    ...after((id) => !done.some(({ call }) => call === id)),
    ...done.flatMap((call) => [{ call }, ...after((id) => id === call.call)]),
    ...pending.map((call) => ({ call })),
  ];
}

/** Returns the version in the reply to a `getData` that has completed by `position`, if it is known. */
export function versionReadBy(
  record: BranchRecord,
  host: Host,
  { call, op, path, result }: CallFrame,
  position: number,
): number | undefined {
  if (op !== "get" || result !== "OK" || !path) return undefined;
  const has = (list: "done" | "pending", at: number): boolean =>
    record.client(host, at)?.[list].some((one) => one.call === call) ?? false;
  const versionAt = (at: number): number | undefined => {
    const server = record.server(record.client(host, at)?.server ?? 0, at);
    return server ? record.data(at).read(server, path).znode?.version : undefined;
  };
  let done = position;
  while (has("done", done - 1)) done -= 1;
  let sent = done;
  while (has("pending", sent - 1)) sent -= 1;
  // If a write overlapped the call, the reply may have either version.
  const version = versionAt(done);
  return versionAt(sent) === version ? version : undefined;
}
