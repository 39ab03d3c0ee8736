// Describes the state of the front door's run in one sentence, without the protocol's terms.
import type { ServerFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import { COLOR_PATH, colorOf } from "../../engine/model/picture/value-colors";
import type { Picture } from "../../engine/model/picture/picture";

const colorName = (value: string | null | undefined): string =>
  t(`door.color.${colorOf(value) ?? "cyan"}`);

/** `returned` is the server that the visitor has just restarted or reconnected. */
export function doorCaption(picture: Picture, returned: number | null): string {
  const { ensemble, servers, faults, clients, data } = picture;
  const [client] = clients;
  if (!ensemble || !client) return "";
  const write = client.pending.at(-1);
  const saved = data.committed.get(COLOR_PATH)?.data;
  // A write can be committed although its reply cannot reach the client.
  const isUnsaved = write !== undefined && write.value !== saved;
  const args = {
    leader: String(ensemble.leader),
    color: colorName(saved),
    wanted: colorName(write?.value),
  };
  switch (ensemble.phase) {
    case "no-quorum":
      return t(
        ensemble.up === 0 ? "door.allDown" : isUnsaved ? "door.alone.write" : "door.alone",
        args,
      );
    case "leader-lost":
      return t("door.leaderLost", args);
    case "leader-cut-off":
      return t(isUnsaved ? "door.leaderCutOff.write" : "door.leaderCutOff", args);
    case "election":
      return t("door.election");
    case "sync":
      return t("door.sync", args);
    default:
  }
  const away = servers.find(({ sid }) => faults?.away?.includes(sid));
  const joining = servers.find((server) => server !== away && !server.up?.serving);
  const lacksColor = ({ sid }: ServerFrame): boolean =>
    data.on(sid).get(COLOR_PATH)?.data !== saved;
  const failed = client.done.at(-1)?.result !== "OK";
  if (isUnsaved && away?.up && away.sid === client.server)
    return t("door.stuck", { ...args, server: String(away.sid) });
  if (write && client.state !== "Connected") return t("door.connecting");
  const log = servers.find(({ sid }) => sid === ensemble.leader)?.log ?? [];
  if (write) {
    const isProposed = log.some(({ value, state }) => value === write.value && state !== "applied");
    return t(isProposed ? "door.storing" : isUnsaved ? "door.sending" : "door.safe", args);
  }
  if (joining) {
    // After a failover, the servers that never left also join the new leader.
    const isNewLeader = log.every(({ zxid }) => zxid.epoch !== ensemble.epoch);
    if (isNewLeader && joining.sid !== returned) return t("door.sync", args);
    const hasMissed = joining.sid === returned && joining.behind && lacksColor(joining);
    return t(hasMissed ? "door.catchingUp" : "door.joining", { server: String(joining.sid) });
  }
  if (failed) return t("door.noAnswer", args);
  if (servers.some((server) => server !== away && lacksColor(server))) return t("door.safe", args);
  if (away)
    return t(away.up ? "door.oneCutOff" : "door.oneDown", { ...args, server: String(away.sid) });
  return returned === null
    ? t("door.agree", args)
    : t("door.caughtUp", { ...args, server: String(returned) });
}
