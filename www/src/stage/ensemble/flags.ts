// The flags of a host: facts that only the viewer knows, injected faults and transient states.
import type { FaultsFrame, Host, ServerFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import { PORTS } from "../../engine/model/picture/blocked-ports";
import { isVoter, serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import type { FlagTone } from "../pieces/chip";
import type { IconName } from "../pieces/icons";
import type { Flag } from "./flag";
import { snapshotFlags } from "./snapshot-flags";

type Fault = FaultsFrame["lasting"][number];

const signed = (value: number): string => `${value > 0 ? "+" : "−"}${Math.abs(value)}`;
const rounded = (value: number): number => Math.round(value * 10) / 10;

export const formatDuration = (micros: number): string =>
  micros < 1e6 ? `${rounded(micros / 1e3)} ms` : `${rounded(micros / 1e6)} s`;

export const formatAge = (micros: number): string => formatDuration(Math.ceil(micros / 1e3) * 1e3);

type Timing = Pick<Picture, "faults" | "at_us">;

/**
 * Returns the time until the faults of some hosts, ports or link directions end, such as `5.2 s`.
 * Returns null unless all of them end together.
 */
export function timeLeft(
  { faults, at_us }: Timing,
  targets: readonly { from: Host; to: Host | null; port?: string }[],
): string | null {
  const [end, ...others] = targets.map(
    ({ from, to, port }) =>
      faults?.ends?.find((one) => one.host === from && one.to === to && one.port === port)?.at_us,
  );
  if (end === undefined || others.some((other) => other !== end)) return null;
  return `${(Math.ceil(Math.max(0, end - at_us) / 1e5) / 10).toFixed(1)} s`;
}

export const withTimeLeft = (text: string, time: string | null): string =>
  time === null ? text : `${text} · ${t("stage.timeLeft", { time })}`;

function faultFlag({ act, host, value }: Fault, picture: Timing): Flag[] {
  const of = (text: string, icon: IconName): Flag[] => [
    { topic: `fault.${act}`, text, tone: "fault", icon },
  ];
  switch (act) {
    case "Pause":
      return of(t("stage.flag.paused"), "pause");
    case "SlowDisk":
      return of(t("stage.flag.slowDisk", { time: formatDuration(value) }), "disk");
    case "QuorumPort":
    case "ElectionPort": {
      const { name, number } = PORTS[act];
      const time = timeLeft(picture, [{ from: host, to: null, port: name }]);
      const shorter = [t("stage.flag.port", { port: number }), number];
      return of(withTimeLeft(t(`stage.flag.${act}`), time), "barred").map((flag) => ({
        ...flag,
        shorter,
      }));
    }
    case "HoldReads":
      return of(t("stage.flag.readsStalled"), "disk");
    case "StallRequests":
      return of(t("stage.flag.stuck"), "wait").map((flag) => ({
        ...flag,
        shorter: [t("stage.flag.stuck.short")],
      }));
    case "FillDisk":
      return of(t("stage.flag.diskFull"), "disk");
    case "JumpClock":
      return of(t("stage.flag.clock", { offset: `${signed(value / 1e6)} s` }), "clock");
    case "DriftClock":
      return of(t("stage.flag.clock", { offset: `${signed(value / 1e4)}%` }), "clock");
    default:
      return [];
  }
}

export function faultFlags(host: Host, picture: Timing): Flag[] {
  const faults = (picture.faults?.lasting ?? []).filter((one) => one.host === host && !one.to);
  const flags = faults.flatMap((fault) => faultFlag(fault, picture));
  const time = timeLeft(picture, [{ from: host, to: null }]);
  if (time === null) return flags;
  // The countdown replaces the flag of a pause, and takes its icon.
  const [pause] = flags.filter(({ icon }) => icon === "pause");
  const short = t("stage.timeLeft", { time });
  const text = pause ? withTimeLeft(pause.text, time) : short;
  return [
    {
      topic: "timeLeft",
      text,
      shorter: [short, time],
      tone: "fault",
      icon: pause?.icon ?? "clock",
    },
    ...flags.filter((other) => other !== pause),
  ];
}

/** A server's flags, most important first. `isStale` refers to the value that it shows. */
export function serverFlags(
  server: ServerFrame,
  picture: Timing & Pick<Picture, "ending" | "servers">,
  isStale: boolean,
): Flag[] {
  const { sid, up } = server;
  const flags: Flag[] = [];
  const add = (
    topic:
      | "stale"
      | "followsDeposed"
      | "diskFailing"
      | "damaged"
      | "readOnly"
      | "observer"
      | "nonVoter"
      | "Discovery"
      | "Synchronization",
    tone: FlagTone,
    icon: IconName,
  ): void => void flags.push({ topic, text: t(`stage.flag.${topic}`), tone, icon });

  const copy = copyOfLostWrite(picture, sid);
  if (copy) {
    flags.push({
      topic: "violation",
      text: t(`stage.flag.copy.${copy}`),
      shorter: [t(`stage.flag.copy.${copy}.short`)],
      tone: "violation",
      icon: "alert",
    });
  }
  if (server.deposed) {
    const shorter = [t("stage.flag.deposed")];
    flags.push({
      topic: "deposed",
      text: t("stage.deposed"),
      shorter,
      tone: "viewer",
      icon: "eye",
    });
  }
  if (isStale) add("stale", "viewer", "eye");
  flags.push(...faultFlags(serverHost(sid), picture), ...snapshotFlags(server, picture.at_us));
  if (server.disk === "failed") add("diskFailing", "fault", "disk");
  if (server.damaged) add("damaged", "fault", "disk");
  if (server.follows_deposed) add("followsDeposed", "viewer", "eye");
  if (up?.read_only) add("readOnly", "neutral", "lock");
  // A server that starts as an observer may follow or lead after a reconfig.
  const isRoleShown =
    up?.role === "Observing" || up?.role === "Following" || up?.role === "Leading";
  if (server.observer && !isRoleShown && !isVoter(server, picture.faults))
    add("observer", "neutral", "barred");
  const members = up?.members;
  if (members) {
    const voters = members.voters.map((voter) => `S${voter}`).join(" ");
    const isDisputed = picture.servers.some(
      (other) => other.up?.members && `${other.up.members.voters}` !== `${members.voters}`,
    );
    const text = t("stage.flag.voters", { voters });
    if (isDisputed)
      flags.push({ topic: "voters", text, shorter: [voters], tone: "neutral", icon: "check" });
    else if (![...members.voters, ...members.observers].includes(sid))
      add("nonVoter", "neutral", "barred");
  }
  if (server.snapshot) return flags;
  // Until a quorum accepts the new epoch, a new leader shows the old one.
  const proposed = up?.phase === "Discovery" ? up.tray?.epoch : null;
  if (proposed) {
    const text = t("stage.flag.newEpoch", { epoch: String(proposed) });
    const shorter = [t("stage.flag.Discovery")];
    flags.push({ topic: "Discovery", text, shorter, tone: "neutral", icon: "sync" });
  } else if (up?.phase === "Discovery" || up?.phase === "Synchronization") {
    add(up.phase, "neutral", "sync");
  }
  return flags;
}

/** Returns what the ending says about a server's copy of a lost write. */
function copyOfLostWrite(
  { ending }: Pick<Picture, "ending">,
  sid: number,
): "remains" | "discarded" | undefined {
  return (["remains", "discarded"] as const).find((fate) => {
    const servers = ending?.mechanism.find(({ key }) => key === `ending.write.${fate}`)?.args;
    const group = servers?.["servers"];
    return group !== undefined && "hosts" in group && group.hosts.includes(serverHost(sid));
  });
}
